// The Chevrotain parser, with one rule for each kind of statement. Each line is parsed separately, so that
// one syntax error does not hide the others in a file.

import type { IOrAlt, IParserErrorMessageProvider, ParserMethod } from 'chevrotain';
import { statementKinds } from '../../kinds/kinds.ts';
import { ValueGrammar } from '../../syntax/grammar-values.ts';
import { expectedTokenRecorder } from './parse-errors.ts';
import type { SyntaxPart, RuleBuilder } from '../../syntax/parts.ts';
import * as t from '../../syntax/tokens.ts';

/** The rules of values and conditions, and one for each kind of statement. */
export class Grammar extends ValueGrammar {
  /** The rule of each kind of statement. */
  readonly statements = new Map<string, ParserMethod<[], unknown>>();
  private readonly sharedRules = new Map<unknown, ParserMethod<[], unknown>>();
  private places = 0;
  private readonly reader: RuleBuilder = {
    values: this,
    place: () => this.places++,
    consume: (at, type) => this.consume(at, type),
    subrule: (at, rule) => this.subrule(at, rule),
    option: (at, read) => this.option(at, read),
    many: (at, read) => this.many(at, read),
    ruleOf: <T>(part: SyntaxPart<T>) => this.sharedRule(part),
    or: <T>(at: number, alternatives: IOrAlt<T>[]) => this.or(at, alternatives),
    next: (skipped = 0) => this.LA(1 + skipped),
    spanFrom: (first) => t.spanBetween(first, this.LA(0)),
  };

  /** `isTrusted` skips Chevrotain's validation of the grammar, which is slow. The tests run that validation. */
  constructor(messages: IParserErrorMessageProvider, isTrusted = false, wanted = statementKinds) {
    super(t.vocabulary(), {
      errorMessageProvider: messages,
      maxLookahead: 1,
      skipValidations: isTrusted,
    });
    for (const [name, { syntax }] of wanted) {
      this.statements.set(name, this.RULE(`${name}Statement`, this.compile(syntax)));
    }
    this.performSelfAnalysis();
  }

  /** Compiles a part as the body of a new rule, whose Chevrotain call indexes start at 0. */
  private compile<T>(part: SyntaxPart<T>): () => T {
    const outer = this.places;
    this.places = 0;
    const read = part.compile(this.reader);
    this.places = outer;
    return read;
  }

  private sharedRule<T>(part: SyntaxPart<T>): ParserMethod<[], T> {
    const known = this.sharedRules.get(part) as ParserMethod<[], T> | undefined;
    if (known !== undefined) return known;
    // Register the rule before compiling its body, because conditions are recursive.
    const rule = this.RULE(`shared${this.sharedRules.size}`, (): T => read());
    this.sharedRules.set(part, rule);
    const read = this.compile(part);
    return rule;
  }
}

let cachedGrammar: Grammar | undefined;

/** Returns a parser for this kind of statement. The parser is cached, because building it takes milliseconds. */
export function grammarFor(kind: string): Grammar {
  if (cachedGrammar?.statements.has(kind) !== true)
    cachedGrammar = new Grammar(expectedTokenRecorder, true);
  return cachedGrammar;
}

/** Speeds up the start by building the first parser for only the given kinds. Does nothing if a parser exists. */
export function prebuildGrammarFor(kindsInText: () => readonly string[]): void {
  if (cachedGrammar !== undefined) return;
  const wanted = new Set(kindsInText());
  cachedGrammar = new Grammar(
    expectedTokenRecorder,
    true,
    new Map([...statementKinds].filter(([kind]) => wanted.has(kind))),
  );
}
