// Generates the neighbours of scenarios: edited copies, and random runs with related faults. They look for
// what an incomplete fix has left open. Both sequences depend only on the scenarios and the implementation's
// capabilities.

import {
  departureOf,
  lackForStatement,
  parseFile,
  printStatements,
  reachable,
  withoutLacks,
} from '../../dsl/index.ts';
import { CORE, EDITIONS, type Implementation, NEWEST_EDITION } from '../../sim/index.ts';
import { type Dice, streamsOf } from '../generate/dice.ts';
import { drawPace } from '../generate/profile.ts';
import { specText } from '../run/spec.ts';
import {
  actionOf,
  fileOf,
  nameOf,
  type Option,
  optionsOf,
  resized,
  type Scenario,
  scenarioOf,
  type Script,
  spliced,
  withAdded,
  withLines,
  withOptions,
} from '../scenario/index.ts';
import { clusterEdits } from './clusters.ts';
import type { Edit } from './edit.ts';
import { placeIn, randomEdit } from './random-edits.ts';
import { relatedFaults } from './related-faults.ts';
import { siblingEdits } from './siblings.ts';

export interface Neighbour {
  /** The scenario that the neighbour is made from. */
  readonly script: Script;
  /** How the neighbour differs, in words that can follow "with". */
  readonly what: string;
  /** The neighbour's source text, a file with one test. */
  readonly text: string;
}

/** A sequence ends after so many draws in a row that give no new and valid test. */
const MISSES_MAX = 200;

/**
 * Edits the scenarios in turn. Every second edit of a scenario is the next one from a fixed list,
 * until that list is used up: a similar statement (siblings.ts) or another cluster (clusters.ts). The
 * other edits combine one to three edits of any kind.
 */
export function editedScenarios(
  scripts: readonly Script[],
  about = CORE.about,
): Iterable<Neighbour> {
  const dice = streamsOf('1', 'neighbours')('edits');
  const scenarios = scripts.map(editableOf);
  const queues = scenarios.map((scenario) => inTurns(listedEdits(scenario, about), dice));
  return distinct(scripts, about, (at, round) => {
    dice.at(round * scripts.length + at + 1);
    const listed = round % 2 === 0 ? queues[at].shift() : undefined;
    const { scenario, what } = listed ?? stackedEdits(scenarios[at], about, dice);
    const isReseeded = listed === undefined && dice.chance(25);
    return {
      what,
      text: fileOf(scripts[at], scenario, ...(isReseeded ? [`seed "${round}"`] : [])),
    };
  });
}

/**
 * Random runs with faults that are related to each scenario, in the newest edition. Half continue from some
 * line of the scenario, and half begin with a random cluster.
 */
export function relatedRuns(scripts: readonly Script[], about = CORE.about): Iterable<Neighbour> {
  const dice = streamsOf('1', 'neighbours')('random runs');
  return distinct(scripts, about, (at, round) => {
    dice.at(round * scripts.length + at + 1);
    const script = scripts[at];
    const seed = `near.${at}.${round}`;
    const own = editableOf(script);
    const faults = relatedFaults(own, about, dice);
    const ticks = drawPace(seed) === 'steady' ? 150 : dice.pick([15, 40, 70]);
    const words = dice.chance(20) || faults.length === 0 ? ['everything', ...faults] : faults;
    const random = `run random ${ticks} ticks with ${words.join(', ')}`;
    const edition = `edition ${NEWEST_EDITION}`;
    if (round % 2 === 1) {
      const scenario = randomCluster(own, seed, about, random);
      const text = fileOf(script, scenario, edition, `seed "${seed}"`);
      return { what: 'random faults in place of its statements', text };
    }
    const scenario = spliced(own, placeIn(own, dice), Infinity, `reseed "${seed}"`, random);
    return { what: 'random faults in place of its end', text: fileOf(script, scenario, edition) };
  });
}

