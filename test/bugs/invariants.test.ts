// Every invariant is necessary: it detects a planted bug that no other invariant detects.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { PROPERTIES, type PropertyId } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { BUGS, withoutExpectation, runText, scenarioOf } from './planted.ts';
import { sampleOf } from '../setup/sweep.ts';

/** For each invariant except assertions, a bug that no other one detects. */
const SEEN_ALONE: Readonly<Record<Exclude<PropertyId, 'assertion'>, string>> = {
  'election-safety': 'every-node-bootstraps-itself',
  'vote-uniqueness': 'self-vote-not-recorded',
  'leader-append-only': 'leader-overwrites-own-log',
  'log-matching': 'ghost-entries-resurrected-on-replay',
  'leader-completeness': 'commit-old-term-by-count',
  'state-machine-safety': 'apply-past-commit',
  'commit-durability': 'quorum-index-lexicographic-sort',
  'term-and-vote-monotone': 'meta-loss-resets-term',
  'commit-and-applied-monotone': 'commit-index-regress',
  'committed-never-changes': 'truncate-on-stale-append',
  'replication-progress': 'match-index-regress',
  'no-disruption': 'leader-grants-prevote',
  'durable-promises': 'term-not-written-when-following',
  'known-leader': 'old-leader-kept-in-new-term',
  'elected-by-quorum': 'duplicate-votes-counted',
  'only-voters-campaign': 'learner-campaigns',
  'one-change-at-a-time': 'concurrent-config-changes-allowed',
  'learner-catch-up': 'lagging-learner-promoted',
  'orderly-removal': 'removed-leader-steps-down-early',
  'snapshot-integrity': 'snapshot-piece-appended-twice',
  'bounded-log': 'compaction-waits-for-slowest-peer',
  responsiveness: 'reads-dropped-on-stepdown',
  'commit-progress': 'commit-waits-for-own-disk',
  'exactly-once': 'duplicate-apply-on-retry',
  'no-split-brain': 'fence-lost-on-restart',
  'confirmed-reads': 'forwarded-read-not-confirmed',
  linearizability: 'lease-without-checkquorum',
  convergence: 'learners-are-sent-nothing',
};

describe('invariants', () => {
  it('each have an entry in the table of bugs that only they detect', () => {
    const ids = PROPERTIES.map(({ id }) => id).filter((id) => id !== 'assertion');
    expect(Object.keys(SEEN_ALONE).sort()).toEqual([...ids].sort());
  });

  slow.it.each(sampleOf(Object.entries(SEEN_ALONE), 2, 'long'))(
    '%s detects %s, which is missed without it',
    async (property, id) => {
      const planted = await plantBug(loadBug(join(BUGS, id)));
      const text = withoutExpectation(scenarioOf(id));
      const seen = runText(planted, text, { lenient: true });
      const broken = property === 'convergence' ? 'stalled' : 'violated';
      expect([seen.verdict, seen.failure?.property?.name.toLowerCase()]).toEqual([
        broken,
        PROPERTIES.find((candidate) => candidate.id === property)?.name,
      ]);
      const escaped = runText(planted, text, { lenient: true, disabled: [property] });
      // The state machine cannot parse a damaged snapshot, which says nothing about the cause.
      const end =
        property === 'snapshot-integrity'
          ? ['violated', expect.stringContaining('JSON')]
          : ['passed', undefined];
      expect([escaped.verdict, escaped.failure?.message]).toEqual(end);
    },
  );

  slow.it('a wrong answer is reported at the line that sent the request', async () => {
    const id = 'leader-local-read-no-quorum';
    const planted = await plantBug(loadBug(join(BUGS, id)));
    const { failure } = runText(planted, withoutExpectation(scenarioOf(id)), {
      lenient: true,
      disabled: ['confirmed-reads'],
    });
    expect(failure?.statement).toBe('client 2 reads x');
    expect(failure?.observed.split('\n')).toMatchInlineSnapshot(`
      [
        "from whatever x held before:",
        "  c1.1  write 5  ok   sent in tick 0, answered by n1 in tick 0",
        "> c2.1  read     nil  sent in tick 0, answered by n0 in tick 0",
      ]
    `);
    expect(failure?.why).toMatchInlineSnapshot(`
      [
        "in this order: c1.1 sent, c1.1 answered, c2.1 sent, c2.1 answered",
      ]
    `);
  });
});
