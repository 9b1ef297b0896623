// Groups the statements of a file into tests, and expands `for` lines into one test per combination of
// values.

import { EDITION_OF_UNDATED_RUNS } from '../migrations/changed-runs.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { ClusterAction, Definition, Operand, Statement } from '../syntax/ast.ts';
import { DefinitionTable } from './definitions.ts';
import {
  type ReportDiagnostic,
  type Hint,
  insertLineAbove,
  type Span,
} from '../syntax/diagnostics.ts';
import { type EditionName, grouped } from '../../sim/index.ts';
import type { Limits } from '../syntax/limits.ts';
import type { ParsedSource } from './source.ts';
import { clusterSetup, setupProblems } from '../scope/setup.ts';
import { mergeStrictness } from '../results/strictness.ts';
import { operandText } from '../syntax/operands.ts';
import { printStatements } from '../kinds/printer.ts';
import { NOWHERE } from '../syntax/tokens.ts';
import {
  describesNextTest,
  type LineInParagraph,
  mayStandAboveCluster,
  ownersOf,
} from './between-tests.ts';
import { AMBIGUOUS_LINE_CODE } from '../syntax/operand-checker.ts';
import type { Variables, TestTemplate, TestCase, Loop } from '../syntax/test-case.ts';
import { TestHeader, type TestsInProgress } from '../syntax/test-header.ts';

/** A test whose statements are still being read. */
interface OpenTest extends TestTemplate {
  readonly statements: Statement[];
  seed: Operand | null;
  convergence: boolean;
  expectedViolation: TestTemplate['expectedViolation'];
}

/**
 * Groups the statements of a file into tests, and records which definitions each test sees.
 *
 * Header lines collect in `header` until a `cluster of` turns them into the `open` test. That test joins
 * `templates` only when the next one begins or the file ends, so its number is always `templates.length`.
 */
export class TestGrouper implements TestsInProgress {
  readonly templates: TestTemplate[] = [];
  readonly definitions = new DefinitionTable();
  readonly source: ParsedSource;
  readonly accept: ReportDiagnostic;
  header = new TestHeader();
  edition: EditionName | undefined;
  private readonly defaultEdition: EditionName | undefined;
  private open: OpenTest | null = null;
  /** False while `header` may have lines that `settleHeader` has not handled. */
  private isSettled = true;
  private hasReportedNoCluster = false;

  constructor(source: ParsedSource, accept: ReportDiagnostic, defaultEdition?: EditionName) {
    this.defaultEdition = defaultEdition;
    this.source = source;
    this.accept = accept;
  }

  run(): void {
    const { statements } = this.source;
    const clusters = nextClusterSpans(statements);
    const owners = ownersOf(linesInParagraphs(this.source));
    for (const [offset, statement] of statements.entries()) {
      const { action, span } = statement;
      const kind = statementKinds.get(action.kind);
      const owner = owners.get(offset);
      if (owner === 'unclear' || owner === 'stray') this.reportBetweenTests(statement, owner);
      else if (kind?.isSetting === true && owner === 'below') this.header.settings.push(statement);
      else if (kind?.describe === undefined) {
        const isInHeader = this.open === null || this.header.lines.has('test');
        const cluster = clusters[offset];
        if (isInHeader && cluster !== undefined) this.addAboveCluster(statement, cluster);
        else this.addStatement(statement);
      } else {
        kind.describe(action, this, span);
        this.isSettled = false;
        if (owner === 'above') this.settleHeader(statement);
      }
    }
    this.settleHeader(null);
    this.closeTest();
  }

  isFirst(word: string, span: Span): boolean {
    const earlier = this.header.lines.get(word);
    if (earlier === undefined) this.header.lines.set(word, span);
    else {
      const message = `this test already has a \`${word}\` in line ${earlier.line}`;
      this.accept('duplicate', span, message, 'delete one of them');
    }
    return earlier === undefined;
  }

  begin(cluster: ClusterAction, span: Span): void {
    this.closeTest();
    const { name, seed, loops, convergence, expectedViolation, needs, lines } = this.header;
    const writtenIn = this.edition ?? (lines.has('plan') ? EDITION_OF_UNDATED_RUNS : undefined);
    this.open = {
      number: this.templates.length,
      name,
      line: lines.get('test')?.line ?? span.line,
      seed,
      edition: writtenIn ?? this.defaultEdition,
      writtenIn,
      loops,
      cluster,
      clusterSpan: span,
      statements: this.header.settings,
      convergence,
      plan: lines.has('plan'),
      expectedViolation,
      needs,
      source: this.header.source,
      ...mergeStrictness(this.header),
    };
    this.takeDefinitions(this.open.number);
    this.header = new TestHeader();
  }

  private closeTest(): void {
    if (this.open !== null) this.templates.push(this.open);
    this.open = null;
  }

