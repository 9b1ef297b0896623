// A library does not say why it rejects a request. A line whose result depends on such a reason neither
// passes nor fails: the test lacks a capability.

import type { Implementation, Lack } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import { PROVABLE_REASONS } from '../words/event-details.ts';
import { type Condition, type Predicate, predicatesOf } from './condition.ts';
import { type AssertionKind, isUnknown } from './evaluate.ts';
import { countsOf, occurrencesOf } from './event-counts.ts';
import type { EventCountBaseline } from './predicate-kind.ts';

const CODE = 'needs-inner-state';
const GENERAL = 'it does not report the reasons of its events';

/** The lack, if a predicate names a reason that no run of this implementation could prove. */
export function whyReasonUnprovable(predicate: Predicate, about: Implementation): Lack | undefined {
  if (predicate.kind !== 'event' || predicate.because === null) return undefined;
  const reason = predicate.because.text.toLowerCase();
  if (about.can.has('core') || PROVABLE_REASONS.includes(reason)) return undefined;
  return {
    code: CODE,
    reason: `${GENERAL}, and nothing else shows \`${reason}\``,
    general: GENERAL,
  };
}

/** The lack, if a condition is unknown now, and one of its events may or may not have had the reason that it names. */
export function whyReasonUntold(
  condition: Condition,
  scope: Scope,
  asker: AssertionKind,
  marks: EventCountBaseline = new Map(),
): Lack | undefined {
  if (scope.world.raft.library === undefined) return undefined;
  for (const predicate of predicatesOf(condition)) {
    if (predicate.kind !== 'event' || predicate.because === null) continue;
    if (countsOf(predicate, scope, marks).every(({ untold }) => untold === 0)) continue;
    if (!isUnknown(condition, scope, marks, asker)) return undefined;
    const wanted = predicate.because.text.toLowerCase();
    const occurrence = occurrencesOf(predicate, scope, marks).find(
      (text) => text.includes(' or ') && text.includes(wanted),
    );
    const event = `${predicate.name.text.toLowerCase()} happened ${occurrence ?? ''}`;
    return {
      code: CODE,
      reason: `${GENERAL}, and its state leaves this one open: ${event}`,
      general: GENERAL,
    };
  }
  return undefined;
}
