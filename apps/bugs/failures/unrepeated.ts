// A search makes each run once. If a failure then cannot be shown again, its report has both results.

import { bothEndingsText, whyRunsDiffer } from '../../../dsl/index.ts';
import type { RaftFactory } from '../../../sim/index.ts';

type Endings = Parameters<typeof bothEndingsText>;

/** Both results of a run that did not repeat, and the likely reason. `raft` is absent for the built-in Raft. */
export function unrepeatedRunText(
  endings: Endings,
  raft: RaftFactory | undefined,
  hasTimedOut: boolean,
): string {
  const { problem, reason } = whyRunsDiffer({ raft }, hasTimedOut);
  return `its run did not repeat: ${bothEndingsText(...endings)}. So ${problem}: ${reason}`;
}
