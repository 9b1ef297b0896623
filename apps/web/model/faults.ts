// Which events begin a fault, and which end one.

import type { TraceEvent } from '../../../sim/index.ts';

const REPAIRS = /^(restart|resume|heal|calm|release|disk-ok|end-fault|renew|start)/;
/** What a scenario does without breaking anything. */
const INSTRUCTIONS =
  /^(campaign|elect|leaderTimeout|options|setting|snapshot|compact|attach|reseed|retry-reads|apply |disk-completes|no-host-help|goroutines )/;

export function faultKindOf({ change }: TraceEvent): 'fault' | 'repair' | null {
  if (change?.kind === 'goroutine') return change.waits ? 'fault' : 'repair';
  if (change?.kind !== 'fault' || INSTRUCTIONS.test(change.code)) return null;
  return REPAIRS.test(change.code) ? 'repair' : 'fault';
}
