// The syntax parts for operands, such as nodes, counts and links. Each one parses, prints and validates its
// value.

import type { ParserMethod } from 'chevrotain';
import type {
  GoldenLine,
  Name,
  NumberOperand,
  Operand,
  Path,
  Statement,
  StringOperand,
} from './ast.ts';
import { NOWHERE, Numeral } from './tokens.ts';
import type { ValueGrammar } from './grammar-values.ts';
import { didYouMean } from './diagnostics.ts';
import type { UsageForm } from './forms.ts';
import type { Limits } from './limits.ts';
import { CLIENTS_MAX, MAX_DELAY, type OperandChecker } from './operand-checker.ts';
import { operandText } from './operands.ts';
import { SETTING_MAX } from '../../sim/index.ts';
import { checkAmbiguousNodeList, warnOfPluralSelector } from './node-words.ts';
import { clientIndex } from '../words/vocabulary.ts';
import { canonicalName } from '../words/properties.ts';
import {
  after,
  withValidation,
  either,
  flag,
  type SyntaxLeaf,
  list,
  mapPart,
  oneOf,
  optional,
  type SyntaxPart,
  sequence,
  asSharedRule,
  type ValueOf,
} from './parts.ts';

type GrammarRuleResults = {
  [K in keyof ValueGrammar]: ValueGrammar[K] extends ParserMethod<[], infer T> ? T : never;
};

/** Makes a syntax part from its placeholder in help, its grammar rule, its printer and its validation. */
export const operandPart = <K extends keyof ValueGrammar>(
  form: UsageForm,
  rule: K & keyof GrammarRuleResults,
  text: (value: GrammarRuleResults[K]) => string,
  check?: (value: GrammarRuleResults[K], by: OperandChecker) => void,
): SyntaxPart<GrammarRuleResults[K]> => ({
  form,
  compile(by) {
    const at = by.place();
    return () => by.subrule(at, by.values[rule] as ParserMethod<[], GrammarRuleResults[K]>);
  },
  leaves: (value, found) => found.push({ value, write: text, check } as SyntaxLeaf),
});

/** An integer operand from `least` to `most`. `what` names it in error messages. */
export const count = (
  what: string,
  least = 0,
  most: number | ((limits: Limits) => number) = (limits) => limits.ticks,
  form = 'N',
): SyntaxPart<Operand> =>
  operandPart(form, 'count', operandText, (one, by) =>
    by.count(one, what, least, typeof most === 'number' ? most : most(by.limits)),
  );

/** A number of ticks, or of election timeouts: `20`, `3 timeouts`. */
export const time = (what: string, least = 0): SyntaxPart<Operand> => ({
  ...mapPart(
    sequence([{ amount: count(what, least) }, { hasUnit: flag('timeouts/timeout') }]),
    ({ amount, hasUnit }): Operand =>
      hasUnit && (amount.kind === 'number' || amount.kind === 'variable')
        ? { ...amount, unit: 'timeouts' }
        : amount,
    (amount) => ({ amount, hasUnit: 'unit' in amount }),
  ),
  form: 'N',
});

/** A percentage from 0 to 100, without the `%`. */
export const percentOperand = operandPart('P', 'count', operandText, (one, by) => by.share(one));

/** A number of ticks, or a range `A..B` to draw that number from. */
export const range = (what: string, least = 0): SyntaxPart<Operand> =>
  operandPart('A..B', 'range', operandText, (one, by) => by.range(one, what, least, MAX_DELAY));

/** One or several nodes: `0`, `leader`, `{0 1}`. */
export const node = operandPart('NODE', 'node', operandText, (one, by) => by.nodesIn(one));
export const nodes = withValidation(list(node), checkAmbiguousNodeList);

/** Like `node`, but help shows it as `NODES`, for a statement about a group as a whole. */
export const nodeGroupOperand = operandPart('NODES', 'node', operandText, (one, by) =>
  by.nodesIn(one),
);

/** Several nodes in braces. */
export const set = operandPart('{NODE …}', 'node', operandText, (one, by) => by.nodesIn(one));

/** Exactly one node, which may not exist yet. */
export const singleNodeOperand = operandPart('NODE', 'node', operandText, checkOneNode);

export function checkOneNode(operand: Operand, by: OperandChecker): void {
  by.node(operand);
  warnOfPluralSelector(operand, by);
}

/** The optional `through NODE`, which receives the request. If null, the request goes to the leader. */
export const through = asSharedRule(optional(after('through', singleNodeOperand)));

/** One word, number, string, list or set. */
export const value = operandPart('VALUE', 'value', operandText, (operand, by) => by.value(operand));

/** Like `value`, with another placeholder in help, such as `KEY`. */
export const valueWithPlaceholder = (form: string): SyntaxPart<Operand> => ({ ...value, form });

/** One end of a link: nodes, or a client such as `c1`. */
export const linkEndOperand = operandPart('NODE', 'node', operandText, (one, by) =>
  by.endpointsIn(one),
);

/** `0 -> 1`, or `0 <-> 1` for both ways. */
export const link = asSharedRule(
  sequence([{ from: linkEndOperand }, { way: oneOf('->', '<->') }, { to: linkEndOperand }]),
);

/** A network link as written: `0 -> 1` for one direction, or `0 <-> 1` for both. */
export type Link = ValueOf<typeof link>;
export const onLink = asSharedRule(optional(after('on', link)));

