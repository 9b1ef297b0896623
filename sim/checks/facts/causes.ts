// Tracks circumstances that may have caused a violation, such as an earlier restart or snapshot. They become
// the violation's `details`. A known bug lists the details that it needs, so it does not accept the same
// symptom from a run without them.

import type { AppendRequest, Configuration, LogIndex, NodeId, Term } from '../../../core/index.ts';
import { hasMajority, isSoleVoter } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { PropertyId } from '../../common/findings/properties.ts';
import type { PeerResponse, ClientOrReadRequest } from '../../state/listener.ts';
import type { Before } from '../../node/before.ts';
import type { Ledger } from './ledger.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

/**
 * Violations of these properties get no details about the whole run, because their facts already name the
 * cause.
 */
const READ_PROPERTIES: readonly PropertyId[] = ['linearizability', 'confirmed-reads'];

/** The granted votes that have reached a candidate in its latest term, including duplicates. */
interface ReceivedGrants {
  readonly term: Term;
  readonly voters: readonly NodeId[];
}

/** Among a term's AppendEntries whose leaderCommit was beyond their last entry: the lowest such last index. */
interface AppendBelowLeaderCommit {
  readonly term: Term;
  readonly end: LogIndex;
}

interface HighestTruncation {
  readonly incarnation: number;
  readonly index: LogIndex;
}

/**
 * The circumstances of a run so far. `copy` is shallow, so every array here must be replaced, never changed
 * in place.
 */
export class Causes {
  /** Whether a snapshot has reached a node whose log went further, or ended there with another entry. */
  hasSnapshotOverEntries = false;
  hasStorageError = false;
  /** Whether a node with a storage error has stored entries that its log in memory lacked. */
  private hasDiskAhead = false;
  private hasChange = false;
  /** Whether a node has appended a configuration at an index that it had truncated since its start. */
  private hasChangeOverEntry = false;
  private hasTransfer = false;
  private hasFailedOperation = false;
  /** By node: whether the last entries that reached it began at an index that its snapshot covered. */
  private gotCoveredEntries: readonly (boolean | undefined)[] = [];
  /** By node: the last of its incarnations that an InstallSnapshot has reached. */
  private snapshotIn: readonly (number | undefined)[] = [];
  /** By node: where its log ended after the last truncation that came without new entries. */
  private truncatedTo: readonly (LogIndex | undefined)[] = [];
  /** By node: the highest index that it has truncated. */
  private truncated: readonly (HighestTruncation | undefined)[] = [];
  private granted: readonly (ReceivedGrants | undefined)[] = [];
  private shortRequests: readonly (AppendBelowLeaderCommit | undefined)[] = [];
  /** By node: the last term in which it received a response with a later term, and did not adopt that term. */
  private outdatedIn: readonly (Term | undefined)[] = [];
  /**
   * By leader and peer: whether the peer's last response rejected the probe at nextIndex - 1, below the end
   * of the leader's log. Updated only while nextIndex is above matchIndex.
   */
  private rejectedProbes: readonly (readonly boolean[] | undefined)[] = [];

  requested(request: ClientOrReadRequest): void {
    if (request.kind !== 'client-request') return;
    this.hasChange ||= request.ask.kind === 'change';
    this.hasTransfer ||= request.ask.kind === 'transfer';
  }

  delivered(packet: Packet, nodes: readonly HostView[]): void {
    const { kind, to } = packet;
    if (kind === 'timeout-now') this.hasTransfer = true;
    else if (kind === 'append-request') this.deliveredAppend(packet, nodes[to]);
    else if (kind === 'snapshot-request') {
      const { core, life } = nodes[to];
      const { index, indexTerm } = packet;
      this.snapshotIn = withItemAt(this.snapshotIn, to, life.incarnation);
      this.hasSnapshotOverEntries ||=
        core !== null &&
        (index < core.log.lastIndex ||
          (index === core.log.lastIndex && indexTerm !== core.log.lastTerm));
    } else if (kind === 'vote-response' && packet.granted) {
      const { term, from } = packet;
      const earlier = this.granted.at(to);
      if (term < (earlier?.term ?? 0)) return;
      const voters = earlier?.term === term ? earlier.voters : [];
      this.granted = withItemAt(this.granted, to, { term, voters: [...voters, from] });
    }
  }

