// The rules of quorums: a leader has the votes of one, and what it commits is on the disks of one.

import type {
  Configuration,
  ConfigurationAt,
  Entry,
  LogIndex,
  NodeId,
  Term,
} from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointNames, positionName } from '../common/endpoint.ts';
import { hasMajority, isJoint, isSoleVoter, mayVote, quorumOf } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Server } from '../server/server.ts';
import { checkCounted } from './acknowledgement-rules.ts';
import type { History } from '../checks/facts/ledger.ts';
import { checkVote } from './vote-rules.ts';

type Counts = (id: NodeId) => boolean;

/** A leader was elected by a quorum of its newest configuration. A sole voter needs no vote. */
export function checkElectors(history: History, server: Server, node: NodeView, term: Term): void {
  const { id, configurations, disk } = server;
  // A leader whose term shows only in a late message may have got other members since.
  const possible = configurations
    .slice(node.currentTerm > term ? 0 : -1)
    .map((at) => at.configuration);
  const configuration = possible.at(-1);
  if (configuration === undefined) return;
  const voted: Counts = (voter) => history.votes[voter]?.get(term) === id;
  const isElected = (by: Counts): boolean => possible.some((one) => hasMajority(one, by));
  const needsOwnVote = !isElected(voted) && !isSoleVoter(configuration, id);
  if (needsOwnVote || (disk.term === term && disk.votedFor === id))
    checkVote(history, id, term, id);
  if (isElected((voter) => voter === id || voted(voter))) {
    if (node.currentTerm === term) checkRecentMembers(history, server, node, voted);
    return checkArrival(history, server, term, possible);
  }
  const voters = new Set([...configuration.voters, ...configuration.outgoing]);
  const all = history.world.nodes.map((other) => other.id);
  history.report('elected-by-quorum', id, {
    rule: 'too-few-votes',
    facts: quorumFacts(configuration, all.filter(voted)),
    about: { term },
    message: `${server.name} leads term ${term} without the votes of a quorum of ${configurationText(configuration)}`,
    expected: `votes of a quorum of ${configurationText(configuration)}`,
    observed: `votes of ${endpointNames([...voters].filter(voted))}`,
  });
}

/**
 * Where members count once they are applied, a node may be elected by older ones than its log has.
 * Its voters must still meet every quorum of the newer ones, or those can elect a second leader.
 */
function checkRecentMembers(history: History, server: Server, node: NodeView, voted: Counts): void {
  if (history.world.raft.about.membersCountOn !== 'apply') return;
  const { log, configuration, configurationIndex, currentTerm: term } = node;
  const newer = history.configurations.findLast(
    ({ index }) =>
      index > configurationIndex &&
      index <= log.lastIndex &&
      log.termAt(index) === history.committed.at(index)?.term,
  );
  const campaign = history.world.evidence?.campaignOf(server.id);
  const isKnown = campaign?.term === term && !campaign.pre;
  const isAbsent: Counts = (voter) =>
    voter !== server.id && !(isKnown ? campaign.everGranted[voter] : voted(voter));
  if (newer === undefined || !hasMajority(newer.configuration, isAbsent)) return;
  history.report('elected-by-quorum', server.id, {
    rule: 'elected-by-old-members',
    facts: newer.index > node.commitIndex ? ['commit-unknown'] : [],
    about: { term, index: newer.index },
    message: `${server.name} is elected in term ${term} by ${configurationText(configuration)}, although entry ${newer.index} of its log has made the members ${configurationText(newer.configuration)}`,
    expected: 'a node applies the changes that it knows to be committed before it campaigns',
    observed: `the nodes whose votes it lacks are a quorum of ${configurationText(newer.configuration)}`,
  });
}

/** Those votes have reached it. After a restart, it is unknown which had. */
function checkArrival(
  history: History,
  { id, name }: Server,
  term: Term,
  possible: readonly Configuration[],
): void {
  const campaign = history.world.evidence?.campaignOf(id);
  if (campaign?.term !== term || campaign.pre) return;
  const hasArrived: Counts = (voter) => voter === id || campaign.everGranted[voter];
  if (possible.some((one) => hasMajority(one, hasArrived))) return;
  const peers = [...history.world.nodes.keys()].filter((peer) => peer !== id && hasArrived(peer));
  history.report('elected-by-quorum', id, {
    rule: 'votes-not-arrived',
    facts: mayVote(possible[possible.length - 1], id) ? [] : ['non-voter-leads'],
    about: { term },
    message: `${name} leads term ${term} before the votes of a quorum have reached it`,
    expected: `votes of a quorum of ${configurationText(possible[possible.length - 1])}`,
    observed: `it has those of ${endpointNames(peers)}`,
  });
}

