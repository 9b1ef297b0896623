// Statements to tests: headers, `cluster of`, and the combinations of `for` values.

import { kinds } from '../statements/kinds.ts';
import type { ClusterAction, Definition, Name, Operand, Statement } from './ast.ts';
import { DefinitionTable } from './definitions.ts';
import { type Accept, type Diagnostic, type Hint, lineAbove, type Span } from './diagnostics.ts';
import {
  type EditionName,
  type EvidenceKind,
  type FindingPattern,
  grouped,
  type Stage,
  type Strictness,
} from '../../sim/index.ts';
import type { Limits } from './limits.ts';
import type { Source } from './source.ts';
import { clusterSetup, setupProblems } from '../run/setup.ts';
import { joinedStrictness } from '../run/results/strictness.ts';
import { operandText } from './operands.ts';
import { printStatements } from './printer.ts';
import { NOWHERE } from './tokens.ts';

/** Values of variables by name, without the `$`. */
export type Variables = ReadonlyMap<string, Operand>;

/** A test before its `for` lines are expanded: what is between a `cluster of` and the next header. */
export interface TestTemplate extends Strictness {
  /** Its place among the tests of the file before any is expanded, from 0. */
  readonly number: number;
  /** Its `test` line; null when it has none. */
  readonly name: string | null;
  /** Line of its `test` line, or else of its `cluster of`. */
  readonly line: number;
  /** The value of its `seed` line; null when it has none. */
  readonly seed: Operand | null;
  /** The last `edition` line above it, if there is one. */
  readonly edition?: EditionName | undefined;
  readonly loops: readonly Loop[];
  readonly cluster: ClusterAction;
  readonly clusterSpan: Span;
  /** What follows `cluster of`. */
  readonly statements: readonly Statement[];
  readonly convergence: boolean;
  /** Whether it was recorded, so that an action is skipped when no node matches. */
  readonly plan: boolean;
  /** The property of `expect violation of`, as written. */
  readonly expectedViolation: { readonly name: string; readonly span: Span } | null;
  /** What its `needs` lines ask of the implementation. */
  readonly needs: readonly Name[];
  /** The text of its `source` line. */
  readonly source?: string | undefined;
}

/** One test: a template with one combination of `for` values. */
export interface TestCase extends Omit<TestTemplate, 'number' | 'loops'> {
  readonly file: string;
  /** Its name, or `test at line N`, followed by its `for` values in brackets. */
  readonly name: string;
  /** Its place among the tests of the file, from 0. */
  readonly index: number;
  readonly variables: Variables;
  /** What a called name means in this test. */
  readonly define: (name: string) => Definition | undefined;
  /** The text of this file and of all it uses, by path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly limits: Limits;
  /** The warnings about its lines with several meanings, if it has any. A strict run fails on them. */
  readonly ambiguities?: readonly Diagnostic[] | undefined;
  /** @internal Whether it is a saved failure, whose `stage` line is missing only if it was found without a stage. */
  readonly isSaved?: true;
  /** @internal The line of an earlier test of this file that has the same name. */
  readonly namesakeLine?: number;
  /** Present if it runs as a test of the suite. `knownLines` are its failed lines in a list of known findings. */
  readonly suite?: { readonly knownLines: readonly FindingPattern[] } | undefined;
}

/** A `for` line. */
export interface Loop {
  readonly variable: string;
  readonly values: readonly Operand[];
  readonly span: Span;
}

/** What the lines above a `cluster of` say about its test. */
class Header {
  name: string | null = null;
  source: string | undefined;
  seed: Operand | null = null;
  readonly loops: Loop[] = [];
  convergence = true;
  expectedViolation: TestTemplate['expectedViolation'] = null;
  readonly needs: Name[] = [];
  failOn: EvidenceKind | undefined;
  readonly waive: string[] = [];
  stage: Stage | undefined;
  /** Statements such as `no host help`, with which the test begins. */
  readonly settings: Statement[] = [];
  /** The places of `test`, `seed` and `plan`, which say nothing inside a test. */
  readonly lines = new Map<string, Span>();
  /** What is defined here or comes from other files, in order. */
  readonly definitions: Definition[] = [];
  /** Names defined here, to refuse a second definition. */
  readonly defined = new Set<string>();
}

