// A search makes each run once. If a failure then cannot be shown again, its report has both results.

import { bothEndingsText, whyRunsDiffer } from '../../../dsl/index.ts';

type Endings = Parameters<typeof bothEndingsText>;

/** Both results of a run that did not repeat, and the likely reason. */
export function unrepeatedRunText(
  endings: Endings,
  tested: Parameters<typeof whyRunsDiffer>[0],
  hasTimedOut: boolean,
): string {
  const { problem, reason } = whyRunsDiffer(tested, hasTimedOut);
  return `its run did not repeat: ${bothEndingsText(...endings)}. So ${problem}: ${reason}`;
}
