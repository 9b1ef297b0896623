// Wraps a draft's lines in a `repeat` loop, so that a bug which shows only sometimes gets many chances. This
// is for randomness that no line can force, such as the order in which messages arrive.

import {
  actionOf,
  type ScenarioLine,
  numberIn,
  spliceLines,
  ticksOf,
  verbOf,
} from '../scenario/index.ts';
import type { ShrinkDraft } from './draft.ts';

/** The loop's iterations: enough for a bug that shows in one round of eight. */
export const REPEAT_ROUNDS = 24;

/** The verbs of lines that set up the network or the nodes. */
const SETTING_VERBS = ['set', 'delay', 'lose', 'duplicate', 'reorder', 'shuffle'];
/** The verbs of lines that prepare the cluster, and need no second round. */
const SETUP_VERBS = [...SETTING_VERBS, 'elect', 'campaign', 'settle', 'tick'];
/** The verbs of lines that can elect a leader. */
const ELECTION_VERBS = ['elect', 'campaign', 'time', 'tick'];
/** The verbs that end the faults of a round, each with the verbs of its faults. */
const FAULT_VERBS_BY_REPAIR = {
  heal: ['isolate', 'cut', 'partition', 'drop'],
  release: ['hold'],
  restart: ['crash'],
  resume: ['pause'],
};

/**
 * Yields drafts that loop over the last lines, and repair their faults after each round. `timeout` is the
 * longest election timeout. The drafts need a `plan` line, because a statement may not apply in a later round.
 */
export function* repeatedDrafts(draft: ShrinkDraft, timeout: number): Generator<ShrinkDraft> {
  const { lines } = draft;
  if (lines.some((line) => line.text.includes('\n') || actionOf(line, 'tickTo'))) return;
  const prepared = lines.findIndex((line) => !SETUP_VERBS.includes(verbOf(line)));
  const elected = lines.findIndex((line) => ELECTION_VERBS.includes(verbOf(line)));
  for (const from of new Set([prepared, elected, 0])) {
    if (from < 0 || from >= lines.length) continue;
    const round = lines.slice(from);
    const undo = Object.entries(FAULT_VERBS_BY_REPAIR).flatMap(([verb, faults]) =>
      round.flatMap((line, at) => {
        const end = faults.includes(verbOf(line)) ? repairLineFor(line, verb) : undefined;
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
    const block = [`repeat ${REPEAT_ROUNDS} times`, ...body.map((text) => `  ${text}`), 'end'];
    const line = draft.language(block.join('\n'));
    if (line !== null) yield spliceLines(draft, from, round.length, line);
  }
}

/** The line that ends a fault. A crash or a pause needs the number of its node. */
function repairLineFor(fault: ScenarioLine, verb: string): string | undefined {
  if (verb === 'heal' || verb === 'release') return verb;
  const node = numberIn(actionOf(fault, 'crash', 'pause')?.nodes[0]);
  return node === undefined ? undefined : `${verb} ${node}`;
}
