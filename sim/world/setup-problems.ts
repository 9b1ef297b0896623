// What is wrong with the setup of a world.

import { DEFAULT_OPTIONS, optionProblems } from '../../core/index.ts';
import { failOnProblem, waiverProblem } from '../checks/catalogue.ts';
import { editionProblems } from '../common/edition.ts';
import { NODES_MAX } from '../common/endpoint.ts';
import { logsProblem } from '../node/initial-logs.ts';
import { PROPERTIES } from '../common/findings/properties.ts';
import { isStage, STAGES } from '../common/declared/stage.ts';
import type { WorldSetup } from '../state/setup.ts';

/** Validates a setup, which may come from untyped code. Returns one sentence for each problem. */
export function setupProblems(setup: WorldSetup): readonly string[] {
  const { nodes, learners = 0, seed, options = {}, logs = [], off = [], sessionsMax = 1 } = setup;
  const { eventsPerTick = 1 } = setup;
  const problems = [...editionProblems(setup.edition)];
  const strictness = [failOnProblem(setup.failOn), ...(setup.waive ?? []).map(waiverProblem)];
  problems.push(...strictness.filter((problem) => problem !== undefined));
  if (setup.stage !== undefined && !isStage(setup.stage))
    problems.push(`stage must be one of ${STAGES.join(', ')} (got ${quotedIfString(setup.stage)})`);
  const whole = (name: string, value: number, least: number, most: number): void => {
    if (Number.isSafeInteger(value) && value >= least && value <= most) return;
    const range = most === Infinity ? `from ${least} on` : `from ${least} to ${most}`;
    problems.push(`${name} must be a whole number ${range} (got ${quotedIfString(value)})`);
  };
  whole('nodes', nodes, 1, NODES_MAX);
  whole('learners', learners, 0, NODES_MAX - 1);
  if (nodes + learners > NODES_MAX) {
    problems.push(
      `nodes and learners must be at most ${NODES_MAX} together (got ${nodes + learners})`,
    );
  }
  whole('sessionsMax', sessionsMax, 1, Infinity);
  whole('eventsPerTick', eventsPerTick, 1, Infinity);
  if (typeof seed !== 'string' || seed === '') {
    problems.push(
      `seed must be a text that is not empty (got ${seed === '' ? "''" : String(seed)})`,
    );
  }
  for (const name of Object.keys(options)) {
    if (!(name in DEFAULT_OPTIONS)) {
      const known = Object.keys(DEFAULT_OPTIONS).join(', ');
      problems.push(`there is no option ${name}; there are ${known}`);
    }
  }
  problems.push(...optionProblems({ ...DEFAULT_OPTIONS, ...options }));
  if (!Array.isArray(logs) || !logs.every((terms: unknown) => Array.isArray(terms))) {
    problems.push('logs must be a list of the terms of each node, such as [[1, 1], [1]]');
    return problems;
  }
  // An impossible number of nodes is reported above.
  const count = nodes + learners;
  if (Number.isSafeInteger(count) && count > 0 && logs.length > count) {
    problems.push(`logs must be at most one a node (got ${logs.length} for ${count} nodes)`);
  }
  const clash = logsProblem(logs);
  if (clash !== undefined) problems.push(`logs: ${clash}`);
  for (const id of off) {
    if (PROPERTIES.some((property) => property.id === id)) continue;
    problems.push(`off names ${String(id)}, which is no property`);
  }
  return problems;
}

/** Formats a value for an error message. Strings are quoted, to tell '3' from 3. */
function quotedIfString(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : String(value);
}
