// Failures that follow a request which the library should have rejected. A host that validates its requests never meets
// them, so reports list them after the others.

import type { Finding } from './finding.ts';

/**
 * Whether a node that is no voter was told to campaign, or a change was to leave no voter. For a crash, it says only that
 * the run had such a change before, so one run of that crash without it is better evidence.
 */
export function followsInvalidRequest({ property, rule, facts, details = [] }: Finding): boolean {
  if (property === 'only-voters-campaign') return facts.includes('told-to-campaign');
  if (property === 'one-change-at-a-time')
    return rule === 'no-voters-left' || facts.includes('no-voters');
  return details.includes('no-voters-requested');
}
