// Submits membership changes and leadership transfers. Those that a test's author wrote go to
// `CarefulOperator`, which keeps them in order. Those of a random run are sent at once, so that they overlap
// and repeat.
//
// A recorded run can have both kinds, and must replay with the same hash. Since a recorded run allows every
// error anyway, it uses `allow error` to mark the author's lines: a marked line waits for its turn, unless it
// allows `change-in-progress`.

import type { MemberChange } from '../../core/client/index.ts';
import { NOBODY, type NodeId } from '../../core/index.ts';
import {
  CarefulOperator,
  operators,
  type OperatorOrder,
  type OrderTarget,
  type World,
} from '../../sim/index.ts';
import type { Operand, Statement } from '../syntax/ast.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import type { Scope } from '../scope/scope.ts';
import { oneNode } from '../scope/members.ts';

const OVERLAP_ERROR = 'change-in-progress';

/** What a line asks for, with the nodes that have its roles in `scope`. */
type AskIn = (scope: Scope) => OperatorOrder['ask'] | Problem;

/** Holds the place of a queued request while no node has its role. It is never sent. */
const NO_TARGET: OrderTarget = { ask: { kind: 'transfer', target: NOBODY }, through: null };

/** Submits a change or transfer through `node`, or else the leader. Returns the client that gets the response. */
export function submitOperatorRequest(
  askIn: AskIn,
  node: Operand | null,
  run: Run,
): number | Problem {
  const { world, place, variables } = run;
  const roles: string[] = [];
  const target = targetIn({ world, variables, noteRole: (word) => roles.push(word) }, askIn, node);
  const isFound = 'ask' in target;
  // The named node may not exist yet, if a later line adds it.
  if (isFound && target.through !== null) world.makeRoom(target.through);
  const { allowed = [] } = place;
  const isRecorded = run.state.test.plan;
  const isRandom = place.isGenerated === true || (isRecorded && allowed.length === 0);
  if (isRandom || world.setup.sendsOrdersAtOnce === true) {
    if (!isFound) return target;
    const { ask, through } = target;
    return ask.kind === 'change'
      ? operators.changeMembers(world, ask.change, { through })
      : operators.transferLeadership(world, ask.target, { through });
  }
  const overlaps = isRecorded ? allowed.includes(OVERLAP_ERROR) : allowed.length > 0;
  const mayWait = roles.length > 0;
  if (!isFound && !(mayWait && world.findPart(CarefulOperator)?.isBusy(overlaps) === true))
    return target;
  const lookUp = (later: World): OrderTarget | undefined => {
    const found = targetIn({ world: later, variables }, askIn, node);
    return 'ask' in found ? found : undefined;
  };
  return world.part(CarefulOperator).take({
    ...(isFound ? target : NO_TARGET),
    overlaps,
    expectsOtherChange: place.expected === OVERLAP_ERROR,
    ...(roles.length > 0 && { lookUp }),
  });
}

function targetIn(scope: Scope, askIn: AskIn, node: Operand | null): OrderTarget | Problem {
  const ask = askIn(scope);
  if ('message' in ask) return ask;
  const through = node === null ? null : oneNode(node, scope);
  return typeof through === 'object' && through !== null ? through : { ask, through };
}

/** Submits a membership change that concerns a single node. Returns the client that gets the response. */
export function changeMembers(
  node: Operand,
  through: Operand | null,
  run: Run,
  changeOf: (node: NodeId) => MemberChange,
): number | Problem {
  const askIn: AskIn = (scope) => {
    const id = oneNode(node, scope);
    return typeof id === 'number' ? { kind: 'change', change: changeOf(id) } : id;
  };
  return submitOperatorRequest(askIn, through, run);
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
