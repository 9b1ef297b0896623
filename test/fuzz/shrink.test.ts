// The shrinker keeps the failure, and its result has no line that could be removed.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import * as language from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { Shrinker, type ShrinkEngine, type ShrinkOptions } from '../../fuzz/index.ts';
import { uncheckedLine } from '../../fuzz/scenario/index.ts';
import { simplerTexts } from '../../fuzz/shrink/simpler-texts.ts';
import { answersTo, findProperty, NEWEST_EDITION, type PropertyId } from '../../sim/index.ts';
import { BUGS, scenarioOf } from '../bugs/planted.ts';
import { sweep } from '../setup/sweep.ts';
import { full, slow } from '../setup/tier.ts';
import { linesWith } from '../excerpts.ts';

const clean = { ...language, ...fuzz };

/** A random run that shows a forgotten vote. */
const RANDOM_RUN = `plan
seed 5
cluster of 5 with checkquorum off
tick to 31
client 1 writes x = 1
lose 5%
tick to 44
partition 0 1 | 2 3 4
tick to 60
client 2 reads x
heal
tick to 71
crash 0 3
tick to 90
restart 0 after 4
restart 3
tick to 110
crash 1
tick to 122
restart 1 after 9
client 3 writes y = 2
tick to 140
crash 2 4
tick to 171
restart 2
restart 4
isolate 1
tick to 300
heal
`;

/** Beyond the sample, the shrinker only tries more random changes. */
const BUDGET = sweep(700, 200);

function shrunk(engine: ShrinkEngine, text: string, options: ShrinkOptions): Shrinker {
  const shrinker = new Shrinker(engine, text, { budgetRuns: BUDGET, ...options });
  while (!shrinker.advance(100)) continue;
  return shrinker;
}

function brokenBy(engine: ShrinkEngine, text: string): PropertyId | undefined {
  const { tests } = engine.parseFile('test.raft', text);
  if (tests.length !== 1) return undefined;
  const run = new engine.TestRun(tests[0], { lenient: true, ignoreExpectedViolation: true });
  while (!run.advance(1_000)) continue;
  return findProperty(run.result().failure?.property?.name ?? '')?.id;
}

