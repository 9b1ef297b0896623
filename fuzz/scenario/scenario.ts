// Edits of a scenario's lines. Each returns a new scenario, and silently drops new lines that are invalid.

import { type Action, type ClusterAction, NOWHERE, reachableStatements } from '../../dsl/index.ts';
import type { LineParser, ScenarioLine } from './language.ts';
import { numberIn } from './parts.ts';

/**
 * An immutable, editable test. Each line's `text` and `action` must mean the same, because the shrinker runs
 * the actions but saves the texts. So new lines are written as text, and parsed with `language`.
 */
export interface Scenario {
  readonly language: LineParser;
  readonly cluster: ScenarioLine<ClusterAction>;
  readonly lines: readonly ScenarioLine[];
}

/** A line, or the text of a new line. */
export type LineOrText = ScenarioLine | string;

export function scenarioText({ cluster, lines }: Scenario): string {
  return [cluster, ...lines].map(({ text }) => text).join('\n');
}

export function parseValidLines(
  { language }: Scenario,
  written: readonly LineOrText[],
): ScenarioLine[] {
  return written.flatMap((line) => (typeof line === 'string' ? (language(line) ?? []) : line));
}

export function withLines<S extends Scenario>(scenario: S, lines: readonly LineOrText[]): S {
  return { ...scenario, lines: parseValidLines(scenario, lines) };
}

/** A scenario in which other lines replace `count` lines from `at` on. */
export function spliceLines<S extends Scenario>(
  from: S,
  at: number,
  count: number,
  ...by: LineOrText[]
): S {
  return { ...from, lines: from.lines.toSpliced(at, count, ...parseValidLines(from, by)) };
}

/** A scenario in which each line is replaced. A line for which `change` returns nothing stays. */
export function rewriteLines<S extends Scenario>(
  scenario: S,
  change: (line: ScenarioLine, at: number) => LineOrText | readonly LineOrText[] | undefined,
): S {
  const lines = scenario.lines.flatMap((line, at) => change(line, at) ?? line);
  return withLines(scenario, lines);
}

/** The action of a line, also after `allow error`, if the action has one of these kinds. */
export function actionOf<Kind extends Action['kind']>(
  line: ScenarioLine | undefined,
  ...kinds: readonly Kind[]
) {
  const action = line?.action.kind === 'allowError' ? line.action.statement.action : line?.action;
  return kinds.includes(action?.kind as Kind)
    ? (action as Extract<Action, { kind: Kind }>)
    : undefined;
}

/** The action of a line, and the actions in its block or after its colon. */
export function actionsIn({ action }: ScenarioLine): Action[] {
  return reachableStatements([{ action, span: NOWHERE }]).map((inner) => inner.action);
}

/** The first word of a line. Related statements share their verb, as all of `client …` do. */
export function verbOf({ text }: ScenarioLine): string {
  return text.split(' ', 1)[0];
}

/** The ticks of a `tick` or `tick N` line; undefined for other lines. */
export function ticksOf(line: ScenarioLine): number | undefined {
  const count = actionOf(line, 'tick')?.count;
  return count === null ? 1 : numberIn(count);
}
