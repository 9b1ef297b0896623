// Followers that know of a commit before they have handed out its entries to be written.

import type { Edit } from '../../designs/planted.ts';
import { before, LED, paper } from './progress/edits.ts';
import type { SomeCases } from './trial.ts';

const onRequest = (code: string): Edit => before('follower.ts', 'if (fits) {', code);

/** Under a condition, the status shows the commit index of the leader. */
const repeatsCommitIf = (condition: string): Edit[] => [
  onRequest(`if (${condition}) node.told = request.commit;`),
  [
    'node.ts',
    'leader, commit: this.commit }',
    'leader, commit: Math.max(this.commit, this.told ?? 0) }',
  ],
];
/** A log that ends in the leader's term is a prefix of the leader's log. */
const REPEATS_COMMIT = repeatsCommitIf('log.last.term === node.term');
const forgets = (what: string): Edit =>
  before('election.ts', 'if (node.options.preVote && !forced) {', what);

/** It applies the next entry straight from a request, and stores it when it comes again. */
const appliesFirstIf = (condition: string): Edit =>
  onRequest(`if (node.id === 2 && fits && fresh[0]?.index === node.applied + 1 && ${condition}) {
    node.outbox.open.committed = [fresh[0]];
    return void node.applied++;
  }`);

const BEHIND = `${LED}; isolate 2; client 1 sends a to 0; tick 9; heal`;
const TOLD_AND_CUT = `${BEHIND}; cut 2 -> 0; tick 5; isolate 2; tick 30`;

export const BEYOND_LOG = {
  'other-entry-committed/beyond-log': {
    legal: paper(BEHIND, ...REPEATS_COMMIT),
    bug: {
      ...paper(
        `${LED}; isolate 0; client 1 sends a to 0; tick 11; elect 1; client 2 sends b to 1; tick 9; heal; tick 9`,
        ...repeatsCommitIf('request.commit > log.last.index'),
      ),
      mistake: 'also takes such a commit index if its log ends with a stale entry',
    },
  },
  'commit-falls/outside-log': {
    legal: paper(TOLD_AND_CUT, ...REPEATS_COMMIT, forgets('node.told = 0;')),
    bug: {
      ...paper(TOLD_AND_CUT, ...REPEATS_COMMIT, forgets('node.told = node.commit = 0;')),
      mistake: 'also forgets the commit of entries that it has',
    },
  },
  'uncommitted-entry-applied/beyond-log': {
    legal: paper(BEHIND, appliesFirstIf('fresh[0].index <= request.commit')),
    bug: {
      ...paper(BEHIND, appliesFirstIf('fresh[0].index <= request.commit + 1')),
      mistake: 'also applies the entry after the commit index in this way',
    },
  },
} satisfies SomeCases;
