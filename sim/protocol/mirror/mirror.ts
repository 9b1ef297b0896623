// The mirror of a foreign node: a `Node` into which its answers are written, so that checks,
// conditions and diagrams work as usual. What the protocol does not report stays empty.

import {
  type Configuration,
  type LogIndex,
  type Message,
  NOBODY,
  type Node,
  type Output,
} from '../../../core/index.ts';
import {
  isReported,
  type Notice,
  type ServerAnswer,
  type StandIns,
  type Stored,
} from '../../index.ts';
import type { Adapter } from '../adapter.ts';
import type { AdapterEntry, AdapterOutput } from '../messages.ts';
import type { RemoteNode } from '../remote-node.ts';
import type { Extent } from './extent.ts';
import type { WrittenLog } from './written-log.ts';

export interface MirroredNode extends Node {
  readonly remote: RemoteNode;
  readonly mirror: Mirror;
  waitingCommit?: LogIndex;
}

/** A commit that counts only once a write is durable. */
interface WaitingCommit {
  /** The number of that write, from 1. */
  readonly write: number;
  readonly commit: LogIndex | undefined;
  readonly committed: readonly AdapterEntry[];
}

const NO_VALUES: ReadonlyMap<string, string> = new Map();

/** What a `Node` has no place for. Lists are replaced and never changed, so copies share them. */
export class Mirror {
  readonly adapter: Adapter;
  readonly extent: Extent;
  /** How often the node was started, including this time. */
  readonly incarnation: number;
  /** Whether its adapter reports its writes. */
  readonly hasLog: boolean;
  stored: Stored;
  /** Only once its memory and its disk have differed. */
  written: WrittenLog | undefined = undefined;
  /** The entry of the configuration that it has from `storedMembers`. Earlier ones take no effect. */
  storedMembersIndex: LogIndex = 0;
  lastWrite: AdapterOutput['write'] = undefined;
  /** How many writes it has asked for, and how many of them are durable. */
  writesAsked = 0;
  writesDurable = 0;
  /** By write of the server that is not durable yet, oldest first: how many of the node's it is. */
  writes: readonly number[] = [];
  /** How often the end of a write has led to another, since any other call. */
  writesInRow = 0;
  /** The node's term and last index at the first of the writes that `writesInRow` counts. */
  termOfFirstWrite = 0;
  indexOfFirstWrite = 0;
  /** The calls and ticks that the node got while it was writing, and may have queued. */
  backlog = 0;
  /** Set from the limit of writes in a row until the next write is durable. */
  delaysWrite = false;
  waiting: readonly WaitingCommit[] = [];
  /** If its writes are not reported: how many commands it has applied, or loaded with a snapshot. */
  commandCount = 0;
  /** The last requests that it has not responded to, oldest first. */
  unanswered: readonly Message[] = [];
  /** The id of the newest request that it has got. */
  newestRequest = 0;
  /** The last leader that has sent it entries or a snapshot, and up to where. */
  offeredBy = NOBODY;
  offeredIndex: LogIndex = 0;
  /** Whether it has got a message of the kind `other`, which may say anything. */
  hasGotOther = false;
  /** A configuration that it has appended before any node could have told it one. */
  inventedMembers: Configuration | null = null;
  /** The commit index in its last status. */
  reportedCommit: LogIndex = 0;
  hasReportedCommit = false;
  /** These five are only for `StandIns`. The logs agree again once the mirror's is compacted up to `agreesAt`. */
  logStart: { readonly cause: StandIns['logStart']; readonly agreesAt: LogIndex } | null = null;
  assumedMembers: StandIns['members'] = undefined;
  wasHeldBack = false;
  hasGuessedRejection = false;
  refusedStepDown: string | undefined = undefined;
  /** Only within a call: a request whose answer is handed out at the end. See first-call.ts. */
  postponed: { readonly out: Output; readonly request: Message } | null = null;
  notices: readonly Notice[] = [];
  served: readonly ServerAnswer[] = [];
  /** The values that it has reported in `own`, by name. */
  own: ReadonlyMap<string, string> = NO_VALUES;
  unheardTicks = 0;
  wantsSnapshot = false;
  /** The two switches of `Edition` with these names. */
  guessesRejections = false;
  guessesRedirects = false;
  /** How far its durable state machine had come when it started. */
  appliedAtStart: LogIndex = 0;
  /** Whether it was told of a storage error, and whether it has given up because of one. */
  mayStop = false;
  hasStopped = false;
  /** Whether it has reported a status, and sent a message of the kind `other` and of another, since it started. */
  hasStatus = false;
  hasSentOther = false;
  hasSentKind = false;
  /** The node that it was last asked to hand over to. */
  transferTarget = -1;
  /** Where the last offers of a snapshot and of a compaction ended. Neither is repeated. */
  offeredSnapshot: LogIndex = 0;
  offeredCompaction: LogIndex = 0;

  constructor(adapter: Adapter, extent: Extent, incarnation: number, stored: Stored) {
    this.adapter = adapter;
    this.extent = extent;
    this.incarnation = incarnation;
    this.hasLog = isReported(adapter.about, 'writes');
    this.stored = stored;
  }

  notify(notice: Notice): void {
    this.notices = [...this.notices, notice];
  }

  /** A request of a leader reaches the node. */
  noteOffer(request: Extract<Message, { kind: 'append-request' | 'snapshot-request' }>): void {
    const index =
      request.kind === 'append-request'
        ? request.prevLogIndex + request.entries.length
        : request.index;
    if (request.from !== this.offeredBy || index > this.offeredIndex) this.offeredIndex = index;
    this.offeredBy = request.from;
    this.unheardTicks = 0;
  }

  copy(): Mirror {
    return Object.assign(
      new Mirror(this.adapter, this.extent, this.incarnation, this.stored),
      this,
      { written: this.written?.copy() },
    );
  }
}
