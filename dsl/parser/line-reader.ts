// Reads one line of a scenario, in standard form (`crash leader`) or in an alternative wording
// (`kill the leader`).
// 1. The grammar parses the line. A valid line keeps that meaning, so a new wording never changes a valid
//    file.
// 2. An invalid line is matched against the patterns in `wordings/`. Each match is a reading: a translation
//    into standard form. The line is accepted if it has exactly one reading, which needs no confirmation.
//    A line without any reading is tried with its options in another order.
// 3. `review/` checks the accepted line for a second meaning, as in `check 2 are down`.
//
// One step comes before these: a line that names a `let` variable without its `$` is first tried with the
// `$`.

import type { IToken } from 'chevrotain';
import { type EditionName, isEdition } from '../../sim/index.ts';
import { migratedLine } from '../migrations/scenarios.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import { checkStatement } from '../kinds/check-statement.ts';
import {
  type ReportDiagnostic,
  didYouMean,
  type Hint,
  IGNORE_DIAGNOSTICS,
  type Span,
  type AmbiguityFamily,
} from '../syntax/diagnostics.ts';
import { clientOf } from '../syntax/each-statement.ts';
import { isConditionHint, usageHint } from '../syntax/forms.ts';
import { hintAfterSynonym } from './hints/after-synonym.ts';
import { suggestionsFor } from './hints/suggestions.ts';
import type { Limits } from '../syntax/limits.ts';
import { AMBIGUOUS_LINE_CODE, OperandChecker } from '../syntax/operand-checker.ts';
import { operandText } from '../syntax/operands.ts';
import { type DefinitionNames, lineText, type ParsedLine, parseLine } from './standard/parser.ts';
import { printStatements } from '../kinds/printer.ts';
import type { StatementKind } from '../statements/statement-kind.ts';
import * as t from '../syntax/tokens.ts';
import { placeholderForInvalidLine, withoutDefinitionName } from './error-recovery.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { withCommandQuoted } from './warnings.ts';
import type { WordingContext, PhraseReading } from './wordings/matcher.ts';
import { copySourcePositions } from './wordings/source-positions.ts';
import {
  correctionsOf,
  formsStartingWith,
  type LineReading,
  readingsOf,
  unknownAdverbsOf,
} from './wordings/readings.ts';
import { type AmbiguityFinding, findAmbiguity } from './review/review.ts';
import { SurroundingLines } from './review/surroundings.ts';
import { reorderingsOf } from './reordering.ts';

/** An ambiguous line. */
export interface Ambiguity {
  readonly file: string;
  readonly code: string;
  readonly span: Span;
  readonly message: string;
  readonly hint?: string | Hint | undefined;
  /** The standard form of the line as it was parsed. Absent if `message` already explains that. */
  readonly readAs?: string;
  /** Whether the line uses an alternative wording. Recorded runs never do, so a person wrote such a line. */
  readonly isReworded?: boolean;
  readonly family?: AmbiguityFamily | undefined;
}

/** One parsed statement, `end` or line of expected output. An alternative wording can expand to several. */
export interface ParsedWithTokens {
  readonly parsed: ParsedLine;
  /** The tokens of the standard form. */
  readonly tokens: readonly IToken[];
}

/** The result of reading one source line. */
export interface LineReadResult {
  /**
   * The statements of the line. After an error, these are the statements that the hint suggests, so that
   * later lines are validated as if the error were fixed.
   */
  readonly parts: readonly ParsedWithTokens[];
  /** Set if the line translates to a comment, as `-- text` does. */
  readonly comment?: string | undefined;
  /** The likeliest translation into standard form, if the line uses an alternative wording. */
  readonly reading?: LineReading;
  /** Set if the line could also mean something else. */
  readonly ambiguity?: Omit<Ambiguity, 'file'> | undefined;
}

