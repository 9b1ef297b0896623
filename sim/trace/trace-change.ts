// What a trace event changed, as data: pictures and programs read this, people read the event's
// text.

import type { CoreEvent, Entry, LogIndex, NodeId, Role, Term } from '../../core/index.ts';
import type { Report } from '../common/declared/model.ts';
import type { PausedGoroutine } from '../common/declared/places.ts';

/** A place in a log. Index 0 is the start of an empty log. */
export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * What applying an entry came to. `again`: its request was done before, so that it changed nothing.
 * `mismatch`: a compare-and-set found another value. `expired`: its session is over.
 */
export type ApplyOutcome = 'done' | 'again' | 'mismatch' | 'expired';

/** What changed; `kind` says what and is not always the event's kind. */
export type TraceChange =
  /** `keepsVote`: it votes as in its previous term, so no `vote` follows. */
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
      /** Its kind, and what it holds as reports print that. */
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
    }
  /** A write began, or is durable: this term, the vote in it, and the log up to here. */
  | { readonly kind: 'write' | 'sync'; readonly term: Term; readonly lastIndex: LogIndex }
  /** A node runs, with what its disk had. */
  | {
      readonly kind: 'start';
      readonly role: Role['kind'];
      readonly term: Term;
      /** -1 for none. */
      readonly votedFor: NodeId;
      readonly end: LogEnd;
      readonly commitIndex: LogIndex;
      /** The last index that a snapshot has replaced, and the last entry of each term after it. */
      readonly log?: { readonly base: LogIndex; readonly terms: readonly LogEnd[] };
      /** If its adapter does not report `writes`: all that it leaves out. The fields that need these mean nothing. */
      readonly unreported?: readonly Report[];
    }
  /** A snapshot took the place of the log up to there. */
  | {
      readonly kind: 'install';
      readonly index: LogIndex;
      readonly term: Term;
      readonly end: LogEnd;
    }
  /** A node does not run any more. */
  | { readonly kind: 'stop'; readonly condition: string }
  /** The scenario did something; the code is the one in the hash. `cuts`: the links that stay cut when others heal. */
  | {
      readonly kind: 'fault';
      readonly code: string;
      readonly cuts?: readonly (readonly [from: NodeId, to: NodeId])[];
    }
  /** A goroutine begins to wait at a place, or goes on. */
  | ({ readonly kind: 'goroutine' } & PausedGoroutine)
  /** A client's request has its outcome. */
  | {
      readonly kind: 'ended';
      readonly status: 'ok' | 'error' | 'unknown';
      readonly reason: string;
      /** Ticks since the request joined the client's queue. */
      readonly ticks: number;
    }
  /** Something the core said of itself. */
  | { readonly kind: 'core'; readonly event: CoreEvent };
