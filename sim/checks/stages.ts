// Which rules are about something that a stage leaves out. They are off there, and reported as not checked.

import type { PropertyId } from '../common/findings/properties.ts';
import type { StageTopic } from '../common/declared/stage.ts';
import type { RuleCode } from './catalogue.ts';

/** The topic of each property; null for what every stage has. All other properties are about the log, and begin with writes. */
const OF_PROPERTY: Partial<Record<PropertyId, StageTopic | null>> = {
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

/** The rules that differ from their property. */
const OF_RULE: Partial<Record<RuleCode, StageTopic | null>> = {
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
  'no-write': 'clients',
  'shutdown-hangs': null,
  'operation-hangs': null,
};

/** The topic that a stage needs for a rule. Undefined for a rule that every stage has. */
export function topicOfRule(rule: {
  readonly code: string;
  readonly property: PropertyId;
}): StageTopic | undefined {
  const topics = [OF_RULE[rule.code as RuleCode], OF_PROPERTY[rule.property], 'clients' as const];
  return topics.find((topic) => topic !== undefined) ?? undefined;
}
