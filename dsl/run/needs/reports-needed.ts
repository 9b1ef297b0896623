// What an adapter must report so that the words in a statement mean something: `leader`, `0.term`, `vote-request`.
// What the statement itself needs is in its `needs`.

import type { Report } from '../../../sim/index.ts';
import { nodeProperty } from '../../conditions/properties.ts';
import type { Action, MessageFilter, Operand, Path, Predicate } from '../../syntax/ast.ts';
import { traitsOf } from '../../syntax/traits.ts';

const ROLES = /\b(?:leader|follower|candidate|read-only)s?$/i;

/** The host causes these itself. */
const OWN_EVENTS: readonly string[] = ['node-crashed', 'node-started', 'read-requested'];

/** Other events that are not listed need `writes`. */
const EVENTS: Readonly<Record<string, Report>> = {
  'campaign-started': 'status',
  'stepped-down': 'status',
  'leader-forgotten': 'status',
  'transfer-started': 'status',
  'transfer-aborted': 'status',
  'term-raised': 'status',
  elected: 'status',
  'vote-requested': 'messages',
  'snapshot-sent': 'messages',
  'timeout-now-sent': 'messages',
  'vote-granted': 'messages',
  'vote-refused': 'messages',
  'append-refused': 'messages',
};

/** Answers that follow from the state of a node. */
const ERRORS: Readonly<Record<string, Report>> = { 'not-leader': 'status', superseded: 'writes' };

/** Variables are not resolved, so a run may still meet a selector that needs the status. */
export function reportsNeeded(action: Action): readonly Report[] {
  // The statements of a block are asked one by one.
  if (action.kind === 'repeat' || action.kind === 'define') return [];
  const selectors = [...traitsOf(action).nodes] as Operand[];
  return [
    ...(selectors.some(namesRole) ? (['status'] as const) : []),
    ...(action.kind === 'expectError' ? ofError(action.error.text) : []),
    // Its target is written, not read.
    ...(action.kind === 'set' ? [] : partsOf(action).flatMap(ofPart)),
  ];
}

/** Every object in a tree of syntax. */
export function partsOf(part: unknown): readonly object[] {
  if (typeof part !== 'object' || part === null) return [];
  return [
    part,
    ...Object.entries(part).flatMap(([name, inner]) => (name === 'span' ? [] : partsOf(inner))),
  ];
}

function ofPart(part: object): readonly Report[] {
  if ('contents' in part) return ofFilter(part as MessageFilter);
  if ('stage' in part) return ofStage(part.stage);
  if ('names' in part && part.names !== null) return ofPath(part as Path);
  return ofPredicate(part as Predicate);
}

function ofFilter({ message, contents }: MessageFilter): readonly Report[] {
  const isOpaque = message === null || /^(?:client-|other)/i.test(message.text);
  return isOpaque && contents.length === 0 ? [] : ['messages'];
}

/** Without a log, a command counts as committed on a node once that has applied it. */
function ofStage(stage: unknown): readonly Report[] {
  if (stage === 'acknowledged') return ['messages', 'writes'];
  return stage === null ? ['writes'] : [];
}

function ofPath(path: Path & { readonly right?: Operand }): readonly Report[] {
  if ('text' in path.selector && /^stateMachine$/i.test(path.selector.text)) return [];
  const property = nodeProperty(path.names.at(0)?.text ?? '');
  if (property === undefined || property.report === null) return [];
  // The host knows whether a node is down.
  if (property.name === 'state' && path.right?.kind === 'word' && !namesRole(path.right)) return [];
  return [property.report ?? 'writes'];
}

function ofPredicate(predicate: Predicate): readonly Report[] {
  switch (predicate.kind) {
    case 'count':
    case 'numbered':
    case 'bounded': {
      const { role, which } = predicate;
      return ROLES.test(role.text) || (which?.kind === 'are' && ROLES.test(which.state.text))
        ? ['status']
        : [];
    }
    case 'event': {
      const event = predicate.name.text.toLowerCase();
      return OWN_EVENTS.includes(event) ? [] : [EVENTS[event] ?? 'writes'];
    }
    case 'client': {
      // The statement `client` has the same kind.
      const { asked } = predicate as Partial<typeof predicate>;
      return asked?.kind === 'got' && asked.answer.kind === 'word'
        ? ofError(asked.answer.text)
        : [];
    }
    case 'follows':
      return ['status'];
    case 'hears':
      return ['messages'];
    default:
      return [];
  }
}

function ofError(name: string): readonly Report[] {
  return Object.hasOwn(ERRORS, name.toLowerCase()) ? [ERRORS[name.toLowerCase()]] : [];
}

function namesRole(operand: Operand): boolean {
  if (operand.kind === 'set') return operand.items.some(namesRole);
  return operand.kind === 'word' && ROLES.test(operand.text);
}
