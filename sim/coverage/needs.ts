// The capabilities that an implementation needs so that each coverage point can occur and be observed.

import {
  type Capability,
  type Implementation,
  firstMissingCapability,
} from '../common/declared/implementation.ts';
import { type Family, type Situation, type SituationId, SITUATIONS } from './catalogue.ts';

const FAMILY_NEEDS: Readonly<Partial<Record<Family, Capability>>> = {
  snapshots: 'snapshots',
  members: 'changes',
  transfer: 'transfer',
  reads: 'reads',
  'read-only peers': 'read-only-peers',
};

/** By capability: the coverage points that need it, in addition to what their family needs. */
const POINTS_BY_CAPABILITY: Readonly<Partial<Record<Capability, readonly SituationId[]>>> = {
  'automatic-promotion': ['learner-caught-up', 'learner-promotes-itself', 'promotion-refused'],
  'check-quorum': ['leader-loses-quorum'],
  'concurrent-writes': ['commit-before-own-disk', 'overtaken-write', 'answer-waits-for-disk'],
  'damaged-memory': ['damaged-entry-not-applied', 'damaged-entry-not-taken'],
  'inner-state': [
    'batch-full',
    'crash-while-receiving-snapshot',
    'index-falls-by-several',
    'late-refusal-ignored',
    'leader-hands-over-by-itself',
    'pipeline-falls-back',
    'pipelined',
    'read-waits-for-first-commit',
    'snapshot-in-pieces',
    'snapshot-piece-repeated',
    'snapshot-replaces-another',
    'stale-read-behind',
    'transfer-aborted',
    'window-full',
    // A library may reject a request by ignoring it, which shows neither the rejection nor its reason.
    'log-mismatch-refused',
    'old-leader-refused',
    'pre-vote-lost',
    'pre-vote-refused-hears-leader',
    'pre-vote-refused-log-behind',
    'restarted-voter-refuses',
    'vote-refused-hears-leader',
    'vote-refused-log-behind',
    'vote-refused-term-over',
    'vote-refused-voted',
    // Adapters do not declare whether a library forwards reads, or rejects requests instead of queuing them.
    'change-refused-in-progress',
    'read-asked-of-former-leader',
    'read-through-follower',
    'read-waits-for-apply',
    'request-refused-in-transfer',
  ],
  'joint-consensus': [
    'joint-configuration',
    'leader-leaves-while-joint',
    'new-leader-in-joint-configuration',
    'one-half-is-not-enough',
    'snapshot-of-joint-configuration',
    'votes-of-one-half',
  ],
  'late-pre-votes': ['late-pre-vote-ignored'],
  learners: ['promotion-under-load'],
  demotions: ['voter-demoted'],
  changes: ['promotion-under-load'],
  'lease-reads': ['lease-read-at-once', 'lease-run-out'],
  'members-on-append': ['configuration-rolled-back'],
  reads: ['read-under-load'],
  recovery: ['cluster-recovered', 'server-fenced-off'],
  'reused-ids': ['wiped-server-comes-back'],
  transfer: ['transfer-under-load'],
};

function capabilitiesNeededFor({ id, family }: Situation): readonly Capability[] {
  const own = (Object.keys(POINTS_BY_CAPABILITY) as Capability[]).filter((capability) =>
    POINTS_BY_CAPABILITY[capability]?.includes(id),
  );
  return own.concat(FAMILY_NEEDS[family] ?? []);
}

/** The coverage points that can occur and be observed on an implementation, in catalogue order. */
export function reachableCoveragePoints(about: Implementation): readonly SituationId[] {
  return SITUATIONS.filter(
    (situation) => firstMissingCapability(capabilitiesNeededFor(situation), about) === undefined,
  ).map(({ id }) => id);
}
