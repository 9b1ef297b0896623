// What the shrinker writes is a regression test: it parses, shows the same bug, and needs no lucky seed unless it says so.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import {
  libraryNamedInHeader,
  Shrinker,
  type ShrinkOptions,
  type Shrunk,
} from '../../fuzz/index.ts';
import { nameOf } from '../../sim/index.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { stillAdapter } from './still-adapter.ts';

const SEEDS = Array.from({ length: 20 }, (_, at) => String(101 + at));

function shrunk(text: string, options: ShrinkOptions = {}): Shrunk {
  const shrinker = new Shrinker(dsl, text, { budgetWork: 300_000, ...options });
  while (!shrinker.advance(100)) continue;
  return shrinker.best;
}

function testIn(text: string): dsl.TestCase {
  const { tests, diagnostics } = dsl.parseFile('test.raft', text);
  expect(diagnostics, text).toEqual([]);
  return tests[0];
}

function failuresOf(text: string, options: dsl.RunOptions = {}): number {
  const test = testIn(text.replace(/^seed .*\n/m, ''));
  const verdicts = SEEDS.map((seed) => dsl.runTest(test, { ...options, seed }).verdict);
  return verdicts.filter((verdict) => verdict === 'failed' || verdict === 'violated').length;
}

it('the shrinker runs a test at the stage that it writes into the file', () => {
  const text = 'cluster of 3\ncrash 0\nrestart 0\ncheck 0 is down\n';
  expect(new Shrinker(dsl, text, { stage: 'persistence' }).fails).toBe(true);
  // This stage has no restarts, so n0 stays down.
  expect(new Shrinker(dsl, text, { stage: 'elections' }).fails).toBe(false);
});

it('the shrinker does not run a test that its stage skips', () => {
  const restarts = 'cluster of 3\ncrash 0\nrestart 0\ncheck 1 is down\n';
  const later = 'stage persistence\ncluster of 3\ncheck 1 is down\n';
  for (const text of [restarts, later]) {
    expect(dsl.runTest(testIn(text), { stage: 'elections' }).verdict).toBe('skipped');
    expect(new Shrinker(dsl, text, { stage: 'elections' }).fails).toBe(false);
    expect(new Shrinker(dsl, text, { stage: 'persistence' }).fails).toBe(true);
  }
  expect(new Shrinker(dsl, `stage elections\n${restarts}`).fails).toBe(false);
});

slow.it('a check that only comes too early is not shrunk into one that can never hold', () => {
  const lines =
    'cluster of 1\nelect 0\nreconfigure to {0 1 2}\ncheck {1 2}.settledConfig is {0 1 2}\n';
  const shrinker = new Shrinker(dsl, lines, { budgetRuns: 100 });
  while (!shrinker.advance(100)) continue;
  const { text } = shrinker.best;
  expect(dsl.runTest(testIn(text)).verdict).toBe('failed');
  expect(dsl.runTest(testIn(text.replace(/^check/m, 'eventually'))).verdict, text).toBe('passed');
});

describe('a shrunk file', () => {
  slow.it('parses in its own edition', () => {
    const { text } = shrunk(`edition 0.7
cluster of 2
elect 0
reconfigure to {2}
tick until 0.config is joint
check 0.config is not {2}
`);
    expect(text).toMatch(/^reconfigure to \{\d\}$/m);
    expect(dsl.runTest(testIn(text)).failure?.statement).toMatch(/^check 0\.config is not/);
  });

  slow.it(
    'stays valid and fails alike with any characters in the panic message, library name, value and seed',
    async () => {
      const pieces = ['\n', '\r', '\r\n', '\u2028', '\0', '\x1b[0m', '#', '"', '\\', ' ', '\ud800'];
      const words = ['# Failed on x', 'seed 2', 'crash 0', '$a', '//', '> a', '\ufffd'.repeat(200)];
      const foreign = fc
        .array(fc.oneof(fc.constantFrom(...pieces, ...words), fc.string({ unit: 'binary' })))
        .map((parts) => parts.join(''));
      // The language has no way to write other control characters in a value.
      const own = foreign.map((text) => text.replace(/(?![\t\n\r])[\p{Cc}\ufffd]/gu, ''));
      const property = fc.property(foreign, foreign, own, own, (said, name, value, seed) => {
        const library = stillAdapter(({ call }) =>
          call === 'campaign' ? { panic: said } : undefined,
        );
        const about = { ...library.about, name: `a${name}` };
        const raft = { about, begin: () => library.begin(), end: () => library.end() };
        const lines = `client 1 writes x = ${dsl.quoted(`v${value}`)}\ncampaign 0\n`;
        const options = { raft, seed: `s${seed}`, budgetRuns: 0 };
        const { text, statements } = shrunk(`edition 0.8\ncluster of 1\n${lines}`, options);
        const test = testIn(text);
        const result = dsl.runTest(test, { raft });
        expect([result.seed, result.failure?.finding?.rule]).toEqual([`s${seed}`, 'crash']);
        expect([statements, test.statements.length]).toEqual([5, 2]);
        expect(test.statements[0].action).toMatchObject({ value: { text: `v${value}` } });
        expect(test.name).toMatch(/^(Panic|Crash)/);
        expect(libraryNamedInHeader(text)).toMatch(/^a/);
      });
      await fc.assert(property, { numRuns: sweep(500, 40), seed: 50 });
    },
  );

  it('has a title, and names the library', () => {
    const raft = stillAdapter(({ call }) => (call === 'campaign' ? { panic: 'a\nb' } : undefined));
    const { text, failure } = shrunk('cluster of 3\ntick 5\ncampaign 0\n', { raft });
    expect(text).toMatchInlineSnapshot(`
      "# n0 panics: a b.
      # Failed on still 1
      edition 3.0
      test "Panic: a"
      fail on act
      cluster of 2
      campaign 0
      "
    `);
    expect(libraryNamedInHeader(text)).toBe(nameOf(raft.about));
    expect(failure?.finding?.rule).toBe('crash');
    expect(libraryNamedInHeader(shrunk('cluster of 1\ncheck 0.term is 9\n').text)).toBe(
      'the built-in Raft',
    );
    expect(libraryNamedInHeader('cluster of 1\n# Failed on purpose\n')).toBeUndefined();
  });
});

