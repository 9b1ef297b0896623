// A real cluster of `Host`s on Node. See docs/running-a-node.md.
//
// node.ts joins a host, a store, a bus and a timer. store.ts gives core/store the files of files.ts,
// under the lock of lock.ts. bus.ts and client.ts speak the lines of wire.ts, over the connections of
// connection.ts and listener.ts. directory.ts says where the nodes are, and key.ts who may connect.
// backup.ts writes and reads the files with which a new cluster begins.

export { backUpFolder, type FolderBackup } from './backup.ts';
export { type BusSettings, TcpBus } from './bus.ts';
export { type ClientSettings, ClusterClient } from './client.ts';
export type { Addresses, ClusterSettings } from './directory.ts';
export { type NodeSettings, type RunningNode, startNode } from './node.ts';
export { RequestError } from './request-error.ts';
export { type OpenFileStore, openFileStore } from './store.ts';
export type { StoreSettings } from '../../../core/store/index.ts';
