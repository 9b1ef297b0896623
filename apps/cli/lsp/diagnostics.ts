// Converts the parse errors and test results of one document into LSP diagnostics and inlay hints.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Lsp from 'vscode-languageserver';
import {
  type Diagnostic,
  type Failure,
  fixesOf,
  type GoldenUpdate,
  type LiveRun,
  type Reference,
  type Span,
  type TestCase,
  type TestResult,
} from '../../../dsl/index.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import {
  lineEndingOf,
  type DiagnosticsAndHints,
  type AnalysisJob,
  splitDocumentLines,
  type DiagnosticWithFixes,
  type QuickFix,
  lspRangeOfSpan,
} from './messages.ts';
import {
  failureDiagnosticText,
  clusterStateHintText,
  type TestRunCounts,
  verdictHintText,
  appendHintLine,
} from './words.ts';

/** LSP's `DiagnosticSeverity` values. The LSP library is not loaded in this thread. */
const LSP_SEVERITY = { error: 1, warning: 2, note: 3 } as const;

/** The results of one test. A test with `for` lines has one run per combination of values. */
interface TestRunResults extends TestRunCounts {
  /**
   * The run that the editor shows: the first failed run, or else the first run that exceeded its
   * step budget, or else the first run.
   */
  shown?: { readonly test: TestCase; readonly run: LiveRun };
}

export class FileDiagnostics {
  /** The document's path, as reports show it. */
  readonly path: string;
  private readonly job: AnalysisJob;
  private readonly lines: readonly string[];
  private mistakes: readonly DiagnosticWithFixes[] = [];
  /** The results of each test, by the test's first line. */
  private readonly entries = new Map<number, TestRunResults>();
  private isClosed = false;

  constructor(job: AnalysisJob) {
    this.job = job;
    this.path = job.path === undefined ? 'untitled.raft' : displayPathOf(job.path, job.folder);
    this.lines = splitDocumentLines(job.text);
  }

  uriOf(file: string): string {
    return file === this.path ? this.job.uri : pathToFileURL(resolve(this.job.folder, file)).href;
  }

  /**
   * Adds a document's parse errors and warnings. An error in an imported file is shown at the `use`
   * line that imports the file. `refusals` has the reason for each file that may not be read.
   */
  addMistakes(
    mistakes: readonly Diagnostic[],
    refusals: readonly (readonly [path: string, reason: string])[],
    references: readonly Reference[],
  ): void {
    const uses = references.filter(({ kind }) => kind === 'use');
    this.mistakes = mistakes.map((mistake): DiagnosticWithFixes => {
      const { file, span, code, message, hint } = mistake;
      const severity = LSP_SEVERITY[mistake.severity];
      if (file !== this.path) {
        const use = uses.find(({ target }) => target.file === file) ?? uses.at(0);
        const text = appendHintLine(`${file}:${span.line}: ${message}`, hint);
        const related = [this.related(file, span, message)];
        return this.mark(use?.span ?? this.spanOfLine(1), severity, code, text, [], related);
      }
      const refused = refusals.find(([path]) => code === 'use-missing' && message.includes(path));
      const text = refused?.[1] ?? appendHintLine(message, hint);
      return this.mark(span, severity, code, text, this.fixes(mistake));
    });
  }

  /** Registers the tests that are about to run. */
  expect(tests: readonly TestCase[]): void {
    for (const { line } of tests) {
      const all = (this.entries.get(line)?.all ?? 0) + 1;
      this.entries.set(line, { all, ran: 0, passed: 0, failed: 0 });
    }
  }

  addRun(test: TestCase, run: LiveRun): void {
    const entry = this.entries.get(test.line);
    if (entry === undefined) return;
    entry.ran += 1;
    if (run.result?.verdict === 'passed') entry.passed += 1;
    if (run.result?.failure !== undefined) entry.failed += 1;
    if (
      entry.shown === undefined ||
      displayPriorityOfRun(run) > displayPriorityOfRun(entry.shown.run)
    )
      entry.shown = { test, run };
  }

  /** Records that no more tests will run. */
  close(): void {
    this.isClosed = true;
  }

  /** Replaces the result of a test's first failed run with one that includes its cause. */
  addCause(test: TestCase, result: TestResult): void {
    const entry = this.entries.get(test.line);
    if (entry?.shown !== undefined) entry.shown = { test, run: { ...entry.shown.run, result } };
  }

  findings(): DiagnosticsAndHints {
    const marks = [...this.mistakes];
    const labels = new Map<number, string>();
    const label = (line: number, text: string): void => {
      const earlier = labels.get(line);
      labels.set(line, earlier === undefined ? text : `${text} · ${earlier}`);
    };
    for (const [line, entry] of this.entries) {
      const { shown } = entry;
      if (shown === undefined) {
        if (this.isClosed) label(line, 'not run, because the other tests take too long');
        continue;
      }
      const { test, run } = shown;
      for (const [at, state] of run.states) label(at, clusterStateHintText(state));
      if (run.isOverBudget) marks.push(this.stopped(run.line));
      if (run.result !== undefined) marks.push(...this.marksOf(test, run.result, run.line));
      const verdict = verdictHintText(entry, run);
      if (verdict !== undefined) label(line, verdict);
    }
    const hints = [...labels]
      .sort(([one], [other]) => one - other)
      .map(([line, text]) => ({
        position: { line: line - 1, character: this.lines[line - 1].length },
        label: text,
        paddingLeft: true,
      }));
    return { marks, hints };
  }

