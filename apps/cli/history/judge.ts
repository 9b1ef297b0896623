// Checks one client history for linearizability. After a violation, it also looks for flags, such
// as `--any-initial`, with which the history would pass.

import {
  checkHistoryFrom,
  type HistoryCheck,
  type HistoryFile,
  type HistoryOperation,
  type HistoryReadOptions,
  readHistoryFiles,
  INITIAL_VALUE_PROCESS,
  type Unchecked,
  valueFound,
  valueWritten,
  type ViolationWindow,
} from '../../../sim/linearizability/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { type HistoryInputFiles, isSingleClientFile } from './find.ts';
import { GZIP_EXTENSION, HISTORY_TOO_LARGE_HINT, readHistoryFileText } from './text.ts';

/**
 * The limit on the total size of one history's gzipped files after decompression, in characters.
 */
const MAX_DECOMPRESSED_CHARACTERS = 100_000_000;

/** The result of the linearizability check, for a history that could be read and parsed. */
export interface CheckedHistory {
  readonly kind: 'checked';
  readonly check: HistoryCheck;
  readonly unit: string;
  readonly unchecked: readonly Unchecked[];
  readonly ignored: readonly Unchecked[];
  /** Whether something in `ignored` could change the verdict. */
  readonly isInDoubt: boolean;
  readonly operations: readonly HistoryOperation[];
  /**
   * `unknownResults` counts operations that may or may not have taken effect. `readsLeftOut` counts
   * answered reads whose values are not checked.
   */
  readonly unknownResults: number;
  readonly readsLeftOut: number;
  /**
   * The checker's verdict, except that `linearizable` becomes `unknown` if parts of the history
   * were not checked, and so does any verdict that `isInDoubt`.
   */
  readonly verdict: HistoryCheck['verdict'];
  readonly hint?: string | undefined;
}

/** The result of checking a history, or the reason why it could not be read. */
export type HistoryOutcome =
  | CheckedHistory
  | { readonly kind: 'unreadable'; readonly message: string; readonly place: object };

interface HistoryOptions extends HistoryReadOptions {
  /** The names of the fields and processes that the user has declared irrelevant. */
  readonly ignore: readonly string[];
}

export function readAndCheckHistory(
  history: HistoryInputFiles,
  options: HistoryOptions,
  budget: number,
): HistoryOutcome {
  const files: HistoryFile[] = [];
  let expanded = 0;
  for (const file of history.files) {
    const read = history.input ?? readHistoryFileText(file.path, file.shown);
    if (!read.ok) return { kind: 'unreadable', message: read.problem, place: {} };
    if (GZIP_EXTENSION.test(file.path)) expanded += read.text.length;
    if (expanded > MAX_DECOMPRESSED_CHARACTERS) {
      const message = `the files in ${history.shown} expand to more than ${MAX_DECOMPRESSED_CHARACTERS / 1_000_000} MB; ${HISTORY_TOO_LARGE_HINT}`;
      return { kind: 'unreadable', message, place: {} };
    }
    files.push({ name: file.shown, text: read.text });
  }
  const attempt = (tried: HistoryReadOptions): HistoryOutcome =>
    checkHistoryFiles(files, { ...options, ...tried }, budget);
  const first = attempt(options);
  if (first.kind === 'unreadable') return first;
  const outcome = { ...first, ignored: [...first.ignored, ...ignoredEtcdWatchFiles(history)] };
  if (outcome.check.window === undefined || outcome.isInDoubt) return outcome;
  const isPart =
    files.length === 1 && outcome.unit === 'events' && isSingleClientFile(history.files[0]);
  const hint = isPart
    ? 'if other clients have files of their own, name the folder that has all of them'
    : (doubtfulFailureHint(outcome.check.window, outcome.operations, options, budget) ??
      nilOrInitialValueHint(outcome.check.window, options, attempt) ??
      anyInitialHint(outcome.check.window, options, attempt));
  return { ...outcome, hint };
}

function ignoredEtcdWatchFiles({ watches = [] }: HistoryInputFiles): readonly Unchecked[] {
  if (watches.length === 0) return [];
  return [
    {
      what: 'files with watches',
      count: watches.length,
      line: 1,
      file: watches[0].shown,
      harmless: true,
    },
  ];
}

function checkHistoryFiles(
  files: readonly HistoryFile[],
  options: HistoryOptions,
  budget: number,
): HistoryOutcome {
  const read = readHistoryFiles(files, options);
  if (!read.ok) {
    const { file = files[0].name, line, column } = read;
    const message = `${file}:${line}:${column}: ${read.message}`;
    return { kind: 'unreadable', message, place: { file, line, column } };
  }
  const { operations, unit, unchecked, readsLeftOut = 0 } = read;
  const recorded = operations.filter(
    ({ process, implied }) => process !== INITIAL_VALUE_PROCESS && !implied,
  );
  const unknownResults = recorded.filter(({ outcome }) => outcome === 'unknown').length;
  const check = { ...checkFrom(options, operations, budget), operations: recorded.length };
  const isSameInOrderOf = (orderedBy: string): boolean => {
    const other = readHistoryFiles(files, { ...options, orderedBy });
    return other.ok && checkFrom(options, other.operations, budget).verdict === check.verdict;
  };
  const ignored = [...(read.ignored ?? []), ...undecodedValues(files, operations)].map(
    ({ orderField, ...one }): Unchecked =>
      orderField !== undefined &&
      !options.ignore.includes(orderField) &&
      isSameInOrderOf(orderField)
        ? { ...one, harmless: true }
        : one,
  );
  const doubts = ignored.filter((one) => !one.harmless && !options.ignore.includes(nameIn(one)));
  const isInDoubt = doubts.length > 0;
  const isPartial = check.verdict === 'linearizable' && unchecked.length > 0;
  const verdict = isInDoubt || isPartial ? 'unknown' : check.verdict;
  return {
    kind: 'checked',
    check,
    unit,
    unchecked,
    ignored,
    unknownResults,
    readsLeftOut,
    verdict,
    isInDoubt,
    operations,
    ...(isInDoubt && { hint: ignoreHint(doubts) }),
  };
}

