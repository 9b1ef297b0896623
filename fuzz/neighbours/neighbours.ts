// Generates the neighbours of scenarios: edited copies, and random runs with related faults. They look for
// what an incomplete fix has left open. Both sequences depend only on the scenarios and the implementation's
// capabilities.

import {
  excludedFaultOf,
  whyGeneratedUnsupported,
  parseFile,
  printStatements,
  reachableStatements,
  withoutLacks,
} from '../../dsl/index.ts';
import { asOfEdition, CORE, type Implementation, NEWEST_EDITION } from '../../sim/index.ts';
import { type Dice, streamsOf } from '../generate/dice.ts';
import { drawPace } from '../generate/profile.ts';
import { specText } from '../run/spec.ts';
import {
  actionOf,
  scenarioFileText,
  nameOf,
  type ScenarioClusterOption,
  optionsOf,
  resized,
  type Scenario,
  scenarioOf,
  type RecordedScript,
  spliceLines,
  withAddedOptions,
  withLines,
  withOptions,
} from '../scenario/index.ts';
import { clusterEdits } from './clusters.ts';
import type { ScenarioEdit } from './edit.ts';
import { drawLinePosition, randomEdit } from './random-edits.ts';
import { relatedFaults } from './related-faults.ts';
import { similarStatementEdits } from './siblings.ts';

export interface NeighbourScenario {
  /** The scenario that the neighbour is made from. */
  readonly script: RecordedScript;
  /** How the neighbour differs, in words that can follow "with". */
  readonly what: string;
  /** The neighbour's source text, a file with one test. */
  readonly text: string;
}

/** A sequence ends after so many draws in a row that give no new and valid test. */
const FRUITLESS_DRAWS_MAX = 200;

/**
 * Edits the scenarios in turn. Every second edit of a scenario is the next one from a fixed list,
 * until that list is used up: a similar statement (siblings.ts) or another cluster (clusters.ts). The
 * other edits combine one to three edits of any kind.
 */
export function editedScenarios(
  scripts: readonly RecordedScript[],
  about = CORE.about,
): Iterable<NeighbourScenario> {
  const dice = streamsOf('1', 'neighbours')('edits');
  const scenarios = scripts.map(editableScenarioOf);
  const queues = scenarios.map((scenario) =>
    shuffleAndInterleave(systematicEdits(scenario, about), dice),
  );
  return distinctNeighbours(scripts, about, (at, round) => {
    dice.at(round * scripts.length + at + 1);
    const listed = round % 2 === 0 ? queues[at].shift() : undefined;
    const { scenario, what } = listed ?? stackedEdits(scenarios[at], about, dice);
    const isReseeded = listed === undefined && dice.chance(25);
    return {
      what,
      text: scenarioFileText(scripts[at], scenario, ...(isReseeded ? [`seed "${round}"`] : [])),
    };
  });
}

/**
 * Random runs with faults that are related to each scenario, in the newest edition. Half continue from some
 * line of the scenario, and half begin with a random cluster.
 */
export function relatedRuns(
  scripts: readonly RecordedScript[],
  about = CORE.about,
): Iterable<NeighbourScenario> {
  const dice = streamsOf('1', 'neighbours')('random runs');
  return distinctNeighbours(scripts, about, (at, round) => {
    dice.at(round * scripts.length + at + 1);
    const script = scripts[at];
    const seed = `near.${at}.${round}`;
    const own = editableScenarioOf(script);
    const faults = relatedFaults(own, about, dice);
    const ticks = drawPace(seed) === 'steady' ? 150 : dice.pick([15, 40, 70]);
    const words = dice.chance(20) || faults.length === 0 ? ['everything', ...faults] : faults;
    const random = `run random up to ${ticks} ticks with ${words.join(', ')}`;
    const edition = `edition ${NEWEST_EDITION}`;
    if (round % 2 === 1) {
      const scenario = randomCluster(own, seed, about, random);
      const text = scenarioFileText(script, scenario, edition, `seed "${seed}"`);
      return { what: 'random faults in place of its statements', text };
    }
    const scenario = spliceLines(
      own,
      drawLinePosition(own, dice),
      Infinity,
      `reseed "${seed}"`,
      random,
    );
    return {
      what: 'random faults in place of its end',
      text: scenarioFileText(script, scenario, edition),
    };
  });
}

