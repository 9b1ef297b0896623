// The `in` predicates: `leader in {3 4 5}`, `3 is not in leader.config`, `0.state in {follower candidate}`.

import { explainMembership, explainNodeState } from '../../sim/index.ts';
import { nodesOf } from '../scope/scope.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { flag } from '../syntax/parts.ts';
import {
  comparisonRightSide,
  pathText,
  properties,
  selector,
  operandPart,
} from '../syntax/values.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { namesLeader, whileAbsent } from './absence.ts';
import { compare } from './compare.ts';
import {
  checkPath,
  describePath,
  explainPath,
  EXPLAINED_NODES_MAX,
  nodesIn,
  whyConfigurationIsStale,
} from './paths.ts';
import { namesOf, noMatchSentence } from '../scope/node-names.ts';
import { compareReadings, comparesEachNodeWithItself } from './pairs.ts';
import { itemsOf, kindOf, type NodeValue, readPath, readRightSide } from './readings.ts';
import { combineTruths, negatedIf, type Truth } from './truth.ts';
import { predicate } from './predicate-kind.ts';

const MEMBERS = /\b(?:voter|learner)s\b/i;

const negationOfVerb = (verb: string): string => (verb.endsWith('not') ? 'not' : '');

/** The predicate on whether nodes are in a set, such as `leader in {3 4 5}`. */
export const member = predicate({
  syntax: [
    { selector },
    'is? are?',
    { not: flag('not') },
    'in',
    { group: { ...comparisonRightSide, form: '{NODE …}' } },
  ],
  also: {
    '[new] leader BE [ID or] IDS': ({ BE, ID, IDS }) =>
      `leader ${BE === 'is' ? '' : 'not'} in {${ID} ${IDS}}`,
    'ID or IDS is/becomes leader | leader [is] (in | one of | among) SET': ({ ID, IDS, SET }) =>
      `leader in ${SET || `{${ID} ${IDS}}`}`,
    'SUBJECT [. state] BE up/alive/running/online': ({ SUBJECT, BE }) =>
      `${SUBJECT} ${negationOfVerb(BE)} in running`,
    'SUBJECT [. state] BE ([a] voter~/member~ | in cluster/config/configuration)': ({
      SUBJECT,
      BE,
    }) => `${SUBJECT} ${negationOfVerb(BE)} in voters`,
    'SUBJECT [. state] BE [a] learner~': ({ SUBJECT, BE }) =>
      `${SUBJECT} ${negationOfVerb(BE)} in learners`,
    'SUBJECT [. state] is/are removed': 'SUBJECT not in voters and SUBJECT not in learners',
    'SUBJECT [BE] in (SET | PATH) | PATH HAVE SUBJECT': ({ SUBJECT, BE, HAVE, SET, PATH }) =>
      `${SUBJECT} ${negationOfVerb(BE + HAVE)} in ${SET || PATH}`,
    '[one/a] [new] leader (other than | except | that is not) SET': 'leader not in SET',
    'leader . id BE ID': ({ BE, ID }) => `leader ${negationOfVerb(BE)} in {${ID}}`,
  },
  check({ selector, group }, by) {
    by.nodesIn(selector);
    if (group.kind !== 'path') return by.nodesIn(group);
    if ((checkPath(group, by) ?? 'nodes') === 'nodes') return;
    const message = `\`${pathText(group)}\` is not a set of nodes`;
    by.accept(
      'wrong-kind',
      group.span,
      message,
      'use a set such as `{0 1}`, `voters` or `leader.config`',
    );
  },
  holds({ selector, not, group }, question) {
    const { scope } = question;
    const sets = readRightSide(group, 'nodes', scope);
    const ids = nodesOf(selector, scope);
    if (sets.length === 0) return undefined;
    if (ids.length === 0) {
      // `new leader` is read as `old-leader not in leader`, which needs an old leader.
      const isNeeded = namesLeader(selector, scope, not ? 'old-leader' : 'leader');
      return whileAbsent(question, isNeeded);
    }
    const isPaired =
      group.kind === 'path' && comparesEachNodeWithItself(selector, group.selector, scope);
    const fits = (id: number, { value, isUnknown }: NodeValue): Truth => {
      if (isUnknown !== true) return (Array.isArray(value) && value.includes(id)) !== not;
      return value === undefined ? undefined : whileAbsent(question, !not);
    };
    const results = ids.flatMap((id) =>
      sets.filter(({ host }) => !isPaired || host?.id === id).map((set) => fits(id, set)),
    );
    return combineTruths(results, question);
  },
  observe({ selector, group }, scope) {
    const sentences = [selector, group].flatMap((side) => {
      if (side.kind === 'path') return describePath(side, scope);
      if (side.kind === 'set' || nodeIndex(operandText(side)) !== undefined) return [];
      const ids = nodesOf(side, scope);
      return ids.length === 0
        ? noMatchSentence(side, scope)
        : `\`${operandText(side)}\` is ${namesOf(ids)}`;
    });
    return sentences.length > 0
      ? sentences
      : [`the left side is ${namesOf(nodesOf(selector, scope))}`];
  },
  explain({ selector, group }, scope) {
    if (
      group.kind !== 'path' &&
      MEMBERS.test(operandText(withVariablesResolved(group, scope.variables)))
    )
      return {
        facts: explainMembership(scope.world, nodesOf(selector, scope)),
        cause: 'replication',
      };
    const ids = nodesOf(selector, scope).slice(0, EXPLAINED_NODES_MAX);
    const design =
      group.kind === 'path'
        ? whyConfigurationIsStale(
            group,
            nodesIn(group, scope).filter((id) => id !== undefined),
            scope.world,
          )
        : [];
    const roles = ids.flatMap((id) => explainNodeState(scope.world, id, 'role'));
    return { facts: [...design, ...roles], cause: 'elections' };
  },
});