function statementsOf(text: string): readonly string[] {
  return text.split('\n').filter((line) => line.trim() !== '' && !/^(#|edition |test )/.test(line));
}

async function planted(id: string): Promise<{ engine: ShrinkEngine; property: PropertyId }> {
  const bug = loadBug(join(BUGS, id));
  const property = findProperty(bug.property)?.id;
  if (property === undefined) throw new Error(`no property ${bug.property}`);
  return { engine: await plantBug(bug), property };
}

describe('a shrunk random run with a planted bug', async () => {
  const { engine, property } = await planted('meta-loss-resets-term');
  const options = { property, lenient: true, clean, expect: true };
  const { best } = shrunk(engine, RANDOM_RUN, options);

  it('is an ordinary scenario without a seed, and no longer than the bug’s own scenario', () => {
    expect(best.statements).toBeLessThanOrEqual(
      statementsOf(scenarioOf('meta-loss-resets-term')).length,
    );
    expect(statementsOf(best.text)).toHaveLength(best.statements);
    expect(best.text).not.toMatch(/^(plan|seed)/m);
    const [test] = engine.parseFile('test.raft', best.text).tests;
    const run = new engine.TestRun(test, { lenient: true });
    while (!run.advance(1_000)) continue;
    expect(run.result().verdict).toBe('passed');
  });

  it('gets a comment that says what is violated', () => {
    expect(best.text).toMatch(/^# Violation of .*: /);
  });

  it('violates the same property', () => {
    expect(answersTo(brokenBy(engine, best.text) ?? 'assertion', property)).toBe(true);
  });

  it('violates nothing without the bug', () => {
    const text = best.text.replace(/^expect violation.*\n/m, '');
    const [test] = clean.parseFile('test.raft', text).tests;
    const run = new clean.TestRun(test);
    while (!run.advance(1_000)) continue;
    expect(run.result().verdict).toBe('passed');
  });

  it('no longer shows the bug if any one line is removed', () => {
    const lines = best.text
      .split('\n')
      .filter((line) => !/^(edition|test|expect|cluster|#|$)/.test(line));
    expect(lines.length).toBeGreaterThan(0);
    for (const line of lines) {
      const shorter = best.text.replace(`\n${line}\n`, '\n');
      const seen = brokenBy(engine, shorter);
      const isSame = seen !== undefined && answersTo(seen, property);
      expect([line, isSame && brokenBy(clean, shorter) === undefined]).toEqual([line, false]);
    }
  });

  slow.it('is the same whatever the step size of `advance`', () => {
    const other = new Shrinker(engine, RANDOM_RUN, { ...options, budgetRuns: BUDGET });
    // Looking at the result so far changes nothing either.
    while (!other.advance(37)) expect(other.progress.statements).toBe(other.best.statements);
    expect(other.best).toEqual(best);
  });

  slow.it('violates the property at every intermediate stage of shrinking', () => {
    const shrinker = new Shrinker(engine, RANDOM_RUN, options);
    let statements = statementsOf(RANDOM_RUN).length;
    for (let round = 0; round < sweep(12, 4); round += 1) {
      shrinker.advance(8);
      const { text, statements: left } = shrinker.best;
      const seen = brokenBy(engine, text);
      expect([text, seen !== undefined && answersTo(seen, property)]).toEqual([text, true]);
      expect(left).toBeLessThanOrEqual(statements + 1);
      statements = left;
    }
  });
});

slow.describe('random message loss', () => {
  const text = `plan
seed 5
cluster of 3 with batch 1, window 1
campaign 0
tick to 20
lose 12%
tick to 30
client 1 writes x = 1
tick to 40
client 2 writes x = 2
tick to 90
client 1 writes x = 3
tick to 190
`;

  it('shrinks to an explicit `drop next` of the message that matters', async () => {
    const { engine, property } = await planted('inflight-quota-leak');
    const { best } = shrunk(engine, text, {
      property,
      lenient: true,
      clean,
      budgetRuns: sweep(300, 120),
    });
    expect(best.text).toMatch(/^drop next append-request/m);
    expect(best.text).not.toMatch(/%|seed/);
    expect(brokenBy(engine, best.text)).toBe(property);
    expect(brokenBy(clean, best.text)).toBeUndefined();
  });
});

describe('the shrinker’s simplifications of a line', () => {
  it.each([
    ['client 1 writes x = v3 to 0 without redirects', 'client 1 writes x = v3'],
    ['client 1 sends foo to 2 without redirects', 'client 1 sends foo'],
    ['client 2 reads x by lease', 'client 2 reads x'],
    ['tick until {0 1}.lastApplied is 5', 'tick until 0.lastApplied is 5'],
  ])('%s: leave out words, but never turn a keyword into a value', (text, shorter) => {
    const texts = simplerTexts(uncheckedLine(text));
    expect(texts).toContain(shorter);
    const mistaken = /(=|client|sends|reads|writes) (to|by|lease|without|redirects|sends|reads)\b/;
    expect(texts.filter((each) => mistaken.test(each))).toEqual([]);
  });
});

describe('the shrinker’s budget', () => {
  const text = 'cluster of 5\ntick 40\nclient foo\ntick 20\ncrash 3\ntick 20\ncheck 2.term is 9\n';

  slow.it.each([1, 7, 30])(
    'of %i runs is not exceeded, and the result is marked as incomplete',
    (budgetRuns) => {
      const shrinker = new Shrinker(language, text, { budgetRuns });
      while (!shrinker.advance(3)) continue;
      expect(shrinker.progress.runs).toBe(budgetRuns);
      expect(shrinker.isCut).toBe(true);
      expect(language.runTest(language.parseFile('a', shrinker.best.text).tests[0]).verdict).toBe(
        'failed',
      );
    },
  );

  it('is not spent on random changes once only the failing statement is left', () => {
    const shrinker = new Shrinker(language, 'cluster of 1\nno convergence\ncrash leader');
    expect(shrinker.advance(50)).toBe(true);
    expect(shrinker.best.statements).toBe(2);
  });

  // The shrinker is complete only after a sweep over thousands of random changes.
  full.it('that is large enough leads to a complete result', () => {
    const small = 'cluster of 2\ntick 40\ncheck 1.term is 9\n';
    const shrinker = new Shrinker(language, small, { budgetRuns: 5_000 });
    while (!shrinker.advance(100)) continue;
    expect(shrinker.isCut).toBe(false);
    expect(shrinker.progress.runs).toBeLessThan(5_000);
  });
});

describe('shrinking a scenario with a false check', () => {
  slow.it('keeps that check as the failing statement', () => {
    const text = `cluster of 5
tick 40
client 1 writes x = 5
tick 20
crash 3
tick 20
check 2.term is 9
tick 30
`;
    const { best } = shrunk(language, text, { budgetRuns: 700 });
    // In term 0, no node would have campaigned yet, which is a different reason.
    expect(statementsOf(best.text)).toEqual(['cluster of 1', 'campaign 0', 'check 0.term is 9']);
    expect(linesWith(best.text, '# 0.term is 9')).toMatchInlineSnapshot(
      `"# 0.term is 9 is false: n0.term is 1"`,
    );
  });

  slow.it('keeps the reason why the check fails, such as the leader’s crash', () => {
    const text = `cluster of 5
set 0.leaderTimeout to 0
tick until 0.state is leader
client 1 writes x = 1
tick 10
isolate 2
client 2 writes y = 2
tick 50
heal
crash 0
tick 5
check one leader
`;
    const { best } = shrunk(language, text, { budgetRuns: sweep(300, 120) });
    expect(best.text).toBe(`# one leader is false: there is no leader
# Failed on the built-in Raft
edition ${NEWEST_EDITION}
test "Statement failed: check one leader"
cluster of 3
tick until one leader
crash leader
check one leader
`);
  });

  slow.it('keeps a write of the checked key, so that the check does not fail trivially', () => {
    const text = `cluster of 3
tick 40
client 1 writes x = 1
tick 20
client 1 writes x = 2
tick 20
crash 1
check 0.stateMachine.x is 3
check 2.term is 50
`;
    const { best } = shrunk(language, text, { budgetRuns: sweep(300, 120) });
    expect(best.text).toContain('check 0.stateMachine.x is 3\n');
    expect(best.text).toMatch(/^client \d writes x = /m);
  });

  slow.it.each(['tick until 0.term is 9 within 30', 'eventually 0.term is 9 within 30'])(
    'leaves the failing wait unchanged: %s',
    (wait) => {
      const text = `cluster of 3\ntick 40\nclient 1 writes x = 1\n${wait}\n`;
      const { best } = shrunk(language, text, { budgetRuns: sweep(200, 50) });
      expect(statementsOf(best.text)).toContain(wait);
      expect(linesWith(best.text, '# 0.term is 9')).toMatchSnapshot();
    },
  );

  slow.it('gives a file that still fails if the failure depends on the seed', () => {
    const text =
      'cluster of 5\ntick until 3.state is leader within 30\ntick 5\ncheck 3.term is 2\n';
    const fails = sweep(['1', '2', '3'], ['1']).map((seed) => {
      const { best } = shrunk(language, text, { seed, budgetRuns: 100 });
      const [test] = language.parseFile('test.raft', best.text).tests;
      const result = language.runTest(test);
      return [best.text, result.verdict];
    });
    for (const [shorter, verdict] of fails) expect([shorter, verdict]).toEqual([shorter, 'failed']);
  });

  it('returns the scenario unchanged if it passes after all', () => {
    const shrinker = new Shrinker(language, 'cluster of 3\ntick 40\n');
    expect(shrinker.fails).toBe(false);
    expect(shrinker.advance(10)).toBe(true);
    expect(shrinker.best.text).toBe('cluster of 3\ntick 40\n');
  });

  it('throws if the scenario has a syntax error', () => {
    expect(() => new Shrinker(language, 'cluster of 3\ntock 40\n')).toThrow(/tock/);
  });
});
