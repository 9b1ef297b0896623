// Crashes during pauses, on a server whose goroutines exist only in its answers.

import { expect } from 'vitest';
import { parseFile } from '../../dsl/index.ts';
import { RandomRun, Variants } from '../../fuzz/index.ts';
import { GeneratingRunner } from '../../fuzz/run/generating-runner.ts';
import { specText } from '../../fuzz/run/spec.ts';
import { FaultSurveyRun } from '../../fuzz/variants/survey.ts';
import type { EditionName } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { slow } from '../setup/tier.ts';
import { viewedServer } from './kit.ts';

const NAMES = Array.from({ length: 8 }, (_, at) => `f/${at + 1}`);

/** A goroutine waits at `reached` with the first message that its node gets during the pause. */
function serverWith(names: readonly string[], reached = 'f/3') {
  const create = () => {
    const answer = viewedServer()();
    const pauses = new Map<number, 'wanted' | 'waits'>();
    const paused = (waits: boolean) => ({ paused: [{ place: reached, where: 'f.go:1', waits }] });
    return (call: Call): unknown => {
      const output = answer(call) as object;
      if (call.call === 'hello')
        return { ...output, places: names.map((name) => ({ name, where: 'f.go:1' })) };
      if (call.call === 'start') pauses.delete(call.node);
      if (call.call === 'pause' && call.place === reached) {
        const waits = pauses.get(call.node) === 'waits';
        if (call.goroutines === 'none') pauses.delete(call.node);
        else if (!waits) pauses.set(call.node, 'wanted');
        return waits && call.goroutines === 'none' ? { ...output, ...paused(false) } : output;
      }
      if (call.call !== 'step' || pauses.get(call.node) !== 'wanted') return output;
      pauses.set(call.node, 'waits');
      return { ...output, ...paused(true) };
    };
  };
  return new Adapter(() => connectionTo(create));
}

const specOf = (seed: number, edition?: EditionName) =>
  ({ seed: `${seed}`, edition, profile: 'everything', overrides: { nodes: 3, ticks: 1 } }) as const;

function seedsWithFineTicks(raft: Adapter, edition?: EditionName): number[] {
  const seeds = Array.from({ length: 200 }, (_, seed) => seed);
  const text = (seed: number) => specText(specOf(seed, edition), raft.about);
  return seeds.filter((seed) => /electionTimeout 40\.\.80(?!, heartbeat)/.test(text(seed)));
}

slow.test('about one run in ten has them, but none without places, or of edition 2.0', () => {
  expect(seedsWithFineTicks(serverWith(NAMES)).length).toBeGreaterThan(10);
  expect(seedsWithFineTicks(serverWith(NAMES)).length).toBeLessThan(35);
  expect(seedsWithFineTicks(serverWith([]))).toEqual([]);
  expect(seedsWithFineTicks(serverWith(NAMES), '2.0')).toEqual([]);
});

slow.test('such a run tries each place, and crashes a node only while its goroutine waits', () => {
  const raft = serverWith(NAMES);
  for (const seed of seedsWithFineTicks(raft).slice(0, 4)) {
    const run = new RandomRun(specOf(seed), { raft, trace: true });
    while (!run.advance(1000)) continue;
    const text = run.planText();
    expect(run.result().verdict).toBe('passed');
    expect(NAMES.filter((name) => !text.includes(`pause goroutines at "${name}"`))).toEqual([]);
    expect(text.match(/^crash .* for \d+$/gm)).toHaveLength(1);
    const faults = run
      .takeEvents()
      .flatMap(({ change }) => change ?? [])
      .flatMap((change) => {
        if (change.kind === 'goroutine') return change.waits ? 'waits' : 'resumes';
        return change.kind === 'fault' && change.code.startsWith('crash') ? 'crash' : [];
      });
    expect(faults.join(' ')).toMatch(/^(waits )+crash/);
  }
});

slow.test('`fuzz FILE` adds one at each place', () => {
  const options = { raft: serverWith(NAMES) };
  const text = 'cluster of 3\ntick until one leader\nclient 1 writes x = 1\ntick 10\n';
  const runner = new GeneratingRunner(options);
  const survey = new FaultSurveyRun(runner, parseFile('a.raft', text).tests[0], {});
  while (!survey.advance(1000)) continue;
  const variants = new Variants([survey.survey()], '1');
  const pausing = Array.from({ length: variants.length }, (_, at) => variants.at(at)).filter(
    ({ fault }) => fault?.includes('pause goroutines'),
  );
  const places = pausing.map(({ fault }) => /"(.*)"/.exec(fault!)![1]);
  expect(places.slice(0, NAMES.length).toSorted()).toEqual(NAMES);

  const reaching = pausing.filter((_, at) => places[at] === 'f/3');
  const courses = reaching.map((variant) => {
    const run = runner.start(parseFile('v.raft', variant.text).tests[0], { trace: true });
    while (!run.advance(1000)) continue;
    expect(run.result().verdict).toBe('passed');
    return run.takeEvents().flatMap(({ change }) => {
      if (change?.kind === 'goroutine') return change.waits ? 'waits' : 'resumes';
      return change?.kind === 'fault' && change.code.startsWith('crash') ? 'crash' : [];
    });
  });
  expect(courses.map((course) => course.join(' '))).toContain(
    'waits waits waits crash crash crash',
  );
});
