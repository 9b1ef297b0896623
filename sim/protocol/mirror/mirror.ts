// The mirror of a library's node: a `Node` into which its answers are written, so that checks, conditions and
// diagrams work as usual. What the protocol does not report stays empty.

import {
  type Configuration,
  type LogIndex,
  type Message,
  NOBODY,
  type Node,
} from '../../../core/index.ts';
import {
  type ConfigurationStep,
  isReported,
  type Notice,
  type ServerAnswer,
  type StandIns,
  type Stored,
} from '../../index.ts';
import type { Adapter } from '../adapter.ts';
import type { AdapterEntry, AdapterOutput } from '../messages.ts';
import type { RemoteNode } from '../remote-node.ts';
import type { ClusterExtent } from './extent.ts';
import type { WrittenLog } from './written-log.ts';

export interface MirroredNode extends Node {
  readonly remote: RemoteNode;
  readonly mirror: Mirror;
  waitingCommit?: LogIndex;
}

/** A commit index and entries from `statusAfterWrite`, which take effect only once a write is durable. */
interface WaitingCommit {
  /** The number of the write to wait for, counted from 1 since the node started. */
  readonly write: number;
  readonly commit: LogIndex | undefined;
  readonly committed: readonly AdapterEntry[];
}

const NO_VALUES: ReadonlyMap<string, string> = new Map();

/**
 * The state of a library's node for which `Node` has no field. Each start of the node gets a new one.
 *
 * - `writesDurable` never exceeds `writesAsked`, and between calls, `writes` adds up to their difference. So
 *   the library gets exactly one `written` for each of its writes.
 * - `waiting` is in the order of the writes, so entries are applied in the order in which they were reported.
 * - Lists and maps are replaced and never changed, so copies share them.
 */
export class Mirror {
  readonly adapter: Adapter;
  readonly extent: ClusterExtent;
  /** How often the node was started, including this time. */
  readonly incarnation: number;
  /** Whether the adapter reports its writes. If not, the mirror's log stays empty. */
  readonly hasLog: boolean;
  stored: Stored;
  /** The log as written to disk. Undefined until it first differs from the log in memory. */
  written: WrittenLog | undefined = undefined;
  /**
   * The index of the configuration from `storedMembers`. Applying an earlier configuration entry does not
   * replace it.
   */
  storedMembersIndex: LogIndex = 0;
  /** The configuration in the node's last status, if that had one. */
  reportedMembers: Configuration | undefined = undefined;
  /** The step after which `reportedMembers` has yet to be checked. */
  uncheckedStep: ConfigurationStep | undefined = undefined;
  lastWrite: AdapterOutput['write'] = undefined;
  /** How many writes the node has asked for, and how many of them are durable. */
  writesAsked = 0;
  writesDurable = 0;
  /** For each pending write of the simulated disk, oldest first: how many of the library's writes it combines. */
  writes: readonly number[] = [];
  /** How many `written` calls in a row the node has answered with another write. */
  writesInRow = 0;
  /** The node's term and last index at the first of the writes that `writesInRow` counts. */
  termOfFirstWrite = 0;
  indexOfFirstWrite = 0;
  /** The calls and ticks that the node got while it was writing, and may have queued. */
  backlog = 0;
  /** Whether the next write must take a tick, because the node has reached the limit of consecutive writes. */
  delaysWrite = false;
  waiting: readonly WaitingCommit[] = [];
  /** If writes are not reported: how many commands the node has applied, or loaded with a snapshot. */
  commandCount = 0;
  /** The last requests that the node has not responded to, oldest first. */
  unanswered: readonly Message[] = [];
  /** The id of the newest request that the node has received. */
  newestRequest = 0;
  /**
   * The last leader that has sent the node entries or a snapshot. `offeredIndex` is the highest index that it
   * sent.
   */
  offeredBy = NOBODY;
  offeredIndex: LogIndex = 0;
  /** Whether the node has received a message of the kind `other`, whose content is unknown. */
  hasGotOther = false;
  /** A configuration that the node has appended by itself, before it heard from any leader. */
  inventedMembers: Configuration | null = null;
  /** The commit index in the node's last status. */
  reportedCommit: LogIndex = 0;
  hasReportedCommit = false;
  /**
   * Why the mirror's log starts at another index than the library's, until it is compacted up to `agreesAt`.
   * This field and the next three only feed `StandIns`, which tells a report what the mirror has assumed.
   */
  logStart: { readonly cause: StandIns['logStart']; readonly agreesAt: LogIndex } | null = null;
  assumedMembers: StandIns['members'] = undefined;
  wasHeldBack = false;
  refusedStepDown: string | undefined = undefined;
  notices: readonly Notice[] = [];
  served: readonly ServerAnswer[] = [];
  /** The library-specific values that the node has reported in `own`, by name. */
  own: ReadonlyMap<string, string> = NO_VALUES;
  unheardTicks = 0;
  wantsSnapshot = false;
  /** The last index that the node's durable state machine had applied when the node started. */
  appliedAtStart: LogIndex = 0;
  /** Whether a storage error was injected, after which the library may stop the node. */
  mayStop = false;
  hasStopped = false;
  /**
   * Whether the node has reported a status since it started. The next two say whether it has sent a message
   * of the kind `other`, and one of any other kind.
   */
  hasStatus = false;
  hasSentOther = false;
  hasSentKind = false;
  /** The target of the last leadership transfer that the node accepted. */
  transferTarget = -1;
  /**
   * The indexes of the last snapshot and the last compaction that the host offered, so that it repeats
   * neither.
   */
  offeredSnapshot: LogIndex = 0;
  offeredCompaction: LogIndex = 0;

  constructor(adapter: Adapter, extent: ClusterExtent, incarnation: number, stored: Stored) {
    this.adapter = adapter;
    this.extent = extent;
    this.incarnation = incarnation;
    this.hasLog = isReported(adapter.about, 'writes');
    this.stored = stored;
  }

  notify(notice: Notice): void {
    this.notices = [...this.notices, notice];
  }

  /** Records that the node has received an AppendEntries or an InstallSnapshot, and up to which index. */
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
