// Wraps a draft's lines in a `repeat` loop, so that a bug which shows only sometimes gets many chances. This
// is for randomness that no line can force, such as the order in which messages arrive.

import { actionOf, type Line, numberIn, spliced, ticksOf, verbOf } from '../scenario/index.ts';
import type { Draft } from './draft.ts';

/** The loop's iterations: enough for a bug that shows in one round of eight. */
export const ROUNDS = 24;

/** The verbs of lines that set up the network or the nodes. */
const SETS = ['set', 'delay', 'lose', 'duplicate', 'reorder', 'shuffle'];
/** The verbs of lines that prepare the cluster, and need no second round. */
const PREPARES = [...SETS, 'elect', 'campaign', 'settle', 'tick'];
/** The verbs of lines that can elect a leader. */
const ELECTS = ['elect', 'campaign', 'time', 'tick'];
/** The verbs that end the faults of a round, each with the verbs of its faults. */
const UNDO = {
  heal: ['isolate', 'cut', 'partition', 'drop'],
  release: ['hold'],
  restart: ['crash'],
  resume: ['pause'],
};

/**
 * Yields drafts that loop over the last lines, and repair their faults after each round. `timeout` is the
 * longest election timeout. The drafts need a `plan` line, because a statement may not apply in a later round.
 */
export function* repeatedDrafts(draft: Draft, timeout: number): Generator<Draft> {
  const { lines } = draft;
  if (lines.some((line) => line.text.includes('\n') || actionOf(line, 'tickTo'))) return;
  const prepared = lines.findIndex((line) => !PREPARES.includes(verbOf(line)));
  const elected = lines.findIndex((line) => ELECTS.includes(verbOf(line)));
  for (const from of new Set([prepared, elected, 0])) {
    if (from < 0 || from >= lines.length) continue;
    const round = lines.slice(from);
    const undo = Object.entries(UNDO).flatMap(([verb, faults]) =>
      round.flatMap((line, at) => {
        const end = faults.includes(verbOf(line)) ? endOf(line, verb) : undefined;
        return end === undefined || round.slice(at).some(({ text }) => text.startsWith(end))
          ? []
          : end;
      }),
    );
    const hasPause = undo.length === 0 && ticksOf(lines[lines.length - 1]) !== undefined;
    const body = [
      ...round.map(({ text }) => text),
      ...new Set(undo),
      ...(hasPause ? [] : [`tick ${timeout}`]),
    ];
    const block = [`repeat ${ROUNDS} times`, ...body.map((text) => `  ${text}`), 'end'];
    const line = draft.language(block.join('\n'));
    if (line !== null) yield spliced(draft, from, round.length, line);
  }
}

/** The line that ends a fault. A crash or a pause needs the number of its node. */
function endOf(fault: Line, verb: string): string | undefined {
  if (verb === 'heal' || verb === 'release') return verb;
  const node = numberIn(actionOf(fault, 'crash', 'pause')?.nodes[0]);
  return node === undefined ? undefined : `${verb} ${node}`;
}
