// Decides whether an assertion expects that a request has not worked. It does if it would be false
// once the request had worked, as `check 2 in voters` would be after `remove 2`. In doubt, it does:
// a test fails only if Whitewater is certain.

import type { Ask, MemberChange } from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import { askText, decodeCommand } from '../../sim/index.ts';
import { itemsOf, propertyText } from '../conditions/readings.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { numberOf, textOf } from '../scope/scope.ts';
import type { Operand, Path } from '../syntax/ast.ts';
import type { Predicate } from '../conditions/condition.ts';
import { nodeIndex, REQUEST_ERRORS } from '../words/vocabulary.ts';
import { type PassedAssertion, wantedValuesOf } from './assertions.ts';
import { keysReadBy } from './unused-names.ts';
import { withVariablesResolved } from '../syntax/operands.ts';

/** A request that timed out, or a transfer that was abandoned. */
export interface LostRequest {
  readonly place: StatementContext;
  readonly request: RequestId;
  readonly ask: Ask;
  /** The tick of its line. */
  readonly since: number;
  readonly endedAt: number;
}

/** The value of a predicate once a request has worked. Undefined if it is about something else. */
type IfWorked = boolean | 'either' | undefined;

export function expectsLoss(assertion: PassedAssertion, lost: LostRequest): boolean {
  // Until a tick has passed, no request has worked, so that says nothing.
  return assertion.tick > lost.since && mayDenySuccess(assertion, lost);
}

/** Whether a part of an assertion is about what a request does, and may be false once that had worked. */
export function mayDenySuccess(assertion: PassedAssertion, request: LostRequest): boolean {
  return holdsIfWorked(assertion, request).some((value) => value === false || value === 'either');
}

/** Whether a part of an assertion would certainly be false once the request had worked. */
export function deniesSuccess(assertion: PassedAssertion, request: LostRequest): boolean {
  return holdsIfWorked(assertion, request).includes(false);
}

/** For each part of an assertion: whether it would still help it to pass once the request had worked. */
function holdsIfWorked(assertion: PassedAssertion, lost: LostRequest): readonly IfWorked[] {
  const { place } = assertion;
  const { action } = place.statement;
  if (action.kind === 'clientReads' && action.expecting !== null)
    return [valueIfWorked(textOf(action.key, place), action.expecting, lost.ask, place)];
  return wantedValuesOf(action).map(([predicate, wanted]) =>
    negatedIf(!wanted, ifWorked(predicate, lost, assertion)),
  );
}

function ifWorked(predicate: Predicate, lost: LostRequest, assertion: PassedAssertion): IfWorked {
  const { ask } = lost;
  const { place } = assertion;
  if (ask.kind === 'command' || ask.kind === 'read')
    return predicate.kind === 'client'
      ? ifAnswered(predicate, lost, assertion)
      : ifApplied(predicate, ask, place);
  if (predicate.kind === 'operator') return !predicate.not;
  return ask.kind === 'change'
    ? ifChanged(predicate, ask.change, place)
    : ifTransferred(predicate, ask.target, place);
}

function ifAnswered(
  { number, asked }: Extract<Predicate, { kind: 'client' }>,
  { request: { client, sequence }, endedAt }: LostRequest,
  { place, tick, sequences }: PassedAssertion,
): IfWorked {
  if ((number === null ? 0 : numberOf(number, place)) !== client) return undefined;
  // The predicate is about the client's last request.
  const isOfLaterOne = tick >= endedAt && (sequences?.get(client) ?? sequence) > sequence;
  if (isOfLaterOne) return undefined;
  if (asked.kind === 'is') return (asked.state === 'answered') !== asked.not;
  return !REQUEST_ERRORS.includes(textOf(asked.answer, place).toLowerCase());
}

