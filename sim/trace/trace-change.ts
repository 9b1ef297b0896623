// The state change of a trace event as structured data, for diagrams and programs. People read the event's
// text.

import type { CoreEvent, Entry, LogIndex, NodeId, Role, Term } from '../../core/index.ts';
import type { AdapterReport } from '../common/declared/model.ts';
import type { PausedGoroutine } from '../common/declared/places.ts';

/** A position in a log. Index 0 is the end of an empty log. */
export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * The result of applying an entry. `again`: the request was a duplicate, and changed nothing. `mismatch`: a
 * compare-and-set found another value. `expired`: the client's session had expired.
 */
export type ApplyOutcome = 'done' | 'again' | 'mismatch' | 'expired';

/** The state change of a trace event. Its `kind` can differ from the event's own kind. */
export type TraceChange =
  /** `keepsVote`: the node votes for the same candidate as in its previous term, so no `vote` event follows. */
  | { readonly kind: 'term'; readonly from: Term; readonly to: Term; readonly keepsVote?: true }
  | { readonly kind: 'vote'; readonly candidate: NodeId; readonly term: Term }
  | {
      readonly kind: 'role';
      readonly from: Role['kind'];
      readonly to: Role['kind'];
      readonly term: Term;
    }
  /** An entry was added. `proposed`: by a leader to its own log; otherwise it came from elsewhere. */
  | {
      readonly kind: 'append';
      readonly index: LogIndex;
      readonly term: Term;
      readonly proposed: boolean;
      /** The entry's kind and, below, its content as reports print it. */
      readonly entry?: Entry['kind'];
      readonly content?: string;
    }
  /** The entries from `from` to `to` are gone, and the log ends at `end`. */
  | {
      readonly kind: 'truncate';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly end: LogEnd;
    }
  | { readonly kind: 'commit'; readonly from: LogIndex; readonly to: LogIndex }
  | {
      readonly kind: 'apply';
      readonly index: LogIndex;
      readonly term: Term;
      readonly outcome: ApplyOutcome;
      /** The value that a compare-and-set found instead; empty if the key is unset. */
      readonly found?: string;
      /** A service's answer to a command that it has carried out. */
      readonly answer?: string;
    }
  /**
   * A disk write began (`write`) or became durable (`sync`). It covers the term, the vote and the log up to
   * `lastIndex`.
   */
  | { readonly kind: 'write' | 'sync'; readonly term: Term; readonly lastIndex: LogIndex }
  /** A node has started with this state from its disk. */
  | {
      readonly kind: 'start';
      readonly role: Role['kind'];
      readonly term: Term;
      /** -1 if the node has not voted. */
      readonly votedFor: NodeId;
      readonly end: LogEnd;
      readonly commitIndex: LogIndex;
      /** The last index that a snapshot has replaced, and the last entry of each term after it. */
      readonly log?: { readonly base: LogIndex; readonly terms: readonly LogEnd[] };
      /**
       * The reports that the adapter lacks; set only if it lacks `writes`. Fields that depend on them are
       * meaningless.
       */
      readonly unreported?: readonly AdapterReport[];
    }
  /** A snapshot replaced the log up to `index`. The log now ends at `end`. */
  | {
      readonly kind: 'install';
      readonly index: LogIndex;
      readonly term: Term;
      readonly end: LogEnd;
    }
  /** The host has taken a node out of service. */
  | { readonly kind: 'stop'; readonly condition: string }
  /**
   * An injected fault, with the `code` that the run's hash covers. `cuts`: the links that stay cut after a
   * partial heal.
   */
  | {
      readonly kind: 'fault';
      readonly code: string;
      readonly cuts?: readonly (readonly [from: NodeId, to: NodeId])[];
    }
  /** A goroutine is paused or resumed. */
  | ({ readonly kind: 'goroutine' } & PausedGoroutine)
  /** A client's request has its outcome. */
  | {
      readonly kind: 'ended';
      readonly status: 'ok' | 'error' | 'unknown';
      readonly reason: string;
      /** Ticks since the request joined the client's queue. */
      readonly ticks: number;
    }
  /** An event that the Raft node emitted itself, such as `stepped-down`. */
  | { readonly kind: 'core'; readonly event: CoreEvent };