  deliveredAppend(request: AppendRequest, receiver: HostView): void {
    const { prevLogIndex, entries } = request;
    const end = prevLogIndex + entries.length;
    if (end > prevLogIndex) this.offered(receiver, prevLogIndex + 1);
    if (request.leaderCommit > end) this.noteShortRequest(request, end);
  }

  private noteShortRequest({ to, term }: AppendRequest, end: LogIndex): void {
    const old = this.shortRequests.at(to);
    if (old === undefined || term > old.term || (term === old.term && end < old.end))
      this.shortRequests = withItemAt(this.shortRequests, to, { term, end });
  }

  private offered({ id, core }: HostView, first: LogIndex): void {
    const isCovered = first <= (core?.snapshot?.index ?? 0);
    if (isCovered !== (this.gotCoveredEntries.at(id) ?? false))
      this.gotCoveredEntries = withItemAt(this.gotCoveredEntries, id, isCovered);
  }

  operationFailed({ core }: HostView): void {
    this.hasFailedOperation ||= core?.role.kind === 'leader';
  }

  answered(node: NodeView, response: PeerResponse, before: ReadOnly<Before>): void {
    const isSuccess = response.kind === 'append-response' && response.success;
    if (!isSuccess || response.term > node.currentTerm || this.rejectedProbes.length > 0)
      this.noteResponse(node, response, before);
  }

  private noteResponse(
    { id, currentTerm }: NodeView,
    response: PeerResponse,
    before: ReadOnly<Before>,
  ) {
    if (response.term > currentTerm) this.outdatedIn = withItemAt(this.outdatedIn, id, currentTerm);
    if (before.nextIndex <= before.matchIndex) return;
    const isRejected =
      response.kind === 'append-response' &&
      !response.success &&
      response.rejectedIndex === before.nextIndex - 1 &&
      before.nextIndex <= before.lastIndex;
    const byPeer = this.rejectedProbes.at(id);
    if (isRejected === (byPeer?.at(response.from) ?? false)) return;
    const changed = withItemAt(byPeer ?? [], response.from, isRejected);
    this.rejectedProbes = withItemAt(this.rejectedProbes, id, changed);
  }

  /** A log that ended at `oldEnd` has changed from `from` on. */
  logChanged(host: HostView, node: NodeView, from: LogIndex, oldEnd: LogIndex): void {
    if (from <= oldEnd || node.log.lastIndex < from || this.truncated.length > 0)
      this.noteTruncation(host, node, from, oldEnd);
  }

  private noteTruncation(
    { id, life }: HostView,
    { log }: NodeView,
    from: LogIndex,
    oldEnd: LogIndex,
  ): void {
    if (log.lastIndex < from) this.truncatedTo = withItemAt(this.truncatedTo, id, log.lastIndex);
    const earlier = this.truncated.at(id);
    let highest = earlier?.incarnation === life.incarnation ? earlier.index : 0;
    if (from <= oldEnd && oldEnd > highest) {
      highest = oldEnd;
      this.truncated = withItemAt(this.truncated, id, {
        incarnation: life.incarnation,
        index: highest,
      });
    }
    for (let index = from; index <= Math.min(highest, log.lastIndex); index++)
      this.hasChangeOverEntry ||= log.entryAt(index)?.kind === 'configuration';
  }

  stored({ disk, life }: HostView, { log }: NodeView): void {
    if (life.hasStorageError) this.hasDiskAhead ||= disk.lastIndex > log.lastIndex;
  }

  /**
   * The details that describe the whole run: which Raft features it has used so far, and what storage errors
   * have left behind.
   */
  ofRun(property: PropertyId, nodes: readonly HostView[]): string[] {
    if (READ_PROPERTIES.includes(property)) return [];
    const hasSnapshot = ({ id, disk, core }: HostView): boolean =>
      (core?.snapshot ?? disk.snapshot) !== null || this.snapshotIn.at(id) !== undefined;
    const endsAtTruncation = ({ id, core, life }: HostView): boolean =>
      life.hasStorageError && core !== null && core.log.lastIndex === this.truncatedTo.at(id);
    return [
      ...(this.hasChange ? ['after-a-membership-change'] : []),
      ...(nodes.some(({ life }) => life.incarnation > 1) ? ['after-a-restart'] : []),
      ...(nodes.some(hasSnapshot) ? ['after-a-snapshot'] : []),
      ...(this.hasStorageError ? ['after-a-storage-error'] : []),
      ...(this.hasTransfer ? ['after-a-transfer'] : []),
      ...(this.hasChangeOverEntry ? ['change-replaced-an-entry'] : []),
      ...(this.hasDiskAhead ? ['disk-was-ahead-of-memory'] : []),
      ...(nodes.some(endsAtTruncation) ? ['log-ends-at-a-truncation'] : []),
      ...(this.hasFailedOperation ? ['operation-failed-on-a-leader'] : []),
    ];
  }

