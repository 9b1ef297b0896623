// Submits membership changes and leadership transfers. Those that a test's author wrote go to
// `CarefulOperator`, which keeps them in order. Those of a random run are sent at once, so that they overlap
// and repeat.
//
// A recorded run can have both kinds, and must replay with the same hash. Since a recorded run allows every
// error anyway, it uses `allow error` to mark the author's lines: a marked line waits for its turn, unless it
// allows `change-in-progress`.

import type { MemberChange } from '../../../core/client/index.ts';
import type { NodeId } from '../../../core/index.ts';
import { CarefulOperator, operators, type OperatorOrder } from '../../../sim/index.ts';
import type { Operand, Statement } from '../../syntax/ast.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../run.ts';
import { oneNode } from './members.ts';

const OVERLAP_ERROR = 'change-in-progress';

/** Submits a change or transfer through `node`, or else the leader. Returns the client that gets the response. */
export function submitOperatorRequest(
  ask: OperatorOrder['ask'],
  node: Operand | null,
  run: Run,
): number | Problem {
  const { world, place } = run;
  const through = node === null ? null : oneNode(node, run);
  if (typeof through === 'object' && through !== null) return through;
  // The named node may not exist yet, if a later line adds it.
  if (through !== null) world.makeRoom(through);
  const { allowed = [] } = place;
  const isRecorded = run.state.test.plan;
  if (place.isGenerated === true || (isRecorded && allowed.length === 0)) {
    return ask.kind === 'change'
      ? operators.changeMembers(world, ask.change, { through })
      : operators.transferLeadership(world, ask.target, { through });
  }
  const overlaps = isRecorded ? allowed.includes(OVERLAP_ERROR) : allowed.length > 0;
  world.carefulOperator ??= new CarefulOperator(world);
  return world.carefulOperator.take({ ask, through, overlaps });
}

/** Submits a membership change that concerns a single node. Returns the client that gets the response. */
export function changeMembers(
  node: Operand,
  through: Operand | null,
  run: Run,
  changeOf: (node: NodeId) => MemberChange,
): number | Problem {
  const id = oneNode(node, run);
  return typeof id === 'number'
    ? submitOperatorRequest({ kind: 'change', change: changeOf(id) }, through, run)
    : id;
}

/** Marks an author's change or transfer with `allow error`, so that it keeps its ordering in a recorded run. */
export function markedForRecording(statement: Statement): Statement {
  const { action, span } = statement;
  const allowing = (text: string, inner: Statement): Statement => ({
    span,
    action: { kind: 'allowError', errors: [{ text, span }], statement: inner },
  });
  if ('through' in action) return allowing('timed-out', statement);
  if (!('statement' in action) || action.kind === 'expectError') return statement;
  if (action.kind === 'allowError')
    return 'through' in action.statement.action
      ? allowing(OVERLAP_ERROR, action.statement)
      : statement;
  const inner = markedForRecording(action.statement);
  return inner === action.statement ? statement : { span, action: { ...action, statement: inner } };
}