  private reportBetweenTests(statement: Statement, owner: 'unclear' | 'stray'): void {
    const { span } = statement;
    const [line] = printStatements([statement]);
    if (owner === 'stray') {
      const message = `\`${line}\` belongs above a \`cluster of\`, but ends the test above it`;
      return this.accept(
        'lost-header',
        span,
        message,
        'move it above the `cluster of` line of its test',
      );
    }
    const text =
      'for the test above, put an empty line only below it; for the next test, put one only above it';
    const message = `\`${line}\` can end the test above it, or begin the next one`;
    const hasGap = startsParagraph(
      sourceLinesOf(this.source),
      span.line - (this.source.linesAbove ?? 0),
    );
    const replacements = hasGap ? [] : [`${line}\n`, `\n${line}`];
    this.accept(AMBIGUOUS_LINE_CODE, span, message, { text, replacements });
  }

  /** Handles a statement above its test's `cluster of`. Settings are kept, and anything else is an error. */
  private addAboveCluster(statement: Statement, { line }: Span): void {
    if (statementKinds.get(statement.action.kind)?.isSetting === true)
      this.header.settings.push(statement);
    else if (!this.hasReportedNoCluster) {
      this.hasReportedNoCluster = true;
      const message = `this line needs a cluster, but \`cluster of\` comes only in line ${line}`;
      this.accept('no-cluster', statement.span, message, `move it below line ${line}`);
    }
  }

  private addStatement(statement: Statement): void {
    if (!this.isSettled) this.settleHeader(statement);
    if (this.open !== null) {
      this.open.statements.push(statement);
    } else if (!this.hasReportedNoCluster) {
      this.hasReportedNoCluster = true;
      const message = 'a test starts with `cluster of`, and there is none above this line';
      this.accept('no-cluster', statement.span, message, {
        text: 'put `cluster of 3` above it',
        ...insertLineAbove(statement.span, 'cluster of 3'),
      });
    }
  }

  /**
   * Handles header lines that no `cluster of` follows. Some, such as `no convergence`, apply to the open
   * test, and the others are errors. `next` is the statement below them, or null at the end of the file.
   */
  private settleHeader(next: Statement | null): void {
    const { lines, loops, convergence, expectedViolation } = this.header;
    const problem = next === null ? 'none follows' : 'this is inside a test';
    const reportMisplaced = (word: string, span: Span): void => {
      const message = `\`${word}\` belongs above a \`cluster of\`, but ${problem}`;
      if (word !== 'test' || next === null) {
        const hint = 'move it above the `cluster of` line of its test';
        return this.accept('lost-header', span, message, hint);
      }
      const cluster = this.open === null ? 'cluster of 3' : clusterText(this.open.cluster);
      const hint = { text: `put \`${cluster}\` below it`, ...insertLineAbove(next.span, cluster) };
      this.accept('lost-header', span, message, hint);
      this.hasReportedNoCluster = true;
    };
    // A file that only has definitions may name its edition, too.
    if (this.open === null) lines.delete('edition');
    if (next !== null && this.takesSeed(next)) lines.delete('seed');
    for (const [word, span] of lines) reportMisplaced(word, span);
    for (const { span } of loops) reportMisplaced('for', span);
    if (this.open !== null) {
      this.open.convergence &&= convergence;
      this.open.expectedViolation = expectedViolation ?? this.open.expectedViolation;
    } else if (expectedViolation !== null) {
      reportMisplaced('expect violation', expectedViolation.span);
    }
    this.takeDefinitions(this.templates.length + (this.open === null || next !== null ? 0 : 1));
    this.header = new TestHeader();
    this.isSettled = true;
  }

  /**
   * Applies a `seed` directly below `cluster of` to that test, and returns whether it did. In the REPL, that
   * is too late if the cluster has already started.
   */
  private takesSeed(next: Statement): boolean {
    const { open, header, source } = this;
    if (open?.seed !== null || open.statements.length > 0 || header.name !== null) return false;
    const above = source.linesAbove ?? 0;
    if (open.clusterSpan.line <= above && next.span.line > above) return false;
    open.seed = header.seed;
    return true;
  }

  /**
   * Makes the header's definitions visible from test number `from` on. A redefinition in the middle of a test
   * only applies from the next test on, so that a name has one meaning throughout a test.
   */
  private takeDefinitions(from: number): void {
    for (const definition of this.header.definitions) {
      const isTaken =
        this.open !== null && this.definitions.find(definition.name.text, from) !== undefined;
      const isInside = this.open?.number === from && this.open.statements.length > 0;
      this.definitions.add(definition, isTaken && isInside ? from + 1 : from);
    }
  }
}

function linesInParagraphs(source: ParsedSource): readonly LineInParagraph[] {
  const { statements, linesAbove = 0 } = source;
  // The text of a refused file may be of any size.
  if (statements.length === 0) return [];
  const lines = sourceLinesOf(source);
  let hasOpened = false;
  return statements.map(({ action: { kind }, span: { line } }) => {
    const isOfWholeText = linesAbove === 0 || line > linesAbove + 1;
    if (isOfWholeText) return { kind, startsParagraph: startsParagraph(lines, line - linesAbove) };
    // The REPL keeps no empty lines. There, a test lasts until a line is typed that can only begin one.
    const opens = describesNextTest(kind);
    const isFirst = opens && !hasOpened;
    hasOpened = kind !== 'cluster' && (opens || (hasOpened && mayStandAboveCluster(kind)));
    return { kind, startsParagraph: isFirst };
  });
}

