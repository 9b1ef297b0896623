// What the adapter of a whole server declares if it gives a view of the node. Such a server answers the clients itself.

import type { LogIndex, RequestId, Term } from '../../../core/index.ts';

export const SERVER_READS = ['quorum', 'lease', 'log', 'local'] as const;

/** The optional functions of such an adapter. */
export const SERVER_FUNCTIONS = ['delete', 'snapshot', 'save', 'change', 'transfer'] as const;

export interface WholeServer {
  readonly reads: (typeof SERVER_READS)[number];
  readonly functions: readonly (typeof SERVER_FUNCTIONS)[number][];
  readonly sessions: boolean;
  readonly inMemory: boolean;
}

/** What a server has answered to one attempt of a client. */
export interface ServerAnswer {
  readonly request: RequestId;
  /** The server has not confirmed the request. A write may take effect all the same. */
  readonly error?: string | undefined;
  /** What a read has found, as the scenario names it. */
  readonly value: string;
  /** The entry of a write, or else the last one that the node has committed. */
  readonly index: LogIndex;
  readonly term: Term;
}

/** What is wrong with a view, and would not show in the status or the log that Whitewater derives from it. */
export interface ViewFault {
  readonly rule: 'cannot-recover' | 'store-differs' | 'snapshot-fits-no-log';
  readonly fact: string;
  /** A sentence without its subject, which is the node. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
}
