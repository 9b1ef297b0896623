// The Chevrotain rules for values, node selectors and paths. `parser/standard/grammar.ts` adds the rules for statements.

import {
  EmbeddedActionsParser,
  type IOrAlt,
  type IToken,
  type ParserMethod,
  type TokenType,
} from 'chevrotain';
import { OWN } from './own-values.ts';
import { nodeProperty, canonicalName, STATE_MACHINE } from '../words/properties.ts';
import type {
  Comparison,
  Name,
  NumberOperand,
  Operand,
  PathOperand,
  StringOperand,
  VariableOperand,
} from './ast.ts';
import * as t from './tokens.ts';
import { parseCountedRole, PLURAL_OF_ROLE } from '../words/vocabulary.ts';

const keyword = t.keywordsOf(['and', 'or', 'not', 'is', 'within']);

/** The payload of a token that is user data, such as a key, so that the formatter keeps its case and spelling. */
export const KEEP_SPELLING = 'authored';

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '"': '"',
  '\\': '\\',
};

/** The comparison that each operator token stands for. */
const COMPARISONS: readonly (readonly [TokenType, Comparison])[] = [
  [t.Equals, 'is'],
  [t.SameAs, 'is'],
  [t.Differs, 'is not'],
  [t.More, '>'],
  [t.AtLeast, '>='],
  [t.Less, '<'],
  [t.AtMost, '<='],
];

/** The parser rules for values. `Grammar` extends this class with the rules for statements. */
export class ValueGrammar extends EmbeddedActionsParser {
  private readonly aWord = { ALT: () => wordOperand(this.authored(this.CONSUME(t.Word))) };
  private readonly aNumber = { ALT: () => numberOperand(this.CONSUME(t.Numeral)) };
  private readonly aText = { ALT: () => textOperand(this.CONSUME(t.Text)) };
  private readonly aVariable = { ALT: () => variableOperand(this.CONSUME(t.Variable)) };
  private readonly aList = { ALT: () => this.SUBRULE(this.list) };
  private readonly aSet = { ALT: () => this.SUBRULE(this.set) };

  /** Exactly one word (keyword or not), number, string, list, set or variable. */
  readonly value = this.anyOf('value', [
    this.aWord,
    this.aNumber,
    this.aText,
    this.aVariable,
    this.aList,
    this.aSet,
  ]);

  /** One element of a list or set. */
  readonly item = this.anyOf('item', [this.aNumber, this.aWord, this.aText, this.aVariable]);

  /** One or several nodes: `0`, `n0`, `leader`, `{0 1}`, `$node`. */
  readonly selector = this.anyOf('selector', [
    this.aNumber,
    { ALT: () => canonicalSelector(wordOperand(this.CONSUME(t.Word))) },
    this.aVariable,
    this.aSet,
  ]);

  /**
   * Like `selector`, but takes `a follower` too, and no other keywords, so `for` ends the list in
   * `crash 0 for 5`.
   */
  readonly node = this.anyOf('node', [
    this.aNumber,
    { ALT: () => this.namedNodes() },
    this.aVariable,
    this.aSet,
  ]);

  /** A number or a variable that holds one. */
  readonly count = this.anyOf('count', [this.aNumber, this.aVariable]);

  /** An ordered list, such as `[1 1 2]`. */
  readonly list = this.itemsRule('list', t.OpenSquare, t.CloseSquare);

  /** An unordered set, such as `{0 1 2}`. */
  readonly set = this.itemsRule('set', t.OpenCurly, t.CloseCurly);

  /** A value or a range. */
  readonly setting = this.rangeRule('setting', () => this.value);

  readonly string = this.RULE('string', (): StringOperand => textOperand(this.CONSUME(t.Text)));

  /** A user-defined name, such as that of a definition. The formatter keeps its spelling. */
  readonly ownName = this.RULE('ownName', (): Name => nameOf(this.authored(this.CONSUME(t.Word))));

  readonly numeral = this.RULE('numeral', (): NumberOperand =>
    numberOperand(this.CONSUME(t.Numeral)),
  );

