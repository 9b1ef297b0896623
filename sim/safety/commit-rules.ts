// The rules of commitment: only leaders commit, a quorum has what they commit, and it never
// changes.

import type { Entry, LogIndex, Term } from '../../core/index.ts';
import { endpointName, positionName } from '../common/endpoint.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../server/before.ts';
import type { Server } from '../server/server.ts';
import { checkKept } from './acknowledgement-rules.ts';
import type { History } from '../checks/facts/ledger.ts';
import { checkDurability } from './quorum-rules.ts';
import { chainAfter } from '../checks/facts/seen-entries.ts';

/**
 * Committed entries may be replaced only by equal ones. That holds for entries that the node knew
 * to be committed, and for others once the node has reached the term in which they were committed,
 * because all leaders since then have them.
 */
export function checkRemoval(
  history: History,
  server: Server,
  node: NodeView,
  before: Before,
  from: LogIndex,
): void {
  let chain = server.chain[from - 1];
  for (let index = from; index <= before.lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry !== undefined) chain = chainAfter(chain, entry);
    if (entry !== undefined && chain === server.chain[index]) continue;
    const isKnown = index <= before.commitIndex;
    if (isKnown || wasCommitted(history, server, node, index)) {
      reportRemoval(history, server, entry, index, isKnown ? 'commit-known' : 'commit-unknown');
    } else checkKept(history, server, node, index);
    return;
  }
}

/** A snapshot must not remove committed or acknowledged entries after its end. */
export function checkInstalled(
  history: History,
  server: Server,
  node: NodeView,
  from: LogIndex,
  to: LogIndex,
): void {
  for (let index = from; index <= to; index++) {
    if (!wasCommitted(history, server, node, index)) {
      const { lastIndex } = node.log;
      if (lastIndex < to) checkKept(history, server, node, lastIndex + 1, ['by-snapshot']);
      return;
    }
    if (node.log.holds(index, history.committed.term[index])) continue;
    reportRemoval(history, server, node.log.entryAt(index), index, 'by-snapshot');
    return;
  }
}

/** Whether the node's entry at `index` was committed, in a term that the node has reached. */
function wasCommitted(
  { committed }: History,
  server: Server,
  node: NodeView,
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
  fact: string,
): void {
  const removed = history.committedText(index);
  history.report('committed-never-changes', server.id, {
    rule: entry === undefined ? 'entry-removed' : 'entry-replaced',
    facts: [fact],
    about: { index, term: history.committed.at(index)?.term },
    message: `${server.name} removes entry ${removed} from its log, although it is committed`,
    expected: `the committed entry ${removed}`,
    observed: entry === undefined ? 'no entry there' : positionName(entry.index, entry.term),
  });
}

/** A leader has every entry that was committed in a lower term. */
export function checkCompleteness(history: History, server: Server, term: Term): void {
  const { committed } = history;
  const index = committed.inTerm.findLastIndex((inTerm) => inTerm < term);
  if (index > 0 && server.chain[index] !== committed.chain[index])
    reportIncomplete(history, server, term, index);
}

function reportIncomplete(history: History, server: Server, term: Term, upTo: LogIndex): void {
  const index = firstDifference(history, server, upTo);
  const { by, inTerm } = history.committed.get(index);
  const missing = history.committedText(index);
  history.report('leader-completeness', server.id, {
    rule: 'leader-lacks-entry',
    facts: by === server.id ? ['own-commit'] : [],
    about: { nodes: [by], index, term },
    message: `${server.name} leads term ${term} without entry ${missing}, which ${endpointName(by)} committed in term ${inTerm}`,
    expected: `entry ${missing} in its log`,
    observed: logText(server, index),
  });
}

/** A node commits the same entries as all others. */
export function checkCommit(
  history: History,
  server: Server,
  node: NodeView,
  before: Before,
): void {
  const { committed } = history;
  if (node.commitIndex < before.commitIndex) {
    history.report('commit-and-applied-monotone', server.id, {
      rule: 'commit-falls',
      about: { index: before.commitIndex },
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
      rule: 'other-entry-committed',
      about: { nodes: [by], index },
      message: `${server.name} commits a different entry at index ${index} than ${endpointName(by)} did in tick ${tick}`,
      expected: `entry ${history.committedText(index)}`,
      observed: logText(server, index),
    });
  }
  if (node.commitIndex > history.committedIndex) checkNewCommit(history, server, node, before);
}

/** Only a leader commits what no node has committed before, and only what a quorum has on disk. */
function checkNewCommit(history: History, server: Server, node: NodeView, before: Before): void {
  const { committedIndex } = history;
  const { role, log } = node;
  const to = Math.min(node.commitIndex, log.lastIndex);
  const entry = log.entryAt(to);
  if (entry === undefined || to <= history.givenIndex) return record(history, server, node, to);
  // A leader may have stepped down in the same call, or before its write let the commit show.
  if (
    role.kind === 'leader' ||
    before.role === 'leader' ||
    history.wasElected(server.id, entry.term)
  ) {
    checkDurability(history, server, node, entry, before.lastIndex);
  } else {
    history.report('commit-durability', server.id, {
      rule: 'no-leader-committed',
      about: { index: to },
      message: `${server.name}, a ${role.kind}, commits entries up to ${node.commitIndex}, which no leader has committed`,
      expected: `a commitIndex of at most ${committedIndex}`,
      observed: `commitIndex ${node.commitIndex}`,
    });
  }
  record(history, server, node, to);
}

/** A leader tells a peer of a commit that its status does not show yet. */
export function checkAnnounced(
  history: History,
  server: Server,
  node: NodeView,
  index: LogIndex,
): void {
  const entry = node.log.entryAt(index);
  const known = history.committedIndex;
  // A log that differs from the committed one is reported when a status shows its commit.
  if (entry === undefined || server.chain[known] !== history.committed.chain[known]) return;
  if (index > history.givenIndex) checkDurability(history, server, node, entry, node.log.lastIndex);
  record(history, server, node, index);
}

/** Adds a node's entries up to `to` to those that are committed. */
function record(
  history: History,
  server: Server,
  { log, currentTerm }: NodeView,
  to: LogIndex,
): void {
  for (let index = history.committedIndex + 1; index <= to; index++) {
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
