import type { AppendResponse, LogIndex, SnapshotResponse, Term } from '../../../core/index.ts';
import { hasStoredEntry } from '../facts/replication/disks.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const entriesNotDurable = rule({
  property: 'durable-promises',
  code: 'entries-not-durable',
  headline: 'Entries acknowledged before they are durable',
  evidence: 'act',
  says: 'Entries are durable before they are acknowledged.',
  source: 'paper Figure 2, thesis 10.2.1',
  exemptions: {
    'replaced-since': {
      when: 'the response leaves after the node has stored a later term',
      still: 'the entries were on its disk until then',
    },
    'replaced-before-write': {
      when: 'the entries arrived during a write, and a later leader replaced them before their own',
      still: 'the later leader’s entries are durable',
    },
    'under-snapshot': {
      when: 'the library stores a snapshot before it resets its log',
      still: 'the snapshot is durable, and covers the acknowledged index',
    },
  },
  on: {
    acknowledgementInDoubt(check, host, response) {
      const { disk } = host;
      const { matchIndex: index } = response;
      if (index > disk.coveredIndex) return checkBeyondDisk(check, host, response);
      const stored = disk.writtenAt(index)?.term;
      const isOther =
        stored !== undefined && stored !== (acknowledgedEntryTerm(check, host, response) ?? stored);
      if (!isOther && index <= disk.lastIndex) return;
      if (index <= (disk.snapshot?.index ?? 0)) return check.exempt('under-snapshot');
      const expected = `less than ${index}, where its disk has an entry of term ${stored ?? 0}`;
      reportNotDurable(check, host, index, expected);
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
  exemptions: {
    'replaced-since': {
      when: 'the response leaves after the node has entered a later term',
      still: 'the node had the leader’s entries before',
    },
    'unreported-entries': {
      when: 'the leader has sent entries that none of its writes shows yet',
      still: 'the acknowledged entry has the leader’s term',
    },
  },
  on: {
    acknowledgementInDoubt(check, host, response) {
      const { term, matchIndex: index } = response;
      const leader = check.world.nodes[response.to];
      if (
        host.observed.chain[index] === leader.observed.chain[index] ||
        !isToLeader(leader, response)
      )
        return;
      const { core } = host;
      if (index >= leader.observed.chain.length && core?.log.termAt(index) === term)
        return check.exempt('unreported-entries');
      if (hasLeftTerm(host, term) && hadEntries(check.ledger, host, leader, response))
        return check.exempt('replaced-since');
      check.fail(host.id, {
        details: check.ledger.causes.ofSender(leader, index),
        about: { nodes: [leader.id], index },
        message: `${host.name} acknowledges entries up to ${index} to ${leader.name}, but their logs differ there`,
        expected: `the log of ${leader.name} up to ${index}`,
        observed: 'a log that differs at or below it',
      });
    },
  },
});

type ReplicationResponse = AppendResponse | SnapshotResponse;

/**
 * Checks an acknowledgement of entries beyond the end of the sender's disk. Such a response is legal if it
 * was true in its term and only left late (`replaced-since`):
 *
 * 1. n1 stores entries 2 to 4 of the leader n0, and queues its acknowledgement for a sender thread.
 * 2. n2 wins term 2 without these entries, and n1 truncates its log for n2.
 * 3. The acknowledgement of entry 4 leaves, still with term 1.
 *
 * For n0, that is the same as a response that the network has delayed.
 */
function checkBeyondDisk(
  check: Check<unknown, 'replaced-since' | 'replaced-before-write'>,
  host: HostView,
  response: ReplicationResponse,
): void {
  const { id, disk } = host;
  const { term, matchIndex: index } = response;
  let { left } = check.ledger.durable[id];
  while (left !== undefined && left.term > term) left = left.before;
  if (left?.term === term && index <= left.lastIndex) return check.exempt('replaced-since');
  if (wereNeverWritten(check.ledger, host, response)) return check.exempt('replaced-before-write');
  reportNotDurable(check, host, index, `at most ${disk.coveredIndex}`);
}

/**
 * Whether the acknowledged entries were replaced before their write began (`replaced-before-write`). A
 * library that batches its writes can do this:
 *
 * 1. n1 is writing entry 2 when entry 3 of the leader n0 arrives. Entry 3 and its acknowledgement wait for
 *    the next batch.
 * 2. n2 wins term 2, and replaces both entries in n1's memory.
 * 3. The next batch stores n2's entry, and releases all waiting responses.
 * 4. So n1 acknowledges entry 3 in term 1, although its disk never had that entry.
 */
function wereNeverWritten(
  ledger: Ledger,
  { id, disk }: HostView,
  { term, matchIndex }: ReplicationResponse,
): boolean {
  return matchIndex <= (ledger.gotWhileWriting[id]?.get(term) ?? 0) && disk.readableTerm > term;
}

/**
 * The term of the last acknowledged entry. Undefined if the receiver no longer leads that term, or
 * if its log differs from the follower's.
 */
function acknowledgedEntryTerm(
  { world, ledger }: Check,
  host: HostView,
  response: ReplicationResponse,
): Term | undefined {
  const { kind, to, matchIndex: index } = response;
  if (kind === 'snapshot-response') return ledger.committed.at(index)?.term;
  const leader = world.nodes[to];
  const isShared =
    host.observed.chain[index] === leader.observed.chain[index] && isToLeader(leader, response);
  return isShared ? host.core?.log.termAt(index) : undefined;
}

/** Whether this is an AppendEntries response whose receiver still leads the response's term. */
function isToLeader({ core }: HostView, { kind, term }: ReplicationResponse): boolean {
  return kind === 'append-response' && core?.currentTerm === term && core.role.kind === 'leader';
}

function hasLeftTerm({ core }: HostView, term: Term): boolean {
  return core !== null && core.currentTerm > term;
}

/** Whether a follower had the entries that it acknowledges, before its log changed. */
function hadEntries(
  ledger: Ledger,
  host: HostView,
  leader: HostView,
  response: ReplicationResponse,
): boolean {
  const { matchIndex: index } = response;
  const entry = leader.core?.log.entryAt(index);
  if (wereNeverWritten(ledger, host, response)) return true;
  if (entry === undefined) return false;
  return (
    hasStoredEntry(host, entry) ||
    ledger.backlog.hadEntry(host.id, index, leader.observed.chain[index])
  );
}

function reportNotDurable(check: Check, host: HostView, index: LogIndex, expected: string): void {
  const { id, name, disk } = host;
  const isWriting = disk.pending.some(({ lastIndex }) => lastIndex >= index);
  check.fail(id, {
    facts: [isWriting ? 'write-pending' : 'never-written'],
    about: { index },
    message: `${name} acknowledges entries up to ${index}, which are not on its disk`,
    expected,
    observed: `${index}`,
  });
}