  /** Numbers with dots between them: `0.6`. */
  readonly version = this.RULE('version', (): Name => {
    const first = this.LA(1);
    const numbers: string[] = [];
    this.AT_LEAST_ONE_SEP({ SEP: t.Dot, DEF: () => numbers.push(this.CONSUME(t.Numeral).image) });
    return { text: numbers.join('.'), span: t.spanBetween(first, this.LA(0)) };
  });

  readonly variable = this.RULE('variable', (): VariableOperand =>
    variableOperand(this.CONSUME(t.Variable)),
  );

  /** `10..20`, or one number for both ends. */
  readonly range = this.rangeRule('range', () => this.count);

  /** An identifier that is not a keyword. */
  readonly freeName = this.RULE('freeName', (): Name => nameOf(this.CONSUME(t.FreeWord)));

  /** A built-in name, such as that of an event. It may also be a keyword. */
  readonly name = this.RULE('name', (): Name => nameOf(this.CONSUME(t.Word)));

  /** A dotted path, such as `leader.commitIndex`, `network.latency` or `stateMachine.data`. */
  readonly path = this.RULE('path', (): PathOperand => {
    const first = this.LA(1);
    const selector = this.SUBRULE(this.selector);
    const names = this.SUBRULE(this.properties);
    return { kind: 'path', selector, names, span: t.spanBetween(first, this.LA(0)) };
  });

  /**
   * The `.name` segments of a path, in canonical spelling. Names after `stateMachine` and `own` are user
   * data, and keep their spelling.
   */
  readonly properties = this.RULE('properties', (): readonly Name[] => {
    const names: Name[] = [];
    this.AT_LEAST_ONE(() => this.nextSegment(names));
    return names;
  });

  /** Like `properties`, without the first dot, as in `2 nodes have stateMachine.x = 5`. */
  readonly bareProperties = this.RULE('bareProperties', (): readonly Name[] => {
    const token = this.CONSUME2(t.Word);
    const names = [{ text: canonicalName(token.image) ?? token.image, span: t.spanOf(token) }];
    this.MANY(() => this.nextSegment(names));
    return names;
  });

  /** `is not`, or a sign such as `>=`. */
  readonly comparison = this.RULE('comparison', (): Comparison =>
    this.OR([
      {
        ALT: () => {
          this.CONSUME(keyword.is);
          const not = this.OPTION({
            GATE: () => this.valueFollows(),
            DEF: () => this.CONSUME(keyword.not),
          });
          return not === undefined ? 'is' : 'is not';
        },
      },
      ...COMPARISONS.map(([type, meaning]) => ({ ALT: () => (this.CONSUME(type), meaning) })),
    ]),
  );

  /** What a property is compared with: a value, or a path when it has a dot. */
  readonly compared = this.RULE('compared', (): Operand | PathOperand => {
    const first = this.LA(1);
    const operand = this.SUBRULE(this.setting);
    const names = this.OPTION(() => this.SUBRULE(this.properties));
    if (names === undefined) return operand;
    const span = t.spanBetween(first, this.LA(0));
    return { kind: 'path', selector: canonicalSelector(operand), names, span };
  });

  private nextSegment(names: Name[]): void {
    const isKey = isStateMachine(this.LA(0).image) || names.at(-1)?.text === OWN;
    const isPeer = names.length === 1 && nodeProperty(names[0].text)?.ofPeer !== undefined;
    this.CONSUME(t.Dot);
    const token = this.CONSUME(isPeer && this.LA(1).tokenType === t.Numeral ? t.Numeral : t.Word);
    if (isKey) this.authored(token);
    const text = isKey ? undefined : canonicalName(token.image);
    names.push({ text: text ?? token.image, span: t.spanOf(token) });
  }

  /** Parses a selector of one word, such as `leader`, or of two, such as `a follower`. */
  private namedNodes(): Operand {
    const first = this.CONSUME(t.FreeWord);
    const both = (): string => `${first.image} ${this.LA(1).image}`.toLowerCase();
    const second = this.OPTION({
      GATE: () => parseCountedRole(both()) !== undefined,
      DEF: () => this.CONSUME2(t.FreeWord),
    });
    if (second === undefined) return wordOperand(first);
    const text = `${first.image} ${second.image}`.toLowerCase();
    return { kind: 'word', text, span: t.spanBetween(first, second) };
  }

