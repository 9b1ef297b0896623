// The messages between nodes, as plain data. A request and its response share an id. A late or
// duplicate copy of any message may arrive at any time, and every handler must accept that.

import type { Entry } from './entry.ts';
import type { Snapshot } from './snapshot.ts';
import type { LogIndex, NodeId, RequestId, Term } from './types.ts';

/** Connects a request with its response. 0 until the server assigns one. */
export type MessageId = number;

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * The server assigns it to a request when it sends it. A response carries the id of its request.
   */
  id: MessageId;
  /** Which cluster the sender is in, as `Host` writes it. The core ignores it. */
  readonly cluster?: string;
  /** What `Host` reports of its state machine's answers and version. The core ignores it. */
  readonly answers?: readonly number[];
  /** Likewise of its state, with a part of its snapshot if the receiver has asked for that. */
  readonly state?: readonly number[];
  readonly statePiece?: string;
}

/**
 * "Could I win an election?" A pre-candidate sends this to every voter when its election timer
 * expires. The receiver's term, vote and timer do not change. Source: thesis section 9.6.
 */
export interface PreVoteRequest extends Envelope {
  readonly kind: 'pre-vote-request';
  /** The term the sender would campaign in: its current term plus one. */
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** The sender's number for this round of pre-votes. The response returns it. */
  readonly round: number;
}

/**
 * The response. A granted pre-vote commits the voter to nothing, and counts only in the round it
 * was requested for.
 */
export interface PreVoteResponse extends Envelope {
  readonly kind: 'pre-vote-response';
  /** If granted, the requested term. If refused, the responder's, so that the sender learns it. */
  readonly term: Term;
  readonly granted: boolean;
  /** The request's. */
  readonly round: number;
}

/** "Vote for me." A candidate sends this to every voter. Source: paper Figure 2, section 5.2. */
export interface VoteRequest extends Envelope {
  readonly kind: 'vote-request';
  /** The candidate's term. */
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /**
   * Whether nodes in contact with a leader should consider the request anyway, because that leader
   * asked for the election. Source: thesis section 4.2.3.
   */
  readonly force: boolean;
}

/** The response, sent once term and vote are durable. A duplicate counts once. */
export interface VoteResponse extends Envelope {
  readonly kind: 'vote-response';
  readonly term: Term;
  readonly granted: boolean;
}

/**
 * Entries for a follower, or a heartbeat if there are none. The receiver checks both in the same
 * way. Source: paper Figure 2, section 5.3.
 */
export interface AppendRequest extends Envelope {
  readonly kind: 'append-request';
  /** The leader's term. */
  readonly term: Term;
  /** The index directly before `entries`. */
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  /** The leader's cumulative checksum at `prevLogIndex`. */
  readonly prevLogChecksum: number;
  /** Contiguous entries from `prevLogIndex` + 1 on. Empty in a heartbeat. Shared, never changed. */
  readonly entries: readonly Entry[];
  /** The leader's commitIndex. It may be beyond the last entry sent. */
  readonly leaderCommit: LogIndex;
  /**
   * The leader's newest round of confirming that it still leads. The response returns it. Source:
   * thesis section 6.4.
   */
  readonly round: number;
}

/** Why an append-request was refused. `stale-term`: the sender's term is over. */
export type AppendRefusal = 'none' | 'stale-term' | 'log-mismatch' | 'checksum-mismatch';

/** The response. An acknowledgement is sent once the acknowledged entries are durable. */
export interface AppendResponse extends Envelope {
  readonly kind: 'append-response';
  readonly term: Term;
  readonly success: boolean;
  /** On success, up to where the follower's log is durable and equals the leader's. Otherwise 0. */
  readonly matchIndex: LogIndex;
  readonly refusal: AppendRefusal;
  /** On refusal, the request's `prevLogIndex`. It lets the leader recognize a late refusal. */
  readonly rejectedIndex: LogIndex;
  /**
   * On refusal, the highest index at which the follower's log can still agree with the leader's,
   * and its term there.
   */
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
  /** The request's. */
  readonly round: number;
}

