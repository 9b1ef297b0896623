// Failures that follow a request which the library should have rejected. A host that validates its requests never meets
// them, so reports list them after the others.

import type { Finding } from './finding.ts';

/**
 * Whether a finding follows an invalid request: a non-voter was told to campaign, or a membership change would
 * have left no voter. For a crash, this only means that such a change came earlier in the run. One run with the
 * same crash and no such change is therefore better evidence.
 */
export function followsInvalidRequest({ property, rule, facts, details = [] }: Finding): boolean {
  if (property === 'only-voters-campaign') return facts.includes('told-to-campaign');
  if (property === 'one-change-at-a-time')
    return rule === 'no-voters-left' || facts.includes('no-voters');
  return details.includes('no-voters-requested');
}