/** A test whose statements are still being read. */
interface OpenTest extends TestTemplate {
  readonly statements: Statement[];
  seed: Operand | null;
  convergence: boolean;
  expectedViolation: TestTemplate['expectedViolation'];
}

/** Groups the statements of a file into tests, and finds the definitions that each of them sees. */
export class TestGrouper {
  readonly templates: TestTemplate[] = [];
  readonly definitions = new DefinitionTable();
  readonly source: Source;
  readonly accept: Accept;
  header = new Header();
  edition: EditionName | undefined;
  private open: OpenTest | null = null;
  /** Whether no header line has come since the last statement. */
  private isSettled = true;
  private complained = false;

  constructor(source: Source, accept: Accept) {
    this.source = source;
    this.accept = accept;
  }

  run(): void {
    const { statements } = this.source;
    const clusters = clustersBelow(statements);
    for (const [offset, statement] of statements.entries()) {
      const { action, span } = statement;
      const kind = kinds.get(action.kind);
      if (kind?.describe === undefined) {
        const isInHeader = this.open === null || this.header.lines.has('test');
        const cluster = clusters[offset];
        if (isInHeader && cluster !== undefined) this.addEarly(statement, cluster);
        else this.addStatement(statement);
      } else {
        kind.describe(action, this, span);
        this.isSettled = false;
      }
    }
    this.settleHeader(null);
    this.closeTest();
  }

  /** Notes a header line. Refuses it and returns false if the test has such a line already. */
  isFirst(word: string, span: Span): boolean {
    const earlier = this.header.lines.get(word);
    if (earlier === undefined) this.header.lines.set(word, span);
    else {
      const message = `this test already has a \`${word}\` in line ${earlier.line}`;
      this.accept('duplicate', span, message, 'delete one of them');
    }
    return earlier === undefined;
  }

  /** Begins a test with what the lines above say about it. */
  begin(cluster: ClusterAction, span: Span): void {
    this.closeTest();
    const { name, seed, loops, convergence, expectedViolation, needs, lines } = this.header;
    this.open = {
      number: this.templates.length,
      name,
      line: lines.get('test')?.line ?? span.line,
      seed,
      edition: this.edition,
      loops,
      cluster,
      clusterSpan: span,
      statements: this.header.settings,
      convergence,
      plan: lines.has('plan'),
      expectedViolation,
      needs,
      source: this.header.source,
      ...joinedStrictness(this.header),
    };
    this.takeDefinitions(this.open.number);
    this.header = new Header();
  }

  private closeTest(): void {
    if (this.open !== null) this.templates.push(this.open);
    this.open = null;
  }

  /** Takes a statement that stands above the `cluster of` of its test. */
  private addEarly(statement: Statement, { line }: Span): void {
    if (kinds.get(statement.action.kind)?.isSetting === true) this.header.settings.push(statement);
    else if (!this.complained) {
      this.complained = true;
      const message = `this line needs a cluster, but \`cluster of\` comes only in line ${line}`;
      this.accept('no-cluster', statement.span, message, `move it below line ${line}`);
    }
  }

  private addStatement(statement: Statement): void {
    if (!this.isSettled) this.settleHeader(statement);
    if (this.open !== null) {
      this.open.statements.push(statement);
    } else if (!this.complained) {
      this.complained = true;
      const message = 'a test starts with `cluster of`, and there is none above this line';
      this.accept('no-cluster', statement.span, message, {
        text: 'put `cluster of 3` above it',
        ...lineAbove(statement.span, 'cluster of 3'),
      });
    }
  }

