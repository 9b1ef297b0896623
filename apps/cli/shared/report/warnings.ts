// Rule warnings: violations that did not fail a run. Each rule is reported once for all runs, and
// the rules that guard safety come first.

import type { TestResult } from '../../../../dsl/index.ts';
import { isFailingEvidence, type RuleWarning, waiverProblem } from '../../../../sim/index.ts';
import {
  counted,
  wrappedWithHangingIndent,
  indented,
  printable,
  type Style,
} from '../../../../sim/view/index.ts';
import { type Replay, reproduceCommandLine } from '../../../command-line/index.ts';

/** A rule whose violations were only warnings, with the number of such runs and one example run. */
export interface RuleWarningCount extends Omit<RuleWarning, 'tick'> {
  readonly runs: number;
  /** The number of the example run. */
  readonly index: number;
  /**
   * The rules that warned before this one in the example run. They must be waived to make that run
   * fail by this rule.
   */
  readonly after: readonly string[];
}

/** A rule's warning for a command's summary, with a command line that reproduces it. */
export interface WarningWithCommand extends Omit<RuleWarningCount, 'index' | 'after'> {
  /**
   * A command that makes the example run fail by this rule. If the rule can never fail a run
   * (`onlyWarns`), the command just repeats the run.
   */
  readonly command: string;
}

/** The warnings of run number `index`, each with a count of 1. A skipped run has none. */
export function warningCountsOfRun(result: TestResult, index: number): RuleWarningCount[] {
  const warnings = result.skipped === undefined ? (result.warnings ?? []) : [];
  return warnings.map(({ tick: _tick, ...warning }, at) => {
    const earlier = warnings
      .slice(0, at)
      .filter((one) => !one.onlyWarns && isFailingEvidence(one.evidence, warning.evidence));
    const after = earlier
      .map(({ rule }) => rule)
      .filter((rule) => waiverProblem(rule) === undefined);
    return { ...warning, runs: 1, index, after };
  });
}

/**
 * Merges warnings by rule, keeping the example that needs the fewest waivers. The result does not
 * depend on how the runs were batched.
 */
export function mergeWarningsByRule<Counted extends RuleWarningCount>(
  all: readonly Counted[],
): Counted[] {
  const joined = new Map<string, Counted>();
  for (const warning of all.toSorted(
    (a, b) => a.after.length - b.after.length || a.index - b.index,
  )) {
    const example = joined.get(warning.rule) ?? { ...warning, runs: 0 };
    joined.set(warning.rule, { ...example, runs: example.runs + warning.runs });
  }
  return [...joined.values()].sort(
    (a, b) =>
      Number(b.guardsSafety) - Number(a.guardsSafety) ||
      b.runs - a.runs ||
      (a.rule < b.rule ? -1 : 1),
  );
}

/** Adds the command that reproduces a warning. `replay` identifies the example run. */
export function warningWithCommand(warning: RuleWarningCount, replay: Replay): WarningWithCommand {
  const { property, rule, evidence, guardsSafety, message, runs, after, onlyWarns } = warning;
  const shown = { property, rule, evidence, guardsSafety, message, runs };
  if (onlyWarns) return { ...shown, command: reproduceCommandLine(replay), onlyWarns };
  const waive = [...(replay.tested?.waive ?? []), ...after];
  const command = reproduceCommandLine({
    ...replay,
    tested: { ...replay.tested, failOn: evidence, waive },
  });
  return { ...shown, command };
}

/**
 * Splits warnings into titled groups: rules that guard safety, other rules that can fail a run, and
 * rules that only warn. Empty groups are left out.
 */
export function warningGroups(all: readonly WarningWithCommand[] = []) {
  const safety = all.filter(({ guardsSafety }) => guardsSafety);
  const others = all.filter(({ guardsSafety, onlyWarns }) => !guardsSafety && !onlyWarns);
  const rest = all.filter(({ guardsSafety, onlyWarns }) => !guardsSafety && onlyWarns);
  return [
    { title: 'warnings from rules that guard safety', warnings: safety },
    { title: safety.length === 0 ? 'warnings' : 'other warnings', warnings: others },
    { title: 'warnings that --fail-on does not make fail', warnings: rest },
  ].filter(({ warnings }) => warnings.length > 0);
}

export function warningText({ rule, evidence, runs, message }: WarningWithCommand): string {
  return `${rule} (${evidence}) in ${counted(runs, 'run')}: ${message}`;
}

/** The warnings for the text report, with an empty line after each group. */
export function warningLines(
  all: readonly WarningWithCommand[] | undefined,
  style: Style,
  width: number,
): string[] {
  return warningGroups(all).flatMap(({ title, warnings }) => [
    ...wrappedWithHangingIndent(
      `${title}, each with a command ${warnings[0].onlyWarns ? 'that shows it' : 'that makes it fail'}:`,
      width,
    ).map(style.remark),
    ...indented(
      warnings.flatMap((warning) => [
        ...wrappedWithHangingIndent(printable(warningText(warning)), width - 2),
        `  ${style.strong(warning.command)}`,
      ]),
    ),
    '',
  ]);
}

/** One sentence per warning, for reports that have no sections. */
export function warningSentences(all: readonly WarningWithCommand[] = []): string[] {
  return all.map(
    (warning) =>
      `${warningLabel(warning)}: ${warningText(warning)}; ${warningCommandLabel(warning)}: ${warning.command}`,
  );
}

/** The label before the command line that reproduces a warning. */
export function warningCommandLabel({ onlyWarns }: WarningWithCommand): string {
  return onlyWarns ? 'to see it' : 'to make it fail';
}

export function warningLabel({ guardsSafety }: WarningWithCommand): string {
  return guardsSafety ? 'safety warning' : 'warning';
}
