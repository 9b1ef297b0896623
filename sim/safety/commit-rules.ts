// The rules of commitment: only leaders commit, a quorum has what they commit, and it never
// changes.

import type { Configuration, Entry, LogIndex, Node, NodeId, Term } from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointName, positionName } from '../common/endpoint.ts';
import { hasMajority } from '../common/majority.ts';
import type { Before } from '../server/before.ts';
import type { Server } from '../server/server.ts';
import { chainAfter, type History } from './history.ts';

/**
 * Committed entries may be replaced only by equal ones. That holds for entries that the node knew
 * to be committed, and for others once the node has reached the term in which they were committed,
 * because all leaders since then have them.
 */
export function checkRemoval(
  history: History,
  server: Server,
  node: Node,
  before: Before,
  from: LogIndex,
): void {
  let chain = server.chain[from - 1];
  for (let index = from; index <= before.lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry !== undefined) chain = chainAfter(chain, entry);
    if (entry !== undefined && chain === server.chain[index]) continue;
    if (index <= before.commitIndex || wasCommitted(history, server, node, index)) {
      reportRemoval(history, server, entry, index);
    }
    return;
  }
}

/** A snapshot must not remove committed entries after its end. */
export function checkInstalled(
  history: History,
  server: Server,
  node: Node,
  from: LogIndex,
  to: LogIndex,
): void {
  for (let index = from; index <= to; index++) {
    if (wasCommitted(history, server, node, index)) {
      reportRemoval(history, server, undefined, index);
    }
  }
}

/** Whether the node's entry at `index` was committed, in a term that the node has reached. */
function wasCommitted(
  { committed }: History,
  server: Server,
  node: Node,
  index: LogIndex,
): boolean {
  const known = committed.at(index);
  if (known === undefined || known.inTerm > node.currentTerm) return false;
  return known.chain === server.chain[index];
}

function reportRemoval(
  history: History,
  server: Server,
  entry: Entry | undefined,
  index: LogIndex,
): void {
  const removed = history.committedText(index);
  history.report('committed-never-changes', server.id, {
    message: `${server.name} removes entry ${removed} from its log, although it is committed`,
    expected: `the committed entry ${removed}`,
    observed: entry === undefined ? 'no entry there' : positionName(entry.index, entry.term),
  });
}

/** A leader has every entry that was committed in a lower term. */
export function checkCompleteness(history: History, server: Server, term: Term): void {
  const { committed } = history;
  const index = committed.inTerm.findLastIndex((inTerm) => inTerm < term);
  if (server.chain[index] !== committed.chain[index])
    reportIncomplete(history, server, term, index);
}

function reportIncomplete(history: History, server: Server, term: Term, upTo: LogIndex): void {
  const index = firstDifference(history, server, upTo);
  const { by, inTerm } = history.committed.get(index);
  const missing = history.committedText(index);
  history.report('leader-completeness', server.id, {
    message: `${server.name} leads term ${term} without entry ${missing}, which ${endpointName(by)} committed in term ${inTerm}`,
    expected: `entry ${missing} in its log`,
    observed: logText(server, index),
  });
}

/** A node commits the same entries as all others. */
export function checkCommit(history: History, server: Server, node: Node, before: Before): void {
  const { committed } = history;
  if (node.commitIndex < before.commitIndex) {
    history.report('commit-and-applied-monotone', server.id, {
      message: `${server.name}’s commitIndex falls from ${before.commitIndex} to ${node.commitIndex}`,
      expected: `a commitIndex of at least ${before.commitIndex}`,
      observed: `commitIndex ${node.commitIndex}`,
    });
    return;
  }
  const known = Math.min(node.commitIndex, history.committedIndex);
  if (server.chain[known] !== committed.chain[known]) {
    const index = firstDifference(history, server, known);
    const { by, tick } = committed.get(index);
    history.report('committed-never-changes', server.id, {
      message: `${server.name} commits a different entry at index ${index} than ${endpointName(by)} did in tick ${tick}`,
      expected: `entry ${history.committedText(index)}`,
      observed: logText(server, index),
    });
  }
  if (node.commitIndex > history.committedIndex) checkNewCommit(history, server, node, before);
}

