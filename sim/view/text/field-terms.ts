// Scenarios compare the output of `show trace`, so the wording of trace events is frozen. Reports translate
// that wording into the usual Raft terms.

import { probeRequestOf } from '../../index.ts';

const REPORT_REWORDINGS: readonly (readonly [inTrace: RegExp, inReports: string])[] = [
  [/\brefuses (entries|a snapshot) of (?=n\d)/g, 'rejects $1 from '],
  [/\brefuses (n\d+) its ((?:pre-)?vote)\b/g, 'rejects $1’s $2 request'],
  [/(?<=: |\bis )refused\b/g, 'rejected'],
  [/\bthe members (?=\{)/g, 'the configuration '],
  [/\banother change of the members\b/g, 'another membership change'],
  [/\bcuts its log off from\b/g, 'truncates its log from'],
  [/\bits disk is in order\b/g, 'its disk works again'],
  [/\b(\d+)\.\.\1 ticks\b/g, '$1 ticks'],
  [/\btake 1 ticks\b/g, 'take 1 tick'],
  [/\bare whole again\b/g, 'work again'],
];

/** Rewrites an event's text in the usual Raft terms, such as `truncates its log` for `cuts its log off`. */
export function inStandardRaftTerms(text: string): string {
  return REPORT_REWORDINGS.reduce(
    (said, [inTrace, inReports]) => said.replace(inTrace, inReports),
    withFinalCheckRequestsNamed(text),
  );
}

/** Replaces request names such as `probe.1` or `operator1986.1` by "the final check’s write" or "… read". */
export function withFinalCheckRequestsNamed(text: string): string {
  const named = text.replace(
    /(?:\bthe (?:read|command) |(?<![\w-])request )?\b(probe|operator\d+)\.\d+\b/g,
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
