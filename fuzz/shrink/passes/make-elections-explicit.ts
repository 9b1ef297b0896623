// Replaces elections that a timer started by `campaign`. The draft gets longer, but no longer
// depends on when timers expire, so that other passes can remove its waits. This is for tests that
// stay large because of their timers; in 8 that became small, it made no difference.

import type { TraceEvent } from '../../../sim/index.ts';
import { withNamedOptions } from '../../scenario/cluster.ts';
import type { Language, Line } from '../../scenario/language.ts';
import { ticksOf, withLines } from '../../scenario/scenario.ts';
import type { Draft } from '../draft.ts';
import type { Pass, Search } from '../search.ts';

/**
 * Settings that leave elections to explicit `campaign` statements: timeouts that rarely or never
 * expire and, as a last resort, no pre-vote or check-quorum, so that voters do not protect the
 * current leader.
 */
const OPTIONS = [
  'electionTimeout 10..100000',
  'electionTimeout 1000',
  'electionTimeout 1000, prevote off, checkquorum off',
];

/** A campaign that a timer started, or a leader that stepped down because no quorum answered. */
interface Expiry {
  readonly verb: 'campaign' | 'step down';
  readonly node: number;
  /** The place of the wait it happened in. */
  readonly at: number;
  /** Ticks into this wait. */
  readonly ticks: number;
  isWon: boolean;
}

/** Makes elections explicit in the first way that still fails. */
export function* makeElectionsExplicit(search: Search): Pass {
  const { current, reproducer, language } = search;
  const { trace = [] } = reproducer.run(current, { trace: true }).result;
  const expiries = expiriesIn(current, trace);
  if (expiries.length === 0) return;
  const elections = expiries.filter(({ isWon }) => isWon);
  const brief = replaceWaits(current, elections, language, (_, here) =>
    here.flatMap(({ node }) => [`campaign ${node} by force`, 'settle']),
  );
  const exact = replaceWaits(current, expiries, language, splitWait);
  for (const draft of [brief, exact]) {
    if (yield { larger: draft }) return;
    for (const options of OPTIONS)
      if (yield { larger: withNamedOptions(draft, options, language) }) return;
  }
}

/** What timers caused during the waits of a draft, in order. */
function expiriesIn({ lines }: Draft, trace: readonly TraceEvent[]): readonly Expiry[] {
  const starts: number[] = [];
  let now = 0;
  for (const line of lines) {
    starts.push(now);
    now += ticksOf(line) ?? 0;
  }
  const expiries: Expiry[] = [];
  const preCandidates = new Set<number>();
  for (const { change, line, tick, node } of trace) {
    // Events carry the number of their line. Line 0 is the `cluster of` line.
    const at = line - 1;
    const wait = lines[at];
    if (wait === undefined || ticksOf(wait) === undefined) continue;
    const place = { node, at, ticks: tick - (starts[at] ?? 0), isWon: false };
    if (change?.kind === 'role' && change.to === 'leader') {
      const last = expiries.findLast((expiry) => expiry.node === node);
      if (last !== undefined) last.isWon = true;
    } else if (change?.kind === 'core' && change.event.kind === 'stepped-down') {
      if (change.event.reason === 'lost-quorum') expiries.push({ verb: 'step down', ...place });
    } else if (change?.kind === 'core' && change.event.kind === 'campaign-started') {
      // After a successful pre-vote, the election itself starts without a timer.
      if (change.event.pre || !preCandidates.has(node))
        expiries.push({ verb: 'campaign', ...place });
      if (change.event.pre) preCandidates.add(node);
      else preCandidates.delete(node);
    }
  }
  return expiries;
}

/** Puts other lines in the place of the waits in which timers expired. */
function replaceWaits(
  draft: Draft,
  expiries: readonly Expiry[],
  language: Language,
  replace: (wait: Line, here: readonly Expiry[]) => readonly string[],
): Draft {
  const lines = draft.lines.flatMap((line, at): readonly Line[] => {
    const here = expiries.filter((expiry) => expiry.at === at);
    return here.length === 0 ? [line] : language.valid(replace(line, here));
  });
  return withLines(draft, lines);
}

/**
 * Splits a wait where timers expired, and puts the statements in between that have the same effect.
 */
function splitWait(wait: Line, here: readonly Expiry[]): readonly string[] {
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