/** A quorum has an entry on disk when it is committed. `lastIndex`: the end of the log before the call. */
export function checkDurability(
  history: History,
  server: Server,
  node: NodeView,
  entry: Entry,
  lastIndex: LogIndex,
): void {
  const newest = server.configurations.at(-1);
  const isPlain =
    newest !== undefined && newest.index <= lastIndex && !isJoint(newest.configuration);
  if (isPlain && isConfirmedByMost(history.world, node, newest.configuration.voters, entry)) return;
  checkOtherQuorums(history, server, node, entry, lastIndex);
}

/** The usual case, in a plain loop, because it runs for every commit. */
function isConfirmedByMost(
  { nodes, evidence }: History['world'],
  leader: NodeView,
  voters: readonly NodeId[],
  entry: Entry,
): boolean {
  if (entry.term !== leader.currentTerm || evidence === undefined) return false;
  let count = 0;
  for (const id of voters) {
    if (id !== leader.id && evidence.acknowledged(leader, id) < entry.index) continue;
    if (stores(nodes[id], entry) && 2 * ++count > voters.length) return true;
  }
  return false;
}

function checkOtherQuorums(
  history: History,
  server: Server,
  node: NodeView,
  entry: Entry,
  lastIndex: LogIndex,
): void {
  const { nodes, raft } = history.world;
  const isStored: Counts = (id) => stores(nodes[id], entry);
  // The commit may have created the next configuration, so the one from before the call counts.
  const offset = server.configurations.findLastIndex((at) => at.index <= lastIndex);
  const configuration = server.configurations[offset]?.configuration ?? node.configuration;
  const allowed = [configuration, ...neighbours(history, server, node, offset, entry.index)];
  if (allowed.some((one) => quorumOf(raft.about)(one, isStored))) {
    if (!allowed.some((one) => hasMajority(one, isStored))) checkOverlap(history, server, entry);
    checkCounted(history, server, node, { entry, configurations: allowed, isStored });
    return;
  }
  const holders = nodes.filter(({ id }) => isStored(id));
  const disks = `the disks of ${holders.map(({ name }) => name).join(', ')} only`;
  const lacksOwn = hasMajority(configuration, (id) => id === server.id || isStored(id));
  history.report('commit-durability', server.id, {
    rule: lacksOwn ? 'own-write-counted-early' : 'no-quorum',
    facts: isSoleVoter(configuration, server.id)
      ? ['sole-voter']
      : quorumFacts(
          configuration,
          holders.map(({ id }) => id),
        ),
    about: { index: entry.index, term: node.currentTerm },
    message: `${server.name} commits ${positionName(entry.index, entry.term)} in term ${node.currentTerm}, but no quorum has it on disk`,
    expected: `it is on the disks of a quorum of ${configurationText(configuration)}`,
    observed: `it is on ${holders.length === 0 ? 'no disk' : disks}`,
  });
}

/** The configurations next to the one at `offset` by which the leader may have counted `index`. */
function neighbours(
  history: History,
  { configurations }: Server,
  node: NodeView,
  offset: number,
  index: LogIndex,
): Configuration[] {
  // Applied in the same call, the next one may already have counted.
  if (history.world.raft.about.membersCountOn === 'apply') return [node.configuration];
  if (offset < 0) return [];
  const own = configurations[offset];
  const previous = configurations[offset - 1] as ConfigurationAt | undefined;
  // The same call may have appended others. What follows a joint one counts once a quorum has that.
  const found: Configuration[] = [];
  for (let at = offset; at + 1 < configurations.length; at++) {
    if (isOpenJoint(history, node, configurations[at])) break;
    found.push(configurations[at + 1].configuration);
  }
  if (previous === undefined || index > own.index) return found;
  // The old members may commit what precedes a change. If only one voter changes, they may also commit
  // the change itself, because each of their majorities meets each new one (thesis 4.1).
  const isSingle = !isJoint(own.configuration) && !isJoint(previous.configuration);
  return index < own.index || isSingle ? [...found, previous.configuration] : found;
}

