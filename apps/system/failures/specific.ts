// Which findings identify a bug. Signatures and lists of known bugs both go by this.

import { type FindingPattern, levelOf, PROPERTIES } from '../../../sim/index.ts';

/** Whether a finding says enough about its cause to be recognised outside its own test. */
export function isSpecific({ property, rule, facts, ignoring = [] }: FindingPattern): boolean {
  const id = PROPERTIES.find((one) => one.id === property)?.id;
  if (id === undefined || rule === '') return false;
  return levelOf(id, rule) !== 'harm' || facts.some((fact) => !ignoring.includes(fact));
}
