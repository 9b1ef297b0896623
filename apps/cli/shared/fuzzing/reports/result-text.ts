// The result of a fuzz session in one line, for the reports that a CI server shows.

import { counted, grouped } from '../../../../../sim/view/index.ts';
import { tooFrequentCountText } from '../../report/known-lines.ts';
import { REPORT_PHRASES } from '../../report/phrases.ts';
import { timedOutRunCount, timedOutText } from '../../session/totals.ts';
import { formatInjectionPointCounts } from '../injection-points.ts';
import type { FuzzSessionSummary } from './report.ts';
import { testedRaftName } from './subject-name.ts';

/** `isClean` says that no run and no saved scenario has failed. */
export function sessionResultText(summary: FuzzSessionSummary, isClean: boolean): string {
  const { totals, interrupted, injectionPoints } = summary;
  const { skipped, accepted, continued } = totals;
  const count = totals.runs - (isClean ? skipped + accepted + continued : 0);
  const made = `${counted(count, injectionPoints ? 'run' : 'random run')} on ${testedRaftName(summary.session)}`;
  const runs = `${made}${interrupted ? ', interrupted' : ''}`;
  const timedOut = timedOutRunCount(totals);
  return [
    isClean ? `${runs} passed` : `${counted(summary.bugs, 'bug')} found in ${runs}`,
    ...(timedOut > 0 ? [timedOutText(timedOut)] : []),
    ...[tooFrequentCountText(summary.knownFindings) ?? []].flat(),
    ...(accepted > 0 ? [`${grouped(accepted)} ${REPORT_PHRASES.endedByKnownBugs}`] : []),
    ...(continued > 0 ? [`${grouped(continued)} ${REPORT_PHRASES.pastKnownBugs}`] : []),
    ...(skipped > 0 ? [`${grouped(skipped)} skipped`] : []),
    ...(injectionPoints ? [formatInjectionPointCounts(injectionPoints)] : []),
  ].join(', ');
}
