// Replaces elections that a timer started by `campaign` lines. The draft gets longer, but no longer depends on
// when timers expire, so other passes can remove its waits. This helps only tests that stay large because of
// their timers.

import {
  type ScenarioLine,
  parseClusterOptions,
  rewriteLines,
  ticksOf,
  withAddedOptions,
} from '../../scenario/index.ts';
import { type TracedLine, tracedLinesOf } from '../explicit-drafts.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/**
 * Settings that leave elections to explicit `campaign` statements: timeouts that rarely or never
 * expire and, as a last resort, no pre-vote or check-quorum, so that voters do not protect the
 * current leader.
 */
const TIMERLESS_OPTIONS = [
  'electionTimeout 10..100000',
  'electionTimeout 1000',
  'electionTimeout 1000, prevote off, checkquorum off',
];

/** A campaign that a timer started, or a leader that stepped down because no quorum answered. */
interface TimerExpiry {
  readonly verb: 'campaign' | 'step down';
  readonly node: number;
  /** Ticks since the start of the wait. */
  readonly ticks: number;
  isWon: boolean;
}

/** Makes elections explicit in the first way that still fails. */
export function* makeElectionsExplicit(search: ShrinkSearch): ShrinkPass {
  const { current, reproducer } = search;
  const expiries = expiriesIn(tracedLinesOf(current, reproducer.run(current, { trace: true })));
  if (expiries.flat().length === 0) return;
  const brief = rewriteLines(current, (line, at) => {
    const won = expiries[at].filter(({ isWon }) => isWon);
    if (won.length === 0) return line;
    return won.flatMap(({ node }) => [`campaign ${node} by force`, 'settle']);
  });
  const exact = rewriteLines(current, (line, at) => splitWait(line, expiries[at]));
  for (const draft of [brief, exact]) {
    if (yield { larger: draft }) return;
    for (const text of TIMERLESS_OPTIONS)
      if (yield { larger: withAddedOptions(draft, parseClusterOptions(text)) }) return;
  }
}

/** For each line, the campaigns and step-downs that timers caused during it. Empty unless the line is a wait. */
function expiriesIn(steps: readonly TracedLine[]): TimerExpiry[][] {
  const expiries = steps.map((): TimerExpiry[] => []);
  const preCandidates = new Set<number>();
  for (const [at, { line, start, events }] of steps.entries()) {
    for (const { change, tick, node } of ticksOf(line) === undefined ? [] : events) {
      const place = { node, ticks: tick - start, isWon: false };
      const event = change?.kind === 'core' ? change.event : undefined;
      if (change?.kind === 'role' && change.to === 'leader') {
        const last = expiries.flat().findLast((expiry) => expiry.node === node);
        if (last !== undefined) last.isWon = true;
      } else if (event?.kind === 'stepped-down' && event.reason === 'lost-quorum') {
        expiries[at].push({ verb: 'step down', ...place });
      } else if (event?.kind === 'campaign-started') {
        // After a successful pre-vote, the election itself starts without a timer.
        if (event.pre || !preCandidates.delete(node))
          expiries[at].push({ verb: 'campaign', ...place });
        if (event.pre) preCandidates.add(node);
      }
    }
  }
  return expiries;
}

/**
 * Splits a wait where timers expired, and puts the statements in between that have the same effect.
 */
function splitWait(wait: ScenarioLine, here: readonly TimerExpiry[]): readonly string[] {
  if (here.length === 0) return [wait.text];
  const texts: string[] = [];
  let past = 0;
  for (const { verb, node, ticks } of here) {
    if (ticks > past) texts.push(`tick ${ticks - past}`);
    texts.push(`${verb} ${node}`);
    past = ticks;
  }
  const rest = (ticksOf(wait) ?? 0) - past;
  return rest > 0 ? [...texts, `tick ${rest}`] : texts;
}
