// The predicate that compares a property: `0.state is leader`, `leader.commitIndex >= 5`.

import type { Comparison, Operand, Path, PathOperand } from '../syntax/ast.ts';
import { nearest, spellingHint } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { operandText } from '../syntax/operands.ts';
import {
  comparisonRightSide,
  comparison,
  pathText,
  properties,
  selector,
} from '../syntax/values.ts';
import { NOBODY_WORDS, nodeIndex, SELECTOR_WORDS, STATES } from '../words/vocabulary.ts';
import { namesLeader, whileAbsent } from './absence.ts';
import { comparedConfigurations, describeDisagreement, restOf } from './agreement.ts';
import { isAdapterValuePath } from '../syntax/own-values.ts';
import { checkPath, describePath, explainPath, nodesIn } from './paths.ts';
import type { CapturedPhrases } from '../syntax/wording.ts';
import { NODE_PROPERTIES, type PropertyValueKind } from '../words/properties.ts';
import { compareReadings, comparesEachNodeWithItself } from './pairs.ts';
import { kindOf, propertyText, readPath, type NodeValue, readRightSide } from './readings.ts';
import { combineTruths, type Truth } from './truth.ts';
import { type EvaluationContext, predicate } from './predicate-kind.ts';
import { rejectWithChoices, type WordingTranslation } from '../syntax/wording.ts';

/** Built-in names. An unknown word that is close to one of them is taken for a typo, and not for a key. */
const BUILT_IN_NAMES = [...SELECTOR_WORDS, ...NODE_PROPERTIES.map(({ name }) => name)];

/**
 * Translates a wording such as `terms agree` to `all.term is all.term`. Logs are left to the `match`
 * predicate.
 */
function translateAllEqual({ SUBJECT, PROPERTY, STORED }: CapturedPhrases): string | undefined {
  const path = `${SUBJECT || 'all'}.${PROPERTY || `stateMachine.${STORED}`}`;
  return PROPERTY === 'log' ? undefined : `${path} is ${path}`;
}

/** Only a count or a quorum can `have config {0 1 2}`. The hint never hides another reading of the line. */
const hintForPropertyAfterHas: WordingTranslation = (phrases, { isLastResort }) => {
  const { SUBJECT, HAVE, PROPERTY, COMPARE, BRACES, NUMBER, STATE, NODE } = phrases;
  if (isLastResort !== true || (HAVE !== 'has' && COMPARE !== '')) return undefined;
  const items = PROPERTY === 'log' ? `[${BRACES}]` : `{${BRACES}}`;
  const sign = COMPARE || (HAVE === 'has' ? 'is' : 'is not');
  return rejectWithChoices('`has` asks for a command here, and a property follows a dot', {
    [`${SUBJECT}.${PROPERTY} ${sign} ${NUMBER || STATE || NODE || items}`]: '',
  });
};

