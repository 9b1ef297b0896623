// Membership changes and transfers. Those that a test's author has written go to the careful operator,
// and those of a random run are sent at once, so that they overlap and repeat.
//
// A recorded run can have both kinds, and must come to the same hash. It allows every error anyway, so
// `allow error` is free to mark the written lines there: such a line waits for its turn, unless it
// allows `change-in-progress`.

import type { MemberChange } from '../../../core/client/index.ts';
import type { NodeId } from '../../../core/index.ts';
import { CarefulOperator, operators, type Order } from '../../../sim/index.ts';
import type { Operand, Statement } from '../../syntax/ast.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../run.ts';
import { oneNode } from './members.ts';

const OVERLAP = 'change-in-progress';

/** Asks one node, or the leader if none is named. Returns the client that gets the answer. */
export function order(ask: Order['ask'], node: Operand | null, run: Run): number | Problem {
  const { world, place } = run;
  const through = node === null ? null : oneNode(node, run);
  if (typeof through === 'object' && through !== null) return through;
  // It may be a node that only a later line adds.
  if (through !== null) world.makeRoom(through);
  const { allowed = [] } = place;
  const isRecorded = run.state.test.plan;
  if (place.isGenerated === true || (isRecorded && allowed.length === 0)) {
    return ask.kind === 'change'
      ? operators.changeMembers(world, ask.change, { through })
      : operators.transferLeadership(world, ask.target, { through });
  }
  const overlaps = isRecorded ? allowed.includes(OVERLAP) : allowed.length > 0;
  world.carefulOperator ??= new CarefulOperator(world);
  return world.carefulOperator.take({ ask, through, overlaps });
}

/** The same for a change of one node. */
export function changeMembers(
  node: Operand,
  through: Operand | null,
  run: Run,
  changeOf: (node: NodeId) => MemberChange,
): number | Problem {
  const id = oneNode(node, run);
  return typeof id === 'number'
    ? order({ kind: 'change', change: changeOf(id) }, through, run)
    : id;
}

/** A written statement in the form that means the same in a recorded run. */
export function asRecorded(statement: Statement): Statement {
  const { action, span } = statement;
  const allowing = (text: string, inner: Statement): Statement => ({
    span,
    action: { kind: 'allowError', errors: [{ text, span }], statement: inner },
  });
  if ('through' in action) return allowing('timed-out', statement);
  if (!('statement' in action) || action.kind === 'expectError') return statement;
  if (action.kind === 'allowError')
    return 'through' in action.statement.action ? allowing(OVERLAP, action.statement) : statement;
  const inner = asRecorded(action.statement);
  return inner === action.statement ? statement : { span, action: { ...action, statement: inner } };
}
