// Static validation of a test. A definition is validated with every argument that the test passes to it.

import {
  CAPABILITIES,
  ADAPTER_REPORTS,
  findProperty,
  PROPERTIES,
  grouped,
} from '../../sim/index.ts';
import { predicatesOf, type Predicate } from '../conditions/condition.ts';
import { conditionsOf } from '../conditions/watch-end.ts';
import { isMarkedPath } from '../conditions/readings.ts';
import type { Action, Definition, Operand, Statement } from '../syntax/ast.ts';
import { statementKinds } from '../kinds/kinds.ts';
import { isReserved } from '../migrations/scenarios.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { type PossibleVariableValues, OperandChecker } from '../syntax/operand-checker.ts';
import { checkStatement } from '../kinds/check-statement.ts';
import type { Ambiguity } from './line-reader.ts';
import type { PrecedingSource } from './source.ts';
import {
  addSentWords,
  warnOfUnsentCommands,
  withWordsOfPieces,
  type WordLookup,
} from './warnings.ts';
import { eachStatement, reachableStatements } from '../syntax/each-statement.ts';
import type { DefinitionTable } from './definitions.ts';
import {
  type ReportDiagnostic,
  type DiagnosticSink,
  type Hint,
  type Span,
  spellingHint,
} from '../syntax/diagnostics.ts';
import type { Limits } from '../syntax/limits.ts';
import { operandText } from '../syntax/operands.ts';
import type { TestTemplate } from '../syntax/test-case.ts';

/** The most distinct values of one parameter that are validated before the run. */
const VALIDATED_VALUES_MAX = 64;

/** A definition that the test calls, with the distinct values that each parameter gets. */
interface CalledDefinition {
  readonly definition: Definition;
  readonly parameters: Map<string, Map<string, Operand>>;
}

/** Checks one test, all combinations of its `for` values at once. */
export class TestValidator {
  private readonly template: TestTemplate;
  private readonly file: string;
  private readonly definitions: DefinitionTable;
  private readonly limits: Limits;
  private readonly sink: DiagnosticSink;
  private readonly reached = new Map<Definition, CalledDefinition>();
  /** The file in which each argument or `for` value is written, so that its errors are reported there. */
  private readonly files = new Map<Span, string>();
  private readonly above: PrecedingSource | undefined;
  private readonly ambiguities: Ambiguity[] = [];
  private nodes = 0;

  constructor(
    template: TestTemplate,
    file: string,
    definitions: DefinitionTable,
    limits: Limits,
    sink: DiagnosticSink,
    above?: PrecedingSource,
  ) {
    this.above = above;
    this.template = template;
    this.file = file;
    this.definitions = definitions;
    this.limits = limits;
    this.sink = sink;
  }

  /** Reports the test's errors. Returns its ambiguous lines, and the definitions that it calls. */
  run(): { ambiguities: readonly Ambiguity[]; called: readonly Definition[] } {
    const { template, file, sink, limits } = this;
    const accept = sink.errorsIn(file);
    const variables = this.loopCandidates(accept);
    const head = new OperandChecker(accept, limits, 0, variables);
    checkStatement({ span: template.clusterSpan, action: template.cluster }, head);
    const learners = template.cluster.options.flatMap((option) =>
      option.kind === 'learners' ? [smallest(head.valuesOf(option.count))] : [],
    );
    const voters = smallest(head.valuesOf(template.cluster.size));
    const size = voters + (learners[0] ?? 0);
    if (voters <= limits.nodes && size > limits.nodes) {
      const message = `a cluster has at most ${grouped(limits.nodes)} nodes, learners included, and this one has ${grouped(size)}`;
      accept('out-of-range', template.clusterSpan, message);
    }
    // A recorded run may name any node, because it skips statements that match none.
    this.nodes = template.plan ? limits.nodes : this.nodeCountOf(size, variables);
    if (template.seed !== null) checkSeed(template.seed, head);
    this.checkExpectedViolation(accept);
    for (const need of template.needs.filter(({ kind }) => kind === 'capability'))
      head.oneOf(need, [...Object.keys(CAPABILITIES), ...ADAPTER_REPORTS], 'capability');
    const check = new OperandChecker(accept, limits, this.nodes, variables, this.warningsIn(file));
    this.walk(template.statements, file, check, []);
    for (const { definition, parameters } of this.reached.values()) {
      const inside = new OperandChecker(
        (code, span, message, hint) => {
          sink.errorsIn(this.files.get(span) ?? definition.file)(code, span, message, hint);
        },
        limits,
        this.nodes,
        valuesByParameter(parameters),
        (code, span, message, hint) =>
          this.warningsIn(definition.file)(code, span, message, withoutLet(hint)),
      );
      eachStatement(definition.body, (statement) => checkStatement(statement, inside));
    }
    this.checkGolden(accept);
    this.checkMarks(accept);
    this.warn();
    return { ambiguities: this.ambiguities, called: [...this.reached.keys()] };
  }