/** A piece of a snapshot, with everything else that `Snapshot` describes. */
export interface SnapshotPiece extends Omit<Snapshot, 'term' | 'data'> {
  /** Term of the entry at `index`. */
  readonly indexTerm: Term;
  /** The length of the whole data, and where this piece begins in it. In UTF-16 code units. */
  readonly size: number;
  readonly offset: number;
  readonly piece: string;
}

/**
 * A piece of a snapshot, for a peer that needs entries which the leader's log no longer has. The
 * leader sends one piece at a time, and repeats it as a heartbeat. Source: paper Figure 13, thesis
 * section 5.1.
 */
export interface SnapshotRequest extends Envelope, SnapshotPiece {
  readonly kind: 'snapshot-request';
  /** The leader's term. */
  readonly term: Term;
  readonly round: number;
}

/** The response. It reports a snapshot as installed only once the snapshot is durable. */
export interface SnapshotResponse extends Envelope {
  readonly kind: 'snapshot-response';
  readonly term: Term;
  /** The index of the snapshot, and the offset of the piece this responds to. */
  readonly index: LogIndex;
  readonly answeredOffset: number;
  /** How much has arrived, which is where the next piece begins. */
  readonly offset: number;
  /**
   * The index up to which the peer's log, including the snapshot, equals the leader's. 0 until the
   * snapshot is installed.
   */
  readonly matchIndex: LogIndex;
  readonly round: number;
}

/**
 * "Campaign now." A leader that transfers leadership sends this to a voter that has its whole log.
 * Valid only in its term. The only response is the campaign. Source: thesis section 3.10.
 */
export interface TimeoutNow extends Envelope {
  readonly kind: 'timeout-now';
  readonly term: Term;
}

/**
 * "From which index may I answer this read?" A node that is not the leader sends this to the node
 * it considers the leader. Like a client's request, it has no term, because the sender's term does
 * not matter. Source: thesis section 6.4 (follower reads).
 */
export interface ReadRequest extends Envelope {
  readonly kind: 'read-request';
  readonly request: RequestId;
}

/** The answer. */
export interface ReadResponse extends Envelope {
  readonly kind: 'read-response';
  readonly request: RequestId;
  /** False if the responder is not the leader, or stopped leading before it could confirm. */
  readonly ok: boolean;
  /** The requester may answer the read once it has applied this index. 0 if not ok. */
  readonly readIndex: LogIndex;
}

/** "What is committed after this index?" A read-only peer sends this to its source. Has no term. */
export interface FetchRequest extends Envelope {
  readonly kind: 'fetch-request';
  /** The sender's commitIndex. It needs the entries after it. */
  readonly commitIndex: LogIndex;
  /**
   * The snapshot that the sender is receiving, and how much of it has arrived. 0 if there is none.
   */
  readonly snapshotIndex: LogIndex;
  readonly snapshotOffset: number;
}

/** The response: committed entries, or a piece of a snapshot that replaces them. Has no term. */
export interface FetchResponse extends Envelope {
  readonly kind: 'fetch-response';
  /** The responder's source, that node's source, and so on. Empty if a leader feeds it. */
  readonly upstream: readonly NodeId[];
  /** Committed entries after the requester's commitIndex. */
  readonly entries: readonly Entry[];
  /** The responder's commitIndex. */
  readonly commitIndex: LogIndex;
  /** A piece of the responder's snapshot if it no longer has the entries, otherwise null. */
  readonly snapshot: SnapshotPiece | null;
  /** The members that the responder knows. They can replace it as the source if it fails. */
  readonly members: readonly NodeId[];
  /** How old the responder's data is: its ticks since a leader last confirmed it. */
  readonly staleTicks: number;
}

/** Messages that belong to a term. */
export type TermMessage =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendResponse
  | SnapshotRequest
  | SnapshotResponse
  | TimeoutNow;

/** Messages without a term, which serve clients and readers. */
export type TermlessMessage = ReadRequest | ReadResponse | FetchRequest | FetchResponse;

/** Any message. */
export type Message = TermMessage | TermlessMessage;

/** The name of a kind of message. */
export type MessageKind = Message['kind'];