function ifApplied(predicate: Predicate, ask: Ask, place: StatementContext): IfWorked {
  const asked = 'which' in predicate ? predicate.which : predicate;
  if (asked !== null && 'command' in asked) {
    if (textOf(asked.command, place) !== askText(ask)) return undefined;
    return countIfAll(predicate, asked.not === null);
  }
  const [key] = keysReadBy(predicate);
  if (key === undefined) return undefined;
  const isPlain = predicate.kind === 'compare' && predicate.comparison.startsWith('is');
  if (!isPlain) return valueIfWorked(key.text, undefined, ask, place);
  if (predicate.right.kind === 'path') return undefined;
  return negatedIf(
    predicate.comparison === 'is not',
    valueIfWorked(key.text, predicate.right, ask, place),
  );
}

/** The value of a predicate about nodes, once what it asks of each is `isTrue` everywhere. */
function countIfAll(predicate: Predicate, isTrue: boolean): IfWorked {
  if (predicate.kind === 'count') return predicate.count === 'no' ? !isTrue : 'either';
  if (predicate.kind === 'numbered') return 'either';
  if (predicate.kind !== 'bounded') return isTrue;
  const { bound } = predicate;
  const isLower = bound.kind === 'more' || (bound.kind === 'at' && bound.end === 'least');
  return isLower ? isTrue : 'either';
}

/** Whether a key, or `data`, has `value` once a command is applied. */
function valueIfWorked(
  key: string,
  value: Operand | undefined,
  ask: Ask,
  place: StatementContext,
): IfWorked {
  if (ask.kind !== 'command') return undefined;
  const command = decodeCommand(ask.command);
  if (key !== (command.kind === 'value' ? 'data' : command.key)) return undefined;
  if (value === undefined) return 'either';
  if (command.kind === 'append') return textOf(value, place).endsWith(`${command.value}]`);
  if (command.kind === 'delete') return textOf(value, place) === 'nothing';
  return textOf(value, place) === (command.kind === 'cas' ? command.to : command.value);
}

const VOTER_LISTS = /^(?:voters|config|committedConfig|settledConfig)$/i;

function ifChanged(predicate: Predicate, change: MemberChange, place: StatementContext): IfWorked {
  /** Whether a node is in a list after the change. Undefined if the change leaves that open. */
  const isListed = (list: string, node: NodeId): boolean | undefined => {
    const role = roleAfter(change, node);
    if (role === undefined) return undefined;
    if (VOTER_LISTS.test(list)) return role === 'voter';
    return /^learners$/i.test(list) ? role === 'learner' : undefined;
  };
  switch (predicate.kind) {
    case 'member': {
      const { selector, group, not } = predicate;
      const list = group.kind === 'path' ? propertyText(group) : textOf(group, place);
      const nodes = idsOf(selector, place);
      if (nodes === undefined) return VOTER_LISTS.test(list) ? 'either' : undefined;
      const values = nodes.flatMap((node) => isListed(list, node) ?? []);
      return values.length === 0 ? undefined : values.every((value) => value !== not);
    }
    case 'compare': {
      const list = propertyText(predicate);
      if (list === 'oldConfig') return 'either';
      if (predicate.right.kind === 'path' || !(VOTER_LISTS.test(list) || list === 'learners'))
        return undefined;
      const nodes = idsOf(predicate.right, place);
      if (nodes === undefined || (nodes.length === 0 && list !== 'learners')) return 'either';
      const fits = [...nodes, ...nodesOfChange(change)].every(
        (node) => isListed(list, node) !== !nodes.includes(node),
      );
      return fits === (predicate.comparison === 'is');
    }
    case 'event':
      return /^configuration-/i.test(predicate.name.text)
        ? !/rolled-back/i.test(predicate.name.text)
        : undefined;
    case 'count':
    case 'numbered':
    case 'bounded':
      return isOfMembers(predicate) ? 'either' : undefined;
    case 'quorumWith':
      return isConfiguration(predicate.each) ? 'either' : undefined;
    default:
      return undefined;
  }
}

