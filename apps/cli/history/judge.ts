// The verdict on one history, and the options under which a violation would be none.

import {
  checkHistory,
  type HistoryCheck,
  type HistoryFile,
  type HistoryReadOptions,
  readHistoryFiles,
  START,
  type Unchecked,
  valueFound,
  type ViolationWindow,
} from '../../../sim/linearizability/index.ts';
import { quoted } from '../../../sim/view/index.ts';
import { type FoundHistory, isOfClient, textOf } from './find.ts';

/** The result for a history. */
export interface Checked {
  readonly kind: 'checked';
  readonly check: HistoryCheck;
  readonly unit: string;
  readonly unchecked: readonly Unchecked[];
  /** As in `check`, except that a history with unchecked parts is never linearizable. */
  readonly verdict: HistoryCheck['verdict'];
  readonly hint?: string | undefined;
}

/** The result, or why the history could not be read. */
export type Outcome =
  Checked | { readonly kind: 'unreadable'; readonly message: string; readonly place: object };

export function judge(history: FoundHistory, options: HistoryReadOptions, budget: number): Outcome {
  const files: HistoryFile[] = [];
  for (const file of history.files) {
    const read = textOf(file);
    if (!read.ok) return { kind: 'unreadable', message: read.problem, place: {} };
    files.push({ name: file.shown, text: read.text });
  }
  const attempt = (tried: HistoryReadOptions): Outcome => checkFiles(files, tried, budget);
  const outcome = attempt(options);
  if (outcome.kind === 'unreadable' || outcome.check.window === undefined) return outcome;
  const isPart = files.length === 1 && outcome.unit === 'events' && isOfClient(history.files[0]);
  const hint = isPart
    ? 'if other clients have files of their own, name the folder that has all of them'
    : hintFor(outcome.check.window, options, attempt);
  return { ...outcome, hint };
}

function checkFiles(
  files: readonly HistoryFile[],
  options: HistoryReadOptions,
  budget: number,
): Outcome {
  const read = readHistoryFiles(files, options);
  if (!read.ok) {
    const { file = files[0].name, line, column } = read;
    const message = `${file}:${line}:${column}: ${read.message}`;
    return { kind: 'unreadable', message, place: { file, line, column } };
  }
  const { operations, unit, unchecked } = read;
  const recorded = operations.filter(({ process }) => process !== START).length;
  const check = { ...checkHistory(operations, budget), operations: recorded };
  const verdict =
    check.verdict === 'linearizable' && unchecked.length > 0 ? 'unknown' : check.verdict;
  return { kind: 'checked', check, unit, unchecked, verdict };
}

/** Names options only if the history is linearizable with them. */
function hintFor(
  { culprit, start }: ViolationWindow,
  options: HistoryReadOptions,
  attempt: (options: HistoryReadOptions) => Outcome,
  reasons: readonly string[] = [],
  words: readonly string[] = [],
): string | undefined {
  const found = valueFound(culprit);
  // A response with a version says for certain whether its key is missing.
  if (found === undefined || culprit.versions !== undefined) return undefined;
  let tried: HistoryReadOptions;
  if (found === null && culprit.call.kind === 'read' && options.ignoreNilReads !== true) {
    tried = { ...options, ignoreNilReads: true };
    reasons = [...reasons, 'a read of nil says nothing, as in Knossos'];
    words = [...words, '--ignore-nil-reads'];
  } else if (found !== null && start === 'nil' && options.initial === undefined) {
    tried = { ...options, initial: found };
    reasons = [...reasons, `every key starts as ${found}`];
    words = [...words, `--initial ${quoted(found)}`];
  } else return undefined;
  const outcome = attempt(tried);
  if (outcome.kind === 'unreadable' || outcome.check.verdict === 'unknown') return undefined;
  const { window } = outcome.check;
  if (window !== undefined) return hintFor(window, tried, attempt, reasons, words);
  return `there is no violation if ${reasons.join(', and if ')}; to assume that, add ${words.join(' ')}`;
}
