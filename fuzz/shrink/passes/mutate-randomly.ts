// Random changes that keep the failure. A change rarely makes the draft smaller itself, but deletion
// may get further afterwards. There are five kinds of changes, and all are equally likely: insert a
// common line, put one in the place of one or two others, move a line, set an option of the
// cluster, or give its nodes other initial logs.

import { saltOf } from '../../../sim/index.ts';
import { Dice } from '../../generate/dice.ts';
import {
  initialNodeCount,
  parseClusterOptions,
  spliceLines,
  withAddedOptions,
} from '../../scenario/index.ts';
import { commonLines } from '../common-lines.ts';
import { type ShrinkDraft, sizeOf } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { removeChunks } from './remove-lines.ts';

/** Cluster options that can make a scenario's setup lines unnecessary, or its messages smaller. */
const SIMPLIFYING_OPTIONS = [
  'prevote off',
  'checkquorum off',
  'noop off',
  'joint off',
  'batch 1',
  'window 1',
];
/** Initial logs to try. The longest has nine entries, so that the next index has two digits. */
const INITIAL_LOGS_TO_TRY = ['[]', '[1]', '[1 1]', '[2]', '[1 2]', '[1 1 1 1 1 1 1 1 1]'];
const SALT = saltOf('shrink', 'random mutation');

/** Makes up to three random changes that keep the failure, then deletes lines. */
export function* mutateRandomly(search: ShrinkSearch, number: number): ShrinkPass {
  const dice = new Dice(SALT).at(number);
  let isChanged = false;
  for (let changes = dice.between(1, 3); changes > 0; changes -= 1) {
    const candidate = mutated(search, dice);
    if (candidate !== null && (yield { larger: candidate })) isChanged = true;
  }
  if (!isChanged) return;
  yield* removeChunks(search);
  const { draft } = search.best;
  if (sizeOf(search.current).cost > sizeOf(draft).cost) search.current = draft;
}

function mutated({ current }: ShrinkSearch, dice: Dice): ShrinkDraft | null {
  const { lines } = current;
  const kind = dice.pick(['insert', 'replace', 'move', 'option', 'logs']);
  if (kind === 'option')
    return withAddedOptions(current, parseClusterOptions(dice.pick(SIMPLIFYING_OPTIONS)));
  if (kind === 'logs') {
    const logs = Array.from({ length: initialNodeCount(current) }, () =>
      dice.pick(INITIAL_LOGS_TO_TRY),
    );
    return withAddedOptions(current, parseClusterOptions(`logs ${logs.join(' ')}`));
  }
  if (kind === 'insert') {
    const line = dice.pick(commonLines(current));
    return spliceLines(current, dice.between(0, lines.length), 0, line);
  }
  if (lines.length === 0) return null;
  const at = dice.between(0, lines.length - 1);
  if (kind === 'replace') {
    const line = dice.pick(commonLines(current));
    return spliceLines(current, at, dice.between(1, 2), line);
  }
  return spliceLines(spliceLines(current, at, 1), dice.between(0, lines.length - 1), 0, lines[at]);
}