  /** Header lines that no `cluster of` followed: some are allowed inside a test, the others are lost. */
  private settleHeader(next: Statement | null): void {
    const { lines, loops, convergence, expectedViolation } = this.header;
    const problem = next === null ? 'none follows' : 'this is inside a test';
    const lost = (word: string, span: Span): void => {
      const message = `\`${word}\` belongs above a \`cluster of\`, but ${problem}`;
      if (word !== 'test' || next === null) {
        const hint = 'move it above the `cluster of` line of its test';
        return this.accept('lost-header', span, message, hint);
      }
      const cluster = this.open === null ? 'cluster of 3' : clusterText(this.open.cluster);
      const hint = { text: `put \`${cluster}\` below it`, ...lineAbove(next.span, cluster) };
      this.accept('lost-header', span, message, hint);
      this.complained = true;
    };
    // A file that only has definitions may name its edition, too.
    if (this.open === null) lines.delete('edition');
    if (next !== null && this.takesSeed(next)) lines.delete('seed');
    for (const [word, span] of lines) lost(word, span);
    for (const { span } of loops) lost('for', span);
    if (this.open !== null) {
      this.open.convergence &&= convergence;
      this.open.expectedViolation = expectedViolation ?? this.open.expectedViolation;
    } else if (expectedViolation !== null) {
      lost('expect violation', expectedViolation.span);
    }
    this.takeDefinitions(this.templates.length + (this.open === null || next !== null ? 0 : 1));
    this.header = new Header();
    this.isSettled = true;
  }

  /** A `seed` that is the first line inside a test can only be meant for it, unless the test is running already. */
  private takesSeed(next: Statement): boolean {
    const { open, header, source } = this;
    if (open?.seed !== null || open.statements.length > 0 || header.name !== null) return false;
    const above = source.linesAbove ?? 0;
    if (open.clusterSpan.line <= above && next.span.line > above) return false;
    open.seed = header.seed;
    return true;
  }

  /**
   * Makes what the header defines known from test number `from` on. A definition in the middle of a test is known in
   * it, unless it has the name already: there a name means one thing only.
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

/** For each statement, the next `cluster of`, unless a `test` line comes first. */
function clustersBelow(statements: readonly Statement[]): readonly (Span | undefined)[] {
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
  source: Source,
  grouper: TestGrouper,
  sources: ReadonlyMap<string, string>,
  limits: Limits,
  accept: Accept,
): TestCase[] {
  const tests: TestCase[] = [];
  const firstLines = new Map<string, number>();
  for (const template of grouper.templates) {
    const { number, loops, ...shared } = template;
    const combinations = loops.reduce((product, loop) => product * loop.values.length, 1);
    if (combinations > limits.combinations || tests.length + combinations > limits.tests) {
      refuseCombinations(template, combinations, limits, accept);
      continue;
    }
    const base = shared.name ?? `test at line ${shared.line}`;
    const define = (called: string): Definition | undefined =>
      grouper.definitions.find(called, number);
    for (const variables of combinationsOf(loops)) {
      for (const problem of setupProblems(clusterSetup({ cluster: shared.cluster, variables }))) {
        accept('settings', shared.clusterSpan, problem, hintOfSettings(shared.cluster, variables));
      }
      const values = [...variables].map(([key, value]) => `${key}=${operandText(value)}`);
      const name = values.length === 0 ? base : `${base} [${values.join(', ')}]`;
      const file = source.path;
      const index = tests.length;
      const firstLine = firstLines.get(name.normalize()) ?? shared.line;
      firstLines.set(name.normalize(), firstLine);
      const namesake = firstLine !== shared.line && { namesakeLine: firstLine };
      tests.push({ ...shared, ...namesake, file, name, index, variables, define, sources, limits });
    }
  }
  return tests;
}

/** The `cluster of` line without one or the other of the options that contradict each other. */
function hintOfSettings(cluster: ClusterAction, variables: Variables): Hint | undefined {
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

function refuseCombinations(
  template: TestTemplate,
  combinations: number,
  limits: Limits,
  accept: Accept,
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
    for (const loop of [...loops].reverse()) {
      const value = loop.values[rest % loop.values.length];
      rest = Math.floor(rest / loop.values.length);
      if (value !== undefined) variables.set(loop.variable, value);
    }
    yield new Map([...variables].reverse());
  }
}