function isOfMembers({ role, which }: Extract<Predicate, { which: unknown }>): boolean {
  if (which?.kind === 'with') return isConfiguration(which.each);
  return which === null && /^(?:voter|learner)/i.test(role.text);
}

function isConfiguration(path: Path): boolean {
  return /config|learners/i.test(propertyText(path));
}

function roleAfter(change: MemberChange, node: NodeId): 'voter' | 'learner' | 'none' | undefined {
  if (change.kind === 'set') {
    if (change.joint === 'leave') return undefined;
    if (change.voters.includes(node)) return 'voter';
    return change.learners?.includes(node) === true ? 'learner' : 'none';
  }
  if (change.kind === 'replace' && change.by === node) return 'voter';
  if (change.node !== node) return undefined;
  if (change.kind === 'remove' || change.kind === 'replace') return 'none';
  return change.kind === 'demote' || change.kind === 'add-learner' ? 'learner' : 'voter';
}

function nodesOfChange(change: MemberChange): readonly NodeId[] {
  if (change.kind === 'set') return [...change.voters, ...(change.learners ?? [])];
  return change.kind === 'replace' ? [change.node, change.by] : [change.node];
}

function ifTransferred(predicate: Predicate, target: NodeId, place: StatementContext): IfWorked {
  const namesTarget = (nodes: Operand): boolean | undefined =>
    idsOf(nodes, place)?.includes(target);
  switch (predicate.kind) {
    case 'event': {
      const name = predicate.name.text.toLowerCase();
      if (name === 'transfer-aborted') return false;
      return ['elected', 'stepped-down', 'term-raised'].includes(name) ? true : undefined;
    }
    case 'follows':
      return namesTarget(predicate.leader);
    case 'member': {
      const { selector, group, not } = predicate;
      if (group.kind === 'path') return undefined;
      if (isWord(selector, 'old-leader')) return not;
      if (isWord(selector, 'leader')) return negatedIf(not, namesTarget(group));
      return isWord(group, 'leader') ? negatedIf(not, namesTarget(selector)) : undefined;
    }
    case 'compare': {
      const { comparison, right } = predicate;
      if (propertyText(predicate) === 'term') return isSameTerm(predicate) ? undefined : 'either';
      if (right.kind === 'path') return undefined;
      return negatedIf(comparison === 'is not', ifLeads(predicate, right, namesTarget, place));
    }
    default:
      return undefined;
  }
}

/** The value of `PATH is VALUE` while the target of a transfer leads. */
function ifLeads(
  path: Path,
  value: Operand,
  namesTarget: (nodes: Operand) => boolean | undefined,
  place: StatementContext,
): IfWorked {
  const property = propertyText(path);
  if (property === 'leader') return namesTarget(value);
  if (property !== 'state') return undefined;
  const state = textOf(value, place).toLowerCase();
  if (state === 'leader') return namesTarget(path.selector);
  return state === 'follower' && namesTarget(path.selector) === true ? false : undefined;
}

/** Whether a comparison of terms only asks that nodes agree. */
function isSameTerm({ right }: Extract<Predicate, { kind: 'compare' }>): boolean {
  return right.kind === 'path' && !isWord(right.selector, 'marked');
}

/** The nodes that an operand names by number. Undefined if it names a role. */
function idsOf(operand: Operand, place: StatementContext): readonly NodeId[] | undefined {
  const resolved = withVariablesResolved(operand, place.variables);
  const items = resolved.kind === 'set' ? itemsOf(resolved) : [resolved];
  const ids = items.flatMap((item) => nodeIndex(textOf(item, place)) ?? []);
  return ids.length === items.length ? ids : undefined;
}

function isWord(operand: Operand, word: string): boolean {
  return operand.kind === 'word' && operand.text.toLowerCase() === word;
}

function negatedIf(isNegated: boolean, value: IfWorked): IfWorked {
  return typeof value === 'boolean' ? value !== isNegated : value;
}
