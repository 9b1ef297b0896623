// Edits of a scenario's lines. Each returns a new scenario, and silently drops new lines that are invalid.

import { type Action, type ClusterAction, NOWHERE, reachable } from '../../dsl/index.ts';
import type { Language, Line } from './language.ts';
import { numberIn } from './parts.ts';

/**
 * An immutable, editable test. Each line's `text` and `action` must mean the same, because the shrinker runs
 * the actions but saves the texts. So new lines are written as text, and parsed with `language`.
 */
export interface Scenario {
  readonly language: Language;
  readonly cluster: Line<ClusterAction>;
  readonly lines: readonly Line[];
}

/** A line, or the text of a new line. */
export type Written = Line | string;

export function scenarioText({ cluster, lines }: Scenario): string {
  return [cluster, ...lines].map(({ text }) => text).join('\n');
}

export function linesIn({ language }: Scenario, written: readonly Written[]): Line[] {
  return written.flatMap((line) => (typeof line === 'string' ? (language(line) ?? []) : line));
}

export function withLines<S extends Scenario>(scenario: S, lines: readonly Written[]): S {
  return { ...scenario, lines: linesIn(scenario, lines) };
}

/** A scenario in which other lines replace `count` lines from `at` on. */
export function spliced<S extends Scenario>(
  from: S,
  at: number,
  count: number,
  ...by: Written[]
): S {
  return { ...from, lines: from.lines.toSpliced(at, count, ...linesIn(from, by)) };
}

/** A scenario in which each line is replaced. A line for which `change` returns nothing stays. */
export function rewritten<S extends Scenario>(
  scenario: S,
  change: (line: Line, at: number) => Written | readonly Written[] | undefined,
): S {
  const lines = scenario.lines.flatMap((line, at) => change(line, at) ?? line);
  return withLines(scenario, lines);
}

/** The action of a line, if the action has one of these kinds. */
export function actionOf<Kind extends Action['kind']>(
  line: Line | undefined,
  ...kinds: readonly Kind[]
) {
  const action = line?.action;
  return kinds.includes(action?.kind as Kind)
    ? (action as Extract<Action, { kind: Kind }>)
    : undefined;
}

/** The action of a line, and the actions in its block or after its colon. */
export function actionsIn({ action }: Line): Action[] {
  return reachable([{ action, span: NOWHERE }]).map((inner) => inner.action);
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
