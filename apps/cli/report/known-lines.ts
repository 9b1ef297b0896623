// What reports say about a list of known bugs.

import {
  commandName,
  counted,
  grouped,
  wrappedWithHangingIndent,
  printable,
  shellQuoted,
} from '../../../sim/view/index.ts';
import { checkedText } from '../../system/failures/verdict-words.ts';
import type { Rise } from '../../system/known/rates.ts';
import type { KnownSummary, StaleCase } from '../../system/known/summary.ts';

const BEFORE_COMMAND = 'to find out, type ';
const BEFORE_REPLAY = 'to see that run, type ';

export function knownLines(summary: KnownSummary): string[] {
  const { seen, inexact = [], unfixed = [], undecided = [], named = [], recorded } = summary;
  return [
    ...seen.map(({ runs, reason }) => `known in ${counted(runs, 'run')}: ${reason}`),
    ...inexact.map(
      ({ message, reason }) => `not an exact match: ${message} (accepted as: ${reason})`,
    ),
    ...fixedIn(summary).map(
      ({ reason, checked }) => `fixed: ${reason}${checked ? ` (${checkedText(checked)})` : ''}`,
    ),
    ...unfixed.flatMap(({ reason, why, command }) => [
      `not fixed: ${reason} (${why})`,
      ...(command === undefined ? [] : [`${BEFORE_REPLAY}${command}`]),
    ]),
    ...undecided.flatMap(({ reason, why, command }) => [
      `cannot tell: ${reason} (${why})`,
      ...(command === undefined ? [] : [`${BEFORE_COMMAND}${command}`]),
    ]),
    ...staleIn(summary).map(
      ({ scenario, finding, problem, reason }) =>
        `stale: ${scenario} no longer shows ${finding}: ${problem}. Its reason was: ${reason}`,
    ),
    ...named.map(({ tests, reason }) => `named ${counted(tests, 'more test')} for: ${reason}`),
    ...(recorded?.raised ?? []).map((rise) => `raised a rate: ${riseText(rise)}`),
    ...nextSteps(summary),
  ];
}

/** A line of an account, for a terminal. A command stays in one line, because it is copied. */
export function wrappedLine(line: string, width: number): string[] {
  const isCommand = [BEFORE_COMMAND, BEFORE_REPLAY].some((words) => line.startsWith(words));
  return isCommand ? [printable(line)] : wrappedWithHangingIndent(printable(line), width);
}

/** The cases that accept nothing, although their entry is not fixed: their scenarios cannot be read. */
export function staleIn(summary: KnownSummary): StaleCase[] {
  const fixed = fixedIn(summary);
  return summary.stale.filter(
    ({ entry, passes, counts }) => !passes && !counts && !fixed.some((one) => one.entry === entry),
  );
}

/** A block for each signature that is far more frequent than the list has it. */
export function riseBlocks({ risen = [] }: Partial<KnownSummary> = {}): string[][] {
  return risen.map(({ example, command, ...rise }) =>
    [
      'A known signature has become more frequent, so a new bug may hide behind it',
      `  ${riseText(rise)}`,
      ...(example ? [`  for example: ${example.message}`] : []),
      ...(example?.statements ?? []).map((line) => `    ${line}`),
      `  ${command}`,
    ].map(printable),
  );
}

/** For a line of counts; undefined unless a rise fails the command. */
export function risenCount({ risen, recorded }: Partial<KnownSummary> = {}): string | undefined {
  return risen && !recorded
    ? `${counted(risen.length, 'known signature')} too frequent`
    : undefined;
}

function riseText({ signature, count, runs, recordedCount, recordedRuns }: Rise): string {
  const before = `${grouped(recordedCount)} of ${grouped(recordedRuns)}`;
  return `${signature} in ${grouped(count)} of ${counted(runs, 'run')}, up from ${before}`;
}

function fixedIn({ fixed = [] }: KnownSummary): NonNullable<KnownSummary['fixed']> {
  return fixed.filter(({ remaining }) => remaining === 0);
}

function nextSteps(summary: KnownSummary): string[] {
  const { version, undecided, risen, added, needsSuite, whyUnrecorded, whyUnchanged } = summary;
  const file = shellQuoted(summary.file);
  const update = `run ${commandName()} suite with --update-known`;
  const isRemovable = fixedIn(summary).length > 0 && added === undefined;
  const accept = `if that rise is harmless, record it: fuzz with --update-known and --runs ${risen?.[0].recordedRuns ?? ''}`;
  return [
    staleIn(summary).length > 0 &&
      `a stale case accepts nothing; restore its scenario, or delete the case from ${file}`,
    summary.unfixed?.length &&
      added === undefined &&
      `to add such a run to ${file} as a scenario, add --update-known`,
    undecided?.length && `if you know that such a bug is fixed, delete its entry from ${file}`,
    isRemovable && `to remove what is fixed from ${file}, add --update-known`,
    risen && added === undefined && accept,
    added !== undefined && writtenLine(summary, added),
    unratedLine(summary),
    whyUnrecorded && `note: ${file} got no new rates, because ${whyUnrecorded}`,
    whyUnchanged && `warning: ${file} was not updated, because ${whyUnchanged}`,
    needsSuite &&
      `note: ${file} now has version ${version ?? ''}, which must name its suite tests; ${update}`,
    version === 1 &&
      `note: ${file} has version 1, which can hide new bugs; to convert it, ${update}`,
  ].filter((line) => typeof line === 'string');
}

/** An update says itself what became of the rates. */
function unratedLine({ file, whyUnrated, ratesCommand, added }: KnownSummary): string | undefined {
  if (whyUnrated === undefined || ratesCommand === undefined || added !== undefined)
    return undefined;
  return `note: ${shellQuoted(file)} cannot show whether a known bug has become more frequent, because ${whyUnrated}; to record rates for such runs, type ${ratesCommand}`;
}

function writtenLine(summary: KnownSummary, added: number): string {
  const { file, named = [], recorded } = summary;
  const rates = recorded === undefined ? '' : ` and the rates of ${counted(recorded.runs, 'run')}`;
  const gone = fixedIn(summary).length === 0 ? '' : ', and without what is fixed';
  const next = added === 0 ? '' : '; give each new entry its reason there';
  const check = named.length === 0 ? '' : '; check that each newly named test shows that defect';
  return `wrote ${shellQuoted(file)} with ${counted(added, 'new case')}${rates}${gone}${next}${check}`;
}
