// The rules of state machines: they apply only committed entries, equal entries give equal states,
// and every request takes effect once.

import type { Entry, LogIndex, Snapshot } from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointName, positionName, requestName } from '../common/endpoint.ts';
import { haveSameMembers } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Server } from '../server/server.ts';
import { entryText } from '../common/describe-entry.ts';
import type { History } from '../checks/facts/ledger.ts';

/** A snapshot covers only committed entries, and its state and members are those at its end. */
export function checkSnapshot(
  history: History,
  server: Server,
  node: NodeView,
  snapshot: Snapshot,
): void {
  const { index, term } = snapshot;
  if (history.committed.at(index)?.term !== term) {
    const end = positionName(index, term);
    history.report('state-machine-safety', server.id, {
      rule: 'snapshot-not-committed',
      facts: [index > history.committedIndex ? 'beyond-commit' : 'other-term'],
      about: { index },
      message: `${server.name} has a snapshot up to ${end}, which is not committed`,
      expected: `a snapshot of what is committed, up to index ${history.committedIndex}`,
      observed: `a snapshot up to ${end}`,
    });
    return;
  }
  if (server.machine.lastApplied === index) checkState(history, server, index);
  checkSnapshotMembers(history, server, snapshot);
  // A newer snapshot may have arrived while the node took this one.
  checkLogStart(history, server, node, Math.max(index, node.snapshot?.index ?? 0));
}

function checkSnapshotMembers(history: History, server: Server, snapshot: Snapshot): void {
  const { index, configuration, configurationIndex } = snapshot;
  const known = history.configurationAt(index);
  // A node that joined with an empty disk never learns the members that the cluster started with.
  if (known === undefined || configuration.voters.length === 0) return;
  if (known.index === configurationIndex && haveSameMembers(known.configuration, configuration)) {
    return;
  }
  const expected = `the members ${configurationText(known.configuration)} of entry ${known.index}`;
  const observed = `the members ${configurationText(configuration)} of entry ${configurationIndex}`;
  history.report('state-machine-safety', server.id, {
    rule: 'snapshot-has-other-members',
    facts: [
      configurationIndex === known.index
        ? 'same-change'
        : configurationIndex < known.index
          ? 'earlier-change'
          : 'later-change',
    ],
    about: { index },
    message: `${server.name}’s snapshot up to entry ${index} has ${observed} instead of ${expected}`,
    expected,
    observed,
  });
}

/** A state machine is about to be replaced by a snapshot, which must not take it back. */
export function checkRestoring(history: History, server: Server, { index }: Snapshot): void {
  const { lastApplied } = server.machine;
  if (index >= lastApplied) return;
  history.report('commit-and-applied-monotone', server.id, {
    rule: 'snapshot-behind-applied',
    about: { index },
    message: `${server.name} loads a snapshot up to entry ${index} after it has applied entry ${lastApplied}`,
    expected: 'it ignores a snapshot that is older than its state',
    observed: `its state goes back to entry ${index}`,
  });
}

/** Entries missing at the start of a log are in the snapshot, which ends at `covered`. */
export function checkLogStart(
  history: History,
  server: Server,
  { log: { baseIndex } }: NodeView,
  covered: LogIndex,
): void {
  if (baseIndex <= covered) return;
  history.report('state-machine-safety', server.id, {
    rule: 'gap-before-log',
    facts: [originOf(server)],
    about: { index: baseIndex },
    message: `${server.name} has neither a snapshot nor entries between ${covered} and ${baseIndex}`,
    expected: `a log that begins at or before entry ${covered + 1}`,
    observed: `a log that begins after entry ${baseIndex}`,
  });
}

/** A node is about to apply an entry: the next one, and the one that was committed there. */
export function checkApplying(
  history: History,
  server: Server,
  node: NodeView,
  entry: Entry,
): void {
  const { index, term } = entry;
  const { lastApplied } = server.machine;
  if (index !== lastApplied + 1) {
    history.report('commit-and-applied-monotone', server.id, {
      rule: index > lastApplied ? 'entry-skipped' : 'entry-applied-again',
      about: { index },
      message: `${server.name} applies entry ${index} after entry ${lastApplied}`,
      expected: `entry ${lastApplied + 1} next`,
      observed: `entry ${index}`,
    });
  }
  const { committed } = history;
  if (index >= committed.length || index > node.commitIndex) {
    history.report('state-machine-safety', server.id, {
      rule: 'uncommitted-entry-applied',
      facts: [node.role.kind === 'leader' ? 'by-leader' : 'by-follower'],
      about: { index },
      message: `${server.name} applies ${positionName(index, term)}, which is not committed`,
      expected: `nothing beyond commitIndex ${node.commitIndex} is applied`,
      observed: `entry ${positionName(index, term)} is applied`,
    });
  } else if (committed.chain[index] !== history.seen.chainOf(server.chain[index - 1], entry)) {
    const { by, chain, term: committedTerm } = committed.get(index);
    const other = history.seen.withChain(index, chain)?.entry;
    history.report('state-machine-safety', server.id, {
      rule: 'other-entry-applied',
      facts: [term === committedTerm ? 'same-term' : 'other-term'],
      about: { nodes: [by], index },
      message: `${server.name} applies a different entry at index ${index} than ${endpointName(by)} committed`,
      expected: `entry ${other === undefined ? positionName(index, committedTerm) : entryText(other)}`,
      observed: `entry ${entryText(entry)}`,
    });
  }
}

/** A node has applied an entry. `hadEffect`: its state machine did what the entry says. */
export function checkApplied(
  history: History,
  server: Server,
  { index, request }: Entry,
  hadEffect: boolean,
): void {
  checkState(history, server, index);
  if (!hadEffect || request.sequence === 0) return;
  let places = history.effects.get(request.client);
  if (places === undefined) history.effects.set(request.client, (places = []));
  const known = (places[request.sequence] ??= index);
  if (known === index) return;
  history.report('exactly-once', server.id, {
    rule: 'request-applied-twice',
    facts: [originOf(server)],
    about: { index },
    message: `request ${requestName(request)} takes effect at index ${known} and at index ${index}`,
    expected: 'one effect',
    observed: `${server.name} applies it again`,
  });
}

function checkState(history: History, server: Server, index: LogIndex): void {
  const { digest } = server.machine;
  const first = (history.digests[index] ??= digest);
  if (first !== digest) reportState(history, server, index);
}

function reportState(history: History, server: Server, index: LogIndex): void {
  history.report('state-machine-safety', server.id, {
    rule: 'states-differ',
    facts: [originOf(server)],
    about: { index },
    message: `${server.name}’s state after entry ${index} differs from the state when that entry was first applied`,
    expected: 'equal states after equal entries',
    observed: `a different value, session or answer than when entry ${index} was first applied`,
  });
}

/** Where a node's state comes from. */
function originOf({ core }: Server): string {
  return (core?.snapshot ?? null) === null ? 'without-snapshot' : 'with-snapshot';
}
