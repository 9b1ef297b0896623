// Random runs and the suite are written for every Raft, so some of their lines do nothing in the course.

import type { Action } from '../../../dsl/index.ts';

const COURSE_MESSAGES = /^(vote|append|snapshot|client)-(request|response)$/i;

/** These end faults that the course does not have. */
const ENDS_OF_OTHER_FAULTS: readonly Action['kind'][] = ['resume', 'resumeApply'];

/** Whether a line is about a message, a fault or a setting that the course lacks. */
export function isForeign(action: Action): boolean {
  if ('statement' in action) return isForeign(action.statement.action);
  if (action.kind === 'set') return settingOf(action) === 'snapshot.keep';
  const message = 'filter' in action ? action.filter?.message?.text : undefined;
  if (message !== undefined) return !COURSE_MESSAGES.test(message);
  return ENDS_OF_OTHER_FAULTS.includes(action.kind);
}

/** Such as `snapshot.every`. Empty for a setting of nodes. */
export function settingOf({ target }: Extract<Action, { kind: 'set' }>): string {
  const { selector, names } = target;
  return selector.kind === 'word' ? `${selector.text}.${names[0]?.text}`.toLowerCase() : '';
}