  /** A reporter of ambiguous lines. */
  private warningsIn(file: string): ReportDiagnostic {
    return (code, span, message, hint) => {
      this.ambiguities.push({ file, code, span, message, hint });
    };
  }

  /** The number of node ids in the test, including nodes that its statements and called definitions add. */
  private nodeCountOf(size: number, variables: PossibleVariableValues): number {
    const { number, statements } = this.template;
    const silent = new OperandChecker(() => undefined, this.limits, 0, variables);
    const all = reachableStatements(statements, (name) => this.definitions.find(name, number));
    return nodeCountWithJoiners(all, size, silent);
  }

  /**
   * Warns of `has` conditions on commands that no client sends, in the test and the definitions that it
   * calls.
   */
  private warn(): void {
    const bodies = [{ body: this.template.statements, file: this.file }];
    for (const { definition } of this.reached.values()) bodies.push(definition);
    let known: WordLookup | undefined;
    const sentWords = (): WordLookup => {
      if (known !== undefined) return known;
      const words = new Set<string>();
      for (const { values } of this.template.loops)
        for (const value of values) words.add(operandText(value).toLowerCase());
      for (const { body } of bodies)
        eachStatement(body, ({ action }) => addSentWords(action, words));
      known = withWordsOfPieces(words, this.above?.lastPiece ?? null);
      return known;
    };
    for (const { body, file } of bodies) {
      const warn = this.warningsIn(file);
      eachStatement(body, (statement) => warnOfUnsentCommands(statement, sentWords, warn));
    }
  }

  private loopCandidates(accept: ReportDiagnostic): PossibleVariableValues {
    const candidates = new Map<string, readonly Operand[]>();
    const message = 'a `for` line needs values, not variables';
    for (const { variable, values } of this.template.loops) {
      for (const value of values) {
        this.noteFile(value, this.file);
        if (value.kind === 'variable') accept('wrong-kind', value.span, message);
      }
      const written = values.filter(({ kind }) => kind !== 'variable');
      candidates.set(variable, written);
    }
    return candidates;
  }

  private checkExpectedViolation(accept: ReportDiagnostic): void {
    const expected = this.template.expectedViolation;
    if (expected === null || findProperty(expected.name) !== undefined) return;
    const names = PROPERTIES.map((property) => property.name);
    const message = `there is no property \`${expected.name}\``;
    accept('unknown-name', expected.span, message, spellingHint(expected.name, names));
  }

  /** Validates statements and follows their calls. `chain` is the call stack of definitions. */
  private walk(
    statements: readonly Statement[],
    file: string,
    check: OperandChecker,
    chain: readonly Definition[],
  ): void {
    eachStatement(statements, (statement) => {
      if (chain.length === 0) checkStatement(statement, check);
      if (statement.action.kind === 'let') check.declare(statement.action.name.text);
      if (statement.action.kind === 'call') this.followCall(statement, file, check, chain);
    });
  }

