// The catalogue of coverage points, and the listener that records them. Recording does not change a run,
// totals do not depend on the order, and similar coverage points are distinguished.

import { describe, expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import {
  Coverage,
  type CoverageData,
  FAMILIES,
  type SituationId,
  SITUATIONS,
} from '../../sim/index.ts';
import { memberTick, memberWorld } from './random-members.ts';
import { runWithFaults, faultyTick } from './random-faults.ts';
import { long, slow } from '../setup/tier.ts';
import { sampleOf } from '../setup/sweep.ts';

/** The coverage of a world that records it. */
function coverageOf({ coverage }: { coverage: { coverage: Coverage } | null }): Coverage {
  if (coverage === null) throw new Error('a world without coverage');
  return coverage.coverage;
}

describe('the catalogue of coverage points', () => {
  it('has at least 60 points, each with a unique id, a unique description and a source', () => {
    expect(SITUATIONS.length).toBeGreaterThanOrEqual(60);
    expect(new Set(SITUATIONS.map(({ id }) => id)).size).toBe(SITUATIONS.length);
    expect(new Set(SITUATIONS.map(({ sentence }) => sentence)).size).toBe(SITUATIONS.length);
    for (const { id, sentence, source } of SITUATIONS) {
      expect(id).toMatch(/^[a-z][a-z-]+[a-z]$/);
      expect(sentence).toMatch(/^[A-Z].*[^.]\.$/);
      expect(source).not.toBe('');
    }
  });

  it('is grouped by family, and no family is empty', () => {
    const order = SITUATIONS.map(({ family }) => FAMILIES.indexOf(family));
    expect(order).toEqual([...order].sort((one, other) => one - other));
    expect(new Set(order).size).toBe(FAMILIES.length);
  });
});

describe('recording coverage', () => {
  it.each(sampleOf(['storm-1', 'storm-2', 'storm-3', 'storm-4'], 1, 'slow'))(
    'does not change the hash of the random run %s',
    (seed) => {
      const watched = runWithFaults(seed, 600, { coverage: true });
      const plain = runWithFaults(seed, 600);
      expect(watched.hash.toString()).toBe(plain.hash.toString());
      expect(coverageOf(watched).missing().length).toBeLessThan(SITUATIONS.length);
      expect(plain.coverage).toBeNull();
    },
  );

  slow.it('continues independently in a copy of the world', () => {
    const seed = 'storm-2';
    const world = runWithFaults(seed, 200, { coverage: true });
    const before = coverageOf(world).toJSON();
    const copy = world.copy();
    for (let count = 0; count < 600; count++) faultyTick(copy, seed);
    expect(coverageOf(world).toJSON()).toEqual(before);
    for (let count = 0; count < 600; count++) faultyTick(world, seed);
    expect(coverageOf(copy).toJSON()).toEqual(coverageOf(world).toJSON());
    expect(coverageOf(copy).toJSON()).not.toEqual(before);
  });
});

describe('coverage', () => {
  const runs = [1, 2, 3, 4].map((n) =>
    coverageOf(runWithFaults(`storm-${n}`, 200, { coverage: true })),
  );
  const sumOf = (parts: readonly Coverage[]): Coverage => {
    const sum = new Coverage(0);
    for (const part of parts) sum.merge(part);
    return sum;
  };

  it('has the same sum in any order and grouping', () => {
    const [one, two, three, four] = runs as [Coverage, Coverage, Coverage, Coverage];
    const straight = sumOf(runs).toJSON();
    expect(sumOf([sumOf([four, two]), sumOf([three, one])]).toJSON()).toEqual(straight);
    expect(straight.runs).toBe(4);
    for (const count of Object.values(straight.situations)) expect(count).toBeLessThanOrEqual(4);
  });

  it('survives a round trip through JSON', () => {
    const sum = sumOf(runs);
    const text = JSON.stringify(sum);
    const read = Coverage.fromJSON(JSON.parse(text) as CoverageData);
    expect(JSON.stringify(read)).toBe(text);
    expect(read.missing()).toEqual(sum.missing());
  });

  it.each([
    { runs: 1, situations: { 'split-vtoe': 1 }, messages: {} },
    { runs: 1, situations: {}, messages: { boss: {} } },
    { runs: 1, situations: {}, messages: { leader: { gossip: 1 } } },
    { runs: -1, situations: {}, messages: {} },
    { runs: 1, situations: { 'split-vote': 0.5 }, messages: {} },
  ])('rejects JSON with an unknown name or an invalid count: %j', (data) => {
    expect(() => Coverage.fromJSON(data as CoverageData)).toThrowErrorMatchingSnapshot();
  });
});

long.test('random runs reach most coverage points, but none of them in every run', () => {
  const sum = new Coverage(0);
  for (let number = 0; number < 24; number++) {
    const world = memberWorld(`members-${number}`, { coverage: true });
    for (let count = 0; count < 300 && !world.halted; count++) {
      memberTick(world, `members-${number}`);
    }
    sum.merge(coverageOf(world));
    sum.merge(coverageOf(runWithFaults(`storm-${number}`, 120, { coverage: true })));
  }
  const always = SITUATIONS.filter(({ id }) => sum.situations[id] === sum.runs);
  expect(always.map(({ id }) => id)).toEqual([]);
  // These random runs neither damage nor wipe disks, and never use `recover`.
  expect(sum.missing().length).toBeLessThan(25);
});

/** The coverage points that a test reaches, without the final check. */
function seenIn(text: string): Coverage {
  const { tests, diagnostics } = parseFile('a.raft', `${text}\nno convergence\n`, {
    read: () => undefined,
  });
  expect(diagnostics).toEqual([]);
  const [only] = tests;
  if (only === undefined) throw new Error('no test');
  const { verdict, failure, coverage } = runTest(only, { coverage: true });
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
  if (coverage === undefined) throw new Error('no coverage');
  return Coverage.fromJSON(coverage);
}

const LED = `set 0.leaderTimeout to 0
tick until all.commitIndex is 1`;

/** A coverage point, a scenario that reaches it, and a similar one that does not. */
const CASES: readonly (readonly [SituationId, string, string])[] = [
  [
    'split-vote',
    // Each candidate has two of the three votes it needs.
    `cluster of 4 with prevote off
drop next vote-request from 0 to 3
drop next vote-request from 1 to 2
campaign 0 1
tick 40`,
    // A single candidate gets no answers.
    `cluster of 4 with prevote off, electionTimeout 20..21
drop all vote-request
campaign 0
tick 15
campaign 0`,
  ],
  [
    'election-times-out',
    `cluster of 4 with prevote off, electionTimeout 20..21
drop all vote-request
campaign 0
tick 15
campaign 0`,
    `cluster of 4 with prevote off
campaign 0
tick 15`,
  ],
  [
    'vote-counted-once',
    `cluster of 5 with prevote off
cut 0 <-> 2
cut 0 <-> 3
cut 0 <-> 4
duplicate 100% on 1 -> 0
campaign 0
tick 9`,
    // The duplicates arrive after the election is decided.
    `cluster of 3 with prevote off
duplicate 100% on 1 -> 0
drop all vote-request to 2
campaign 0
tick 9`,
  ],
  [
    'two-leaders',
    `cluster of 3 with checkquorum off
${LED}
isolate 0
tick until {1 2}.leader is 1 or {1 2}.leader is 2`,
    `cluster of 3
${LED}
crash 0
tick until {1 2}.leader is 1 or {1 2}.leader is 2`,
  ],
  [
    'conflicting-suffix-overwritten',
    `cluster of 3 with logs [1 2] [1 2] [1 1]
set 0.leaderTimeout to 0
tick until 2.log is [1 2 3]`,
    // Missing entries are added, without any conflict.
    `cluster of 3 with logs [1 2] [1 2] [1]
set 0.leaderTimeout to 0
tick until 2.log is [1 2 3]`,
  ],
  [
    'older-entry-committed-indirectly',
    `cluster of 3 with logs [1] [1] [1]
set 0.leaderTimeout to 0
tick until 0.commitIndex is 2`,
    // The leader has no entry of its own term, so the older one waits.
    `cluster of 3 with noop off, logs [1] [1] [1]
set 0.leaderTimeout to 0
tick until 0.state is leader
tick 20`,
  ],
  [
    'older-entry-waits',
    `cluster of 3 with noop off, logs [1] [1] [1]
set 0.leaderTimeout to 0
tick until 0.state is leader
tick 20`,
    `cluster of 3 with logs [1] [1] [1]
set 0.leaderTimeout to 0
tick until 0.commitIndex is 2`,
  ],
  [
    'restarted-voter-refuses',
    `cluster of 3 with prevote off
drop all vote-request from 0 to 1
campaign 0
tick until 2.votedFor is 0
crash 2
restart 2
campaign 1
tick 3`,
    // It refuses, but was never restarted.
    `cluster of 3 with prevote off
drop all vote-request from 0 to 1
campaign 0
tick until 2.votedFor is 0
campaign 1
tick 3`,
  ],
  [
    'snapshot-over-conflicting-log',
    `cluster of 3 with logs [1] [1] [1 1 1 1 1 1 1]
isolate 2
set 0.leaderTimeout to 0
tick until 0.state is leader
client foo
tick until {0 1} has applied foo
compact 0 to 3
heal
tick until event snapshot-installed on 2`,
    // The follower has no conflicting entries.
    `cluster of 3
${LED}
isolate 2
client foo
tick until {0 1} has applied foo
compact 0 to 2
heal
tick until event snapshot-installed on 2`,
  ],
  [
    'read-waits-for-first-commit',
    `cluster of 3 with noop off
set 0.leaderTimeout to 0
tick until 0.state is leader
client 1 reads x from 0
tick 5`,
    `cluster of 3
${LED}
client 1 reads x from 0
tick 5`,
  ],
  [
    'leader-leaves-while-joint',
    `cluster of 3
${LED}
cut 0 <-> 1
cut 0 <-> 2
reconfigure to {1 2} through 0
tick 2`,
    `cluster of 3
${LED}
reconfigure to {0 1} through 0
tick 20`,
  ],
  [
    'duplicate-answer-ignored',
    `cluster of 3
duplicate 100%
${LED}
tick 9`,
    `cluster of 3
${LED}
tick 9`,
  ],
  [
    'commit-by-own-disk',
    `cluster of 2
${LED}
disk 0 slow 8..8
client foo
tick 12`,
    // The other two are a majority before the leader's write is durable.
    `cluster of 3
${LED}
disk 0 slow 8..8
client foo
tick 12`,
  ],
  [
    'zeroed-record-read',
    `cluster of 3
${LED}
crash 1
corrupt 1 entry 1 with zeros
restart 1`,
    `cluster of 3
${LED}
crash 1
corrupt 1 entry 1
restart 1`,
  ],
  [
    'stale-record-read',
    `cluster of 3
${LED}
client foo
settle
crash 1
corrupt 1 entry 2 with stale data
restart 1`,
    `cluster of 3
${LED}
client foo
settle
crash 1
corrupt 1 entry 2 with zeros
restart 1`,
  ],
  [
    'answer-just-in-time',
    `cluster of 3
${LED}
hold append-response
tick 9
release
tick 2`,
    `cluster of 3
${LED}
hold append-response
tick 3
release
tick 2`,
  ],
  [
    'compaction-unacknowledged',
    `cluster of 3
${LED}
cut 2 -> 0
tick 4
tick 4
compact 2 to 1`,
    `cluster of 3
${LED}
cut 2 -> 0
tick 4
heal
tick 4
compact 2 to 1`,
  ],
  [
    'cut-between-deliveries',
    `cluster of 3
${LED}
when 1.lastIndex is 2: isolate 2
client foo
tick 5`,
    `cluster of 3
${LED}
when 1.lastIndex is 2: isolate 1
client foo
tick 5`,
  ],
  [
    'commit-under-load',
    `cluster of 3
${LED}
delay 1..2
client 1 sends a to 0
client 2 sends b to 0
client 3 sends c to 0
tick 12`,
    `cluster of 3
${LED}
delay 1..2
crash 2
client 1 sends a to 0
client 2 sends b to 0
client 3 sends c to 0
tick 12`,
  ],
];

describe.each(CASES)('the coverage point %s', (id, reached, close) => {
  it('is recorded when it happens', () => {
    expect(seenIn(reached).situations[id]).toBe(1);
  });

  it('is not recorded when something similar happens', () => {
    expect(seenIn(close).situations[id]).toBe(0);
  });
});
