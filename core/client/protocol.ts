// The messages between clients and servers, independent of how they are sent.

import type {
  ChangeRefusal,
  LogIndex,
  NodeId,
  RequestId,
  Term,
  TransferOutcome,
} from '../index.ts';

/**
 * How to serve a read. `index` and `lease`: see `ReadManner` in core/reads.ts. `stale`: return
 * whatever the responding node has applied.
 */
export type ReadManner = 'index' | 'lease' | 'stale';

/** A membership change, as an operator requests it. */
export type MemberChange =
  | { readonly kind: 'add' | 'add-learner' | 'add-then-promote'; readonly node: NodeId }
  | { readonly kind: 'promote' | 'demote' | 'remove'; readonly node: NodeId }
  | { readonly kind: 'replace'; readonly node: NodeId; readonly by: NodeId }
  /** Without `learners`, those stay that do not become voters. */
  | {
      readonly kind: 'set';
      readonly voters: readonly NodeId[];
      readonly learners?: readonly NodeId[];
      /** `stay`: it is done at the joint configuration. `leave`: it ends that, and has no voters. */
      readonly joint?: 'stay' | 'leave';
    };

/** What a client requests. Commands and queries are text that the state machine understands. */
export type Ask =
  | { readonly kind: 'command'; readonly command: string }
  | { readonly kind: 'read'; readonly query: string; readonly manner: ReadManner }
  | {
      readonly kind: 'change';
      readonly change: MemberChange;
      /**
       * The client will report a rejection as an error. So a `Host` rejects the change only through
       * the log, after which no copy of the request takes effect. Both clients set this themselves.
       */
      readonly endsIfRejected?: true;
    }
  | { readonly kind: 'transfer'; readonly target: NodeId };

/**
 * Asks a `Host` for a session. The answer is `applied`, and its value is the client number to use:
 * `previous` if that session is still open, and otherwise a new one.
 */
export interface SessionAsk {
  readonly kind: 'session';
  readonly previous?: number;
  /** A random number that only this client has. With it, a leader gives all copies of the request one session. */
  readonly nonce?: number;
}

/**
 * The result of applying a command. `mismatch`: its condition did not hold, and `value` is the
 * actual value.
 */
export interface Applied {
  readonly outcome: 'done' | 'mismatch';
  readonly value: string;
}

/** Why a node refused a request. The request had no effect unless stated otherwise. */
export type Refusal =
  | ChangeRefusal
  | Extract<TransferOutcome, { readonly ok: false }>
  /** The implementation refused for a reason of its own. Try again soon, unless it `isFinal`. */
  | {
      readonly ok: false;
      readonly reason: 'refused';
      readonly why: string;
      readonly isFinal?: true;
    }
  /** Committed entries have replaced the proposal, so this attempt will not take effect. */
  | { readonly ok: false; readonly reason: 'superseded' }
  /** The session was forgotten, so it is no longer known whether earlier attempts took effect. */
  | { readonly ok: false; readonly reason: 'session-expired' };

/** A node's response to a client. */
export type Answer =
  | {
      readonly ok: true;
      readonly kind: 'applied';
      readonly result: Applied;
      readonly index: LogIndex;
      readonly term: Term;
    }
  /**
   * `staleTicks`: how long ago a leader last confirmed this data. -1 if the read is linearizable.
   */
  | {
      readonly ok: true;
      readonly kind: 'read';
      readonly value: string;
      readonly index: LogIndex;
      readonly staleTicks: number;
    }
  /** The leader appended a membership change to its log. `changed` follows when it is complete. */
  | { readonly ok: true; readonly kind: 'accepted'; readonly index: LogIndex; readonly term: Term }
  | { readonly ok: true; readonly kind: 'changed'; readonly index: LogIndex }
  | { readonly ok: true; readonly kind: 'transferring' }
  | Refusal;

/** A request and the node to send it to. */
export interface Request {
  readonly to: NodeId;
  readonly request: RequestId;
  readonly ask: Ask;
}