/** A name that must be one of `words`. `what` describes it in error messages. */
export const name = (
  form: string,
  what: string,
  words: readonly string[],
  rule: 'name' | 'freeName' = 'name',
): SyntaxPart<Name> =>
  operandPart(
    form,
    rule,
    ({ text }) => text,
    (one, by) => by.oneOf(one, words, what),
  );

/** `for 20`: the ticks after which a fault ends by itself; null if it stays. */
export const duration = asSharedRule(
  optional(
    mapPart(
      sequence(['for', { ticks: time('the number of ticks', 1) }, 'ticks?']),
      ({ ticks }) => ticks,
      (ticks) => ({ ticks }),
    ),
  ),
);

/** A list in square brackets, such as `[1 1 2]`. */
export const listValue = operandPart('[TERM …]', 'list', operandText, (one, by) => by.any(one));

/** The name of an option. It cannot be a keyword, and the statement must validate it. */
export const optionNameOperand = (form: string): SyntaxPart<Name> =>
  operandPart(form, 'freeName', ({ text }) => canonicalName(text) ?? text);

/** One word of a property's name, as in `expect violation of election safety`. */
export const word = operandPart('PROPERTY', 'name', ({ text }) => text);

/** A client as reports name it: `c1`. */
export const clientName = operandPart('c1', 'node', operandText, (one, by) => {
  for (const value of by.valuesOf(one)) {
    if (value.kind === 'word' && clientIndex(value.text) !== undefined) continue;
    const hint =
      value.kind === 'number'
        ? didYouMean(`c${value.text}`)
        : '`c1.3` is the third request of client 1';
    by.wrong(one, value, 'a client', hint);
  }
});

/** The number of a client. */
export const client: SyntaxPart<NumberOperand> = {
  ...operandPart('N', 'numeral', operandText, (one, by) =>
    by.count(one, 'the number of a client', 0, CLIENTS_MAX - 1),
  ),
  tokens: [Numeral],
};
/** The node that a client asks first; null lets it find the leader. */
export const toNodeClause = asSharedRule(optional(after('to/from', singleNodeOperand)));
/** Like `toNodeClause`, but printed as `from NODE`, for reads. */
export const fromNodeClause = asSharedRule(optional(after('from/to', singleNodeOperand)));
/** Whether a client follows redirects. */
export const redirects = asSharedRule(flag('without redirects', false));

/** A value or a range. */
export const setting = operandPart('VALUE', 'setting', operandText, (one, by) => by.any(one));
/** The value of a library's own setting: a number, or `on` and `off` for 1 and 0. */
export const librarySettingValue = operandPart('VALUE', 'value', operandText, (one, by) => {
  const isSwitch = by.valuesOf(one).every((value) => /^(on|off)$/i.test(operandText(value)));
  if (!isSwitch) by.count(one, 'the value of a setting', 0, SETTING_MAX);
});
export const variable = operandPart('$NAME', 'variable', operandText);
/** A string in double quotes. */
export const text = (form: string): SyntaxPart<StringOperand> =>
  operandPart(form, 'string', operandText);
/** A user-defined name, such as that of a definition or of an adapter's operation. */
export const userDefinedName = operandPart('NAME', 'ownName', ({ text }) => text);
export const path = operandPart('NODE.PROPERTY', 'path', pathText);

/** One or several nodes in a condition, or `stateMachine`. */
export const selector = operandPart('NODE', 'selector', operandText);
/** The segments of a path after its selector, such as `.commitIndex` or `.stateMachine.x`. */
export const properties = operandPart('.PROPERTY', 'properties', propertiesText);
/** A comparison operator, such as `is not` or `>=`. */
export const comparison = operandPart({ either: ['is', 'is not'] }, 'comparison', (sign) => sign);
export const comparisonRightSide = operandPart('VALUE', 'compared', (right) =>
  right.kind === 'path' ? pathText(right) : operandText(right),
);

function propertiesText(names: readonly Name[]): string {
  return names.map(({ text }) => `.${text}`).join('');
}

/** A path as it is written. */
export function pathText({ selector, names }: Path): string {
  return `${operandText(selector)}${propertiesText(names)}`;
}
export const within = asSharedRule(optional(after('within', time('the bound'))));

/** The statement after a colon. This part yields a placeholder, which `parseLine` replaces. */
export const statementAfterColon: SyntaxPart<Statement> = {
  form: 'STATEMENT',
  compile: () => () => PLACEHOLDER_STATEMENT,
  leaves: (statement, found) => found.push({ statement }),
};
const PLACEHOLDER_STATEMENT: Statement = { span: NOWHERE, action: { kind: 'noConvergence' } };

/** The body of a block, up to `end`. This part yields an empty list, which `nestBlocks` replaces. */
export const block: SyntaxPart<readonly Statement[]> = {
  form: '… end',
  compile: () => () => [],
  leaves: (statements, found) => found.push({ block: statements }),
};

/** The expected output (`> …`) below a statement. This part yields an empty list, which `nestBlocks` replaces. */
export const golden: SyntaxPart<readonly GoldenLine[]> = {
  form: '',
  compile: () => () => [],
  leaves: (lines, found) => found.push({ lines: lines.map(({ text }) => `> ${text}`.trimEnd()) }),
};

/** How many messages: the next one, the next few, or all from now on. */
export const amount = asSharedRule(
  either({
    next: ['next', { count: optional(count('the number of messages', 1)) }],
    all: ['all'],
  }),
);

/** How many messages a statement affects: `next`, `next 3` or `all`. */
export type Amount = ValueOf<typeof amount>;
