// Names nodes in reports, or says that a selector matches none.

import { endpointName, endpointNames } from '../../sim/index.ts';
import { committedMembers } from './roles.ts';
import type { Scope } from './scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';

/** Lists nodes for a report. A long list is cut off with "and N more". */
export function namesOf(ids: readonly number[]): string {
  if (ids.length <= 9) return endpointNames(ids);
  return `${ids.slice(0, 8).map(endpointName).join(', ')} and ${ids.length - 8} more`;
}

/** A sentence that says that a selector matches no node, such as "there is no leader". */
export function noMatchSentence(selector: Operand, scope: Scope): string {
  const text = operandText(withVariablesResolved(selector, scope.variables)).toLowerCase();
  if (text === 'statemachine') return 'no node is running';
  const sentence = text === 'leader' ? 'there is no leader' : `no node matches \`${text}\``;
  const isRole = /^leader|follower|candidate|voter|learner/.test(text);
  if (!isRole) return sentence;
  const { voters, learners } = committedMembers(scope.world);
  return `${sentence} among the members, which are ${namesOf([...voters, ...learners].map(({ id }) => id))}`;
}