describe('for the shrinker, the same bug', () => {
  it('includes a panic at the same source line with another message', () => {
    let panics = 0;
    const raft = stillAdapter((call) => {
      if (call.call !== 'campaign') return undefined;
      const frames = [{ function: 'campaign', file: 'raft.go', line: 1 }];
      return { panic: `no ${'x'.repeat(++panics)}`, stacks: [{ at: 'panic', frames }] };
    });
    const { statements, failure } = shrunk('cluster of 3\ntick 5\ntick 7\ncampaign 0\n', { raft });
    expect([statements, failure?.finding?.site]).toEqual([2, 'campaign']);
  });

  slow.it.each([{ function: 'early' }, { line: 2 }])(
    'excludes a panic with the same message at another place: %j',
    (early) => {
      const ticked = new Set<number>();
      const raft = stillAdapter((call) => {
        if (call.call === 'tick') for (const node of call.nodes) ticked.add(node);
        if (call.call !== 'campaign') return undefined;
        const frames = [
          { function: 'late', file: 'a.go', line: 1, ...(!ticked.has(call.node) && early) },
        ];
        return { panic: 'no', stacks: [{ at: 'panic', frames }] };
      });
      const { text, failure } = shrunk('cluster of 3\ntick 50\ncampaign 0\n', { raft });
      expect(failure?.finding?.site).toBe('late');
      expect(text).toMatch(/^tick\ncampaign 0$/m);
    },
  );
});

slow.describe('a failure that only some seeds show', () => {
  it('shrinks to a scenario that fails with every seed, if it depends on who is elected', () => {
    const text = 'cluster of 5\ntick 40\nnever 1.state is leader\ntick\n';
    expect(failuresOf(text)).toBeLessThan(10);
    const seed = SEEDS.find((one) => dsl.runTest(testIn(text), { seed: one }).failure) ?? '';
    const small = shrunk(text, { seed });
    expect(small.text).not.toMatch(/^seed/m);
    expect(small.needsSeed).toBe(false);
    expect(failuresOf(small.text)).toBe(20);
  });

  it('shrinks to a `repeat` loop that fails with most seeds, if the library itself is random', () => {
    const seeds = new Map<number, number>();
    const raft = stillAdapter((call) => {
      if (call.call === 'start') seeds.set(call.node, call.seed);
      if (call.call !== 'campaign') return undefined;
      const draw = Math.imul(seeds.get(call.node) ?? 0, 1_664_525) + 1_013_904_223;
      seeds.set(call.node, draw);
      return (draw >>> 16) % 4 === 0 ? { panic: 'no' } : undefined;
    });
    const text = 'plan\ncluster of 1\nno convergence\ncampaign 0\n';
    expect(failuresOf(text, { raft })).toBeLessThan(10);
    const seed = SEEDS.find((one) => dsl.runTest(testIn(text), { raft, seed: one }).failure) ?? '';
    const small = shrunk(text, { raft, seed });
    expect(small.text).toMatch(/^repeat /m);
    expect(small.needsSeed).toBe(false);
    expect(failuresOf(small.text, { raft })).toBeGreaterThanOrEqual(16);
  });
});

describe('the seed of a shrunk file', () => {
  it('is kept with a comment if the failure needs it, even if it is the default', () => {
    let lucky: number | undefined;
    const seeds = new Map<number, number>();
    const raft = stillAdapter((call) => {
      if (call.call === 'start') seeds.set(call.node, call.seed);
      if (call.call !== 'campaign') return undefined;
      lucky ??= seeds.get(call.node);
      return seeds.get(call.node) === lucky ? { panic: 'no' } : undefined;
    });
    const { text, needsSeed } = shrunk('cluster of 1\ntick 5\ncampaign 0\n', { raft });
    expect(needsSeed).toBe(true);
    expect(text).toMatch(/^# It needs this seed.*\nseed 1\ncluster of 1\ncampaign 0\n/m);
  });

  it('is marked as only possibly needed if the budget ended before other seeds were tried', () => {
    const { text, needsSeed } = shrunk('cluster of 1\ncheck 0.term is 9\n', { budgetRuns: 2 });
    expect(needsSeed).toBe(true);
    expect(text).toMatch(/^# It may need this seed.*\nseed 1\n/m);
  });
});
