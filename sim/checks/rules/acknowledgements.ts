import type { AppendResponse, LogIndex, SnapshotResponse } from '../../../core/index.ts';
import type { Server } from '../../server/server.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, type Check, rule } from '../rule.ts';

export const entriesNotDurable = rule({
  property: 'durable-promises',
  code: 'entries-not-durable',
  headline: 'Entries acknowledged before they are durable',
  evidence: 'act',
  says: 'Entries are durable before they are acknowledged, unless a later leader has truncated them since.',
  source: 'paper Figure 2, thesis 10.2.1',
  on: {
    acknowledgementInDoubt(check, server, response) {
      const { disk } = server;
      if (response.matchIndex > disk.coveredIndex) checkBeyondDisk(check, server, response);
      if (disk.pending.length > 0) checkReplacing(check, server, response);
    },
  },
});

export const acknowledgesOtherEntries = rule({
  property: 'durable-promises',
  code: 'acknowledges-other-entries',
  headline: 'Follower acknowledges entries that differ from the leader’s',
  evidence: 'act',
  says: 'A follower’s log matches its leader’s up to the acknowledged index.',
  source: 'paper 5.3',
  on: {
    acknowledgementInDoubt(check, server, response) {
      const index = response.matchIndex;
      const leader = check.world.nodes[response.to];
      if (server.chain[index] !== leader.chain[index] && isCurrent(server, leader, response))
        check.fail(server.id, otherLog(server, leader, index));
    },
  },
});

type Response = AppendResponse | SnapshotResponse;

function checkBeyondDisk(check: Check, server: Server, response: Response): void {
  if (!isLate(check.ledger, server, response))
    reportNotDurable(check, server, response.matchIndex, `at most ${server.disk.coveredIndex}`);
}

/**
 * Whether an answer of an earlier term names entries that its sender had stored then, as if the network
 * had delayed it, or entries that waited for an earlier write, and were replaced before their own began.
 */
function isLate(ledger: Ledger, { id, disk }: Server, { term, matchIndex }: Response): boolean {
  const hasWaited = matchIndex <= (ledger.gotWhileWriting[id]?.get(term) ?? 0);
  if (hasWaited && disk.readableTerm > term) return true;
  let { left } = ledger.durable[id];
  while (left !== undefined && left.term > term) left = left.before;
  return left?.term === term && matchIndex <= left.lastIndex;
}

/** The disk may still have the entries that the acknowledged ones replace. */
function checkReplacing(check: Check, server: Server, response: Response): void {
  const { to, matchIndex: index } = response;
  const leader = check.world.nodes[to];
  if (server.chain[index] !== leader.chain[index] || !isCurrent(server, leader, response)) return;
  if (index <= (server.disk.snapshot?.index ?? 0)) return;
  const stored = server.disk.writtenAt(index)?.term;
  if (stored === undefined || stored === (server.core?.log.termAt(index) ?? stored)) return;
  reportNotDurable(
    check,
    server,
    index,
    `less than ${index}, where its disk has an entry of term ${stored}`,
  );
}

/** Whether both ends of an acknowledgement of entries are still in its term. */
function isCurrent(
  sender: Server,
  { core }: Server,
  { kind, term, matchIndex }: Response,
): boolean {
  if (kind !== 'append-response' || sender.core?.currentTerm !== term) return false;
  return (
    core?.currentTerm === term && core.role.kind === 'leader' && matchIndex <= core.log.lastIndex
  );
}

function reportNotDurable(
  check: Check,
  { id, name, disk }: Server,
  index: LogIndex,
  expected: string,
): void {
  const isWriting = disk.pending.some(({ lastIndex }) => lastIndex >= index);
  check.fail(id, {
    facts: [isWriting ? 'write-pending' : 'never-written'],
    about: { index },
    message: `${name} acknowledges entries up to ${index}, which are not on its disk`,
    expected,
    observed: `${index}`,
  });
}

function otherLog(server: Server, leader: Server, index: LogIndex): Breach {
  return {
    about: { nodes: [leader.id], index },
    message: `${server.name} acknowledges entries up to ${index} to ${leader.name}, but their logs differ there`,
    expected: `the log of ${leader.name} up to ${index}`,
    observed: 'a log that differs at or below it',
  };
}