function* distinctNeighbours(
  scripts: readonly RecordedScript[],
  about: Implementation,
  draw: (at: number, round: number) => Omit<NeighbourScenario, 'script'>,
): Generator<NeighbourScenario> {
  const seen = new Set(
    scripts.map((script) => scenarioFileText(script, editableScenarioOf(script))),
  );
  const lacks = scripts.map((script) =>
    countUnsupported(scenarioFileText(script, editableScenarioOf(script)), about),
  );
  let misses = 0;
  for (let turn = 0; scripts.length > 0 && misses < FRUITLESS_DRAWS_MAX; turn += 1) {
    const at = turn % scripts.length;
    const { what, text } = draw(at, Math.trunc(turn / scripts.length));
    const isNew =
      !seen.has(text) && (countUnsupported(text, about) ?? Infinity) <= (lacks[at] ?? 0);
    seen.add(text);
    misses = isNew ? 0 : misses + 1;
    if (isNew) yield { script: scripts[at], what, text };
  }
}

/** How many statements and options the implementation cannot do, or its model leaves out. Undefined for an invalid text. */
function countUnsupported(text: string, about: Implementation): number | undefined {
  const { tests, diagnostics } = parseFile('neighbour', text, { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined || diagnostics.some(({ severity }) => severity === 'error'))
    return undefined;
  const edition = test.edition ?? NEWEST_EDITION;
  const lacking = reachableStatements(test.statements, test.define).filter(
    ({ action }) =>
      (whyGeneratedUnsupported(action, about) ??
        excludedFaultOf(action, asOfEdition(about, edition))) !== undefined,
  );
  const { options } = withoutLacks(test, about).cluster;
  return lacking.length + test.cluster.options.length - options.length;
}

/**
 * Converts a script to a scenario, with `tick N` for each `tick to T`, so that an inserted wait does not
 * shorten it.
 */
function editableScenarioOf(script: RecordedScript): Scenario {
  const { statements } = script;
  const scenario = scenarioOf(script, (lines, at) => {
    if (actionOf(lines.at(0), 'tickTo') === undefined) return lines;
    return [`tick ${Math.max(1, statements[at + 1].tick - statements[at].tick)}`];
  });
  // Normalize the order of the options, learners first, because duplicates are detected by their text.
  return resized(scenario, {});
}

function systematicEdits(scenario: Scenario, about: Implementation): ScenarioEdit[][] {
  const lists = [...similarStatementEdits(scenario, about), ...clusterEdits(scenario, about)];
  return lists.filter((edits) => edits.length > 0);
}

/** One edit of each list, then another of each, and so on, so that a long list does not crowd out the others. */
function shuffleAndInterleave(
  lists: readonly (readonly ScenarioEdit[])[],
  dice: Dice,
): ScenarioEdit[] {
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

function stackedEdits(start: Scenario, about: Implementation, dice: Dice): ScenarioEdit {
  let scenario = start;
  const descriptions: string[] = [];
  for (let left = dice.pick([1, 1, 2, 2, 2, 3]); left > 0; left -= 1) {
    const isListed = scenario.lines.length === 0 || dice.chance(40);
    const edit = isListed
      ? dice.pick(dice.pick(systematicEdits(scenario, about)))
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
  const isOfLeases = (option: ScenarioClusterOption): boolean =>
    option.kind === 'setting' && nameOf(option).startsWith('lease');
  const kept = optionsOf(own).filter((option) => option.kind === 'own' || isOfLeases(option));
  const drawn = cluster.options.filter(
    (option) =>
      !(kept.some(isOfLeases) && (isOfLeases(option) || nameOf(option) === 'checkquorum')),
  );
  const scenario = withAddedOptions(withOptions(own, drawn, cluster.size), kept);
  return withLines(scenario, printStatements(statements).with(-1, random));
}
