// The rules that are off because an adapter does not report what they read.

import type { Gap } from '../common/gaps.ts';
import type { Implementation } from '../common/implementation.ts';
import { isReported, missingReports, REPORT_TEXTS, REPORTS } from '../common/model.ts';
import { reportsOf, RULES } from './catalogue.ts';

/** One gap for each report that is missing. A rule counts for the last one that it lacks. */
export function unreportedRules(about: Implementation): readonly Gap[] {
  return missingReports(about).map((report) => {
    const { length } = RULES.filter(
      (rule) =>
        REPORTS.findLast((one) => reportsOf(rule).includes(one) && !isReported(about, one)) ===
        report,
    );
    return {
      kind: 'unchecked',
      code: `rules/needs-${report}`,
      text: `${length} rules: its adapter does not report ${REPORT_TEXTS[report]}`,
    };
  });
}