function isOpenJoint(
  history: History,
  { log }: NodeView,
  { index, configuration }: ConfigurationAt,
): boolean {
  const entry = log.entryAt(index);
  if (entry === undefined || index <= history.committedIndex || !isJoint(configuration))
    return false;
  return !hasMajority(configuration, (id) => stores(history.world.nodes[id], entry));
}

/**
 * Where storage blocks, a leader can commit a configuration and begin the write that follows from that
 * before its status shows the commit. Then the disks decide (5.4.2). Returns an index from that of the
 * configuration to `upTo` that they prove to be committed, or 0.
 */
export function blockedCommit(
  { nodes, raft }: History['world'],
  { log, currentTerm }: NodeView,
  { index: from, configuration }: ConfigurationAt,
  upTo: LogIndex,
): LogIndex {
  if (raft.about.can.has('concurrent-writes')) return 0;
  for (let index = from; index <= upTo; index++) {
    const entry = log.entryAt(index);
    if (entry?.term !== currentTerm) continue;
    return hasMajority(configuration, (id) => stores(nodes[id], entry)) ? index : 0;
  }
  return 0;
}

/** Half of the voters are enough only if no node without the entry can be elected by its own members. */
function checkOverlap(history: History, server: Server, entry: Entry): void {
  // A disk that the test has damaged no longer shows what its node has acknowledged.
  const isIntact = ({ disk }: Server): boolean => !disk.wiped && !disk.isSpoilt;
  const others = history.world.nodes.filter((one) => isIntact(one) && !stores(one, entry));
  for (const rival of others) {
    const members = rival.configurations.findLast(({ index }) => index <= rival.disk.lastIndex);
    if (members === undefined || !mayVote(members.configuration, rival.id)) continue;
    const voters = others.filter((voter) => wouldVote(voter, rival, members)).map(({ id }) => id);
    const { configuration } = members;
    if (!voters.includes(rival.id) || !hasMajority(configuration, (id) => voters.includes(id)))
      continue;
    history.report('commit-durability', server.id, {
      rule: 'quorums-do-not-meet',
      about: { nodes: [rival.id], index: entry.index },
      message: `${server.name} commits ${positionName(entry.index, entry.term)} with half of its voters, but ${rival.name} can still be elected without it by ${configurationText(configuration)}`,
      expected: 'every quorum that can elect a leader has a node with the entry',
      observed: `it is on none of the disks of ${endpointNames(voters.filter((id) => mayVote(configuration, id)))}`,
    });
    return;
  }
}

/** Whether a candidate's log is as up to date as a voter's (5.4.1), and its members mean that voter. */
function wouldVote(
  { disk, options }: Server,
  candidate: Server,
  members: ConfigurationAt,
): boolean {
  if (options.memberAfterIndex > 0 && members.index <= options.memberAfterIndex) return false;
  const lead = candidate.disk.readableTerm - disk.readableTerm;
  return lead > 0 || (lead === 0 && candidate.disk.lastIndex >= disk.lastIndex);
}

/** What may have misled a leader for which these nodes were enough. */
function quorumFacts(configuration: Configuration, ids: readonly NodeId[]): string[] {
  if (isJoint(configuration)) return ['joint'];
  return 2 * ids.length > configuration.voters.length ? ['enough-with-non-voters'] : [];
}

/** Whether a disk has an entry and its term, or had them when it was wiped after its acknowledgement. */
function stores(server: Server | undefined, entry: Entry): boolean {
  if (server === undefined) return false;
  const { disk } = server;
  const written = disk.term < entry.term ? undefined : disk.writtenAt(entry.index);
  const stored = written ?? disk.lostEntryAt(entry.index);
  return stored !== undefined && isSameEntry(stored, entry);
}

/** Whether two entries are equal, or were before one of them was damaged on its disk. */
function isSameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  const hasSameContent = one.command === other.command || one.checksum === other.checksum;
  return one.term === other.term && hasSameContent;
}
