// Drafts that try again and again what shows a bug only sometimes. They are for luck that no line can replace, such as the
// order in which messages arrive.

import type { Language } from '../scenario/language.ts';
import { type Draft, spliced, ticksOf } from './draft.ts';

/** Enough for a bug that shows in one round of eight. */
export const ROUNDS = 24;

/** Lines that prepare the cluster, and need no second round. */
const PREPARES = /^(set|delay|lose|duplicate|reorder|shuffle|elect|campaign|settle|tick)\b/;
/** Lines that end the faults of a round. */
const UNDO = [
  [/^(isolate|cut|partition|drop)\b/, () => 'heal'],
  [/^hold\b/, () => 'release'],
  [/^crash (\d+)\b/, (node: string) => `restart ${node}`],
  [/^pause (\d+)\b/, (node: string) => `resume ${node}`],
] as const;

/** `timeout` is the longest election timeout. The drafts must run as plans, because a later round may find other roles. */
export function* repeatedDrafts(
  draft: Draft,
  timeout: number,
  language: Language,
): Generator<Draft> {
  const texts = draft.lines.map(({ text }) => text);
  if (texts.some((text) => text.includes('\n') || text.startsWith('tick to'))) return;
  const prepared = texts.findIndex((text) => !PREPARES.test(text));
  const elected = texts.findIndex((text) => /^(elect|campaign|time out|tick)\b/.test(text));
  for (const from of new Set([prepared, elected, 0])) {
    if (from < 0 || from >= texts.length) continue;
    const round = texts.slice(from);
    const undo = UNDO.flatMap(([pattern, end]) =>
      round.flatMap((text, at) => {
        const found = pattern.exec(text);
        const line = found && end(found[1]);
        return line === null || round.slice(at).some((later) => later.startsWith(line)) ? [] : line;
      }),
    );
    const hasPause = undo.length === 0 && ticksOf(draft.lines[texts.length - 1]) !== undefined;
    const body = [...round, ...new Set(undo), ...(hasPause ? [] : [`tick ${timeout}`])];
    const block = [`repeat ${ROUNDS} times`, ...body.map((text) => `  ${text}`), 'end'];
    const line = language.line(block.join('\n'));
    if (line !== null) yield spliced(draft, from, round.length, line);
  }
}