/** Only a leader commits what no node has committed before, and only what a quorum has on disk. */
function checkNewCommit(history: History, server: Server, node: Node, before: Before): void {
  const { committedIndex } = history;
  const { role, currentTerm, log } = node;
  const to = Math.min(node.commitIndex, log.lastIndex);
  // A leader steps down in the same call in which it commits its own removal.
  const led = before.role === 'leader' && before.term === currentTerm;
  const { isAlwaysCurrent } = history.world.raft.about;
  if (role.kind === 'leader' || led || !isAlwaysCurrent)
    checkDurability(history, server, node, before, to);
  else {
    history.report('commit-durability', server.id, {
      message: `${server.name}, a ${role.kind}, commits entries up to ${node.commitIndex}, which no leader has committed`,
      expected: `a commitIndex of at most ${committedIndex}`,
      observed: `commitIndex ${node.commitIndex}`,
    });
  }
  for (let index = committedIndex + 1; index <= to; index++) {
    const entry = log.entryAt(index);
    history.committed.push({
      term: entry?.term ?? 0,
      chain: server.chain[index],
      by: server.id,
      inTerm: currentTerm,
      tick: history.world.now,
    });
    const configuration = entry?.configuration ?? null;
    if (configuration !== null) history.configurations.push({ index, configuration });
  }
  checkNewerLeaders(history, currentTerm, to);
}

function checkDurability(
  history: History,
  server: Server,
  node: Node,
  before: Before,
  index: LogIndex,
): void {
  const entry = node.log.entryAt(index);
  if (entry === undefined) return;
  const { nodes, raft } = history.world;
  const isStored = (id: NodeId): boolean => {
    if (id === server.id && raft.about.appliesDuringWrite) return true;
    const disk = (nodes[id] as Server | undefined)?.disk;
    // A disk may have been wiped after the node acknowledged the entry.
    const stored = disk?.writtenAt(index) ?? disk?.lostEntryAt(index);
    return stored !== undefined && isSameEntry(stored, entry);
  };
  // The commit may have created the next configuration, so the one from before the call counts.
  const known = server.configurations.findLast((at) => at.index <= before.lastIndex);
  const configuration: Configuration = known?.configuration ?? node.configuration;
  if (hasMajority(configuration, isStored)) return;
  // Applied in the same call, the next one may already have counted.
  if (raft.about.membersCountOn === 'apply' && hasMajority(node.configuration, isStored)) return;
  const holders = nodes.filter(({ id }) => isStored(id)).map(({ name }) => name);
  const disks = `the disks of ${holders.join(', ')} only`;
  history.report('commit-durability', server.id, {
    message: `${server.name} commits ${positionName(index, entry.term)} in term ${node.currentTerm}, but no quorum has it on disk`,
    expected: `it is on the disks of a quorum of ${configurationText(configuration)}`,
    observed: `it is on ${holders.length === 0 ? 'no disk' : disks}`,
  });
}

/** Leaders of newer terms must already have what a late leader commits. */
function checkNewerLeaders(history: History, term: Term, index: LogIndex): void {
  for (const other of history.world.nodes) {
    const { core, generation } = other;
    if (generation !== history.generation || core?.role.kind !== 'leader') continue;
    if (core.currentTerm <= term || other.chain[index] === history.committed.chain[index]) continue;
    reportIncomplete(history, other, core.currentTerm, index);
  }
}

/** Where a log first differs from the committed one. All hashes differ from there on. */
function firstDifference({ committed }: History, server: Server, upTo: LogIndex): LogIndex {
  let low = 1;
  let high = upTo;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (server.chain[middle] === committed.chain[middle]) low = middle + 1;
    else high = middle;
  }
  return low;
}

function logText({ core }: Server, index: LogIndex): string {
  const entry = core?.log.entryAt(index);
  if (entry !== undefined) return `its log has ${positionName(index, entry.term)} there`;
  return `its log ends at index ${core?.log.lastIndex ?? 0}`;
}

/** Whether two entries are equal, or were before one of them was damaged on its disk. */
function isSameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  const hasSameContent = one.command === other.command || one.checksum === other.checksum;
  return one.term === other.term && hasSameContent;
}
