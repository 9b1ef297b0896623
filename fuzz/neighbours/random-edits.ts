// The edits of which there are too many to try them all: one more operation, a node that has missed something, and
// lines that are repeated, moved, dropped or given to another node.

import type { Dice } from '../generate/dice.ts';
import { afterElection, type Edit, idsIn, leaderAt, mentionsIn, type Outline } from './outline.ts';
import { quote, spliced, withNodes } from './outline.ts';
import { ABSENCES } from './siblings.ts';

type RandomEdit = (outline: Outline, dice: Dice) => Edit;

const EDITS: readonly (readonly [RandomEdit, number])[] = [
  [operation, 7],
  [absence, 4],
  [repetition, 3],
  [otherNode, 2],
  [move, 2],
  [omission, 1],
];

const WAITS = [[], ['settle'], ['tick 1'], ['tick 3'], ['tick 10'], ['tick 2 timeouts']];

/** The outline must have a line. */
export function randomEdit(outline: Outline, dice: Dice): Edit {
  return dice.weighted(EDITS)(outline, dice);
}

/** A place between two lines. Little can happen before the first election. */
export function placeIn(outline: Outline, dice: Dice): number {
  return dice.between(dice.chance(10) ? 0 : afterElection(outline), outline.lines.length);
}

/** The more lines name a node, the more likely it is. */
function nodeIn(outline: Outline, dice: Dice): number {
  const named = outline.lines.flatMap(mentionsIn);
  return named.length > 0 && dice.chance(60)
    ? dice.pick(named).id
    : dice.between(0, idsIn(outline) - 1);
}

function operation(outline: Outline, dice: Dice): Edit {
  const at = placeIn(outline, dice);
  const lines = operationAt(outline, at, dice);
  const what = `one more ${quote(lines)}`;
  const ticks = Number(/^tick (\d+)$/.exec(outline.lines.at(at) ?? '')?.[1] ?? 0);
  if (ticks < 2 || lines.length > 1 || dice.chance(30))
    return { outline: spliced(outline, at, 0, ...lines, ...dice.pick(WAITS)), what };
  const during = `after ${dice.between(1, ticks - 1)} ticks: ${lines[0]}`;
  return { outline: spliced(outline, at, 0, during), what };
}

function operationAt(outline: Outline, at: number, dice: Dice): string[] {
  const [id, leader, spare] = [nodeIn(outline, dice), leaderAt(outline, at), idsIn(outline)];
  const value = `w${dice.between(1, 9999)}`;
  return dice.pick([
    [`client 8 writes x = ${value} to ${id} without redirects`],
    [`client 8 writes x = ${value} to ${leader} without redirects`],
    [`client 9 reads x from ${id} without redirects`],
    [`${dice.pick(['snapshot', 'compact'])} ${id}`],
    [`compact ${leader}`],
    [`transfer leadership to ${id}`],
    [dice.pick([`campaign ${id}`, `time out ${id}`, `step down ${leader}`])],
    [`${dice.pick(['remove', 'demote'])} ${id}`],
    [dice.pick([`add ${spare}`, `add ${spare} as learner`, `replace ${id} with ${spare}`])],
    [`demote ${id}`, 'tick 10', `promote ${id}`],
    [`elect ${id} within 6 timeouts`],
    [`elect ${id} within 6 timeouts`, 'tick 5', `elect ${leader} within 6 timeouts`],
    [dice.pick([`crash ${id}`, `shut down ${id} cleanly`]), `restart ${id}`],
    [`compact ${id}`, 'tick 2', `crash ${id}`, `restart ${id}`],
    [dice.pick([`disk ${id} slow 5`, `apply on ${id} lags 5`, `pause apply on ${id} for 30`])],
  ]);
}

/** A node is away for some lines, or for none. It may miss writes, and then need a snapshot. */
function absence(outline: Outline, dice: Dice): Edit {
  const from = dice.chance(20) ? 0 : placeIn(outline, dice);
  const to = Math.min(outline.lines.length, from + dice.pick([0, 1, 1, 2, 4]));
  const id = String(nodeIn(outline, dice));
  const way = dice.pick(dice.chance(60) ? ABSENCES.slice(0, 2) : ABSENCES);
  const [begin, end] = way.map((line) => line.replace('#', id));
  const value = `m${dice.between(1, 9999)}`;
  const writes = [`client ${value}a ${value}b`, 'tick 12'];
  const missed = dice.pick([
    [],
    writes,
    [...writes, 'compact leader'],
    [...writes, 'compact leader'],
  ]);
  const ended = spliced(outline, to, 0, ...missed, end, ...dice.pick(WAITS));
  return {
    outline: spliced(ended, from, 0, begin),
    what: `${quote([begin])} and later ${quote([...missed, end])}`,
  };
}

/** Half of the repetitions have two nodes trade places, so that another node does the same while the first is still affected. */
function repetition(outline: Outline, dice: Dice): Edit {
  const { lines } = outline;
  const from = dice.between(0, lines.length - 1);
  const to = dice.chance(40) ? lines.length : dice.between(from + 1, lines.length);
  const pause = to === lines.length && dice.chance(60) ? ['calm', 'tick 2 timeouts'] : [];
  const what = `a repetition from ${quote([lines[from]])} on`;
  const again = lines.slice(from, to);
  if (dice.chance(50)) return { outline: spliced(outline, to, 0, ...pause, ...again), what };
  const trade = traded(outline, again, dice);
  return {
    outline: spliced(outline, to, 0, ...pause, ...trade.lines),
    what: `${what}, with ${trade.what}`,
  };
}

/** Two nodes trade places, in one line or in all from there on. */
function otherNode(outline: Outline, dice: Dice): Edit {
  const from = dice.between(0, outline.lines.length - 1);
  const to = dice.chance(50) ? from + 1 : outline.lines.length;
  const { lines, what } = traded(outline, outline.lines.slice(from, to), dice);
  return { outline: spliced(outline, from, to - from, ...lines), what };
}

/** Some lines, in which a node of the first has traded places with another. */
function traded(outline: Outline, some: readonly string[], dice: Dice) {
  const one =
    some
      .map(mentionsIn)
      .find((named) => named.length > 0)
      ?.at(-1)?.id ?? 0;
  const ids = Math.max(2, idsIn(outline));
  const other = (one + dice.between(1, ids - 1)) % ids;
  const lines = some.map((line) =>
    withNodes(line, ({ id }) => (id === one ? other : id === other ? one : id)),
  );
  return { lines, what: `n${other} for n${one}` };
}

function move(outline: Outline, dice: Dice): Edit {
  const from = dice.between(0, outline.lines.length - 1);
  const to = Math.max(0, from + dice.pick([-4, -2, -1, -1, 1, 1, 2, 4]));
  const line = outline.lines[from];
  return {
    outline: spliced(spliced(outline, from, 1), to, 0, line),
    what: `${to < from ? 'an earlier' : 'a later'} ${quote([line])}`,
  };
}

function omission(outline: Outline, dice: Dice): Edit {
  const at = dice.between(0, outline.lines.length - 1);
  return { outline: spliced(outline, at, 1), what: `no ${quote([outline.lines[at]])}` };
}
