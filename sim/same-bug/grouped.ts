// Which failures are grouped: those with the same `bugIdOf`, or without a finding, the same `signatureOf`.

import { type Finding, findingName } from '../common/findings/finding.ts';
import { templateOf } from '../common/findings/panic-message.ts';
import { inFormerWords } from './former-words.ts';

/**
 * The name of a bug that outlasts edits: the rule and its facts. The fact of a panic is its message, which can differ in
 * each run, so its function takes that place if it is known.
 */
export function bugKeyOf(finding: Finding): string {
  const { site } = finding;
  return findingName(site === undefined ? finding : { ...finding, facts: [`in ${site}`] });
}

/** The identity of a bug in one build of a library. Each assertion of a function is another bug. */
export function bugIdOf(finding: Finding): string {
  const { site, line, facts } = finding;
  if (site === undefined) return bugKeyOf(finding);
  return `${bugKeyOf(finding)}: ${line ?? templateOf(facts.join())}`;
}

/** The same text for failures that only differ in nodes, clients, values and numbers. */
export function signatureOf(property: string, message: string): string {
  const words = inFormerWords(message)
    // The check of an isolated quorum finds the same bugs as the random run before it.
    .replace(/^when [^,]*(?:, [^,]*)* recovers? alone, /, '')
    .replace(/\{[\d ]*\}(?: to \{[\d ]*\})?(?: with learners? \d+(?:(?:, | and | )\d+)*)?/g, '{N}')
    .replace(/"[^"]*"|\bv\d+x?\b|\bnil\b/g, 'VALUE')
    .replace(/\b([nc])\d+(?:(?:, | and )\1\d+)*/g, '$1N')
    .replace(/\d+(?:,\d{3})*/g, 'N');
  return `${property}: ${words}`;
}
