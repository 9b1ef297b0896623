// A replay id decodes to the run that it was made from, and a damaged one is rejected.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RANDOM_PROFILES } from '../../dsl/index.ts';
import { isReplayIdSeed, readReplayId, type RunSpec, formatReplayId } from '../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';

const letters = 'abcxyzABC0123456789._-'.split('');
const seeds = fc.string({ unit: fc.constantFrom(...letters), minLength: 1, maxLength: 30 });
const maybe = (min: number, max: number): fc.Arbitrary<number | undefined> =>
  fc.option(fc.integer({ min, max }), { nil: undefined });

const specs: fc.Arbitrary<RunSpec> = fc.record({
  seed: seeds,
  profile: fc.constantFrom(...RANDOM_PROFILES),
  overrides: fc.record({
    nodes: maybe(1, 9),
    learners: maybe(0, 4),
    ticks: maybe(1, 5_000),
    gap: maybe(1, 100),
    clients: maybe(1, 20),
    keys: maybe(1, 3),
    pace: fc.constantFrom('steady' as const, 'stepwise' as const, undefined),
    unrestricted: fc.constantFrom(true, undefined),
    branches: fc.option(
      fc.array(fc.record({ tick: fc.nat(9_999), seed: seeds }), { minLength: 1, maxLength: 3 }),
      { nil: undefined },
    ),
  }),
});

function plain(spec: RunSpec): unknown {
  return JSON.parse(JSON.stringify(spec));
}

// The compiler asks for a value here whenever a run gets a new option.
const OVERRIDES: Required<RunSpec['overrides']> = {
  nodes: 4,
  learners: 1,
  ticks: 9,
  gap: 7,
  clients: 2,
  keys: 3,
  pace: 'steady',
  unrestricted: true,
  branches: [{ tick: 5, seed: 'b' }],
};
const SPEC: Required<RunSpec> = {
  seed: 'other',
  profile: 'network',
  overrides: OVERRIDES,
  edition: '0.6',
  failOn: 'outcome',
  waive: ['vote-cleared'],
  stage: 'replication',
  service: 'Locks',
};

describe('a replay id', () => {
  it.each([
    ...Object.entries(SPEC).map(([name, value]) => [name, { [name]: value }] as const),
    ...Object.entries(OVERRIDES).map(
      ([name, value]) => [name, { overrides: { [name]: value } }] as const,
    ),
  ])('encodes the option %s', (_, change) => {
    const usual: RunSpec = { seed: '1', profile: 'everything', overrides: {}, edition: '0.5' };
    const spec = { ...usual, ...change };
    const read = readReplayId(formatReplayId('0.5.0', spec));
    expect(formatReplayId('0.5.0', spec)).not.toBe(formatReplayId('0.5.0', usual));
    expect(read.ok && read.spec).toEqual(spec);
  });

  it('decodes to the run and version that it was made from', async () => {
    await fc.assert(
      fc.property(specs, (spec) => {
        const read = readReplayId(formatReplayId('0.1.0', spec));
        expect(read.ok && plain(read.spec)).toEqual(plain({ edition: NEWEST_EDITION, ...spec }));
        expect(read.ok && read.version).toBe('0.1.0');
      }),
    );
  });

  it('is rejected when truncated, and never decodes to the same run when mistyped', async () => {
    await fc.assert(
      fc.property(specs, fc.nat(), (spec, number) => {
        const ticket = formatReplayId('0.1.0', spec);
        const at = number % ticket.length;
        expect(readReplayId(ticket.slice(0, at)).ok).toBe(false);
        const other = ticket[at] === 'q' ? 'w' : 'q';
        const wrong = `${ticket.slice(0, at)}${other}${ticket.slice(at + 1)}`;
        const read = readReplayId(wrong);
        // One character in 65,536 slips through the check, and then names another run.
        if (read.ok)
          expect(plain(read.spec)).not.toEqual(plain({ edition: NEWEST_EDITION, ...spec }));
      }),
    );
  });

  it.each(['', 'hello', '0.1.0:everything:4711', '0.1.0:everything:4711:0000'])(
    'is rejected with a reason if it is malformed: %j',
    (text) => {
      const read = readReplayId(text);
      expect(read.ok).toBe(false);
      if (!read.ok) expect(read.problem).toMatchSnapshot();
    },
  );

  it('from a later version is rejected with the name of the unknown part', () => {
    const spec = { seed: '1', profile: 'tsunami', overrides: {} } as unknown as RunSpec;
    const read = readReplayId(formatReplayId('9.0.0', spec));
    expect(!read.ok && read.problem).toMatchInlineSnapshot(
      `"the replay id has the profile "tsunami", which this version does not have"`,
    );
  });

  it('allows only short seeds of ASCII letters, digits, `.`, `_` and `-`', () => {
    for (const seed of ['1', 'a.7', 'x_-']) expect(isReplayIdSeed(seed)).toBe(true);
    for (const seed of ['', 'a:b', 'a b', 'ä', 'x'.repeat(65)])
      expect(isReplayIdSeed(seed)).toBe(false);
  });
});
