// Recognizes statements that have no effect on a course's Raft. Random runs and the suite contain
// them, because they are written for every Raft.

import type { Action } from '../../../dsl/index.ts';

const COURSE_MESSAGES = /^(vote|append|snapshot|client)-(request|response)$/i;

/** Statements that resume a node or its apply loop. The course's fault model pauses neither. */
const ENDS_OF_OTHER_FAULTS: readonly Action['kind'][] = ['resume', 'resumeApply'];

/**
 * Whether a statement concerns a message, fault or setting that the course's Raft does not have.
 */
export function isOutsideCourse(action: Action): boolean {
  if ('statement' in action) return isOutsideCourse(action.statement.action);
  if (action.kind === 'set') return settingOf(action) === 'snapshot.keep';
  const message = 'filter' in action ? action.filter?.message?.text : undefined;
  if (message !== undefined) return !COURSE_MESSAGES.test(message);
  return ENDS_OF_OTHER_FAULTS.includes(action.kind);
}

/**
 * The setting that a `set` statement changes, such as `snapshot.every`. Empty for a node's setting.
 */
export function settingOf({ target }: Extract<Action, { kind: 'set' }>): string {
  const { selector, names } = target;
  return selector.kind === 'word' ? `${selector.text}.${names[0]?.text}`.toLowerCase() : '';
}
