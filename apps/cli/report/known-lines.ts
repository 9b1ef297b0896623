// What reports say about a list of known findings.

import { commandName, counted, quoted } from '../../../sim/view/index.ts';
import type { FixedEntry, KnownSummary } from '../../system/known/summary.ts';

export function knownLines(summary: KnownSummary): string[] {
  const { seen, stale, fixed = [], named = [] } = summary;
  return [
    ...seen.map(({ runs, reason }) => `known in ${counted(runs, 'run')}: ${reason}`),
    ...fixed.map(fixedLine),
    ...stale
      .filter(({ passes }) => passes !== true)
      .map(({ entry, removed, scenario, finding, problem, reason }) => {
        const why = fixed.some((one) => one.entry === entry) ? '' : `. Its reason was: ${reason}`;
        return `${removed ? 'removed' : 'stale'}: ${scenario} no longer shows ${finding}: ${problem}${why}`;
      }),
    ...named.map(({ tests, reason }) => `named ${counted(tests, 'more test')} for: ${reason}`),
    ...nextSteps(summary),
  ];
}

function fixedLine({ reason, cases, remaining }: FixedEntry): string {
  if (remaining === 0) return `fixed: ${reason}`;
  return `partly fixed: ${reason} (${counted(cases, 'case')} gone, ${remaining} left)`;
}

function nextSteps(summary: KnownSummary): string[] {
  const { version, stale, fixed = [], added, named = [], needsSuite } = summary;
  const file = quoted(summary.file);
  const kept = stale.filter(({ removed }) => !removed);
  const update = `run ${commandName()} suite with --update-known`;
  const lines = [];
  if (kept.some(({ passes }) => passes !== true)) {
    const cure =
      added === undefined ? 'add --update-known' : 'restore its scenario, or delete the case';
    lines.push(`a stale case accepts nothing; to bring ${file} up to date, ${cure}`);
  } else if (kept.length > 0)
    lines.push(`to remove what is fixed from ${file}, add --update-known`);
  if (added !== undefined) {
    const gone = fixed.length === 0 ? '' : ', and without what is fixed';
    const next = added === 0 ? '' : '; give each new entry its reason there';
    const check = named.length === 0 ? '' : '; check that each newly named test shows that defect';
    lines.push(`wrote ${file} with ${counted(added, 'new case')}${gone}${next}${check}`);
  }
  if (needsSuite)
    lines.push(`note: ${file} now has version 2, which must name its suite tests; ${update}`);
  if (version === 1)
    lines.push(`note: ${file} has version 1, which can hide new bugs; to convert it, ${update}`);
  return lines;
}