export const compare = predicate({
  syntax: [{ selector }, { names: properties }, { comparison }, { right: comparisonRightSide }],
  also: {
    '(PROPERTY | STORED) ALIKE on/across/for SUBJECT | [SUBJECT [OF]] STORED ALIKE':
      translateAllEqual,

    'KEYPATH BE NOTHING': 'KEYPATH BE nothing',
    'KEYPATH (does not exist | is not set)': 'KEYPATH is nothing',
    'KEYPATH exists': 'KEYPATH is not nothing',
    'SUBJECT [OF] log BE empty': 'SUBJECT.logLength BE 0',
    'KEYPATH BE KEYPATH2': ({ KEYPATH, BE, KEYPATH2 }) =>
      KEYPATH2.startsWith('stateMachine') ? undefined : `${KEYPATH} ${BE} ${KEYPATH2}`,
    'KEYPATH COMPARE VALUE': 'KEYPATH COMPARE VALUE',
    'STORED BE VALUE on/at/in/for SUBJECT | SUBJECT (has/have/see~/read~/store~/hold~ | agree~ [on/that]) STORED BE VALUE':
      'SUBJECT.stateMachine.STORED BE VALUE',
    'STORED BE VALUE everywhere': 'all.stateMachine.STORED BE VALUE',
    'SUBJECT HAVE STORED =/is/== VALUE': ({ SUBJECT, HAVE, STORED, VALUE }) =>
      `${SUBJECT}.stateMachine.${STORED} ${HAVE === 'has' ? 'is' : 'is not'} ${VALUE}`,
    'PATH COMPARE (PATH2 | ID | NUMBER)': 'PATH COMPARE PATH2 ID NUMBER',
    'PATH BE [a/an] STATE': 'PATH BE STATE',
    'PATH BE (BRACES | IDS)': 'PATH BE {BRACES IDS}',
    'PATH BE (BRACES)': 'PATH BE [BRACES]',
    'PATH BE (SETTING | VALUE)': 'PATH BE SETTING VALUE',
    'PATH BE NOTHING': 'PATH BE nobody',
    'leader BE down/dead/crashed': rejectWithChoices('`leader` only names a node that is up', {
      'no leader': 'if no other node may lead either',
    }),
    'SUBJECT BE [a/an | elected [as]] [new] STATE | SUBJECT BE in STATE state':
      'SUBJECT.state BE STATE',
    'SUBJECT lead~': 'SUBJECT.state is leader',
    'SUBJECT ([to] step~/stepped | has/have stepped) down': ({ SUBJECT }) =>
      `${SUBJECT === 'leader' ? 'old-leader' : SUBJECT}.state is not leader`,
    'SUBJECT (is/are in | has/have) term NUMBER': 'SUBJECT.term is NUMBER',
    'SUBJECT [has/have] vote~/voted for NODE': 'SUBJECT.votedFor is NODE',
    'SUBJECT [. log | OWN log] has/have/contain~ NUMBER [log] entry~':
      'SUBJECT.logLength is NUMBER',
    'SUBJECT [OF] log has/contain~ BRACES': rejectWithChoices(
      'compare a log with a list of terms by `is`',
      {
        'SUBJECT.log is [BRACES]': 'if these are the terms of all its entries',
      },
    ),
    'SUBJECT . data contain~/has VALUE': rejectWithChoices('compare a value with `is`', {
      'SUBJECT.data is VALUE': '',
    }),
    'SUBJECT (has/have [a] snapshot | [OF] snapshot exists)': 'SUBJECT.snapshotIndex > 0',
    '[SUBJECT] (agree~ on | has/have same) [a/one/same] leader': ({ SUBJECT }) =>
      `${SUBJECT || 'all'}.leader is leader`,
    'SUBJECT (agree~ on | has/have same | is/are in same) (PROPERTY | STORED) | [SUBJECT [OF]] (PROPERTY | STORED) ALIKE':
      translateAllEqual,
    '[all] MACHINE ALIKE | SUBJECT . MACHINE ALIKE | SUBJECT (agree~ on | has/have same) MACHINE':
      ({ SUBJECT }) => translateAllEqual({ SUBJECT, PROPERTY: 'lastApplied' }),
    'WORD BE VALUE': ({ WORD, BE, VALUE }) =>
      /^\d|^"/.test(VALUE) && nearest(WORD, BUILT_IN_NAMES) === undefined
        ? rejectWithChoices(`no client uses a key \`${WORD}\``, {
            [`stateMachine.${WORD} ${BE} ${VALUE}`]: 'if it is one',
          })
        : undefined,
    'SUBJECT HAVE PROPERTY [COMPARE] (BRACES | NUMBER | STATE | NODE)': hintForPropertyAfterHas,
    'SUBJECT [OF] [config/configuration] BE [in] joint [consensus/config/configuration]': ({
      SUBJECT,
      BE,
    }) => `${SUBJECT}.oldConfig ${BE === 'is' ? 'is not' : 'is'} {}`,
    'PROPERTY COMPARE (NUMBER | STATE) on/at/for SUBJECT': 'SUBJECT.PROPERTY COMPARE NUMBER STATE',
    'SUBJECT [OF] log is (behind | shorter than) SUBJECT2 [[OF] log]':
      'SUBJECT.lastIndex < SUBJECT2.lastIndex',
  },
  check(left, by) {
    const { right, comparison } = left;
    const kind = checkPath(left, by);
    if (right.kind === 'path') {
      const rightKind = checkPath(right, by);
      if (kind === undefined || rightKind === undefined) return;
      if (!areComparable(kind, rightKind)) {
        const message = `these cannot be compared: the left is ${KIND_TEXT[kind]}, and the right is ${KIND_TEXT[rightKind]}`;
        by.accept('wrong-kind', right.span, message);
      }
    } else if (kind !== undefined) {
      checkValue(left, kind, right, by);
    } else {
      by.any(right);
    }
    if (kind === undefined || comparison === 'is' || comparison === 'is not') return;
    if (kind === 'own' && right.kind !== 'path') return checkValue(left, 'number', right, by);
    if (kind === 'number' || kind === 'own') return;
    const message = `\`${comparison}\` compares numbers, but \`${pathText(left)}\` is ${KIND_TEXT[kind]}`;
    by.accept('wrong-kind', left.span, message, 'use `is` or `is not`');
  },
  holds(left, question) {
    const { scope } = question;
    const { comparison, right } = left;
    const readings = readPath(left, scope);
    const results = comparisonResults(left, readings, question);
    if (results.length > 0) return combineTruths(results, question);
    // `0.leader is leader` asks who leads, and reads no property of the leader.
    return readings.length > 0 && right.kind !== 'path' && namesLeader(right, scope)
      ? whileAbsent(question, comparison === 'is')
      : undefined;
  },
  observe(left, scope) {
    const { right } = left;
    const other = right.kind === 'path' ? [describePath(right, scope)] : [];
    return [describePath(left, scope), ...other, ...describeDisagreement(left, right, scope)];
  },
  explain(left, scope, value) {
    const { right } = left;
    const readings = readPath(left, scope);
    const results = comparisonResults(left, readings, {
      scope,
      marks: new Map(),
      every: true,
      withoutNodes: undefined,
    });
    const responsible = readings.filter((_, at) => results[at] !== !value);
    const nodes = (responsible.length > 0 ? responsible : readings).map(({ host }) => host?.id);
    const explanation = explainPath(left, nodes, scope);
    if (right.kind !== 'path') return explanation;
    const other = explainPath(right, nodesIn(right, scope), scope);
    return { ...explanation, facts: [...explanation.facts, ...other.facts] };
  },
});

