// The exemptions of the final checks: one for each reason why a correct cluster may fail them.
// `sim/common/findings/gaps.ts` words the reasons, and each rule declares those that apply to it.

import { type AppliedExemption, GAP_REASONS } from '../common/findings/gaps.ts';
import type { ExemptionId } from './catalogue.ts';
import type { Exemption } from './waivers.ts';

const RECOVERS_WITHOUT_CULPRIT =
  'the other nodes recover without that node, in a copy of the cluster';

type FinalCheckExemptionCode =
  AppliedExemption['code'] | 'leader-changed' | 'unknown-leader' | 'still-busy' | 'long-command';

interface ExemptionConditions extends Pick<Exemption, 'still'> {
  /**
   * The exemption to count if the rule of the stalled phase has none for this reason. The reason alone proves
   * that this exemption's rule cannot be met.
   */
  readonly proves?: ExemptionId;
  /** Whether the exemption applies only if a copy of the cluster recovers with better timing. */
  readonly blamesTiming?: true;
}

export const EXEMPTION_CONDITIONS: Readonly<Record<FinalCheckExemptionCode, ExemptionConditions>> =
  {
    'no-majority': { still: 'a bare majority recovers', proves: 'no-write/no-majority' },
    'no-known-majority': {
      still: 'the cluster recovers if one running node knows of that commit',
      proves: 'no-leader/no-known-majority',
    },
    'open-change': {
      still: 'the cluster recovers if the voting rules let any running node win',
      proves: 'no-write/open-change',
    },
    'damaged-leader': { still: RECOVERS_WITHOUT_CULPRIT, proves: 'member-behind/damaged-leader' },
    'removed-disturber': { still: RECOVERS_WITHOUT_CULPRIT },
    'slow-messages': {
      still: 'a copy of the cluster recovers once messages and writes are fast',
      blamesTiming: true,
    },
    'slow-disk': {
      still: 'a copy of the stalled cluster passes the final check once only its disks are fast',
      proves: 'member-behind/slow-disk',
    },
    'equal-timeouts': {
      still: 'nodes keep campaigning, and the cluster recovers under a leader that lasts',
      blamesTiming: true,
    },
    'short-terms': {
      still: 'a copy of the cluster recovers without that limit',
      blamesTiming: true,
    },
    'withheld-ticks': {
      still:
        'a copy of the stalled cluster passes the final check once only that node has restarted',
      proves: 'no-leader/withheld-ticks',
    },
    'lost-data': {
      still: 'the final check applies to the nodes that have their data',
      proves: 'no-write/lost-data',
    },
    'no-intact-majority': {
      still: 'the final check applies to the whole cluster',
      proves: 'no-write/no-intact-majority',
    },
    'no-source': {
      still: 'a peer whose source has stopped turns to a running member that it knows',
    },
    'leader-changed': { still: 'one of three more tries succeeds, unless leaders change anyway' },
    'unknown-leader': { still: 'members catch up after a new write' },
    'still-busy': { still: 'all idle time counts, and so do endless elections and no-ops' },
    'long-command': { still: 'the command gets a rejection, and all other requests a result' },
    recovery: { still: 'the rule applies to all that happened before the first `recover`' },
    'broken-lease': {
      still:
        'a read misses only the writes of a later leader, and a stopped clock affects only its own term',
    },
  };

/** Declares a rule's exemptions for these reasons. */
export function finalCheckExemptions<const Code extends FinalCheckExemptionCode>(
  ...codes: Code[]
): Record<Code, Exemption> {
  const all = codes.map((one) => [
    one,
    { when: GAP_REASONS[one], still: EXEMPTION_CONDITIONS[one].still },
  ]);
  return Object.fromEntries(all) as Record<Code, Exemption>;
}
