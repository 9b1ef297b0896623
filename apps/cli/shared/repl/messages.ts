// The REPL's messages about invalid lines and failures.

import type { Diagnostic, SessionEvent, TestResult } from '../../../../dsl/index.ts';
import { counted, printable, ruleNotes, wrapped } from '../../../../sim/view/index.ts';
import { renderFailure, reportLayoutFor } from '../report/failure.ts';
import type { ReplContext } from './prompt.ts';
import type { ReplCommandName } from './words-of-prompt.ts';

type FailedStatementEvent = Extract<SessionEvent, { readonly kind: 'failed' }>;

/** The report of a failed statement, and a sentence on how the session continues. */
export function failedStatementReport(
  { result, standsIn, left }: FailedStatementEvent,
  tools: ReplContext,
  columns: number,
): string[] {
  const next = howToContinueSentence(result, standsIn);
  const rest = left === 0 ? '' : `; ${counted(left, 'later statement')} skipped`;
  return [
    ...failureAndNoteLines(result, tools, columns),
    ...(next === ''
      ? []
      : wrapped(`${next}${rest}`, columns).map((line) => tools.style.remark(line))),
  ];
}

/** The output of the REPL command `verdict`, which runs a copy of the test to its end. */
export function verdictLines(result: TestResult, tools: ReplContext, columns: number): string[] {
  const { style } = tools;
  const { verdict, ticks, hash, failure } = result;
  const mark = failure === undefined ? style.good('✓') : style.bad('✗');
  const line = `${mark} ${verdict} at tick ${ticks}, hash ${hash}`;
  return [line, ...failureAndNoteLines(result, tools, columns)];
}

/** Formats a test result's failure report, followed by its notes. */
function failureAndNoteLines(result: TestResult, tools: ReplContext, columns: number): string[] {
  const { style, host } = tools;
  const notes = [
    ...result.notes.map((note) => `note: ${note}`),
    ...ruleNotes(result, tools.session.settings.raft?.about.waivers),
  ].flatMap((note) => wrapped(printable(note), columns));
  const look = reportLayoutFor(host.out, style);
  const lines = renderFailure({ result, replay: null }, look);
  return [...lines, ...notes.map((line) => style.remark(line))];
}

function howToContinueSentence(result: TestResult, standsIn: string | null): string {
  if (standsIn === null) {
    return 'the test has ended: look around with `show`, go back with `undo`, or begin another one';
  }
  if (result.failure?.difference !== undefined) return 'the test continues';
  if (standsIn.startsWith('#')) return 'the test continues without this statement';
  const lines = standsIn.replaceAll(/ {2}#.*/g, '').split('\n');
  return `the test continues as after ${lines.map((line) => `\`${line}\``).join(' and ')}`;
}

/** Replaces a diagnostic's hint with one that suits the REPL. */
export function withReplHint(diagnostic: Diagnostic): Diagnostic {
  const { code, hint } = diagnostic;
  if (code === 'no-cluster') return { ...diagnostic, hint: 'type `cluster of 3` first' };
  if (hint?.includes('docs/') !== true) return diagnostic;
  return { ...diagnostic, hint: 'type `help` for a list of commands' };
}

/** Rewords the diagnostic for a REPL command that was typed inside a block of statements. */
export function rewordForCommandInBlock(diagnostic: Diagnostic, word: ReplCommandName): Diagnostic {
  const message = `\`${word}\` cannot be part of a block`;
  const hint = 'type `end` to finish the block, or press Ctrl-C to discard it';
  return diagnostic.code === 'unknown-command' ? { ...diagnostic, message, hint } : diagnostic;
}