function sourceLinesOf({ text }: ParsedSource): readonly string[] {
  return text.split(/\r\n|\n|\r/);
}

function startsParagraph(lines: readonly string[], line: number): boolean {
  let at = line - 2;
  while (at >= 0 && /^\s*(?:#|\/\/)/.test(lines[at])) at -= 1;
  return lines[at]?.trim() === '';
}

/** For each statement, the next `cluster of`, unless a `test` line comes first. */
function nextClusterSpans(statements: readonly Statement[]): readonly (Span | undefined)[] {
  let next: Span | undefined;
  const reversed = statements.toReversed().map(({ action, span }) => {
    if (action.kind === 'cluster') next = span;
    else if (action.kind === 'test') next = undefined;
    return next;
  });
  return reversed.reverse();
}

/** One test per combination of `for` values, in the order of the values. */
export function expandTests(
  source: ParsedSource,
  grouper: TestGrouper,
  sources: ReadonlyMap<string, string>,
  limits: Limits,
  accept: ReportDiagnostic,
): TestCase[] {
  const tests: TestCase[] = [];
  const firstLines = new Map<string, number>();
  for (const template of grouper.templates) {
    const { number, loops, ...shared } = template;
    const combinations = loops.reduce((product, loop) => product * loop.values.length, 1);
    if (combinations > limits.combinations || tests.length + combinations > limits.tests) {
      reportTooManyTests(template, combinations, limits, accept);
      continue;
    }
    const base = shared.name ?? `test at line ${shared.line}`;
    const define = (called: string): Definition | undefined =>
      grouper.definitions.find(called, number);
    const all = [...combinationsOf(loops)];
    const varied = all.length > 1 && { combinations: all };
    for (const variables of all) {
      for (const problem of setupProblems(clusterSetup({ cluster: shared.cluster, variables }))) {
        accept(
          'settings',
          shared.clusterSpan,
          problem,
          conflictingOptionsHint(shared.cluster, variables),
        );
      }
      const values = [...variables].map(([key, value]) => `${key}=${operandText(value)}`);
      const name = values.length === 0 ? base : `${base} [${values.join(', ')}]`;
      const file = source.path;
      const index = tests.length;
      const firstLine = firstLines.get(name.normalize()) ?? shared.line;
      firstLines.set(name.normalize(), firstLine);
      const namesake = firstLine !== shared.line && { namesakeLine: firstLine };
      tests.push({
        ...shared,
        ...namesake,
        ...varied,
        file,
        name,
        index,
        variables,
        define,
        sources,
        limits,
      });
    }
  }
  return tests;
}

/**
 * A hint for conflicting options: up to two versions of the `cluster of` line that are valid without one
 * option.
 */
function conflictingOptionsHint(cluster: ClusterAction, variables: Variables): Hint | undefined {
  const changed = cluster.options
    .map((_, at) => ({ ...cluster, options: cluster.options.toSpliced(at, 1) }))
    .filter((one) => setupProblems(clusterSetup({ cluster: one, variables })).length === 0)
    .map(clusterText);
  const replacements = changed.toReversed().slice(0, 2);
  const [first, second] = replacements;
  if (first === undefined) return undefined;
  const text =
    second === undefined
      ? `change the setting, or do without it: \`${first}\``
      : `write \`${first}\`, or keep the other setting: \`${second}\``;
  return { text, replacements };
}

function clusterText(action: ClusterAction): string {
  return printStatements([{ action, span: NOWHERE }]).join('');
}

function reportTooManyTests(
  template: TestTemplate,
  combinations: number,
  limits: Limits,
  accept: ReportDiagnostic,
): void {
  const span = template.loops[0]?.span ?? template.clusterSpan;
  const many = combinations > limits.combinations;
  const message = many
    ? `these \`for\` lines make ${grouped(combinations)} tests; at most ${grouped(limits.combinations)} are allowed`
    : `this file makes more than ${grouped(limits.tests)} tests`;
  accept('too-many-tests', span, message, 'use fewer values, or several files');
}

function* combinationsOf(loops: readonly Loop[]): Generator<Variables> {
  const total = loops.reduce((product, loop) => product * loop.values.length, 1);
  for (let number = 0; number < total; number += 1) {
    const variables = new Map<string, Operand>();
    let rest = number;
    // The last `for` line changes fastest, as nested loops would.
    for (const loop of loops.toReversed()) {
      const value = loop.values[rest % loop.values.length];
      rest = Math.floor(rest / loop.values.length);
      if (value !== undefined) variables.set(loop.variable, value);
    }
    yield new Map([...variables].reverse());
  }
}
