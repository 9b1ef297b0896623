// The store of a host in two files. It has no I/O of its own, so the simulator runs the same code on
// simulated files as a real node does on Node's. See docs/running-a-node.md.
//
// format.ts says what the files contain, inspect.ts whether a node may start with them, and
// file-store.ts in which order they are written and synced.

export { type FileStore, openStore, type StoreSettings } from './file-store.ts';
export type { Done, Files } from './files.ts';
export { pathsOf } from './format.ts';
export { inspect } from './inspect.ts';