function* distinct(
  scripts: readonly Script[],
  about: Implementation,
  draw: (at: number, round: number) => Omit<Neighbour, 'script'>,
): Generator<Neighbour> {
  const seen = new Set(scripts.map((script) => fileOf(script, editableOf(script))));
  const lacks = scripts.map((script) => lacksIn(fileOf(script, editableOf(script)), about));
  let misses = 0;
  for (let turn = 0; scripts.length > 0 && misses < MISSES_MAX; turn += 1) {
    const at = turn % scripts.length;
    const { what, text } = draw(at, Math.trunc(turn / scripts.length));
    const isNew = !seen.has(text) && (lacksIn(text, about) ?? Infinity) <= (lacks[at] ?? 0);
    seen.add(text);
    misses = isNew ? 0 : misses + 1;
    if (isNew) yield { script: scripts[at], what, text };
  }
}

/** How many statements and options the implementation cannot do, or its model leaves out. Undefined for an invalid text. */
function lacksIn(text: string, about: Implementation): number | undefined {
  const { tests, diagnostics } = parseFile('neighbour', text, { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined || diagnostics.some(({ severity }) => severity === 'error'))
    return undefined;
  const edition = EDITIONS[test.edition ?? NEWEST_EDITION];
  const lacking = reachable(test.statements, test.define).filter(
    ({ action }) =>
      (lackForStatement(action, about, edition) ?? departureOf(action, about)) !== undefined,
  );
  const { options } = withoutLacks(test, about).cluster;
  return lacking.length + test.cluster.options.length - options.length;
}

/**
 * Converts a script to a scenario, with `tick N` for each `tick to T`, so that an inserted wait does not
 * shorten it.
 */
function editableOf(script: Script): Scenario {
  const { statements } = script;
  const scenario = scenarioOf(script, (lines, at) => {
    if (actionOf(lines.at(0), 'tickTo') === undefined) return lines;
    return [`tick ${Math.max(1, statements[at + 1].tick - statements[at].tick)}`];
  });
  // Normalize the order of the options, learners first, because duplicates are detected by their text.
  return resized(scenario, {});
}

function listedEdits(scenario: Scenario, about: Implementation): Edit[][] {
  const lists = [...siblingEdits(scenario, about), ...clusterEdits(scenario, about)];
  return lists.filter((edits) => edits.length > 0);
}

/** One edit of each list, then another of each, and so on, so that a long list does not crowd out the others. */
function inTurns(lists: readonly (readonly Edit[])[], dice: Dice): Edit[] {
  return lists
    .flatMap((edits) =>
      edits
        .map((edit) => ({ edit, sortKey: dice.between(0, 9999) }))
        .sort((one, other) => one.sortKey - other.sortKey)
        .map(({ edit }, turn) => ({ edit, turn })),
    )
    .sort((one, other) => one.turn - other.turn)
    .map(({ edit }) => edit);
}

function stackedEdits(start: Scenario, about: Implementation, dice: Dice): Edit {
  let scenario = start;
  const descriptions: string[] = [];
  for (let left = dice.pick([1, 1, 2, 2, 2, 3]); left > 0; left -= 1) {
    const isListed = scenario.lines.length === 0 || dice.chance(40);
    const edit = isListed
      ? dice.pick(dice.pick(listedEdits(scenario, about)))
      : randomEdit(scenario, dice);
    scenario = edit.scenario;
    descriptions.push(edit.what);
  }
  return { scenario, what: descriptions.join(', and ') };
}

/** The cluster of a random run, with the scenario's own settings and leases, because its bug may need them. */
function randomCluster(
  own: Scenario,
  seed: string,
  about: Implementation,
  random: string,
): Scenario {
  const spec = { seed, profile: 'everything', overrides: {}, edition: NEWEST_EDITION } as const;
  const [test] = parseFile('neighbour', specText(spec, about)).tests;
  const { cluster, statements } = withoutLacks(test, about);
  const isOfLeases = (option: Option): boolean =>
    option.kind === 'setting' && nameOf(option).startsWith('lease');
  const kept = optionsOf(own).filter((option) => option.kind === 'own' || isOfLeases(option));
  const drawn = cluster.options.filter(
    (option) =>
      !(kept.some(isOfLeases) && (isOfLeases(option) || nameOf(option) === 'checkquorum')),
  );
  const scenario = withAdded(withOptions(own, drawn, cluster.size), kept);
  return withLines(scenario, printStatements(statements).with(-1, random));
}
