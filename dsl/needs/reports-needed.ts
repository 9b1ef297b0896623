// Works out what an adapter must report (status, messages or writes) for words such as `leader`, `0.term` and
// `vote-request` to be evaluated. What a statement needs in order to act is in its own `needs`.

import type { AdapterReport } from '../../sim/index.ts';
import { nodeProperty } from '../words/properties.ts';
import type { Action, Operand, Path } from '../syntax/ast.ts';
import type { Predicate } from '../conditions/condition.ts';
import type { MessageFilter } from '../syntax/filter.ts';
import { traitsOf } from '../kinds/traits.ts';
import { syntaxNodesOf } from '../syntax/each-statement.ts';

const ROLE_PATTERN = /\b(?:leader|follower|candidate|read-only)s?$/i;

/** Events that the host causes, so the adapter need not report anything for them. */
const HOST_EVENTS: readonly string[] = ['node-crashed', 'node-started', 'read-requested'];

/** The report from which each event is derived. Events that are not listed need `writes`. */
const REPORT_BY_EVENT: Readonly<Record<string, AdapterReport>> = {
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

/** Client errors that the host infers from a node's state, and the report that each needs. */
const REPORT_BY_ERROR: Readonly<Record<string, AdapterReport>> = {
  'not-leader': 'status',
  superseded: 'writes',
};

/**
 * The reports that a statement needs. Variables are not resolved, so a role in a variable shows only at run
 * time.
 */
export function reportsNeeded(action: Action): readonly AdapterReport[] {
  // The caller visits the statements inside a block separately.
  if (action.kind === 'repeat' || action.kind === 'define') return [];
  const selectors = [...traitsOf(action).nodes] as Operand[];
  return [
    ...(selectors.some(namesRole) ? (['status'] as const) : []),
    ...(action.kind === 'expectError' ? reportsForError(action.error.text) : []),
    // `set` writes its property and does not read it, so that needs no report.
    ...(action.kind === 'set' ? [] : syntaxNodesOf(action).flatMap(reportsForSyntaxNode)),
  ];
}

function reportsForSyntaxNode(part: object): readonly AdapterReport[] {
  if ('contents' in part) return reportsForFilter(part as MessageFilter);
  if ('stage' in part) return reportsForEntryStage(part.stage);
  if ('names' in part && part.names !== null) return reportsForProperty(part as Path);
  return reportsForPredicate(part as Predicate);
}

function reportsForFilter({ message, contents }: MessageFilter): readonly AdapterReport[] {
  const isOpaque = message === null || /^(?:client-|other)/i.test(message.text);
  return isOpaque && contents.length === 0 ? [] : ['messages'];
}

/**
 * The reports that `has …` needs. `has committed` needs none: without a reported log, applied counts as
 * committed.
 */
function reportsForEntryStage(stage: unknown): readonly AdapterReport[] {
  if (stage === 'acknowledged') return ['messages', 'writes'];
  return stage === null ? ['writes'] : [];
}

function reportsForProperty(path: Path & { readonly right?: Operand }): readonly AdapterReport[] {
  if ('text' in path.selector && /^stateMachine$/i.test(path.selector.text)) return [];
  const property = nodeProperty(path.names.at(0)?.text ?? '');
  if (property === undefined || property.report === null) return [];
  // `0.state is down` needs no report, because the host knows which nodes run.
  if (property.name === 'state' && path.right?.kind === 'word' && !namesRole(path.right)) return [];
  return [property.report ?? 'writes'];
}

function reportsForPredicate(predicate: Predicate): readonly AdapterReport[] {
  switch (predicate.kind) {
    case 'count':
    case 'numbered':
    case 'bounded': {
      const { role, which } = predicate;
      return ROLE_PATTERN.test(role.text) ||
        (which?.kind === 'are' && ROLE_PATTERN.test(which.state.text))
        ? ['status']
        : [];
    }
    case 'event': {
      const event = predicate.name.text.toLowerCase();
      // A library's reason follows from its term, its vote and its log.
      if (predicate.because !== null) return ['messages', 'status', 'writes'];
      return HOST_EVENTS.includes(event) ? [] : [REPORT_BY_EVENT[event] ?? 'writes'];
    }
    case 'client': {
      // The statement `client` has the same `kind` as this predicate, but no field `asked`.
      const { asked } = predicate as Partial<typeof predicate>;
      return asked?.kind === 'got' && asked.answer.kind === 'word'
        ? reportsForError(asked.answer.text)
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

function reportsForError(name: string): readonly AdapterReport[] {
  return Object.hasOwn(REPORT_BY_ERROR, name.toLowerCase())
    ? [REPORT_BY_ERROR[name.toLowerCase()]]
    : [];
}

function namesRole(operand: Operand): boolean {
  if (operand.kind === 'set') return operand.items.some(namesRole);
  return operand.kind === 'word' && ROLE_PATTERN.test(operand.text);
}