  private stopped(line: number): DiagnosticWithFixes {
    const message = 'the test is too long to run while you type, so it was stopped here';
    const text = appendHintLine(
      message,
      `${commandName()} run ${shellQuoted(`${this.path}:${line}`)} --built-in`,
    );
    return this.mark(this.spanOfLine(line), LSP_SEVERITY.note, 'stopped', text);
  }

  /**
   * Returns the diagnostics for a test's result. A failure in another file is shown at `line` of
   * this file.
   */
  private marksOf(test: TestCase, result: TestResult, line: number): DiagnosticWithFixes[] {
    const { failure, lineNotes = [] } = result;
    if (failure === undefined) {
      return lineNotes
        .filter(({ file }) => file === this.path)
        .map(({ span, kind, statement, message, hint }) =>
          this.mark(
            span,
            LSP_SEVERITY.note,
            kind,
            appendHintLine(`\`${statement}\` ${message}`, hint),
          ),
        );
    }
    const isHere = failure.file === this.path;
    const span = isHere ? failure.span : this.spanOfLine(line);
    const blamed = failure.cause?.lines ?? [];
    const related = [
      ...(isHere ? [] : [this.related(failure.file, failure.span, 'it fails here')]),
      ...blamed.map(({ file, line: at, text }) => {
        const whole = { line: at, column: 1, endLine: at, endColumn: 1 };
        return this.related(file, whole, `the cause: ${text}`);
      }),
    ];
    const text = failureDiagnosticText(failure, test);
    const fixes = isHere ? this.fixesOfFailure(failure, result.golden) : [];
    const causes = blamed
      .filter(({ file, line: at }) => file === this.path && at !== span.line)
      .map(({ line: at }) => {
        const message = `this causes the failure in line ${span.line}`;
        const failing = [this.related(this.path, span, 'the failure')];
        return this.mark(this.spanOfLine(at), LSP_SEVERITY.warning, 'cause', message, [], failing);
      });
    return [this.mark(span, LSP_SEVERITY.error, result.verdict, text, fixes, related), ...causes];
  }

  private fixesOfFailure({ span, cause }: Failure, golden: readonly GoldenUpdate[]): QuickFix[] {
    const updates = golden
      .filter(({ file, from, to }) => file === this.path && from <= span.line && span.line <= to)
      .map(({ from, to, lines }) => ({
        title: 'Accept what `show` prints now',
        edit: this.replacing(from, to, lines),
        isPreferred: false,
      }));
    const later = cause?.later?.line;
    const waits = later === undefined ? [] : this.fixes({ span, fixes: [{ span, text: later }] });
    // Mark no fix as preferred, so that no editor applies one automatically: accepting new `show`
    // output and waiting longer both change what the test requires.
    return [...updates, ...waits.map((fix) => ({ ...fix, isPreferred: false }))];
  }

  private fixes(mistake: Pick<Diagnostic, 'span' | 'hint' | 'fixes'>): QuickFix[] {
    const { line } = mistake.span;
    return fixesOf(mistake, this.lines[line - 1] ?? '').map(
      ({ title, span, text, isExample }, at) => ({
        title,
        edit: {
          range: lspRangeOfSpan(span),
          newText: text.replaceAll('\n', lineEndingOf(this.job.text)),
        },
        isPreferred: at === 0 && !isExample,
      }),
    );
  }

  private replacing(from: number, to: number, lines: readonly string[]): Lsp.TextEdit {
    const span = { line: from, column: 1, endLine: to, endColumn: this.lines[to - 1].length + 1 };
    return { range: lspRangeOfSpan(span), newText: lines.join(lineEndingOf(this.job.text)) };
  }

  private mark(
    span: Span,
    severity: Lsp.DiagnosticSeverity,
    code: string,
    message: string,
    fixes: readonly QuickFix[] = [],
    relatedInformation: Lsp.DiagnosticRelatedInformation[] = [],
  ): DiagnosticWithFixes {
    const range = lspRangeOfSpan(span);
    // An error about a missing word points past the end of its line, so mark the last character.
    const { length } = this.lines[span.line - 1] ?? '';
    if (span.line === span.endLine && range.end.character > length) {
      range.end.character = length;
      range.start.character = Math.max(0, Math.min(range.start.character, length - 1));
    }
    const diagnostic = { range, severity, code, source: 'whitewater', message, relatedInformation };
    return { diagnostic, fixes };
  }

  private related(file: string, span: Span, message: string): Lsp.DiagnosticRelatedInformation {
    return { location: { uri: this.uriOf(file), range: lspRangeOfSpan(span) }, message };
  }

  private spanOfLine(line: number): Span {
    const text = this.lines[line - 1] ?? '';
    const column = text.length - text.trimStart().length + 1;
    return { line, column, endLine: line, endColumn: Math.max(column, text.trimEnd().length + 1) };
  }
}

function displayPriorityOfRun({ result, isOverBudget }: LiveRun): number {
  return result?.failure !== undefined ? 2 : isOverBudget ? 1 : 0;
}