/** Codes of errors about a value or the enclosing test. Trying other wordings would not fix these. */
const VALUE_ERROR_CODES = ['out-of-range', 'unknown-variable', 'no-such-node', 'duplicate', 'logs'];
/** Lines with more characters are not matched against alternative wordings. */
const WORDING_LINE_LENGTH_MAX = 400;
/** The most distinct lines of a file that are matched against wordings, since each match takes milliseconds. */
const WORDING_LINES_MAX = 2_000;
/** Caches readings by line and context, because an editor parses the same lines after every keystroke. */
const readingsCache = new Map<string, readonly LineReading[]>();
/** The cache is bypassed for a file with more definitions, keys and clients, because its keys list them all. */
const CACHE_KEY_NAMES_MAX = 500;
const HINT_CHOICES_MAX = 3;
const NO_VARIABLES = new Map<string, never>();

/** Captures the key after a request verb, such as `x` in `client 1 writes x = 5`. */
const KEY_AFTER_VERB =
  /\b(?:writes?|wrote|sets?|puts?|cas|deletes?|reads?|gets?|appends? \S+ to)[ (]+(?:key )?["']?([\p{L}_][\p{L}\d_-]*)(?![.\p{L}\d_-])/giu;

/**
 * Reads the lines of one file. Call `read` in source order: the reader tracks the nodes, clients and
 * variables of the current test, and wordings such as `all but 0` or `the last write` depend on them.
 */
export class LineReader {
  private readonly names: DefinitionNames;
  private readonly limits: Limits;
  private readonly context: WordingContext & { nodes: number };
  private readonly checker: OperandChecker;
  /** The worst diagnostic that `checker` reported for the last statement. */
  private found: 'nothing' | 'warning' | 'error' = 'nothing';
  /** The names of this test's `let` variables, so that they are recognised without their `$`. */
  private readonly letVariables = new Set<string>();
  private readonly clients = new Map<string, Statement>();
  /** Whether the reader is in the body of a test, as opposed to the header lines above a `cluster of`. */
  private isInTest = false;
  /** The last `edition` line so far. */
  private edition: EditionName | undefined;
  /** The first id after the learners of `cluster of`, which `context.nodes` leaves out. */
  private afterLearners = 0;
  private readonly surroundings: SurroundingLines;
  private readonly text: () => string;
  private readonly matchedLines = new Set<string>();
  private keys: ReadonlySet<string> | undefined;
  private readonly standardForms = new Map<string, string | undefined>();

  /** `text` returns the whole source, including earlier input of the REPL. */
  constructor(names: DefinitionNames, limits: Limits, text: () => string) {
    this.names = names;
    this.limits = limits;
    this.text = text;
    this.context = {
      standard: (lines) => this.standard(lines),
      isKey: (word) => (this.keys ??= clientKeysIn(text())).has(word),
      nodes: 0,
      clients: this.clients,
    };
    this.surroundings = new SurroundingLines(text);
    const onError: ReportDiagnostic = (code) => {
      if (!VALUE_ERROR_CODES.includes(code)) this.found = 'error';
    };
    this.checker = new OperandChecker(onError, limits, 0, NO_VARIABLES, (code) => {
      // An ambiguity does not disqualify a reading, because `TestValidator` reports it later.
      if (code !== AMBIGUOUS_LINE_CODE && this.found === 'nothing') this.found = 'warning';
    });
  }

  /** Reads a line. If it is invalid or has several readings, reports an error with suggestions. */
  read(tokens: IToken[], accept: ReportDiagnostic): LineReadResult {
    const read = this.migrated(this.interpret(tokens, accept), tokens);
    for (const { parsed } of read.parts)
      if (parsed.kind === 'statement') this.track(parsed.statement);
    return read;
  }

  /** Records the nodes, clients and variables that a statement introduces, as context for later lines. */
  track(statement: Statement): void {
    const { context } = this;
    const { action } = statement;
    this.isInTest =
      action.kind === 'cluster' || statementKinds.get(action.kind)?.describe === undefined;
    if (action.kind === 'edition' && isEdition(action.name.text)) this.edition = action.name.text;
    if (action.kind === 'let') this.letVariables.add(action.name.text);
    if (action.kind === 'cluster') {
      this.letVariables.clear();
      this.clients.clear();
      this.afterLearners = nodeCountOf(action);
    }
    const client = clientOf(statement);
    if (client !== undefined) {
      this.clients.delete(client);
      this.clients.set(client, statement);
    }
    if (action.kind === 'cluster')
      context.nodes =
        action.size.kind === 'number' ? Math.min(action.size.value, this.limits.nodes) : 0;
    for (const node of statementKinds.get(action.kind)?.brings?.(action) ?? []) {
      const id = nodeIndex(operandText(node)) ?? Infinity;
      if (id < this.limits.nodes) context.nodes = Math.max(context.nodes, id + 1);
    }
  }

  /** The line with the meaning that it had when its file was written. */
  private migrated(read: LineReadResult, tokens: readonly IToken[]): LineReadResult {
    const parts = read.parts.flatMap((part) => {
      if (part.parsed.kind !== 'statement') return part;
      const text = migratedLine(part.parsed.statement, this.edition, this.context);
      return text === undefined ? part : this.parseStandardForm(text, tokens).parts;
    });
    return { ...read, parts };
  }

  private interpret(tokens: IToken[], accept: ReportDiagnostic): LineReadResult {
    const [meant, other] = this.readingsWithVariables(tokens);
    if (meant !== undefined && meant.doubt === undefined && other === undefined)
      return this.acceptReading(meant, tokens);
    const parsed = parseLine(tokens, this.names, this.limits, IGNORE_DIAGNOSTICS);
    const asWritten = { parts: parsed === undefined ? [] : [{ parsed, tokens }] };
    if (parsed !== undefined && this.worstDiagnosticOf(parsed) !== 'error')
      return {
        ...asWritten,
        ambiguity: toAmbiguity(this.review(asWritten, tokens), tokens, false),
      };
    const text = lineText(tokens);
    const isCall = this.names.has(tokens[0].image.toLowerCase());
    const mayBeWording =
      !isCall &&
      text.length <= WORDING_LINE_LENGTH_MAX &&
      !tokens.some(({ tokenType }) => tokenType === t.OpenText);
    this.standardForms.clear();
    let readings: readonly LineReading[] = [];
    if (mayBeWording) readings = meant ? this.readingsWithVariables(tokens) : this.readings(text);
    const [first] = readings;
    if (readings.length === 1 && first.doubt === undefined)
      return this.acceptReading(first, tokens);
    const isUnread = readings.every(({ doubt }) => doubt !== undefined);
    const reordered = mayBeWording && !parsed && isUnread && this.reordered(tokens);
    if (reordered) return reordered;
    const span = t.spanBetween(tokens[0], tokens[tokens.length - 1]);
    const next = Math.max(this.context.nodes, this.afterLearners);
    const suggested = mayBeWording ? suggestionsFor(tokens, next, this.context) : [];
    if (suggested[0]?.doubt !== undefined) {
      accept('syntax', span, suggested[0].doubt.question.because, hintFromReadings(suggested));
      return this.parseStandardForm(suggested[0].text, tokens);
    }
    if (readings.length > 0) {
      const message = first.doubt?.question.because ?? 'this line can mean several things';
      accept('unclear', span, message, hintFromReadings(readings));
      return { ...this.parseStandardForm(first.text, tokens), reading: first };
    }
    // The line parses, so leave its error to `TestValidator`, which has more context.
    if (parsed !== undefined) return asWritten;
    const corrected = mayBeWording ? this.corrected(text, span, accept) : undefined;
    if (corrected !== undefined) return this.parseStandardForm(corrected, tokens);
    this.reportSyntaxError(tokens, accept);
    const { parts } = this.parseStandardForm(
      placeholderForInvalidLine(tokens, this.limits) ?? '',
      tokens.slice(0, WORDING_LINE_LENGTH_MAX),
    );
    return {
      parts: parts.map((part) => ({ ...part, parsed: withoutDefinitionName(part.parsed) })),
    };
  }

  /** Reads a line whose options are in another order than the grammar's. */
  private reordered(tokens: readonly IToken[]): LineReadResult | undefined {
    for (const text of reorderingsOf(tokens)) {
      const [line] = t.linesOf(text);
      if (parseLine(line.tokens, this.names, this.limits, IGNORE_DIAGNOSTICS) === undefined)
        continue;
      const read = this.parseStandardForm(text, tokens);
      const ambiguity = toAmbiguity(this.review(read, line.tokens), tokens, true);
      return { ...read, ambiguity };
    }
    return undefined;
  }

  private acceptReading(reading: LineReading, tokens: readonly IToken[]): LineReadResult {
    const read = this.parseStandardForm(reading.text, tokens);
    const found = this.review(read, tokens, reading);
    const plain = this.plainReading(found, tokens, reading);
    if (plain !== undefined) return this.acceptReading(plain, tokens);
    return { ...read, reading, ambiguity: toAmbiguity(found, tokens, true) };
  }

  /** The reading of a wording that is beyond doubt, if that is not `reading`. */
  private plainReading(
    found: AmbiguityFinding | undefined,
    tokens: readonly IToken[],
    reading: LineReading,
  ): LineReading | undefined {
    if (found?.respell === undefined) return undefined;
    const [first, second] = this.readings(found.respell(lineText(tokens)));
    const isSure = first !== undefined && first.doubt === undefined && second === undefined;
    return isSure && first.text !== reading.text ? first : undefined;
  }

  /** Checks an accepted line for a second meaning. `reading` is absent if the line is in standard form. */
  private review(
    { parts }: LineReadResult,
    tokens: readonly IToken[],
    reading?: LineReading,
  ): AmbiguityFinding | undefined {
    const { context, isInTest, surroundings } = this;
    const statements = parts.flatMap(({ parsed }) =>
      parsed.kind === 'statement' ? parsed.statement : [],
    );
    return findAmbiguity(
      { tokens, statements, reading, context, isInTest, surroundings },
      (text) => {
        const [first, second] = this.readings(text);
        return second === undefined && first?.doubt === undefined ? first?.text : undefined;
      },
      (text) => this.parsedWithoutError(text),
    );
  }

  private readings(text: string): readonly LineReading[] {
    const { context, names } = this;
    const keys = (this.keys ??= clientKeysIn(this.text()));
    if (this.matchedLines.size === WORDING_LINES_MAX && !this.matchedLines.has(text)) return [];
    this.matchedLines.add(text);
    if (names.size + keys.size + this.clients.size > CACHE_KEY_NAMES_MAX)
      return readingsOf(text, context);
    const all = JSON.stringify([
      text,
      context.nodes,
      [...this.clients.keys()],
      [...names],
      [...keys],
    ]);
    const readings = readingsCache.get(all) ?? readingsOf(text, context);
    if (readingsCache.size === WORDING_LINES_MAX) readingsCache.clear();
    readingsCache.set(all, readings);
    return readings;
  }

  /** Reads a line after adding the missing `$` to each `let` variable. Empty if no `$` is missing. */
  private readingsWithVariables(tokens: readonly IToken[]): readonly LineReading[] {
    const isBare = ({ image }: IToken, at: number): boolean =>
      at > 0 &&
      this.letVariables.has(image) &&
      tokens[at - 1].tokenType !== t.Dot &&
      !this.context.isKey(image);
    if (this.letVariables.size === 0 || !tokens.some(isBare)) return [];
    const text = lineText(tokens);
    const changed = tokens.filter(isBare).reduceRight((line, { startOffset }) => {
      const at = startOffset - tokens[0].startOffset;
      return `${line.slice(0, at)}$${line.slice(at)}`;
    }, text);
    return text.length > WORDING_LINE_LENGTH_MAX ? [] : this.readings(changed);
  }

  /** Reports the syntax error of a line that matches neither the grammar nor any wording. */
  private reportSyntaxError(tokens: IToken[], accept: ReportDiagnostic): void {
    parseLine(tokens, this.names, this.limits, (code, span, message, hint) => {
      const word = tokens[0].image.toLowerCase();
      const isFirst = code === 'unknown-command' && span.column === tokens[0].startColumn;
      const forms = isFirst ? formsStartingWith(word) : [];
      if (forms.length === 0) return accept(code, span, message, hint);
      const rest = t.spanBetween(tokens[Math.min(1, tokens.length - 1)], tokens[tokens.length - 1]);
      const usage = usageHint(forms, tokens, false);
      const advice = isConditionHint(usage)
        ? usage
        : hintAfterSynonym(tokens, (text) => this.kindOf(text));
      accept('syntax', rest, `this cannot follow \`${word}\``, advice);
    });
  }

  private kindOf(text: string): StatementKind<unknown> | undefined {
    const [first, second] = text.length > WORDING_LINE_LENGTH_MAX ? [] : this.readings(text);
    if (first === undefined || first.doubt !== undefined || second !== undefined) return undefined;
    const parsed = this.parsedWithoutError(first.text);
    return parsed?.kind === 'statement'
      ? statementKinds.get(parsed.statement.action.kind)
      : undefined;
  }

  /**
   * Tries to repair a line by respelling one word, or by deleting an unknown adverb. On success, reports that
   * word as an error, and returns the standard form of the repaired line.
   */
  private corrected(text: string, line: Span, accept: ReportDiagnostic): string | undefined {
    for (const { start, end, meant } of correctionsOf(text, this.context)) {
      const changed = text.slice(0, start) + meant + text.slice(end);
      const [first, second] = this.readings(changed);
      if (first === undefined || first.doubt?.question.instead !== undefined) continue;
      const span = { ...line, column: line.column + start, endColumn: line.column + end };
      const word = `\`${text.slice(start, end)}\``;
      const message = start === 0 ? `there is no command ${word}` : `${word} means nothing here`;
      const isEnough = first.doubt === undefined && second === undefined;
      const code = start === 0 ? 'unknown-command' : 'syntax';
      accept(
        code,
        span,
        message,
        isEnough ? didYouMean(meant) : { ...hintFromReadings([first]), span: line },
      );
      return first.text;
    }
    for (const { start, end } of unknownAdverbsOf(text, this.context)) {
      const reading = this.readings(text.slice(0, start) + text.slice(end)).at(0);
      if (
        reading === undefined ||
        reading.doubt !== undefined ||
        /^(?:#|client \D)/.test(reading.text)
      )
        continue;
      const span = { ...line, column: line.column + start, endColumn: line.column + end };
      const { text: advice, replacements } = hintFromReadings([reading]);
      const hint = { text: `${advice} if that does not matter`, replacements, span: line };
      accept('syntax', span, `\`${text.slice(start, end)}\` means nothing here`, hint);
      return reading.text;
    }
    return undefined;
  }

  private parsedWithoutError(text: string): ParsedLine | undefined {
    const [line] = t.linesOf(text);
    const parsed = line && parseLine(line.tokens, this.names, this.limits, IGNORE_DIAGNOSTICS);
    return parsed && this.worstDiagnosticOf(parsed) !== 'error' ? parsed : undefined;
  }

  private worstDiagnosticOf(parsed: ParsedLine): LineReader['found'] {
    this.found = 'nothing';
    if (parsed.kind === 'statement') checkStatement(parsed.statement, this.checker);
    return this.found;
  }

  private standard(text: string): string | undefined {
    if (text.startsWith('#')) return text.includes('\n') ? undefined : text;
    if (this.standardForms.has(text)) return this.standardForms.get(text);
    let hasComment = false;
    const lines = [...t.linesOf(text, () => (hasComment = true))].map(({ tokens }) => {
      const parsed = parseLine(tokens, this.names, this.limits, IGNORE_DIAGNOSTICS);
      if (parsed === undefined || this.worstDiagnosticOf(parsed) !== 'nothing') return undefined;
      if (parsed.kind !== 'statement') return parsed.kind === 'end' ? 'end' : undefined;
      // If the file has its own `define elect`, `make 0 leader` must not translate to a call of that
      // definition.
      const { action } = parsed.statement;
      if (action.kind === 'call' && t.isKeyword(action.name.text.toLowerCase())) return undefined;
      return printStatements([parsed.statement])[0];
    });
    const isRight = lines.length > 0 && !hasComment && !lines.includes(undefined);
    this.standardForms.set(text, isRight ? lines.join('\n') : undefined);
    return this.standardForms.get(text);
  }

  /** Parses a line's standard form, with source positions that point at the `written` tokens. */
  private parseStandardForm(standard: string, written: readonly IToken[]): LineReadResult {
    if (standard.startsWith('#')) return { parts: [], comment: standard };
    const parts = [...t.linesOf(standard)].flatMap(({ tokens }) => {
      copySourcePositions(tokens, written);
      const parsed = parseLine(tokens, this.names, this.limits, IGNORE_DIAGNOSTICS);
      return parsed === undefined ? [] : { parsed, tokens };
    });
    return { parts };
  }
}

function toAmbiguity(
  found: AmbiguityFinding | undefined,
  tokens: readonly IToken[],
  isReworded: boolean,
): LineReadResult['ambiguity'] {
  if (found === undefined) return undefined;
  const { because: message, choices, readAs, literal, family } = found;
  const span = t.spanBetween(tokens[0], tokens[tokens.length - 1]);
  return {
    code: AMBIGUOUS_LINE_CODE,
    span,
    message,
    hint: { ...hintFromReadings(choices), literal: withCommandQuoted(literal) },
    // That message says already how the line is read.
    ...(family !== 'data' && { readAs }),
    isReworded,
    family,
  };
}

function nodeCountOf({ size, options }: Extract<Action, { kind: 'cluster' }>): number {
  const counts = [size, ...options.flatMap((one) => (one.kind === 'learners' ? one.count : []))];
  return counts.reduce((sum, count) => sum + (count.kind === 'number' ? count.value : 0), 0);
}

function clientKeysIn(text: string): ReadonlySet<string> {
  const keys = new Set<string>();
  for (const [, key] of text.replace(/#.*|^[ \t]*test\b.*/gim, '').matchAll(KEY_AFTER_VERB))
    keys.add(key);
  // Drop keywords that merely follow a verb, such as `is` in `the write is done`.
  for (const word of keys)
    if (word !== 'a' && t.isKeyword(word) && !new RegExp(`\\b${word} ?=`).test(text))
      keys.delete(word);
  return keys;
}

function hintFromReadings(readings: readonly PhraseReading[]): Hint {
  const instead = readings[0].doubt?.question.instead;
  if (instead !== undefined) return { text: instead, replacements: [] };
  const choices = readings
    .slice(0, HINT_CHOICES_MAX)
    .map((one) => ({ ...one, text: withCommandQuoted(one.text) }));
  const sentences = choices.map(({ text, doubt }) =>
    `\`${text.replaceAll('\n', '`, then `')}\` ${doubt?.remark ?? ''}`.trimEnd(),
  );
  return {
    text: `write ${sentences.join(', or ')}`,
    replacements: choices.map(({ text }) => text),
  };
}
