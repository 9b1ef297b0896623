// Every scenario passes, and its file follows the conventions of CONTRIBUTING.md. `scenarios.full.test.ts` runs each
// with a hundred seeds.

import { describe, expect, it } from 'vitest';
import { isInSuite } from '../../apps/cli/shared/suite/score.ts';
import { failureOf, scenarios } from './scenarios.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';

// `npm start` runs all of them.
const toRun = sampleOf(scenarios, sweep(40, 10, 'slow')).map(({ name }) => name);

describe.each(scenarios)('the bundled scenario $name', ({ name, text, tests, problems }) => {
  it('starts with a one-sentence comment, and has a comment or header on each paragraph', () => {
    const [claim = '', second] = text.split('\n');
    expect(claim).toMatch(/^# [A-Z].*[^.]\.$/);
    expect(claim.length).toBeLessThanOrEqual(120);
    expect(second).toMatch(/^(seed \d+)?$/);
    const paragraphs = text.trimEnd().split(/\n\n+/).slice(1);
    for (const paragraph of paragraphs) expect(paragraph).toMatch(/^(# |test "|source ")/);
  });

  it('cites the Raft paper or thesis in each test of the suite', () => {
    for (const { source } of tests.filter(isInSuite)) expect(source).toMatch(/^(paper|thesis) \S/);
  });

  it('parses', () => {
    expect(problems).toEqual([]);
    expect(tests.length).toBeGreaterThan(0);
  });

  if (toRun.includes(name))
    it('passes', () => {
      for (const test of tests) expect(failureOf(test, 1)).toBeUndefined();
    });
});

describe('no two scenarios', () => {
  it('have the same opening comment', () => {
    expectDistinct((text) => text.split('\n', 1).join());
  });

  it('have the same name', () => {
    expectDistinct((text) => /^test "(.*)"$/m.exec(text)?.[1] ?? 'none');
  });

  it('differ only in numbers', () => {
    expectDistinct((text) =>
      text.replace(/^(#|>|seed |test |\s*$).*\n/gm, '').replace(/\d+/g, '0'),
    );
  });
});

function expectDistinct(partOf: (text: string) => string): void {
  const names = new Map<string, string>();
  for (const { name, text } of scenarios) {
    const part = partOf(text);
    expect(names.get(part), `${name} has the same: ${part}`).toBeUndefined();
    names.set(part, name);
  }
}