  private followCall(
    statement: Statement,
    file: string,
    check: OperandChecker,
    chain: readonly Definition[],
  ): void {
    const { action } = statement;
    if (action.kind !== 'call') return;
    const accept = this.sink.errorsIn(file);
    const definition = this.definitions.find(action.name.text, this.template.number);
    if (definition === undefined) return this.reportUnknownCall(action, accept);
    const { parameters, name } = definition;
    if (parameters.length !== action.arguments.length) {
      const names = parameters.map((parameter) => `$${parameter.name}`).join(' ');
      const wanted =
        parameters.length === 0 ? 'no values' : `${valuesText(parameters.length)} (${names})`;
      const message = `\`${name.text}\` takes ${wanted}, but this gives ${valuesText(action.arguments.length)}`;
      const values = parameters.map((_, place) => action.arguments[place]);
      const texts = values.map((value) => (value === undefined ? '0' : operandText(value)));
      const hint = `for example \`${[name.text, ...texts].join(' ')}\``;
      return accept('arguments', statement.span, message, hint);
    }
    if (chain.includes(definition)) {
      const circle = [...chain.slice(chain.indexOf(definition)), definition];
      const names = circle.map((each) => each.name.text).join(' → ');
      const message =
        circle.length === 2
          ? `\`${name.text}\` calls itself, and would never end`
          : `these definitions call each other in a circle: ${names}`;
      return accept('recursion', statement.span, message, RECURSION_HINT);
    }
    if (chain.length >= this.limits.nesting) {
      const message = `definitions call definitions deeper than ${grouped(this.limits.nesting)} levels`;
      return accept('nesting', statement.span, message);
    }
    for (const value of action.arguments) this.noteFile(value, file);
    const grew = this.bind(definition, action.arguments, check);
    const known = this.reached.get(definition);
    if (!grew || known === undefined) return;
    const candidates = valuesByParameter(known.parameters);
    const silent = new OperandChecker(() => undefined, this.limits, this.nodes, candidates);
    this.walk(definition.body, definition.file, silent, [...chain, definition]);
  }

  private noteFile(value: Operand, file: string): void {
    this.files.set(value.span, file);
    if (value.kind === 'set' || value.kind === 'list')
      value.items.forEach((item) => this.noteFile(item, file));
  }

  /** Records a call's arguments as possible values of the parameters. Returns whether anything was new. */
  private bind(definition: Definition, values: readonly Operand[], check: OperandChecker): boolean {
    let reached = this.reached.get(definition);
    let grew = reached === undefined;
    if (reached === undefined) {
      const parameters = definition.parameters.map(
        (parameter) => [parameter.name, new Map<string, Operand>()] as const,
      );
      reached = { definition, parameters: new Map(parameters) };
      this.reached.set(definition, reached);
    }
    for (const [offset, parameter] of definition.parameters.entries()) {
      const known = reached.parameters.get(parameter.name);
      const argument = values[offset];
      if (known === undefined || argument === undefined) continue;
      for (const value of check.valuesOf(argument)) {
        const key = `${value.kind} ${operandText(value)}`;
        if (known.has(key) || known.size >= VALIDATED_VALUES_MAX) continue;
        known.set(key, value);
        grew = true;
      }
    }
    return grew;
  }

  private reportUnknownCall(
    action: Extract<Action, { kind: 'call' }>,
    accept: ReportDiagnostic,
  ): void {
    const { text, span } = action.name;
    const later = this.definitions.first(text);
    if (later !== undefined) {
      const message = `\`${text}\` is defined only below this test, in line ${later.name.span.line}`;
      return accept('unknown-command', span, message, 'move the definition above the `cluster of`');
    }
    const names = this.definitions.names();
    accept('unknown-command', span, `there is no command \`${text}\``, spellingHint(text, names));
  }

  private checkMarks(accept: ReportDiagnostic): void {
    const { number, statements } = this.template;
    for (const statement of statements) {
      for (const { action } of reachableStatements([statement], (name) =>
        this.definitions.find(name, number),
      )) {
        if (action.kind === 'mark') return;
        if (!conditionsOf(action).flatMap(predicatesOf).some(usesMark)) continue;
        const message = '`marked` needs a `mark` line above it';
        return accept('unknown-selector', statement.span, message, 'for example `mark 0`');
      }
    }
  }

