// The signatures of a service's bugs.

import { type Finding, SERVICE_PROPERTY } from '../common/findings/finding.ts';
import { BrokenInvariant } from './command-checks.ts';
import { ServiceMistake } from './mistake.ts';

export function findingOfInvariant(name: string): Finding {
  return { property: SERVICE_PROPERTY, rule: 'invariant', facts: [name], after: [] };
}

/** Undefined unless the error reports a bug of the state machine. */
export function findingOfError(error: unknown): Finding | undefined {
  if (error instanceof BrokenInvariant) return findingOfInvariant(error.invariant);
  if (!(error instanceof ServiceMistake)) return undefined;
  const { rule, facts = [], place } = error.details;
  if (rule === undefined) return undefined;
  const at = place && { site: place.site, line: place.line };
  return { property: SERVICE_PROPERTY, rule, facts, ...at, after: [] };
}
