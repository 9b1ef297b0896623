// The rules that are off because an adapter does not report what they read, and the report that would help most.

import { type Gap, uncheckedOn } from '../common/gaps.ts';
import type { Implementation } from '../common/implementation.ts';
import {
  isReported,
  missingReports,
  nextSteps,
  type Report,
  reportsLess,
  withReport,
} from '../common/model.ts';
import { PROPERTIES, type Property } from '../common/properties.ts';
import { reportsOf, RULES, whyOff } from './catalogue.ts';

/** What an adapter would gain by one more report. */
export interface NextStep {
  readonly report: Report;
  readonly rules: number;
  /** Of the tests that were skipped, those that would run. Absent for random runs. */
  readonly tests?: number;
}

/** Undefined if everything is reported. */
export function unreportedRules(about: Implementation): Gap | undefined {
  if (!reportsLess(about)) return undefined;
  const { length } = RULES.filter((rule) => reportsOf(rule).some((one) => !isReported(about, one)));
  const missing = missingReports(about);
  const names = missing.map((report) => `\`${report}\``).join(', ');
  return {
    kind: 'unchecked',
    code: `rules/needs-${missing[0]}`,
    text: `${length} of ${RULES.length} rules: the adapter’s \`reports\` lack ${names}`,
  };
}

/** `uncheckedOn`, with the properties of which the missing reports leave no rule. */
export function uncheckedProperties(about: Implementation): readonly Property[] {
  const lacking = uncheckedOn(about);
  const isSeen = ({ id }: Property): boolean =>
    RULES.some(
      (rule) => rule.property === id && reportsOf(rule).every((one) => isReported(about, one)),
    );
  return PROPERTIES.filter(
    (property) => lacking.includes(property) || (reportsLess(about) && !isSeen(property)),
  );
}

/** The step that adds the most rules and tests. `tests`: by report, how many need only that to run. */
export function nextStepOf(
  about: Implementation,
  tests?: Readonly<Partial<Record<Report, number>>>,
): NextStep | undefined {
  const steps = nextSteps(about).map((report): NextStep => {
    const more = withReport(about, report);
    const added = RULES.filter(
      (rule) => whyOff(rule, about) !== undefined && whyOff(rule, more) === undefined,
    );
    return { report, rules: added.length, ...(tests && { tests: tests[report] ?? 0 }) };
  });
  const gainOf = ({ rules, tests = 0 }: NextStep): number => rules + tests;
  return steps.sort((one, other) => gainOf(other) - gainOf(one)).at(0);
}