  private checkGolden(accept: ReportDiagnostic): void {
    if (this.template.seed !== null) return;
    eachStatement(this.template.statements, ({ action, span }) => {
      if (action.kind !== 'show' || action.golden.length === 0) return;
      const message =
        'golden lines (`> …`) need a `seed` line, because other seeds print other lines';
      accept('golden-seed', span, message, 'put a line such as `seed 42` above the `cluster of`');
    });
  }
}

/** A definition cannot have a `let`, so `fmt` must not write one there. */
function withoutLet(hint: string | Hint | undefined): string | Hint | undefined {
  const needsLet = typeof hint === 'object' && hint.literal?.startsWith('let ') === true;
  return needsLet ? { ...hint, literal: undefined } : hint;
}

function usesMark(predicate: Predicate): boolean {
  if (
    predicate.kind === 'compare' &&
    predicate.right.kind === 'path' &&
    isMarkedPath(predicate.right)
  )
    return true;
  return 'names' in predicate && isMarkedPath(predicate);
}

/** The values that each parameter may have. */
function valuesByParameter(parameters: CalledDefinition['parameters']): PossibleVariableValues {
  return new Map([...parameters].map(([name, values]) => [name, [...values.values()]]));
}

/** Checks that a seed is a single value, and not the empty string. */
function checkSeed(seed: Operand, check: OperandChecker): void {
  check.value(seed);
  for (const value of check.valuesOf(seed)) {
    if (value.kind !== 'string' || value.text !== '') continue;
    const hint = { text: 'write `seed 42`, or leave the line out', replacements: ['42'] };
    check.accept('wrong-kind', seed.span, 'a seed cannot be empty', hint);
  }
}

function valuesText(count: number): string {
  return count === 0 ? 'none' : count === 1 ? '1 value' : `${count} values`;
}

function smallest(sizes: readonly Operand[]): number {
  const numbers = sizes.flatMap((size) => (size.kind === 'number' ? [size.value] : []));
  return numbers.length === 0 ? 0 : Math.max(0, Math.min(...numbers));
}

/**
 * The number of node ids in a test: the initial `size`, raised to cover every node that a statement such as
 * `add` or `attach` names. A size of 0 means unknown, and gives 0.
 */
function nodeCountWithJoiners(
  statements: readonly Statement[],
  size: number,
  check: OperandChecker,
): number {
  if (size === 0) return 0;
  let most = size;
  const note = (operand: Operand): void => {
    for (const value of check.valuesOf(operand)) {
      if (value.kind === 'set') value.items.forEach(note);
      else if (value.kind === 'number' || value.kind === 'word') {
        const index = nodeIndex(value.text);
        if (index !== undefined && index < check.limits.nodes) most = Math.max(most, index + 1);
      }
    }
  };
  for (const { action } of statements)
    statementKinds.get(action.kind)?.brings?.(action).forEach(note);
  return most;
}

/** Reports the errors of a definition that do not depend on its arguments, even if no test calls it. */
export function checkDefinition(
  definition: Definition,
  accept: ReportDiagnostic,
  limits: Limits,
): void {
  const { name, parameters, body } = definition;
  if (isReserved(name.text.toLowerCase())) {
    const message = `\`${name.text}\` is a command of the language`;
    accept('reserved', name.span, message, 'choose another name');
  }
  const candidates = new Map<string, readonly Operand[]>();
  for (const { name: parameter, span } of parameters) {
    if (candidates.has(parameter)) {
      accept('duplicate', span, `\`$${parameter}\` is named twice`, 'rename one of them');
    }
    candidates.set(parameter, []);
  }
  const check = new OperandChecker(accept, limits, 0, candidates);
  eachStatement(body, (statement) => {
    checkStatement(statement, check);
    const { action, span } = statement;
    if (action.kind === 'let')
      accept(
        'wrong-kind',
        span,
        '`let` cannot be in a definition',
        'put it above the call, and pass its variable',
      );
    if (action.kind !== 'call' || action.name.text.toLowerCase() !== name.text.toLowerCase())
      return;
    accept('recursion', span, `\`${name.text}\` calls itself, and would never end`, RECURSION_HINT);
  });
}

const RECURSION_HINT = 'use `repeat N times` to do something again';
