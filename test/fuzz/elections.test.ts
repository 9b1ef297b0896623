// Explicit elections: a test that no longer depends on when timers expire, and still fails.

import { describe, expect, it } from 'vitest';
import { cachingLineParser } from '../../fuzz/scenario/index.ts';
import { flatten } from '../../fuzz/shrink/flatten.ts';
import { makeElectionsExplicit } from '../../fuzz/shrink/passes/make-elections-explicit.ts';
import { Reproducer } from '../../fuzz/shrink/reproducer.ts';
import { ShrinkSearch, type PausableRuns } from '../../fuzz/shrink/search.ts';
import { plantBug } from '../../tools/detection/planting/index.ts';
import { CANARY } from '../../tools/detection/planted-built-in/canary.ts';

const engine = await plantBug(CANARY);

/** The lines of a test after the pass, which must still fail; null when the pass changes nothing. */
function withExplicitElections(text: string): readonly string[] | null {
  const [test] = engine.parseFile('test.raft', text).tests;
  if (test === undefined) throw new Error('no test');
  const language = cachingLineParser(engine.parseFile, '0.5');
  const reproducer = new Reproducer(engine, test, { lenient: true });
  reproducer.isPlan = false;
  const draft = flatten(test, language, '1');
  if (draft === null || !reproducer.learn(draft)) throw new Error('it does not fail');
  const search = new ShrinkSearch(reproducer, { draft, isFile: true, sample: null }, {});
  const pass = makeElectionsExplicit(search);
  for (let next = pass.next(); next.done !== true;)
    next = pass.next(next.value !== null && finished(search.attempt(next.value)));
  expect(search.fails(search.current)).toBe(true);
  return search.current === draft ? null : search.current.lines.map((line) => line.text);
}

function finished(steps: PausableRuns<boolean>): boolean {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

describe('the shrinker’s pass that makes elections explicit', () => {
  it('replaces a wait in which an election timer expired with `campaign`', () => {
    const lines = withExplicitElections('cluster of 3\ntick 60\n');
    expect(lines).toContainEqual(expect.stringMatching(/^campaign \d/));
    expect(lines).not.toContain('tick 60');
  });

  it('changes nothing if no election timer expired', () => {
    const text = 'cluster of 3\ncampaign 0 by force\nsettle\ntick 60\n';
    expect(withExplicitElections(text)).toBeNull();
  });

  it('also inserts `campaign` after a `tick until` of unknown length', () => {
    const lines = withExplicitElections('cluster of 3\ntick until 0.state is follower\ntick 60\n');
    expect(lines).toContainEqual(expect.stringMatching(/^campaign \d/));
  });
});
