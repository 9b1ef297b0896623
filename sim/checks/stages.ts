// An unfinished Raft can declare a stage, such as elections only. This file maps each rule to the topic that
// it needs. A rule whose topic the stage lacks is off, and is reported as not checked.

import type { PropertyId } from '../common/findings/properties.ts';
import type { StageTopic } from '../common/declared/stage.ts';
import type { RuleCode } from './catalogue.ts';

/**
 * The topic that each property needs; null if it applies at every stage. Properties that are not listed need
 * `clients`.
 */
const TOPIC_BY_PROPERTY: Partial<Record<PropertyId, StageTopic | null>> = {
  'election-safety': null,
  'vote-uniqueness': null,
  'term-and-vote-monotone': null,
  'no-disruption': null,
  'known-leader': null,
  'elected-by-quorum': null,
  assertion: null,
  convergence: null,
  'durable-promises': 'durability',
  'snapshot-integrity': 'snapshots',
  'bounded-log': 'snapshots',
  'only-voters-campaign': 'changes',
  'one-change-at-a-time': 'changes',
  'learner-catch-up': 'changes',
  'orderly-removal': 'changes',
  'no-split-brain': 'changes',
};

/** The rules that need a different topic than their property does. */
const TOPIC_BY_RULE: Partial<Record<RuleCode, StageTopic | null>> = {
  'sent-vote-erased': 'durability',
  'own-write-counted-early': 'durability',
  'restart-loses-term': 'restarts',
  'restart-loses-vote': 'restarts',
  'starts-with-damaged-vote': 'restarts',
  'failing-disk': 'disks',
  'full-disk': 'disks',
  'acknowledged-entry-removed': 'clients',
  'acknowledges-other-entries': 'clients',
  'clients-wait': 'clients',
  'first-try-fails': 'clients',
  'applied-write-unconfirmed': 'clients',
  'deposed-leader-keeps-request': 'clients',
  'no-write': 'clients',
  'shutdown-hangs': null,
  'operation-hangs': null,
};

/**
 * The topic that an implementation's stage must include for a rule to be on. Undefined if the rule is on at
 * every stage.
 */
export function topicOfRule(rule: {
  readonly code: string;
  readonly property: PropertyId;
}): StageTopic | undefined {
  const topics = [
    TOPIC_BY_RULE[rule.code as RuleCode],
    TOPIC_BY_PROPERTY[rule.property],
    'clients' as const,
  ];
  return topics.find((topic) => topic !== undefined) ?? undefined;
}