/** All invalid bytes decode alike, so two keys or values with such a byte may only seem equal. */
function undecodedValues(
  files: readonly HistoryFile[],
  operations: readonly HistoryOperation[],
): readonly Unchecked[] {
  const file = files.find(({ text }) => text.includes('\uFFFD'));
  if (file === undefined) return [];
  const { length: count } = operations.filter(({ key, call, result }) =>
    JSON.stringify([key, call, result]).includes('\uFFFD'),
  );
  if (count < 2) return [];
  const line = file.text.slice(0, file.text.indexOf('\uFFFD')).split('\n').length;
  const what = 'bytes in keys or values that are not `UTF-8`';
  return [{ what, count, line, ...(files.length > 1 && { file: file.name }) }];
}

function checkFrom(
  { anyInitial }: HistoryReadOptions,
  operations: readonly HistoryOperation[],
  budget: number,
): HistoryCheck {
  return checkHistoryFrom(anyInitial === true ? 'open' : 'nil', operations, budget);
}

/** The field or process that a remark is about, as `--ignore` names it. */
function nameIn({ what }: Unchecked): string {
  return /`(.*?)`/.exec(what)?.[1] ?? '';
}

/** The most flags that the hint of `--ignore` spells out. */
const IGNORE_FLAGS_MAX = 12;

function ignoreHint(doubts: readonly Unchecked[]): string {
  const names = [...new Set(doubts.map(nameIn))].slice(0, IGNORE_FLAGS_MAX);
  const flags = names.map((name) => `--ignore ${shellQuoted(name)}`).join(' ');
  return `correct the file; or, if what is ignored says nothing about results or their order, add ${flags}`;
}

/** Returns a hint if the history is linearizable once failures such as timeouts count as unknown results. */
function doubtfulFailureHint(
  { culprit, key }: ViolationWindow,
  operations: readonly HistoryOperation[],
  options: HistoryReadOptions,
  budget: number,
): string | undefined {
  const suspects = operations.filter(
    (one) => one.doubtfulFailure && one.key === key && one.call.kind !== 'read',
  );
  const likeliest = suspects.findLast(
    (one) => one.invokedAt < culprit.returnedAt && valueWritten(one) === valueFound(culprit),
  );
  const failure = (likeliest ?? suspects.at(0))?.doubtfulFailure;
  if (failure === undefined) return undefined;
  const opened = operations.map((one) =>
    one.doubtfulFailure ? { ...one, outcome: 'unknown' as const } : one,
  );
  if (checkFrom(options, opened, budget).verdict !== 'linearizable') return undefined;
  return `line ${failure.line} is a \`fail\` with the reason \`${failure.reason.slice(0, 40)}\`, but such an operation may still take effect; there is no violation if these have the type \`info\``;
}

/**
 * Returns a hint to use `--any-initial` if the history is linearizable with that flag. The flag
 * cannot help if the violating operations have no valid order from any initial value.
 */
function anyInitialHint(
  { start }: ViolationWindow,
  options: HistoryReadOptions,
  attempt: (options: HistoryReadOptions) => HistoryOutcome,
): string | undefined {
  if (start === 'any' || options.initial !== undefined) return undefined;
  const outcome = attempt({ ...options, anyInitial: true });
  if (outcome.kind === 'unreadable' || outcome.check.verdict !== 'linearizable') return undefined;
  return 'there is no violation if keys had values before the history began, as after an earlier run; to assume that, add --any-initial';
}

/**
 * Suggests `--ignore-nil-reads`, `--initial` or both, but only if the history is linearizable with
 * them.
 */
function nilOrInitialValueHint(
  { culprit, start }: ViolationWindow,
  options: HistoryReadOptions,
  attempt: (options: HistoryReadOptions) => HistoryOutcome,
  reasons: readonly string[] = [],
  words: readonly string[] = [],
): string | undefined {
  const found = valueFound(culprit);
  // Give no hint if the offending operation observed no value, or if its response has the key's
  // version number. A version proves whether the key exists, so none of these flags can help.
  if (found === undefined || culprit.versions !== undefined) return undefined;
  let tried: HistoryReadOptions;
  if (found === null && culprit.call.kind === 'read' && options.ignoreNilReads !== true) {
    tried = { ...options, ignoreNilReads: true };
    reasons = [...reasons, 'a read of nil says nothing, as in Knossos'];
    words = [...words, '--ignore-nil-reads'];
  } else if (found !== null && start === 'nil' && options.initial === undefined) {
    tried = { ...options, initial: found };
    reasons = [...reasons, `every key starts as ${found}`];
    words = [...words, `--initial ${shellQuoted(found)}`];
  } else return undefined;
  const outcome = attempt(tried);
  if (outcome.kind === 'unreadable' || outcome.check.verdict === 'unknown') return undefined;
  const { window } = outcome.check;
  if (window !== undefined) return nilOrInitialValueHint(window, tried, attempt, reasons, words);
  return `there is no violation if ${reasons.join(', and if ')}; to assume that, add ${words.join(' ')}`;
}
