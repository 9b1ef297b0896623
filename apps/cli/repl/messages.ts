// What the prompt prints about mistakes and failures.

import type { Diagnostic, SessionEvent, TestResult } from '../../../dsl/index.ts';
import { counted, printable, ruleNotes, wrapped } from '../../../sim/view/index.ts';
import { renderFailure, reportLook } from '../report/failure.ts';
import type { PromptTools } from './prompt.ts';
import type { PromptWord } from './words-of-prompt.ts';

type Failed = Extract<SessionEvent, { readonly kind: 'failed' }>;

/** The report of a failed statement, and how the prompt continues. */
export function failedLines(
  { result, standsIn, left }: Failed,
  tools: PromptTools,
  columns: number,
): string[] {
  const next = nextSentence(result, standsIn);
  const rest = left === 0 ? '' : `; ${counted(left, 'later statement')} skipped`;
  return [
    ...reportLines(result, tools, columns),
    ...(next === ''
      ? []
      : wrapped(`${next}${rest}`, columns).map((line) => tools.style.remark(line))),
  ];
}

/** The result of a test that was finished on a copy. */
export function verdictLines(result: TestResult, tools: PromptTools, columns: number): string[] {
  const { style } = tools;
  const { verdict, ticks, hash, failure } = result;
  const mark = failure === undefined ? style.good('✓') : style.bad('✗');
  const line = `${mark} ${verdict} at tick ${ticks}, hash ${hash}`;
  return [line, ...reportLines(result, tools, columns)];
}

/** The failure and the notes of a result. */
function reportLines(result: TestResult, tools: PromptTools, columns: number): string[] {
  const { style, host } = tools;
  const notes = [
    ...result.notes.map((note) => `note: ${note}`),
    ...ruleNotes(result, tools.session.settings.raft?.about.waivers),
  ].flatMap((note) => wrapped(printable(note), columns));
  const look = reportLook(host.out, style);
  const lines = renderFailure({ result, replay: null }, look);
  return [...lines, ...notes.map((line) => style.remark(line))];
}

function nextSentence(result: TestResult, standsIn: string | null): string {
  if (standsIn === null) {
    return 'the test has ended: look around with `show`, go back with `undo`, or begin another one';
  }
  if (result.failure?.difference !== undefined) return 'the test continues';
  if (standsIn.startsWith('#')) return 'the test continues without this statement';
  const lines = standsIn.replaceAll(/ {2}#.*/g, '').split('\n');
  return `the test continues as after ${lines.map((line) => `\`${line}\``).join(' and ')}`;
}

/** A mistake, with a hint that helps at a prompt. */
export function atPrompt(diagnostic: Diagnostic): Diagnostic {
  const { code, hint } = diagnostic;
  if (code === 'no-cluster') return { ...diagnostic, hint: 'type `cluster of 3` first' };
  if (hint?.includes('docs/') !== true) return diagnostic;
  return { ...diagnostic, hint: 'type `help` for a list of commands' };
}

/** The mistake of typing a word of the prompt into a block, which takes only statements. */
export function inBlock(diagnostic: Diagnostic, word: PromptWord): Diagnostic {
  const message = `\`${word}\` cannot be part of a block`;
  const hint = 'type `end` to finish the block, or press Ctrl-C to discard it';
  return diagnostic.code === 'unknown-command' ? { ...diagnostic, message, hint } : diagnostic;
}
