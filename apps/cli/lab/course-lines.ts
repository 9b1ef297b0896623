// Recognizes statements that have no effect on a course's Raft. Random runs and the suite contain
// them, because they are written for every Raft.

import type { Action } from '../../../dsl/index.ts';

const COURSE_MESSAGE_KIND_PATTERN = /^(vote|append|snapshot|client)-(request|response)$/i;

/** Statements that resume a node or its apply loop. The course's fault model pauses neither. */
const RESUME_STATEMENT_KINDS: readonly Action['kind'][] = ['resume', 'resumeApply'];

/**
 * Whether a statement concerns a message, fault or setting that the course's Raft does not have.
 */
export function hasNoEffectOnCourseRaft(action: Action): boolean {
  if ('statement' in action) return hasNoEffectOnCourseRaft(action.statement.action);
  if (action.kind === 'set') return settingChangedBy(action) === 'snapshot.keep';
  const message = 'filter' in action ? action.filter?.message?.text : undefined;
  if (message !== undefined) return !COURSE_MESSAGE_KIND_PATTERN.test(message);
  return RESUME_STATEMENT_KINDS.includes(action.kind);
}

/**
 * The setting that a `set` statement changes, such as `snapshot.every`. Empty for a node's setting.
 */
export function settingChangedBy({ target }: Extract<Action, { kind: 'set' }>): string {
  const { selector, names } = target;
  return selector.kind === 'word' ? `${selector.text}.${names[0]?.text}`.toLowerCase() : '';
}