/** The predicate on whether a property has one of several values, such as `0.term in {1 2}`. */
export const among = predicate({
  syntax: [
    { selector },
    { names: properties },
    { not: flag('not') },
    'in',
    { values: operandPart('{VALUE …}', 'set', operandText) },
  ],
  also: {
    'PATH BE [either | one of] ITEM [, ITEMS] or ITEM2': ({ PATH, BE, ITEM, ITEMS, ITEM2 }) =>
      `${PATH} ${negationOfVerb(BE)} in {${ITEM} ${ITEMS} ${ITEM2}}`,
    'SUBJECT BE [either] [a] STATE or [a] STATE2': ({ SUBJECT, BE, STATE, STATE2 }) =>
      `${SUBJECT}.state ${negationOfVerb(BE)} in {${STATE} ${STATE2}}`,
    'PATH [BE] (in | one of) (VALUE | BRACES | ITEMS)': ({ PATH, BE, VALUE, BRACES, ITEMS }) =>
      `${PATH} ${negationOfVerb(BE)} in {${BRACES || ITEMS || VALUE.replace(/^[[{]|[\]}]$/g, '')}}`,
  },
  check(path, by) {
    checkPath(path, by);
    for (const right of itemsOf(path.values))
      compare.check?.({ ...path, comparison: 'is', right }, by);
  },
  holds(path, question) {
    const { scope } = question;
    const kind = kindOf(path);
    const readings = readPath(path, scope);
    if (readings.length === 0) return undefined;
    const values = itemsOf(path.values).flatMap((item) => readRightSide(item, kind, scope));
    const fits = (reading: NodeValue): Truth => {
      const results = values.map((other) => compareReadings(kind, reading, 'is', other, question));
      return negatedIf(path.not, combineTruths(results, { every: false }));
    };
    return combineTruths(readings.map(fits), question);
  },
  observe: (path, scope) => [describePath(path, scope)],
  explain: (path, scope) => explainPath(path, nodesIn(path, scope), scope),
});
