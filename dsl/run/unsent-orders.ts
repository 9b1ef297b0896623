// The failure of a line whose change or transfer the operator could not get started.

import {
  askText,
  clientOf,
  type OrderIncident,
  refusedText,
  explainMembership,
  whyStalled,
  type World,
} from '../../sim/index.ts';
import type { Problem } from '../results/result.ts';

/**
 * Why the operator gave up on a request. `overlapping` is the hint on how to let the line overlap with an earlier change.
 */
export function unsentProblem(
  { kind, request, earlier }: OrderIncident,
  world: World,
  overlapping: string,
): Problem {
  const ticks = world.settings.clientTimeout;
  const why = () => [...explainMembership(world), ...whyStalled(world)];
  if (kind === 'abandoned' && earlier !== undefined) {
    const observed = `\`${askText(earlier)}\` did not take effect within ${ticks} ticks`;
    return {
      message: `this was never sent, because ${observed}`,
      expected: 'the earlier lines take effect first',
      observed,
      why: [...why(), `a line can also overlap with an earlier change; ${overlapping}`],
    };
  }
  if (kind === 'no-node') {
    return {
      message: 'this was never sent, because no node had its role',
      expected: 'a node with that role, once the earlier lines have taken effect',
      observed: `none in ${ticks} ticks`,
      why: why(),
    };
  }
  const refusal = clientOf(world, request.client).outcomeOf(request.sequence)?.refusal;
  return {
    message: `the operator gave up after ${ticks} ticks, in which the leader was not ready for this change`,
    expected: 'the leader accepts the change',
    observed: refusal ? `the last rejection was: ${refusedText(refusal)}` : 'no answer',
    why,
    refusal: 'change-in-progress',
  };
}
