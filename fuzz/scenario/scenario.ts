// The model of a scenario that the shrinker, neighbours and variants edit. Each line has its text
// and its statement: an edit reads the statement, and writes a new line as text or as a statement.

import { type Action, reachable } from '../../dsl/index.ts';
import { type ClusterLine, type Line, uncheckedLine } from './language.ts';
import { numberIn } from './parts.ts';

export interface Scenario {
  readonly cluster: ClusterLine;
  readonly lines: readonly Line[];
}

export function scenarioText({ cluster, lines }: Scenario): string {
  return [cluster, ...lines].map(({ text }) => text).join('\n');
}

export function withLines<S extends Scenario>(scenario: S, lines: readonly Line[]): S {
  return { ...scenario, lines };
}

/** A scenario in which other lines replace `count` lines from `at` on. */
export function spliced<S extends Scenario>(
  scenario: S,
  at: number,
  count: number,
  ...by: readonly (Line | string)[]
): S {
  const lines = by.map((line) => (typeof line === 'string' ? uncheckedLine(line) : line));
  return withLines(scenario, scenario.lines.toSpliced(at, count, ...lines));
}

/** The action of a line, if the action has one of these kinds. */
export function actionOf<Kind extends Action['kind']>(
  line: Line | undefined,
  ...kinds: readonly Kind[]
) {
  const action = line?.statement.action;
  return kinds.includes(action?.kind as Kind)
    ? (action as Extract<Action, { kind: Kind }>)
    : undefined;
}

/** The action of a line, and the actions in its block or after its colon. */
export function actionsIn({ statement }: Line): Action[] {
  return reachable([statement]).map(({ action }) => action);
}

/** The first word of a line. Related statements share their verb, as all of `client …` do. */
export function verbOf({ text }: Line): string {
  return text.split(' ', 1)[0];
}

/** The ticks of a `tick` or `tick N` line; undefined for other lines. */
export function ticksOf(line: Line): number | undefined {
  const count = actionOf(line, 'tick')?.count;
  return count === null ? 1 : numberIn(count);
}
