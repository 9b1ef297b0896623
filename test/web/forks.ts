// Forks a scenario at many moments, and compares each new run with the old one.

import { expect } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import {
  fork,
  type Offer,
  offersAt,
  type Scenario,
  type Target,
} from '../../apps/web/fork/index.ts';

export function scenarioOf(text: string): Scenario {
  return { path: 'a.raft', text, test: 0, seed: '1' };
}

export function resultOf(text: string): TestResult {
  return runTest(parseFile('a.raft', text).tests[0], { trace: true, random: createRandomPort() });
}

export function eventsOf(text: string): readonly TraceEvent[] {
  return resultOf(text).trace ?? [];
}

/** The text with a change. Throws if it is refused. */
export function forked(
  text: string,
  moment: number,
  change: Pick<Offer, 'statement' | 'sent'>,
): string {
  const result = fork(scenarioOf(text), moment, change);
  if (!result.ok) throw new Error(result.reason);
  return result.text;
}

/** Takes one offer at each of `count` moments. Returns those that were refused. */
export function checkForks(text: string, count: number): string[] {
  const old = eventsOf(text);
  const refused: string[] = [];
  for (let step = 1; step <= count; step += 1) {
    const moment = Math.floor(((old.length - 1) * step) / count);
    const sent = old.findLastIndex(({ i, kind }) => i <= moment && kind === 'send');
    const targets: Target[] = [
      { kind: 'node', node: moment % 3 },
      { kind: 'message', sent },
      !/cluster of (1\b|\$)/.test(text)
        ? { kind: 'links', links: [{ from: 0, to: 1 }] }
        : { kind: 'cluster' },
    ];
    const offers = offersAt(scenarioOf(text), moment, targets[(step + text.length) % 3]);
    const offer = offers.at(moment % offers.length);
    if (offer === undefined) continue;
    const result = fork(scenarioOf(text), moment, offer);
    const label = `${offer.statement} after event ${moment}`;
    const isRecovery = old.some(({ i, kind }) => i <= moment && kind === 'phase');
    if (!result.ok) {
      refused.push(`${label}: ${result.reason}`);
      continue;
    }
    const events = eventsOf(result.text);

    const kept = old.filter(({ kind }) => kind !== 'phase');
    // A message may arrive after the old run began its recovery, which the fork postpones.
    const recovery = old.find(({ kind }) => kind === 'phase')?.i ?? Infinity;
    // It may also arrive after the old run ended.
    const length = Math.min(result.event, isRecovery ? kept.length : recovery);
    const past = (all: readonly TraceEvent[]): string =>
      all
        .slice(0, length)
        .map(({ tick, node, kind, cause, text: words }) =>
          isRecovery ? `${tick} ${kind}` : `${tick} ${node} ${cause} ${words}`,
        )
        .join('\n');
    expect(past(events), label).toBe(past(kept));
    if (moment < old.length - 1)
      expect(result.event, label).toBeGreaterThan(moment - Number(isRecovery));
    const first = events[result.event];
    if (first.kind === 'lose') continue;
    expect(result.lines, label).toContain(first.line);
    // After the statements that a random run generates, and after the faults with which `elect`
    // begins, the next gap is the start of the next tick.
    const { kind, line } = old[moment];
    const isElect = kind === 'fault' && /^\s*elect /.test(text.split('\n')[line - 1] ?? '');
    expect(first.tick - old[moment].tick, label).toBeLessThanOrEqual(
      Number(isElect || text.includes('run random')),
    );
  }
  return refused;
}
