// The lines that only let time pass or messages arrive.

import {
  actionOf,
  type ScenarioLine,
  parseValidLines,
  ticksOf,
  withLines,
} from '../scenario/index.ts';
import type { ShrinkDraft } from './draft.ts';

export function isWait(line: ScenarioLine): boolean {
  return actionOf(line, 'tick', 'tickTo', 'settle') !== undefined;
}

/** The line for a wait, or no line for 0 ticks. */
export function waitOf(ticks: number): readonly string[] {
  return ticks > 0 ? [ticks === 1 ? 'tick' : `tick ${ticks}`] : [];
}

/** Merges consecutive waits into one line. */
export function withJoinedWaits(draft: ShrinkDraft): ShrinkDraft {
  const lines: ScenarioLine[] = [];
  for (const line of draft.lines) {
    const last = lines.at(-1);
    const both = last && joined(last, line, draft);
    if (both === undefined) lines.push(line);
    else lines[lines.length - 1] = both;
  }
  return withLines(draft, lines);
}

function joined(
  one: ScenarioLine,
  other: ScenarioLine,
  draft: ShrinkDraft,
): ScenarioLine | undefined {
  if (actionOf(other, 'tickTo') && actionOf(one, 'tick', 'tickTo')) return other;
  if (one.text === 'settle' && other.text === 'settle') return other;
  const [ticks, more] = [one, other].map(ticksOf);
  if (ticks === undefined || more === undefined) return undefined;
  return parseValidLines(draft, waitOf(ticks + more)).at(0);
}