/** The result of the comparison for each node on the left side. Empty if either side matches no node. */
function comparisonResults(
  left: Path & { readonly comparison: Comparison; readonly right: Operand | PathOperand },
  readings: readonly NodeValue[],
  question: EvaluationContext,
): readonly Truth[] {
  const { scope } = question;
  const { comparison, right } = left;
  const kind = comparisonValueKind(left, right);
  const others = readRightSide(right, kind, scope);
  if (others.length === 0) return [];
  // `all.commitIndex is all.lastIndex` compares each node with itself. With the same property on both sides,
  // as in `all.term is all.term`, each node is compared with all others.
  const isPaired =
    others.length > 1 &&
    (right.kind === 'path'
      ? propertyText(left) !== propertyText(right) &&
        comparesEachNodeWithItself(left.selector, right.selector, scope)
      : comparesEachNodeWithItself(left.selector, right, scope));
  const configurationOf = comparedConfigurations(left, right);
  const compareOne = (one: NodeValue, other: NodeValue): Truth => {
    const result = compareReadings(kind, one, comparison, other, question);
    const haveSameVoters = result === (comparison === 'is') && !one.isUnknown && !other.isUnknown;
    if (!configurationOf || !haveSameVoters || !one.host || !other.host) return result;
    const isSame = restOf(configurationOf(one.host)) === restOf(configurationOf(other.host));
    return isSame === (comparison === 'is');
  };
  return readings.map((reading) => {
    const partners = isPaired
      ? others.filter(({ host, value }) => (host?.id ?? value) === reading.host?.id)
      : others;
    const results = partners.map((other) => compareOne(reading, other));
    return combineTruths(results, question);
  });
}

const KIND_TEXT: Readonly<Record<PropertyValueKind, string>> = {
  number: 'a number',
  role: 'a state',
  node: 'a node',
  terms: 'a list of terms',
  nodes: 'a set of nodes',
  text: 'a value',
  range: 'a range',
  own: 'a number or a text',
};

/** The types that an adapter-defined value (`0.own.NAME`) can be compared with. */
const SCALAR_KINDS: readonly PropertyValueKind[] = ['number', 'node', 'role', 'text'];

function areComparable(one: PropertyValueKind, other: PropertyValueKind): boolean {
  if (one === other) return true;
  return one === 'own'
    ? SCALAR_KINDS.includes(other)
    : other === 'own' && areComparable(other, one);
}

function comparisonValueKind(left: Path, right: Operand | PathOperand): PropertyValueKind {
  return right.kind === 'path' && isAdapterValuePath(right) ? 'own' : kindOf(left);
}

/** Checks the value on the right of a comparison. */
function checkValue(
  left: Path,
  kind: PropertyValueKind,
  right: Operand,
  check: OperandChecker,
): void {
  if (kind === 'number') {
    const hint = expectedNumberHint(left, right);
    return check.count(right, `\`${pathText(left)}\``, 0, Number.MAX_SAFE_INTEGER, hint);
  }
  for (const value of check.valuesOf(right)) {
    const text = operandText(value).toLowerCase();
    if (kind === 'role' && (value.kind !== 'word' || !STATES.includes(text)))
      check.wrong(right, value, 'a state such as `leader`', spellingHint(text, STATES));
    if (kind === 'node' && !NOBODY_WORDS.includes(text)) check.node(right);
    if (kind === 'terms' && value.kind !== 'list') {
      check.wrong(right, value, 'a list of terms', 'for example `[1 1 2]`');
    }
    if (kind === 'nodes' && value.kind !== 'set') {
      check.wrong(right, value, 'a set of nodes', 'for example `{0 1 2}`');
    }
    if (kind === 'range' && value.kind !== 'range' && value.kind !== 'number') {
      check.wrong(right, value, 'a range such as 10..20');
    }
    if (value.kind === 'list' || value.kind === 'set') checkItems(kind, value.items, check);
  }
  if (kind === 'text' || kind === 'own') check.value(right);
}

/** The hint for a word where a number is expected. For `0.term is leader`, it suggests `leader.term`. */
function expectedNumberHint(left: Path, right: Operand): string | undefined {
  const [property] = left.names;
  if (right.kind !== 'word' || property === undefined) return undefined;
  const isNode =
    SELECTOR_WORDS.includes(right.text.toLowerCase()) || nodeIndex(right.text) !== undefined;
  if (!isNode)
    return `write a number, or remember one with \`let $before = ${pathText(left)}\` and compare with \`$before\``;
  return `write a number such as \`1\`, or \`${right.text}.${property.text}\``;
}

function checkItems(
  kind: PropertyValueKind,
  items: readonly Operand[],
  check: OperandChecker,
): void {
  for (const item of items) {
    if (kind === 'terms') check.count(item, 'a term', 1, Number.MAX_SAFE_INTEGER);
    if (kind === 'nodes') check.node(item);
  }
}
