// The cases of InstallSnapshot, and of logs that begin with a snapshot.

import {
  pickByComparison,
  hasChangeAfter,
  hasCurrentOrNewerTerm,
  reachesLeaderOfSameTerm,
  LEADERSHIP_AXIS,
  ROLE_AXIS,
  MESSAGE_TERM_AXIS,
} from './axes.ts';
import type { NodeStep } from './step.ts';
import { axis, type CaseTable, caseTable } from './table.ts';

const needs = ['snapshots', 'writes'] as const;

export const SNAPSHOT_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'snapshot-request',
    source: 'paper Figure 13',
    on: ['snapshot-request'],
    needs,
    sentence: [ROLE_AXIS, 'gets an InstallSnapshot', MESSAGE_TERM_AXIS],
    impossible: { 'leader/same': 'A term has one leader.' },
  }),
  caseTable({
    name: 'snapshot-log',
    source: 'paper Figure 13',
    on: ['snapshot-request'],
    needs,
    when: hasCurrentOrNewerTerm,
    sentence: [
      'A follower gets a snapshot that ends',
      axis(
        {
          older: 'before its own snapshot',
          same: 'with its own snapshot',
          committed: 'at an entry that it has committed',
          matching: 'at one of its uncommitted entries',
          conflict: 'at a conflicting entry',
          beyond: 'beyond its log',
        },
        ({ input: { index, indexTerm }, node }: NodeStep<'snapshot-request'>) => {
          if (index <= node.commitIndex)
            return pickByComparison(index, node.snapshot?.index ?? 0, [
              'older',
              'same',
              'committed',
            ]);
          if (index > node.log.lastIndex) return 'beyond';
          return node.log.holds(index, indexTerm) ? 'matching' : 'conflict';
        },
      ),
      axis(
        { nothing: ', and has no entry after both snapshots', entries: ', and has later entries' },
        ({ input, node }: NodeStep<'snapshot-request'>) =>
          node.log.lastIndex > Math.max(input.index, node.snapshot?.index ?? 0)
            ? 'entries'
            : 'nothing',
      ),
    ],
    impossible: { 'beyond/entries': 'The log ends before the snapshot.' },
  }),
  caseTable({
    name: 'snapshot-overtaken',
    source: 'paper Figure 13',
    on: ['snapshot-request'],
    needs,
    when: (step) =>
      hasCurrentOrNewerTerm(step) &&
      step.past.after === 'install' &&
      step.input.index < step.past.received,
    sentence: ['Right after it has installed a snapshot, a follower gets an older one'],
  }),
  caseTable({
    name: 'snapshot-suffix',
    source: 'paper Figure 13; thesis 4.1',
    on: ['snapshot-request'],
    needs,
    when: (step) =>
      hasCurrentOrNewerTerm(step) && step.node.log.holds(step.input.index, step.input.indexTerm),
    sentence: [
      'A follower gets a snapshot that matches its log, and has',
      axis(
        { stale: 'entries that its leader lacks', change: ['a membership change', 'changes'] },
        ({ input, node, world }: NodeStep<'snapshot-request'>) => {
          const { lastIndex, lastTerm } = node.log;
          const sender = world.nodes[input.from].core?.log;
          if (sender && lastIndex > sender.baseIndex && !sender.holds(lastIndex, lastTerm))
            return 'stale';
          return hasChangeAfter(node, input.index) ? 'change' : undefined;
        },
      ),
      'after it',
    ],
  }),
  caseTable({
    name: 'snapshot-response',
    source: 'paper Figure 13',
    on: ['snapshot-response'],
    needs,
    sentence: [LEADERSHIP_AXIS, 'gets a response to InstallSnapshot', MESSAGE_TERM_AXIS],
  }),
  caseTable({
    name: 'snapshot-confirmed',
    source: 'paper 7',
    on: ['snapshot-response'],
    needs,
    when: (step) => reachesLeaderOfSameTerm(step) && step.input.matchIndex > 0,
    sentence: [
      'A peer confirms a snapshot',
      axis(
        {
          newest: 'that is its leader’s newest',
          replaced: 'after its leader has taken a newer one',
          overtaken: 'after it has acknowledged later entries',
        },
        ({ input: { from, matchIndex }, node, past }: NodeStep<'snapshot-response'>) => {
          if (matchIndex < (past.acknowledged[from] ?? 0)) return 'overtaken';
          return matchIndex < (node.snapshot?.index ?? 0) ? 'replaced' : 'newest';
        },
      ),
    ],
  }),
  caseTable({
    name: 'append-compacted',
    source: 'paper 7',
    on: ['append-request'],
    needs,
    when: (step) =>
      hasCurrentOrNewerTerm(step) && step.input.prevLogIndex + step.input.entries.length > 0,
    sentence: [
      'A follower gets an AppendEntries that begins',
      axis(
        {
          inside: 'in the compacted part of its log',
          edge: 'right after the compacted part of its log',
        },
        ({ input, node: { log } }: NodeStep<'append-request'>) =>
          log.baseIndex === 0
            ? undefined
            : pickByComparison(input.prevLogIndex, log.baseIndex, ['inside', 'edge', undefined]),
      ),
      axis(
        {
          compacted: ', and has no entry after that part',
          log: ', and ends in its log',
          beyond: ', and ends beyond its log',
        },
        ({ input, node: { log } }: NodeStep<'append-request'>) => {
          const end = input.prevLogIndex + input.entries.length;
          if (end <= log.baseIndex) return 'compacted';
          return end <= log.lastIndex ? 'log' : 'beyond';
        },
      ),
    ],
  }),
  caseTable({
    name: 'peer-behind',
    source: 'paper 7',
    on: ['append-response', 'snapshot-response'],
    needs,
    when: (step) => reachesLeaderOfSameTerm(step) && step.node.log.baseIndex > 0,
    sentence: [
      'A leader hears from a peer whose log ends',
      axis(
        { far: 'several entries before', one: 'one entry before', at: 'with' },
        ({ input, node, world }: NodeStep<'append-response' | 'snapshot-response'>) => {
          const missing = node.log.baseIndex - world.nodes[input.from].disk.lastIndex;
          return missing < 0 ? undefined : pickByComparison(missing, 1, ['at', 'one', 'far']);
        },
      ),
      'the leader’s last compacted entry',
    ],
  }),
  caseTable({
    name: 'own-snapshot',
    source: 'thesis 5.1',
    on: ['own-snapshot'],
    needs,
    sentence: [
      axis({ leader: 'A leader', other: 'A node that does not lead' }, ({ node }: NodeStep) =>
        node.role.kind === 'leader' ? 'leader' : 'other',
      ),
      'takes a snapshot, after which its log has',
      axis(
        {
          nothing: 'nothing',
          entries: 'entries of the same term',
          'later-term': 'entries of a later term',
          change: ['a membership change', 'changes'],
        },
        ({ input: { index }, node }: NodeStep<'own-snapshot'>) => {
          if (node.log.lastIndex <= index) return 'nothing';
          if (hasChangeAfter(node, index)) return 'change';
          return node.log.holds(index, node.log.lastTerm) ? 'entries' : 'later-term';
        },
      ),
    ],
  }),
  caseTable({
    name: 'own-snapshot-order',
    source: 'thesis 5.1',
    on: ['own-snapshot'],
    needs,
    when: ({ past }) => past.received > 0,
    sentence: [
      'A node takes a snapshot after a leader has sent it',
      axis(
        { newer: 'a newer one', continued: 'a newer one and later entries', older: 'an older one' },
        ({ input, past: { received, offered } }: NodeStep<'own-snapshot'>) =>
          pickByComparison(received, input.index, [
            'older',
            undefined,
            offered > received ? 'continued' : 'newer',
          ]),
      ),
    ],
  }),
];
