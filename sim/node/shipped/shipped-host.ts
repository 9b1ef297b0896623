// What a node keeps of the `Host` around its core. `HostedNode` connects that host to a world.

import type { StoredRecord } from '../../../core/host/index.ts';
import type { ClientRequest } from '../../common/packet.ts';
import type { RecordedHost } from './recorded-host.ts';
import type { Message } from '../../../core/index.ts';
import type { Position } from '../../service/instance.ts';
import type { Draw } from './files.ts';
import type { NodeFolder } from './node-folder.ts';

export interface ShippedHost {
  readonly recorded: RecordedHost;
  /** The record that the disk is writing. */
  writing: StoredRecord | null;
  /** The last entry that the state machine has applied. */
  readonly position: Position;
  readonly folder: NodeFolder;
  /** Draws what a power cut does to the files. */
  readonly draw: Draw;
  tick(timeout: number): void;
  receive(message: Message): void;
  serve(packet: ClientRequest): void;
  completeWrite(): void;
  storeWrite(): unknown;
  takeSnapshot(): boolean;
  /** Lets the host work on the output of its core's last call. */
  finish(): void;
}
