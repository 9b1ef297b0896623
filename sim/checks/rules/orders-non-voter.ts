import type { NodeId, Term } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { rpcTimeoutTicks } from '../design.ts';
import { rule } from '../rule.ts';
import { isFaultless, isHeldUp } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';
import type { CheckedWorld } from '../checked-world.ts';

/**
 * How long a transfer may last, in longest election timeouts. A leader should abort it after about one
 * (thesis 3.10).
 */
const TRANSFER_TIMEOUTS = 2;

/** A request to transfer leadership to a node that was electable when the request arrived. */
interface PendingTransferRequest {
  readonly through: NodeId;
  readonly term: Term;
  readonly tick: number;
  /** For how many ticks the transfer has lasted, without those in which a write or a fault held the leader up. */
  readonly freeTicks: number;
}

export const ordersNonVoter = rule({
  property: 'only-voters-campaign',
  code: 'orders-non-voter',
  headline: 'Leadership transfer to a non-voter',
  evidence: 'convention',
  says: 'A leader sends no TimeoutNow to a node that cannot be elected.',
  source: 'thesis 3.10',
  level: 'expectation',
  exemptions: {
    // A legal run:
    //
    // 1. The leader n0 accepts a transfer to the voter n1, which is still writing an entry.
    // 2. n0 commits the demotion of n1 to a learner.
    // 3. n1 catches up, and n0 sends the TimeoutNow of step 1.
    'former-voter': {
      when: 'the target has lost its vote during the transfer',
      still:
        'it could be elected when that transfer was asked for, in this term and about two election timeouts ago at most',
    },
  },
  // By target: the last transfer request that arrived while the target was electable.
  state: () => ({ asked: [] as (PendingTransferRequest | undefined)[] }),
  on: {
    requested({ state, world }, host, node, request) {
      if (request.kind !== 'client-request' || request.ask.kind !== 'transfer') return;
      const { target } = request.ask;
      const { currentTerm: term } = node;
      const age = world.now - (state.asked[target]?.tick ?? world.now);
      if (canBeElected(host, node, target))
        state.asked[target] = { through: host.id, term, tick: world.now, freeTicks: 0 };
      else if (age > node.options.electionTimeoutTicksMax && !isHeldUp(world, host, ['write']))
        state.asked[target] = undefined;
    },
    tickEnded({ state: { asked }, world }) {
      for (let target = 0; target < asked.length; target++) {
        const request = asked[target];
        if (request !== undefined) asked[target] = ageTransferRequest(world, request, target);
      }
    },
    handedOver(check, { from, to, term }) {
      const host = check.world.nodes[from];
      const { core, name } = host;
      // The sender may have stepped down in the same call, so its term is checked, and not its
      // role.
      if (core?.currentTerm !== term || canBeElected(host, core, to)) return;
      if (check.state.asked[to]?.term === term) return check.exempt('former-voter');
      check.fail(from, {
        about: { nodes: [to], term },
        message: `${name} sends TimeoutNow to ${endpointName(to)}, which is not a voter of ${configurationText(core.configuration)}`,
        expected: 'a transfer to a non-voter is rejected',
        observed: 'it starts the transfer',
      });
    },
  },
});

/** Ages a transfer request by one tick. Returns undefined once the transfer must be over. */
function ageTransferRequest(
  world: CheckedWorld,
  asked: PendingTransferRequest,
  target: NodeId,
): PendingTransferRequest | undefined {
  const leader = world.nodes.find(
    ({ core }) => core?.role.kind === 'leader' && core.currentTerm === asked.term,
  );
  if (!leader?.core)
    return world.nodes.every(({ disk }) => disk.term > asked.term) ? undefined : asked;
  if (isHeldUp(world, leader, ['write']) || !isFaultless(world, leader, world.now - 1))
    return asked;
  const { core } = leader;
  // A forwarded request may still be on its way.
  if (leader.id !== asked.through && canBeElected(leader, core, target)) return asked;
  const most =
    TRANSFER_TIMEOUTS * core.options.electionTimeoutTicksMax + rpcTimeoutTicks(world, core.options);
  return asked.freeTicks < most ? { ...asked, freeTicks: asked.freeTicks + 1 } : undefined;
}

/**
 * Whether `target` is electable, as far as this node knows. A voter stays electable until its removal or
 * demotion is committed (thesis 4.2.2).
 */
function canBeElected(
  { observed: { configurations } }: HostView,
  node: NodeView,
  target: NodeId,
): boolean {
  const committed = configurations.findLastIndex(({ index }) => index <= node.commitIndex);
  return [node, ...configurations.slice(Math.max(committed, 0))].some(({ configuration }) =>
    mayVote(configuration, target),
  );
}
