// Where the viewer opens a failure, and what it calls it.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { explain } from '../../apps/web/model/explanation.ts';
import type { Failure } from '../../dsl/index.ts';
import { faultVerb, sentenceOf } from '../../sim/index.ts';
import { testTitle } from '../../sim/view/index.ts';
import { resultOf } from './forks.ts';

/** The built-in Raft gives no wrong answer, so a permitted stale read stands in for one. */
function blamingTheRead(text: string): Failure {
  const { trace: events = [] } = resultOf(text);
  const requests = [1, 2].map((client) => ({ client, sequence: 1 }));
  const { failure } = resultOf('cluster of 1\ncheck one leader');
  return { ...failure!, events, request: requests[1], about: { requests }, story: 'It is stale.' };
}

describe('a wrong answer', () => {
  const text = readFileSync('fixtures/page/stale-read.raft', 'utf8').replace(
    'reads x from 0',
    'reads x stale from 0',
  );
  const opened = (scenario: string) => {
    const failure = blamingTheRead(scenario);
    const explanation = explain(failure, failure.events, failure.file);
    const healing = failure.events.findIndex((event) => faultVerb(event) === 'calm');
    return { ...explanation, healing, event: failure.events[explanation.row] };
  };

  it('opens at the answer if the faults are still there', () => {
    const { event, row, healing, outlook } = opened(`${text}tick 5`);
    expect([event.node, event.kind, event.message?.kind]).toEqual([0, 'send', 'client-response']);
    expect(row).toBeLessThan(healing);
    expect(outlook).toBe('');
  });

  it('opens at the request if the final check heals before the answer', () => {
    const { event, row, healing, outcomeRow, steps } = opened(text);
    expect(sentenceOf(event)).toMatch(/^c2 sends n0/);
    expect(row < healing && healing < outcomeRow).toBe(true);
    expect(steps.map((step) => step.row)).toEqual(
      expect.arrayContaining([row, healing, outcomeRow]),
    );
  });

  it('opens at the answer if there was no fault', () => {
    const { row, outcomeRow } = opened(text.replace('isolate 0\n', ''));
    expect(row).toBe(outcomeRow);
  });

  it('has both operations first, and nothing of the probe', () => {
    const { contrast, accused, steps, concernsProbe } = opened(text);
    expect(contrast).toMatchObject([
      { label: 'expected' },
      { label: 'observed', clauses: [{ text: expect.stringMatching(/^c1\.1: x = 5/) as string }] },
      { label: '', clauses: [{ text: expect.stringMatching(/^c2\.1: stale read/) as string }] },
    ]);
    expect(accused.requests).toEqual(['c1.1', 'c2.1']);
    expect(steps.map((step) => step.text).join()).not.toMatch(/probe|converged/);
    expect(concernsProbe).toBe(false);
  });
});

it.each([
  ['test "mine"\ncluster of 1\ncheck one leader', /^mine$/],
  ['cluster of 1\ncheck one leader', /^Unexpected: /],
  ['cluster of 1', /^a\.raft$/],
])('the title of %j is %s', (text, title) => expect(testTitle(resultOf(text))).toMatch(title));
