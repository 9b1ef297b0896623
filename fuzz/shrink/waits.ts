// The lines that only let time pass or messages arrive.

import type { Language, Line } from '../scenario/language.ts';
import { ticksOf, withLines } from '../scenario/scenario.ts';
import type { Draft } from './draft.ts';

export function isWait({ statement }: Line): boolean {
  return ['tick', 'tickTo', 'settle'].includes(statement.action.kind);
}

/** The lines of a wait, of which one of no ticks has none. */
export function waitOf(ticks: number): readonly string[] {
  return ticks > 0 ? [ticks === 1 ? 'tick' : `tick ${ticks}`] : [];
}

/** A draft with one line for waits that follow each other. */
export function withJoinedWaits(draft: Draft, language: Language): Draft {
  const lines: Line[] = [];
  for (const line of draft.lines) {
    const last = lines.at(-1);
    const both = last && joined(last, line, language);
    if (both === undefined) lines.push(line);
    else lines[lines.length - 1] = both;
  }
  return withLines(draft, lines);
}

function joined(one: Line, other: Line, language: Language): Line | undefined {
  const [first, second] = [one, other].map(({ statement }) => statement.action.kind);
  if (second === 'tickTo' && (first === 'tick' || first === 'tickTo')) return other;
  if (one.text === 'settle' && other.text === 'settle') return other;
  const [ticks, more] = [one, other].map(ticksOf);
  if (ticks === undefined || more === undefined) return undefined;
  return language.valid(waitOf(ticks + more)).at(0);
}
