// The cases of reads and writes that wait at a leader.

import { APPEND_RESULT_AXIS, reachesLeaderOfSameTerm } from './axes.ts';
import { type CaseTable, caseTable } from './table.ts';

export const CLIENT_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'early-read',
    source: 'thesis 6.4',
    on: ['append-response'],
    needs: ['writes', 'reads'],
    when(step) {
      const { log, commitIndex, currentTerm } = step.node;
      return (
        reachesLeaderOfSameTerm(step) &&
        step.past.wasAskedToRead &&
        !log.holds(commitIndex, currentTerm)
      );
    },
    sentence: [
      'A leader that was asked to read, and has committed nothing in its term,',
      APPEND_RESULT_AXIS,
    ],
  }),
  caseTable({
    name: 'replaced-write',
    source: 'paper 8',
    on: ['elected'],
    needs: ['writes'],
    when: ({ node: { log }, past: { lastWrite } }) =>
      lastWrite !== undefined &&
      lastWrite.index > log.baseIndex &&
      !log.holds(lastWrite.index, lastWrite.term),
    sentence: ['A node is elected again without a restart, and has lost a write that it accepted'],
  }),
];
