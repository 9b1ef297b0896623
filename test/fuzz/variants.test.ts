// Variants of a test: copies that each inject one extra fault at one step of its run.

import { describe, expect, test } from 'vitest';
import { parseFile, type RunOptions, runTest } from '../../dsl/index.ts';
import { type FaultSurvey, Variants, FuzzRunner } from '../../fuzz/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { oddLibrary } from '../cli/odd-library.ts';
import { slow } from '../setup/tier.ts';

const SHORT = 'edition 0.9\ncluster of 2\nelect 0\nclient a\neventually all has committed a\n';

function testOf(text: string) {
  const { tests, diagnostics } = parseFile('a.raft', text);
  expect(diagnostics).toEqual([]);
  return tests[0];
}

function surveyed(text: string, options: RunOptions = {}): { survey: FaultSurvey; hash: string } {
  const run = new FuzzRunner().startSurvey(testOf(text), options);
  while (!run.advance(1_000)) continue;
  return { survey: run.survey(), hash: run.result().hash };
}

function variantsOf(text: string, options: RunOptions = {}) {
  const variants = new Variants([surveyed(text, options).survey], '1');
  return Array.from({ length: variants.length }, (_, index) => variants.at(index));
}

function traceOf(text: string): readonly TraceEvent[] {
  const { trace = [] } = runTest(testOf(text), { trace: true });
  return trace.slice(
    0,
    trace.findIndex(({ kind }) => kind === 'phase'),
  );
}

describe('a fault on a single message', () => {
  const arrivals = (line: string): number[] =>
    traceOf(`cluster of 3\nelect 0\ntick 5\n${line}\nclient a\ntick 50\n`)
      .filter(({ kind, node, text }) => kind === 'deliver' && node === 1 && text.includes('2@1'))
      .filter(({ message }) => message?.kind === 'append-request' && message.entries.length > 0)
      .map(({ tick }) => tick);
  const [usual] = arrivals('');

  test.each([
    ['duplicate next with entries to 1', [0, 0]],
    ['duplicate next with entries to 1 after 30', [0, 30]],
    ['duplicate next with entries to 2', [0]],
  ])('`%s` duplicates only the matching message, with the given delay', (line, lateness) => {
    expect(arrivals(line).map((tick) => tick - usual)).toEqual(lateness);
  });

  test('`delay next` lets a later message overtake the delayed one', () => {
    const ticks = arrivals('delay next with entries to 1 by 30');
    expect(ticks).not.toContain(usual);
    expect(ticks[0]).toBeLessThan(usual + 30);
    expect(ticks.at(-1)).toBe(usual + 30);
  });
});

test('a variant drops the false assertions of its test, and still runs with the same hash', () => {
  const { survey, hash } = surveyed(`
    define write $value
      client 1 writes x = $value
      check 2.state is leader
    end
    cluster of 3
    never 0.state is leader
    elect 0
    let $old = leader
    repeat 2 times
      write 5
      client 1 reads x expecting 6
    end
    expect error not-leader: client 2 sends b to $old without redirects
    eventually 1.state is leader within 7
    when 1.state is candidate: check no leader
    check all recover alone
    run random 10 ticks with clients`);
  if (survey.outcome !== 'passed') throw new Error(survey.outcome);
  const { text } = new Variants([{ ...survey, outcome: 'failed' }], '1').at(0);
  expect(runTest(testOf(text))).toMatchObject({ verdict: 'passed', hash });
  expect(text).toContain('check all recover alone');
  expect(text).not.toMatch(/check (?!.* recover alone)|never|expect|eventually/);
});

slow.test.each([
  ['between ticks', SHORT],
  ['inside `settle`', 'edition 0.9\ncluster of 2\ncampaign 0\nsettle\nclient a\nsettle\ntick 2\n'],
])('each variant’s extra fault takes effect %s, and the built-in Raft passes', (_, text) => {
  const signs: readonly (readonly [RegExp, RegExp])[] = [
    [/^`drop/, /a rule drops it/],
    [/^`duplicate/, /is duplicated|once more/],
    [/^`delay/, /will delay/],
    [/^`crash|fails next write/, /crashes/],
    [/^`isolate/, /is isolated|cut off/],
    [/fails next read/, /next read/],
  ];
  const met = new Set<RegExp>();
  for (const { text: variant, fault, origin } of variantsOf(text)) {
    const { verdict, trace = [] } = runTest(testOf(variant), { trace: true });
    const [kind, sign] = signs.find(([one]) => one.test(fault ?? '')) ?? [/$^/, /$^/];
    expect(verdict, origin).toBe('passed');
    expect(
      trace.map((event) => event.text),
      origin,
    ).toContainEqual(expect.stringMatching(sign));
    met.add(kind);
  }
  expect(met.size).toBe(signs.length);
});

test('idle ticks add no points at which variants inject a fault', () => {
  const [short, long] = [30, 300].map(
    (ticks) => new Variants([surveyed(`${SHORT}tick ${ticks}\n`).survey], '1').points,
  );
  expect(long).toBe(short);
});

test('variants start with the test that has the rarest kind of injection point, whatever the seed', () => {
  const rare = surveyed(`${SHORT}snapshot 1\n`).survey;
  const common = [surveyed(SHORT).survey, surveyed(SHORT).survey];
  for (const seed of ['1', '2'])
    expect(new Variants([...common, rare], seed).at(0).text).toContain('snapshot 1');
});

test('variants inject no fault that the library’s fault model excludes', () => {
  const model = { excludes: ['reordering', 'duplication', 'crashes', 'disk-faults'] } as const;
  const raft = oddLibrary('no-entry', { failOn: 'act', model: { excludes: [...model.excludes] } });
  const variants = variantsOf(SHORT, { raft, failOn: 'outcome' });
  const verbs = variants.map(({ fault }) => fault?.slice(1).split(' ')[0]);
  expect(new Set(verbs)).toEqual(new Set(['clog', 'drop', 'isolate']));
});
