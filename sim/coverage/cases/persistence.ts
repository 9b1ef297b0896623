// The cases of starts, of completed writes, and of the first step after a node's state was replaced.

import { hasChangeAfter, hasCurrentOrNewerTerm } from './axes.ts';
import { firstConflictingEntry, acknowledgesNewEntry } from './replication.ts';
import type { NodeStep } from './step.ts';
import { axis, type CaseTable, caseTable } from './table.ts';

export const PERSISTENCE_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'restart',
    source: 'thesis 3.8',
    on: ['start'],
    needs: ['writes'],
    sentence: [
      axis(
        {
          log: 'A node restarts without a snapshot',
          snapshot: ['A node restarts from a snapshot', 'snapshots'],
        },
        ({ node }: NodeStep) => (node.snapshot === null ? 'log' : 'snapshot'),
      ),
      ', and its log has',
      axis(
        {
          nothing: 'no further entry',
          committed: 'only committed entries',
          uncommitted: 'uncommitted entries',
          change: ['an uncommitted membership change', 'changes'],
        },
        ({ node, world: { checker } }: NodeStep) => {
          if (node.log.lastIndex <= (node.snapshot?.index ?? 0)) return 'nothing';
          if (node.log.lastIndex <= checker.committedIndex) return 'committed';
          return hasChangeAfter(node, checker.committedIndex) ? 'change' : 'uncommitted';
        },
      ),
    ],
  }),
  caseTable({
    name: 'first-step',
    source: 'thesis 3.8, 5.1',
    on: ['vote-request', 'append-request', 'snapshot-request', 'timeout'],
    needs: ['writes'],
    seesBlocked: true,
    when: ({ input, node }) => input.kind === 'timeout' || input.term >= node.currentTerm,
    sentence: [
      axis(
        {
          start: 'Right after a restart',
          restore: ['Right after a restart from a snapshot', 'snapshots'],
          install: ['Right after it has installed a snapshot', 'snapshots'],
          write: 'During an unfinished write',
          'snapshot-write': ['During the unfinished write of a snapshot', 'snapshots'],
        },
        ({ past, host: { disk } }: NodeStep) => {
          if (disk.pending.length === 0) return past.after;
          return disk.pending.some(({ snapshot }) => snapshot !== null)
            ? 'snapshot-write'
            : 'write';
        },
      ),
      ', a node',
      axis(
        {
          'vote-request': 'gets a RequestVote',
          'append-request': 'gets an AppendEntries',
          'snapshot-request': ['gets an InstallSnapshot', 'snapshots'],
          timeout: 'times out',
        },
        ({ input }: NodeStep<'vote-request' | 'append-request' | 'snapshot-request' | 'timeout'>) =>
          input.kind,
      ),
    ],
  }),
  caseTable({
    name: 'before-restart',
    source: 'thesis 3.8',
    on: ['vote-response', 'append-response'],
    when: ({ input, past, host }) => host.life.incarnation > 1 && input.term <= past.startTerm,
    sentence: [
      axis(
        {
          vote: 'A former candidate gets a vote of its term',
          acknowledgement: 'A leader gets an acknowledgement',
        },
        ({ input, node }: NodeStep<'vote-response' | 'append-response'>) => {
          if (input.kind === 'vote-response')
            return input.granted && input.term === node.currentTerm ? 'vote' : undefined;
          return node.role.kind === 'leader' && input.success ? 'acknowledgement' : undefined;
        },
      ),
      ', which it asked for before a restart',
    ],
  }),
  caseTable({
    name: 'append-during-install',
    source: 'paper Figure 13; thesis 10.2.1',
    on: ['append-request'],
    needs: ['writes', 'snapshots', 'concurrent-writes'],
    when: hasCurrentOrNewerTerm,
    sentence: [
      'A follower gets an AppendEntries while the write of a snapshot',
      axis(
        { longer: 'replaces a longer log', queued: 'waits behind a write of entries' },
        ({ node, host: { disk } }: NodeStep) => {
          const at = disk.pending.findIndex(({ snapshot }) => snapshot !== null);
          if (at < 0) return undefined;
          if (disk.pending.slice(0, at).some(({ entries }) => entries.length > 0)) return 'queued';
          return disk.lastIndex > node.log.lastIndex ? 'longer' : undefined;
        },
      ),
    ],
  }),
  caseTable({
    name: 'truncation',
    source: 'paper 5.3',
    on: ['append-request'],
    needs: ['writes'],
    sentence: [
      'An AppendEntries replaces',
      axis(
        {
          durable: 'durable entries',
          writing: ['entries from the start of an unfinished write', 'concurrent-writes'],
          inside: ['entries from the middle of an unfinished write', 'concurrent-writes'],
          both: ['durable entries, and those of an unfinished write', 'concurrent-writes'],
        },
        (step: NodeStep<'append-request'>) => {
          const index = firstConflictingEntry(step)?.index;
          if (index === undefined) return undefined;
          const first = step.host.disk.pending.find(({ entries }) => entries.length > 0);
          if (first === undefined) return 'durable';
          if (index === first.fromIndex) return 'writing';
          return index > first.fromIndex ? 'inside' : 'both';
        },
      ),
    ],
  }),
  caseTable({
    name: 'written',
    source: 'thesis 10.2.1',
    on: ['written'],
    needs: ['writes'],
    sentence: [
      axis(
        {
          state: 'A write of the term, the vote or a compaction',
          entries: 'A write of entries',
          snapshot: ['A write of a snapshot', 'snapshots'],
        },
        ({ input: { write } }: NodeStep<'written'>) => {
          if (write.snapshot !== null) return 'snapshot';
          return write.entries.length > 0 ? 'entries' : 'state';
        },
      ),
      'completes',
      axis(
        {
          unchanged: 'in the term in which it began',
          term: ['in a later term', 'concurrent-writes'],
          replaced: ['after the end of the log was replaced', 'concurrent-writes'],
          covered: ['after a snapshot has replaced the log', 'concurrent-writes', 'snapshots'],
        },
        ({ input: { write }, node }: NodeStep<'written'>) => {
          if (write.lastIndex < node.log.baseIndex) return 'covered';
          if (!node.log.holds(write.lastIndex, write.lastTerm)) return 'replaced';
          return write.term < node.currentTerm ? 'term' : 'unchanged';
        },
      ),
    ],
  }),
  caseTable({
    name: 'ahead-of-disk',
    source: 'thesis 10.2.1',
    on: ['append-response'],
    needs: ['writes', 'concurrent-writes'],
    when: (step) => acknowledgesNewEntry(step) && step.input.matchIndex > step.node.stableIndex,
    sentence: ['A peer acknowledges an entry that its leader is still writing'],
  }),
];
