// The service that answers clients. Both `Host` and the simulator run one.

import type { Entry } from '../index.ts';
import type { Applied } from './protocol.ts';

export type Position = Pick<Entry, 'index' | 'term'>;

/**
 * The replicated state. It must be deterministic and synchronous. If `read` or `rejects` throws,
 * that request is refused. If another method throws, the host stops.
 */
export interface StateMachine {
  /** Carries out `entry.command`. Called in log order, and once for a request that was retried. */
  apply(entry: Entry): Applied;
  /** Answers a query, and changes nothing. */
  read(query: string): string;
  /** The whole state as text. */
  snapshot(): string;
  /** Replaces the whole state by a snapshot, which ends at `position`. */
  restore(data: string, position: Position): void;
  /**
   * Why a command can take effect neither now nor in any later state. The client then gets a
   * `mismatch` with this text, and the command stays out of the log and the sessions.
   */
  rejects?(command: string): string | undefined;
  /**
   * Only for a state that survives restarts: the position of the last `apply` or `restore`, stored
   * atomically with its effect. Both numbers are 0 at first. Any other state must start empty.
   */
  readonly applied?: Position;
}
