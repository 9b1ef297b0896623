// The sentences with which reports describe the results for a list of known bugs.

import {
  counted,
  grouped,
  wrappedWithHangingIndent,
  printable,
} from '../../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../../command-line/index.ts';
import { formatRecheckCounts } from '../../../bugs/failures/verdict-words.ts';
import type { SignatureRateRise } from '../../../bugs/known/rates.ts';
import type { KnownBugSummary, UnreproducedKnownCase } from '../../../bugs/known/summary.ts';

const RECHECK_COMMAND_PREFIX = 'to find out, type ';
const REPLAY_COMMAND_PREFIX = 'to see that run, type ';

export function knownBugLines(summary: KnownBugSummary): string[] {
  const { seen, inexact = [], unfixed = [], undecided = [], named = [], recorded } = summary;
  return [
    ...seen.map(({ runs, reason }) => `known in ${counted(runs, 'run')}: ${reason}`),
    ...inexact.map(
      ({ message, reason }) => `not an exact match: ${message} (accepted as: ${reason})`,
    ),
    ...fixedBugsIn(summary).map(
      ({ reason, checked }) =>
        `fixed: ${reason}${checked ? ` (${formatRecheckCounts(checked)})` : ''}`,
    ),
    ...unfixed.flatMap(({ reason, why, command }) => [
      `not fixed: ${reason} (${why})`,
      ...(command === undefined ? [] : [`${REPLAY_COMMAND_PREFIX}${command}`]),
    ]),
    ...undecided.flatMap(({ reason, why, command }) => [
      `cannot tell: ${reason} (${why})`,
      ...(command === undefined ? [] : [`${RECHECK_COMMAND_PREFIX}${command}`]),
    ]),
    ...staleCasesIn(summary).map(
      ({ scenario, finding, problem, reason }) =>
        `stale: ${scenario} no longer shows ${finding}: ${problem}. Its reason was: ${reason}`,
    ),
    ...named.map(({ tests, reason }) => `named ${counted(tests, 'more test')} for: ${reason}`),
    ...(recorded?.raised ?? []).map((rise) => `raised a rate: ${rateIncreaseText(rise)}`),
    ...knownBugAdviceLines(summary),
  ];
}

/**
 * Wraps a summary line for a terminal. A line with a command is not wrapped, so that it can be
 * copied.
 */
export function wrapUnlessCommand(line: string, width: number): string[] {
  const isCommand = [RECHECK_COMMAND_PREFIX, REPLAY_COMMAND_PREFIX].some((words) =>
    line.startsWith(words),
  );
  return isCommand ? [printable(line)] : wrappedWithHangingIndent(printable(line), width);
}

/**
 * Returns the stale cases of the list of known bugs. A stale case accepts no failure, because its
 * scenario cannot be read, although its bug is not fixed.
 */
export function staleCasesIn(summary: KnownBugSummary): UnreproducedKnownCase[] {
  const fixed = fixedBugsIn(summary);
  return summary.stale.filter(
    ({ entry, passes, counts }) => !passes && !counts && !fixed.some((one) => one.entry === entry),
  );
}

/** A block of lines for each known signature that is far more frequent than its recorded rate. */
export function tooFrequentBugBlocks({ risen = [] }: Partial<KnownBugSummary> = {}): string[][] {
  return risen.map(({ example, command, ...rise }) =>
    [
      'A known signature has become more frequent, so a new bug may hide behind it',
      `  ${rateIncreaseText(rise)}`,
      ...(example ? [`  for example: ${example.message}`] : []),
      ...(example?.statements ?? []).map((line) => `    ${line}`),
      `  ${command}`,
    ].map(printable),
  );
}

/**
 * Returns the part of the summary line that counts the known signatures that are far more frequent
 * than their recorded rates. Returns undefined if none makes the command fail.
 */
export function tooFrequentCountText({ risen, recorded }: Partial<KnownBugSummary> = {}):
  string | undefined {
  return risen && !recorded
    ? `${counted(risen.length, 'known signature')} too frequent`
    : undefined;
}

function rateIncreaseText({
  signature,
  count,
  runs,
  recordedCount,
  recordedRuns,
}: SignatureRateRise): string {
  const before = `${grouped(recordedCount)} of ${grouped(recordedRuns)}`;
  return `${signature} in ${grouped(count)} of ${counted(runs, 'run')}, up from ${before}`;
}

function fixedBugsIn({ fixed = [] }: KnownBugSummary): NonNullable<KnownBugSummary['fixed']> {
  return fixed.filter(({ remaining }) => remaining === 0);
}

function knownBugAdviceLines(summary: KnownBugSummary): string[] {
  const { version, undecided, risen, added, needsSuite, whyUnrecorded, whyUnchanged } = summary;
  const file = shellQuoted(summary.file);
  const update = `run ${commandName()} suite with --update-known`;
  const isRemovable = fixedBugsIn(summary).length > 0 && added === undefined;
  const accept = `if that rise is harmless, record it: fuzz with --update-known and --runs ${risen?.[0].recordedRuns ?? ''}`;
  return [
    staleCasesIn(summary).length > 0 &&
      `a stale case accepts nothing; restore its scenario, or delete the case from ${file}`,
    summary.unfixed?.length &&
      added === undefined &&
      `to add such a run to ${file} as a scenario, add --update-known`,
    undecided?.length && `if you know that such a bug is fixed, delete its entry from ${file}`,
    isRemovable && `to remove what is fixed from ${file}, add --update-known`,
    risen && added === undefined && accept,
    added !== undefined && knownListWrittenLine(summary, added),
    missingRatesNote(summary),
    whyUnrecorded && `note: ${file} got no new rates, because ${whyUnrecorded}`,
    whyUnchanged && `warning: ${file} was not updated, because ${whyUnchanged}`,
    needsSuite &&
      `note: ${file} now has version ${version ?? ''}, which must name its suite tests; ${update}`,
    version === 1 &&
      `note: ${file} has version 1, which can hide new bugs; to convert it, ${update}`,
  ].filter((line) => typeof line === 'string');
}

/**
 * Returns a note that the list of known bugs has no rates to compare this fuzz session with. It is
 * omitted after `--update-known`, which reports on the rates itself.
 */
function missingRatesNote({
  file,
  whyUnrated,
  ratesCommand,
  added,
}: KnownBugSummary): string | undefined {
  if (whyUnrated === undefined || ratesCommand === undefined || added !== undefined)
    return undefined;
  return `note: ${shellQuoted(file)} cannot show whether a known bug has become more frequent, because ${whyUnrated}; to record rates for such runs, type ${ratesCommand}`;
}

function knownListWrittenLine(summary: KnownBugSummary, added: number): string {
  const { file, named = [], recorded } = summary;
  const rates = recorded === undefined ? '' : ` and the rates of ${counted(recorded.runs, 'run')}`;
  const gone = fixedBugsIn(summary).length === 0 ? '' : ', and without what is fixed';
  const next = added === 0 ? '' : '; give each new entry its reason there';
  const check = named.length === 0 ? '' : '; check that each newly named test shows that defect';
  return `wrote ${shellQuoted(file)} with ${counted(added, 'new case')}${rates}${gone}${next}${check}`;
}
