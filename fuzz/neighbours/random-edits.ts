// Edits that are drawn at random, because there are too many to enumerate: an extra operation, a node's
// outage, and lines that are repeated, moved, dropped or applied to another node.

import type { Dice } from '../generate/dice.ts';
import {
  actionOf,
  type ScenarioLine,
  nodesNamedBy,
  renumbered,
  type Scenario,
  spliceLines,
} from '../scenario/index.ts';
import {
  indexAfterFirstElection,
  type ScenarioEdit,
  nodeIdCountOf,
  leaderAt,
  quote,
} from './edit.ts';
import { OUTAGE_TEMPLATES } from './siblings.ts';

type RandomEdit = (scenario: Scenario, dice: Dice) => ScenarioEdit;

const WEIGHTED_EDITS: readonly (readonly [RandomEdit, number])[] = [
  [insertOperation, 7],
  [insertOutage, 4],
  [repeatLines, 3],
  [swapNodes, 2],
  [moveLine, 2],
  [dropLine, 1],
];

const WAITS = [[], ['settle'], ['tick 1'], ['tick 3'], ['tick 10'], ['tick 2 timeouts']];

/** Applies one random edit. The scenario must have at least one line. */
export function randomEdit(scenario: Scenario, dice: Dice): ScenarioEdit {
  return dice.weighted(WEIGHTED_EDITS)(scenario, dice);
}

/** Draws a position for a new line, mostly after the first election, because little can happen before it. */
export function drawLinePosition(scenario: Scenario, dice: Dice): number {
  return dice.between(
    dice.chance(10) ? 0 : indexAfterFirstElection(scenario),
    scenario.lines.length,
  );
}

/** The more lines name a node, the more often that node is drawn. */
function drawScenarioNode(scenario: Scenario, dice: Dice): number {
  const named = scenario.lines.flatMap((line) => nodesNamedBy(line).reverse());
  return named.length > 0 && dice.chance(60)
    ? dice.pick(named)
    : dice.between(0, nodeIdCountOf(scenario) - 1);
}

function insertOperation(scenario: Scenario, dice: Dice): ScenarioEdit {
  const at = drawLinePosition(scenario, dice);
  const lines = operationAt(scenario, at, dice);
  const what = `one more ${quote(lines)}`;
  const wait = actionOf(scenario.lines.at(at), 'tick')?.count;
  const ticks = wait?.kind === 'number' && wait.unit === undefined ? wait.value : 0;
  if (ticks < 2 || lines.length > 1 || dice.chance(30))
    return { scenario: spliceLines(scenario, at, 0, ...lines, ...dice.pick(WAITS)), what };
  const during = `after ${dice.between(1, ticks - 1)} ticks: ${lines[0]}`;
  return { scenario: spliceLines(scenario, at, 0, during), what };
}

function operationAt(scenario: Scenario, at: number, dice: Dice): string[] {
  const id = drawScenarioNode(scenario, dice);
  const leader = leaderAt(scenario, at);
  const spare = nodeIdCountOf(scenario);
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

/** Takes a node out for up to four lines. The node may miss writes, and then need a snapshot. */
function insertOutage(scenario: Scenario, dice: Dice): ScenarioEdit {
  const from = dice.chance(20) ? 0 : drawLinePosition(scenario, dice);
  const to = Math.min(scenario.lines.length, from + dice.pick([0, 1, 1, 2, 4]));
  const id = String(drawScenarioNode(scenario, dice));
  const way = dice.pick(dice.chance(60) ? OUTAGE_TEMPLATES.slice(0, 2) : OUTAGE_TEMPLATES);
  const [begin, end] = way.map((line) => line.replace('#', id));
  const value = `m${dice.between(1, 9999)}`;
  const writes = [`client ${value}a ${value}b`, 'tick 12'];
  const missed = dice.pick([
    [],
    writes,
    [...writes, 'compact leader'],
    [...writes, 'compact leader'],
  ]);
  const ended = spliceLines(scenario, to, 0, ...missed, end, ...dice.pick(WAITS));
  return {
    scenario: spliceLines(ended, from, 0, begin),
    what: `${quote([begin])} and later ${quote([...missed, end])}`,
  };
}

/**
 * Repeats some lines. Half of the time, two nodes are swapped in the repeat, so that a second node gets the
 * same faults while the first is still affected.
 */
function repeatLines(scenario: Scenario, dice: Dice): ScenarioEdit {
  const { lines } = scenario;
  const from = dice.between(0, lines.length - 1);
  const to = dice.chance(40) ? lines.length : dice.between(from + 1, lines.length);
  const pause = to === lines.length && dice.chance(60) ? ['calm', 'tick 2 timeouts'] : [];
  const what = `a repetition from ${quote([lines[from].text])} on`;
  const again = lines.slice(from, to);
  if (dice.chance(50)) return { scenario: spliceLines(scenario, to, 0, ...pause, ...again), what };
  const trade = withNodesSwapped(scenario, again, dice);
  return {
    scenario: spliceLines(scenario, to, 0, ...pause, ...trade.lines),
    what: `${what}, with ${trade.what}`,
  };
}

/** Swaps two nodes, in one line or in all lines from there on. */
function swapNodes(scenario: Scenario, dice: Dice): ScenarioEdit {
  const from = dice.between(0, scenario.lines.length - 1);
  const to = dice.chance(50) ? from + 1 : scenario.lines.length;
  const { lines, what } = withNodesSwapped(scenario, scenario.lines.slice(from, to), dice);
  return { scenario: spliceLines(scenario, from, to - from, ...lines), what };
}

/** Swaps the first node that these lines name with a random other node. */
function withNodesSwapped(scenario: Scenario, some: readonly ScenarioLine[], dice: Dice) {
  const [one = 0] = some.flatMap(nodesNamedBy);
  const ids = Math.max(2, nodeIdCountOf(scenario));
  const other = (one + dice.between(1, ids - 1)) % ids;
  const lines = renumbered(some, (id) => {
    if (id === one) return other;
    return id === other ? one : id;
  });
  return { lines, what: `n${other} for n${one}` };
}

function moveLine(scenario: Scenario, dice: Dice): ScenarioEdit {
  const from = dice.between(0, scenario.lines.length - 1);
  const to = Math.max(0, from + dice.pick([-4, -2, -1, -1, 1, 1, 2, 4]));
  const line = scenario.lines[from];
  return {
    scenario: spliceLines(spliceLines(scenario, from, 1), to, 0, line),
    what: `${to < from ? 'an earlier' : 'a later'} ${quote([line.text])}`,
  };
}

function dropLine(scenario: Scenario, dice: Dice): ScenarioEdit {
  const at = dice.between(0, scenario.lines.length - 1);
  return { scenario: spliceLines(scenario, at, 1), what: `no ${quote([scenario.lines[at].text])}` };
}
