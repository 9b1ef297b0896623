// The Chevrotain parser, with one rule for each kind of statement. Each line is parsed separately, so that
// one syntax error does not hide the others in a file.

import {
  type ILookaheadStrategy,
  type IOrAlt,
  type IParserErrorMessageProvider,
  LLkLookaheadStrategy,
  type ParserMethod,
} from 'chevrotain';
import { kinds } from '../statements/kinds.ts';
import { ValueGrammar } from './grammar-values.ts';
import { errorMessages } from './parse-errors.ts';
import type { Part, Reader } from './parts.ts';
import * as t from './tokens.ts';

/** The rules of values and conditions, and one for each kind of statement. */
export class Grammar extends ValueGrammar {
  /** The rule of each kind of statement. */
  readonly statements = new Map<string, ParserMethod<[], unknown>>();
  private readonly sharedRules = new Map<unknown, ParserMethod<[], unknown>>();
  private places = 0;
  private readonly reader: Reader = {
    values: this,
    place: () => this.places++,
    consume: (at, type) => this.consume(at, type),
    subrule: (at, rule) => this.subrule(at, rule),
    option: (at, read) => this.option(at, read),
    many: (at, read) => this.many(at, read),
    ruleOf: <T>(part: Part<T>) => this.sharedRule(part),
    or: <T>(at: number, alternatives: IOrAlt<T>[]) => this.or<T>(at, alternatives),
    next: (skipped = 0) => this.LA(1 + skipped),
    spanFrom: (first) => t.spanBetween(first, this.LA(0)),
  };

  /** `isTrusted` skips Chevrotain's validation of the grammar, which is slow. The tests run that validation. */
  constructor(messages: IParserErrorMessageProvider, isTrusted = false, wanted = kinds) {
    super(t.vocabulary(), {
      errorMessageProvider: messages,
      maxLookahead: 1,
      lookaheadStrategy: lazyLookahead(),
      skipValidations: isTrusted,
    });
    for (const [name, { syntax }] of wanted) {
      this.statements.set(name, this.RULE(`${name}Statement`, this.compile(syntax)));
    }
    this.performSelfAnalysis();
  }

  /** Compiles a part as the body of a new rule, whose Chevrotain call indexes start at 0. */
  private compile<T>(part: Part<T>): () => T {
    const outer = this.places;
    this.places = 0;
    const read = part.compile(this.reader);
    this.places = outer;
    return read;
  }

  private sharedRule<T>(part: Part<T>): ParserMethod<[], T> {
    const known = this.sharedRules.get(part) as ParserMethod<[], T> | undefined;
    if (known !== undefined) return known;
    // Register the rule before compiling its body, because conditions are recursive.
    const rule = this.RULE(`shared${this.sharedRules.size}`, (): T => read());
    this.sharedRules.set(part, rule);
    const read = this.compile(part);
    return rule;
  }
}

/** Builds each lookahead function on first use. That speeds up the start, because most files need only a few. */
function lazyLookahead(): ILookaheadStrategy {
  const eager = new LLkLookaheadStrategy({ maxLookahead: 1 });
  const lazy = <This, Given extends unknown[], Choice>(
    build: () => (this: This, ...given: Given) => Choice,
  ) => {
    let choose: ReturnType<typeof build> | undefined;
    return function (this: This, ...given: Given): Choice {
      return (choose ??= build()).apply(this, given);
    };
  };
  return {
    validate: (options) => eager.validate(options),
    buildLookaheadForAlternation: (options) =>
      lazy(() => eager.buildLookaheadForAlternation(options)),
    buildLookaheadForOptional: (options) => lazy(() => eager.buildLookaheadForOptional(options)),
  };
}

let built: Grammar | undefined;

/** Returns a parser for this kind of statement. The parser is cached, because building it takes milliseconds. */
export function grammarFor(kind: string): Grammar {
  if (built?.statements.has(kind) !== true) built = new Grammar(errorMessages, true);
  return built;
}

/** Speeds up the start by building the first parser for only the given kinds. Does nothing if a parser exists. */
export function prepareFor(kindsInText: () => readonly string[]): void {
  if (built !== undefined) return;
  const wanted = new Set(kindsInText());
  built = new Grammar(
    errorMessages,
    true,
    new Map([...kinds].filter(([kind]) => wanted.has(kind))),
  );
}
