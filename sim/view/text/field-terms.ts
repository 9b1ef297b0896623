// `show trace` prints the texts of events, and scenarios compare its output. So those keep their words, and reports translate them.

import { probeRequestOf } from '../../index.ts';

const TERMS: readonly (readonly [inTrace: RegExp, inReports: string])[] = [
  [/\brefuses (entries|a snapshot) of (?=n\d)/g, 'rejects $1 from '],
  [/\brefuses (n\d+) its ((?:pre-)?vote)\b/g, 'rejects $1’s $2 request'],
  [/(?<=: |\bis )refused\b/g, 'rejected'],
  [/\bthe members (?=\{)/g, 'the configuration '],
  [/\banother change of the members\b/g, 'another membership change'],
  [/\bcuts its log off from\b/g, 'truncates its log from'],
  [/\bits disk is in order\b/g, 'its disk works again'],
  [/\bare whole again\b/g, 'work again'],
];

/** The text of an event in the terms of the field. */
export function inFieldTerms(text: string): string {
  return TERMS.reduce(
    (said, [inTrace, inReports]) => said.replace(inTrace, inReports),
    withFinalRequests(text),
  );
}

/** Names the requests of the final check by what they are, instead of `probe.1` or `operator1986.1`. */
export function withFinalRequests(text: string): string {
  const named = text.replace(
    /\b(?:the read )?(probe|operator\d+)\.\d+\b/g,
    (request, name: string) => {
      const kind = probeRequestOf(name);
      return kind === undefined ? request : `the final check’s ${kind}`;
    },
  );
  if (named === text) return text;
  return named
    .replace(/^when the final check tries new reads, /, '')
    .replace(/\boperator\d+’s client-request \((the final check’s read) read [^)]*\)/, '$1');
}
