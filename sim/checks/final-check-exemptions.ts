// The exemptions of the final checks: one for each reason why a correct cluster may fail them.
// `sim/common/findings/gaps.ts` words the reasons, and each rule declares those that apply to it.

import { type AppliedExemption, GAP_REASONS } from '../common/findings/gaps.ts';
import type { ExemptionId } from './catalogue.ts';
import type { Exemption } from './waivers.ts';

/** How a copy of a stalled cluster is cured of the cause that an exemption blames. */
export type TrialKind = 'better-timing' | 'without-node' | 'fast-disks' | 'restart';

/** Such a trial is made only in a run that would fail, and counts only if the copy passes. */
export function isLastResort(kind: TrialKind): boolean {
  return kind === 'fast-disks' || kind === 'restart';
}

const RECOVERS_WITHOUT_CULPRIT =
  'the other nodes recover without that node, in a copy of the cluster, unless that copy is exempt too';

const PEER_TURNS_TO_MEMBER =
  'a peer whose source has stopped turns to a running member that it knows, unless it knows more than 10 stopped ones';

type FinalCheckExemptionCode =
  | AppliedExemption['code']
  | 'leader-changed'
  | 'unknown-leader'
  | 'unfit-source'
  | 'still-busy'
  | 'long-command';

interface ExemptionConditions extends Pick<Exemption, 'still'> {
  /**
   * The exemption to count if the rule of the stalled phase has none for this reason. The reason alone proves
   * that this exemption's rule cannot be met.
   */
  readonly proves?: ExemptionId;
  /** The copy in which the stalled step must not fail. Without one, the reason alone is enough. */
  readonly trial?: TrialKind;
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
    'damaged-leader': {
      still: RECOVERS_WITHOUT_CULPRIT,
      trial: 'without-node',
      proves: 'member-behind/damaged-leader',
    },
    'removed-disturber': { still: RECOVERS_WITHOUT_CULPRIT, trial: 'without-node' },
    'slow-messages': {
      still:
        'a copy of the cluster recovers once messages and writes are fast, unless that copy is exempt too',
      trial: 'better-timing',
    },
    'slow-disk': {
      still: 'a copy of the stalled cluster passes the final check once only its disks are fast',
      trial: 'fast-disks',
      proves: 'member-behind/slow-disk',
    },
    'equal-timeouts': {
      still:
        'nodes keep campaigning, and a copy of the cluster recovers once the tie is broken, unless that copy is exempt too',
      trial: 'better-timing',
    },
    'short-terms': {
      still: 'a copy of the cluster recovers without that limit, unless that copy is exempt too',
      trial: 'better-timing',
    },
    'withheld-ticks': {
      still:
        'a copy of the stalled cluster passes the final check once only that node has restarted',
      trial: 'restart',
      proves: 'no-leader/withheld-ticks',
    },
    'lost-data': {
      still: 'the final check applies to the nodes that have their data',
      proves: 'no-write/lost-data',
    },
    'not-formed': {
      still:
        'a majority whose nodes have an entry recovers alone, and all voters together form the cluster',
      proves: 'no-write/not-formed',
    },
    'no-intact-majority': {
      still: 'the final check applies to the whole cluster',
      proves: 'no-write/no-intact-majority',
    },
    'no-source': { still: PEER_TURNS_TO_MEMBER },
    'unfit-source': {
      still: `${PEER_TURNS_TO_MEMBER}, and so does a peer with any other unfit source`,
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
