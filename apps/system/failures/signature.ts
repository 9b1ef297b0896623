// The `signature` of a failure: what broke, in the same words, whatever nodes, values and numbers they name. Programs read
// it, and fuzz sessions before edition 0.8 are grouped by it. All else uses `bugIdOf`.

import type { TestResult } from '../../../dsl/index.ts';
import { findingName, findProperty, isSpecific, signatureOf } from '../../../sim/index.ts';

/** Id of the property that broke; the verdict when none did. */
export function brokenBy({ failure, verdict }: TestResult): string {
  const property = failure?.property;
  return property === undefined ? verdict : (findProperty(property.name)?.id ?? 'assertion');
}

/** With a list of known findings, failures are told apart as the list does it, so that each group is one case. */
export function signatureIn({ known }: { readonly known?: string }, result: TestResult): string {
  const { finding, message = result.verdict } = result.failure ?? {};
  if (known !== undefined && finding !== undefined && isSpecific(finding))
    return findingName(finding);
  return signatureOf(brokenBy(result), message);
}
