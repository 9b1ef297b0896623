// Types for a whole server whose adapter gives a view, that is, exposes the node's Raft state. Such a server
// answers its clients itself.

import type { LogIndex, NodeId, RequestId, Term } from '../../../core/index.ts';

export const SERVER_READS = ['quorum', 'lease', 'log', 'local'] as const;

/** The optional functions that a server's adapter can provide. */
export const SERVER_FUNCTIONS = ['delete', 'snapshot', 'save', 'change', 'transfer'] as const;

/** The system calls, besides a write, into which a test can inject an error. */
export const FAILING_CALLS = ['accept', 'file sync', 'folder sync', 'rename'] as const;
export type FailingCall = (typeof FAILING_CALLS)[number];

export interface WholeServer {
  readonly reads: (typeof SERVER_READS)[number];
  readonly functions: readonly (typeof SERVER_FUNCTIONS)[number][];
  readonly sessions: boolean;
  readonly inMemory: boolean;
  /** Whether write errors are injected although power cuts are off, which rules out other disk faults. */
  readonly takesOnlyWriteErrors?: boolean;
  /** Whether the adapter passes on any text as a value: see `isSentAsWritten`. */
  readonly anyValues?: boolean;
  /** Whether the cluster needs all voters until a majority has an entry: see `needsAllToForm`. */
  readonly formsWithAll?: boolean;
  /** The calls that its kit can make fail. */
  readonly failingCalls?: readonly FailingCall[];
  /** Whether `rpcs` names other RPCs but not InstallSnapshot, so that no filter can match it. */
  readonly hasUnnamedSnapshots?: boolean;
}

/**
 * Whether a server gets the value of a put as the test has written it. Such a put, like a delete,
 * does not name its request, so that a later put can have the very same value.
 */
export function isSentAsWritten(value: string, anyValues: boolean | undefined): boolean {
  return anyValues === true && isUntidy(value);
}

/** Whether a value has a character that needs escaping in a URL or in a command of several words. */
export function isUntidy(value: string): boolean {
  return /[^A-Za-z\d-]/.test(value);
}

/** What a server has answered to one attempt of a client. */
export interface ServerAnswer {
  readonly request: RequestId;
  /** The server has not confirmed the request. A write may take effect all the same. */
  readonly error?: string | undefined;
  /** The value that a read returned, in the scenario's spelling. */
  readonly value: string;
  /** The log position of a write. For other requests, that of the node's last committed entry. */
  readonly index: LogIndex;
  readonly term: Term;
}

/** A membership change that a server has reported as done. */
export interface ConfirmedChange {
  readonly node: NodeId;
  readonly adds: boolean;
  /** The server's commit index when it got the request. */
  readonly after: LogIndex;
}

/** A violation found in a server's view that would not show in the status or the log derived from that view. */
export interface ViewFault {
  readonly rule: 'cannot-recover' | 'store-differs' | 'snapshot-fits-no-log';
  /** @internal A later rule that takes the place of `rule`, whose type programs rely on. */
  readonly laterRule?: 'disk-differs';
  readonly fact: string;
  /** A sentence without its subject, which is the node. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
}