  /** The details for a violation in which a node damages its own log. */
  ofLog({ id, life }: HostView): string[] {
    return [
      ...(this.snapshotIn.at(id) === life.incarnation ? ['node-got-a-snapshot'] : []),
      ...(this.gotCoveredEntries.at(id) === true ? ['request-began-in-its-snapshot'] : []),
    ];
  }

  /** The details for a panic. They cover all nodes, because it is not always known which node panicked. */
  ofPanic(): string[] {
    return this.gotCoveredEntries.includes(true) ? ['request-began-in-its-snapshot'] : [];
  }

  /** The details for a violation in which a follower commits a wrong entry. */
  ofCommit(id: NodeId, index: LogIndex): string[] {
    return (this.shortRequests.at(id)?.end ?? index) < index ? ['request-ended-before-it'] : [];
  }

  /**
   * The details about the leader of a follower with a wrong entry. The leader may have kept that entry from
   * before it installed a snapshot.
   */
  ofSender({ id, core }: HostView, index: LogIndex): string[] {
    const isCovered = this.snapshotIn.at(id) !== undefined && index <= (core?.snapshot?.index ?? 0);
    return isCovered ? ['leader-got-a-later-snapshot'] : [];
  }

  /** The details for a violation in which a candidate wins with too few votes. */
  ofCount(id: NodeId, term: Term): string[] {
    const granted = this.granted.at(id);
    const voters = granted?.term === term ? granted.voters : [];
    return new Set(voters).size < voters.length ? ['vote-arrived-twice'] : [];
  }

  /** The details for a violation in which a node becomes the second leader of a term. */
  ofVictory(id: NodeId, term: Term): string[] {
    return (this.granted.at(id)?.term ?? term) < term ? ['only-earlier-votes'] : [];
  }

  /** The details for a violation in which a leader does not step down. */
  ofLeader(id: NodeId, term: Term): string[] {
    return this.outdatedIn.at(id) === term ? ['response-had-later-term'] : [];
  }

  /** The details for a violation in which a leader's nextIndex falls to its matchIndex or below. */
  ofProgress(id: NodeId, peer: NodeId): string[] {
    return this.rejectedProbes.at(id)?.at(peer) === true ? ['probe-rejected'] : [];
  }

  copy(): Causes {
    return Object.assign(new Causes(), this);
  }
}

/** Details that tell panics with the same message apart: whether any node is writing, or is a sole voter. */
export function panicStateDetails(nodes: readonly HostView[]): string[] {
  const isAlone = ({ id, core }: HostView): boolean =>
    core !== null && isSoleVoter(core.configuration, id);
  return [
    ...(nodes.some(({ disk }) => disk.pending.length > 0) ? ['during-a-write'] : []),
    ...(nodes.some(isAlone) ? ['one-voter-left'] : []),
  ];
}

/**
 * The detail for a node that acted without a quorum, if its supporters are a quorum of some other
 * configuration.
 */
export function otherQuorumDetails(
  ledger: Ledger,
  host: HostView,
  supports: (id: NodeId) => boolean,
): string[] {
  const isQuorum = ({ configuration }: { configuration: Configuration }): boolean =>
    configuration.voters.length > 0 && hasMajority(configuration, supports);
  return [...ledger.configurations, ...host.observed.configurations].some(isQuorum)
    ? ['quorum-of-another-configuration']
    : [];
}

/** The newest committed configuration in the log of a node that still uses an earlier one. */
export function newerCommittedConfigurationInLog(
  { configurations, committed }: Ledger,
  { log, configurationIndex }: NodeView,
): Ledger['configurations'][number] | undefined {
  return configurations.findLast(
    ({ index }) =>
      index > configurationIndex &&
      index <= log.lastIndex &&
      log.termAt(index) === committed.at(index)?.term,
  );
}

function withItemAt<Item>(items: readonly Item[], id: NodeId, item: Item): Item[] {
  const copy = items.slice();
  copy[id] = item;
  return copy;
}
