// `whitewater history`: checks whether histories of clients are linearizable, and shows why one is not.

import {
  checkHistory,
  HISTORY_STEPS_MAX,
  type HistoryCheck,
  readHistory,
  type Unchecked,
  type ViolationWindow,
  windowLines,
  windowSentence,
} from '../linearizability/index.ts';
import { EXIT, type ExitStatus } from '../system/exit.ts';
import { collectFiles, type FoundFile } from '../system/files/collect.ts';
import { readText } from '../system/files/read.ts';
import { breathe, type Host, writeJson } from '../system/host.ts';
import { counted, grouped, type Style, printable } from '../view/index.ts';
import { paintFor } from './paint.ts';

/** Options as they were typed. */
export interface TypedHistoryOptions {
  readonly budget?: number | undefined;
  readonly keyed?: true | undefined;
  readonly json?: true | undefined;
}

/** The result for a file, or why it could not be read. */
type Outcome =
  | {
      readonly kind: 'checked';
      readonly check: HistoryCheck;
      readonly unit: string;
      readonly unchecked: readonly Unchecked[];
      /** As in `check`, except that a history with unchecked parts is never linearizable. */
      readonly verdict: HistoryCheck['verdict'];
    }
  | { readonly kind: 'unreadable'; readonly message: string; readonly place: object };

/** Files by what became of them. */
interface Tally {
  linearizable: number;
  violated: number;
  unknown: number;
  unreadable: number;
}

/** What histories in a folder are called. */
const ENDINGS = ['.edn', '.json', '.jsonl', '.log', '.txt'];

/** Checks files and prints a verdict for each. */
export async function historyCommand(
  paths: readonly string[],
  typed: TypedHistoryOptions,
  host: Host,
): Promise<ExitStatus> {
  const { budget = HISTORY_STEPS_MAX } = typed;
  const files = await collectFiles(paths, host.folder, { endings: ENDINGS });
  const tally: Tally = { linearizable: 0, violated: 0, unknown: 0, unreadable: 0 };
  const style = paintFor(host.out);
  for (const file of files) {
    await breathe();
    if (host.interrupted.aborted) return EXIT.interrupted;
    const outcome = checkFile(file, budget, typed.keyed ?? false);
    tally[outcome.kind === 'checked' ? outcome.verdict : 'unreadable'] += 1;
    if (typed.json) writeObjects(file, outcome, host);
    else writeText(file, outcome, budget, style, host);
  }
  const status = statusOf(tally);
  if (typed.json) writeJson(host.out, { type: 'summary', files: files.length, ...tally, status });
  else host.out.write(`${summaryLine(tally, files.length, style)}\n`);
  return status;
}

function checkFile(file: FoundFile, budget: number, keyed: boolean): Outcome {
  const text = readText(file.path, file.shown);
  if (!text.ok) return unreadable(text.problem);
  const read = readHistory(text.text, { keyed });
  if (!read.ok) {
    const { line, column, message } = read;
    return unreadable(`${file.shown}:${line}:${column}: ${message}`, { line, column });
  }
  const { operations, unit, unchecked } = read;
  const check = checkHistory(operations, budget);
  const verdict =
    check.verdict === 'linearizable' && unchecked.length > 0 ? 'unknown' : check.verdict;
  return { kind: 'checked', check, unit, unchecked, verdict };
}

function unreadable(message: string, place: object = {}): Outcome {
  return { kind: 'unreadable', message, place };
}

/** Bad input first, then a violation; a verdict that is not known is no success either. */
function statusOf({ unreadable, violated, unknown }: Tally): ExitStatus {
  if (unreadable > 0) return EXIT.usage;
  return violated > 0 || unknown > 0 ? EXIT.failed : EXIT.ok;
}

function writeText(
  file: FoundFile,
  outcome: Outcome,
  budget: number,
  style: Style,
  host: Host,
): void {
  if (outcome.kind === 'unreadable') {
    host.out.write(`${style.bad('error:')} ${printable(outcome.message)}\n`);
    return;
  }
  const { check, unit, unchecked } = outcome;
  const { verdict, operations, keys, steps, window } = check;
  const facts = [counted(operations, 'operation'), counted(keys, 'key'), counted(steps, 'step')];
  const [mark, said] = {
    linearizable:
      unchecked.length === 0
        ? [style.good('✓'), 'linearizable']
        : [
            style.remark('?'),
            style.remark('unknown: no violation in the parts that can be checked'),
          ],
    violated: [style.bad('✗'), style.bad('not linearizable')],
    unknown: [
      style.remark('?'),
      style.remark(`unknown: the budget of ${counted(budget, 'step')} ended`),
    ],
  }[verdict];
  host.out.write(
    `${mark} ${printable(file.shown)}: ${said}  ${style.faint(`(${facts.join(', ')})`)}\n`,
  );
  for (const { what, count, line } of unchecked) {
    const where = count === 1 ? `line ${line}` : `line ${line} and ${grouped(count - 1)} more`;
    host.out.write(`    not checked: ${printable(what)} (${where})\n`);
  }
  if (window === undefined) return;
  const lines = [`${windowSentence(window, unit)}.`, '', ...windowLines(window, unit)];
  const shown = lines.map((line) => (line === '' ? '' : `    ${printable(line)}`));
  host.out.write(`\n${shown.join('\n')}\n\n`);
}

function summaryLine(tally: Tally, files: number, style: Style): string {
  const parts = [style.good(`${grouped(tally.linearizable)} linearizable`)];
  if (tally.violated > 0) parts.push(style.bad(`${grouped(tally.violated)} not linearizable`));
  if (tally.unknown > 0) parts.push(style.remark(`${grouped(tally.unknown)} unknown`));
  if (tally.unreadable > 0)
    parts.push(style.bad(`${counted(tally.unreadable, 'file')} with errors`));
  return `${parts.join(', ')}  ${style.faint(`(${counted(files, 'file')})`)}`;
}

function writeObjects(file: FoundFile, outcome: Outcome, host: Host): void {
  if (outcome.kind === 'unreadable') {
    const { message, place } = outcome;
    writeJson(host.out, { type: 'unreadable', file: file.shown, ...place, message });
    return;
  }
  const { window, ...rest } = outcome.check;
  const shown = window === undefined ? {} : { window: windowObject(window, outcome.unit) };
  const { verdict, unchecked } = outcome;
  const skipped = unchecked.length === 0 ? {} : { unchecked };
  writeJson(host.out, {
    type: 'history',
    file: file.shown,
    ...rest,
    verdict,
    ...skipped,
    ...shown,
  });
}

/** The culprit as its position; times that never come are null in JSON. */
function windowObject(window: ViolationWindow, unit: string): object {
  const { culprit, sources: _sources, ...rest } = window;
  const sentence = windowSentence(window, unit);
  return { ...rest, unit, culprit: window.operations.indexOf(culprit), sentence };
}