  private anyOf(name: string, alternatives: IOrAlt<Operand>[]): ParserMethod<[], Operand> {
    return this.RULE(name, () => this.OR(alternatives));
  }

  /** A list or a set between two brackets. */
  private itemsRule(
    kind: 'list' | 'set',
    opening: TokenType,
    closing: TokenType,
  ): ParserMethod<[], Operand> {
    return this.RULE(kind, () => {
      const open = this.CONSUME(opening);
      const items: Operand[] = [];
      this.MANY(() => items.push(this.SUBRULE(this.item)));
      return { kind, items, span: t.spanBetween(open, this.CONSUME(closing)) };
    });
  }

  /** Defines a rule for a single value or a range `A..B`. `end` returns the rule that parses each bound. */
  private rangeRule(name: string, end: () => ParserMethod<[], Operand>): ParserMethod<[], Operand> {
    return this.RULE(name, (): Operand => {
      const first = this.LA(1);
      const low = this.SUBRULE(end());
      const high = this.OPTION(() => {
        this.CONSUME(t.DotDot);
        return this.SUBRULE2(end());
      });
      if (high === undefined) return low;
      return { kind: 'range', low, high, span: t.spanBetween(first, this.LA(0)) };
    });
  }

  /** Marks a token as user data, whose spelling the formatter must keep. */
  private authored(token: IToken): IToken {
    if (!this.RECORDING_PHASE) token.payload = KEEP_SPELLING;
    return token;
  }

  /**
   * Whether the token after the next one can start a value. If so, a `not` is a keyword, as in `is not 3`.
   * Otherwise the word `not` is itself the value.
   */
  valueFollows(): boolean {
    const type = this.LA(2).tokenType;
    if (type === t.Numeral || type === t.Text || type === t.Variable) return true;
    if (type === t.OpenSquare || type === t.OpenCurly) return true;
    const joins = type === keyword.and || type === keyword.or || type === keyword.within;
    return !joins && (type.CATEGORIES?.includes(t.Word) ?? false);
  }
}

/**
 * Normalises the selector of a path or condition. `stateMachine` gets its canonical spelling, by which later
 * code recognises it. `follower` becomes `followers`, because a condition on a role covers all its nodes in
 * every edition.
 */
function canonicalSelector(operand: Operand): Operand {
  if (operand.kind !== 'word') return operand;
  const { text } = operand;
  const standard = isStateMachine(text) ? STATE_MACHINE : PLURAL_OF_ROLE.get(text.toLowerCase());
  return standard === undefined ? operand : { ...operand, text: standard };
}

function isStateMachine(text: string): boolean {
  return text.length === STATE_MACHINE.length && text.toLowerCase() === 'statemachine';
}

function nameOf(token: IToken): Name {
  return { text: token.image, span: t.spanOf(token) };
}

function wordOperand(token: IToken): Operand {
  return { kind: 'word', text: token.image, span: t.spanOf(token) };
}

function numberOperand(token: IToken): NumberOperand {
  // While Chevrotain records the grammar, the image is no number. After a single NaN, V8 would box
  // this field for good, and every field of the simulator that it is copied to.
  const value = Number(token.image) || 0;
  return { kind: 'number', value, text: token.image, span: t.spanOf(token) };
}

/** Converts a quoted token to a string operand, and resolves its escapes. */
function textOperand(token: IToken): StringOperand {
  const inner = token.image.slice(1, -1);
  const text = token.image.startsWith("'")
    ? inner
    : inner.replace(/\\(.)/g, (whole, letter: string) => ESCAPES[letter] ?? whole);
  return { kind: 'string', text, span: t.spanOf(token) };
}

function variableOperand(token: IToken): VariableOperand {
  return { kind: 'variable', name: token.image.slice(1), span: t.spanOf(token) };
}
