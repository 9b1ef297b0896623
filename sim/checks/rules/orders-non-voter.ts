import type { NodeId, Term } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { rule } from '../rule.ts';

export const ordersNonVoter = rule({
  property: 'only-voters-campaign',
  code: 'orders-non-voter',
  headline: 'Leadership transfer to a non-voter',
  evidence: 'convention',
  says: 'A leader sends no TimeoutNow to a node that cannot be elected.',
  source: 'thesis 3.10',
  level: 'expectation',
  exemptions: {
    'former-voter': {
      when: 'the target has lost its vote during the transfer',
      still: 'it could be elected when an operator asked for that transfer, in the same term',
    },
  },
  // By target: the last request for a transfer at which it could be elected.
  state: () => ({ asked: [] as ({ readonly term: Term; readonly tick: number } | undefined)[] }),
  on: {
    requested({ state, world }, server, node, request) {
      if (request.kind !== 'client-request' || request.ask.kind !== 'transfer') return;
      const { target } = request.ask;
      const age = world.now - (state.asked[target]?.tick ?? world.now);
      if (canBeElected(server, node, target))
        state.asked[target] = { term: node.currentTerm, tick: world.now };
      else if (age > node.options.electionTimeoutTicksMax && server.disk.pending.length === 0)
        state.asked[target] = undefined;
    },
    handedOver(check, { from, to, term }) {
      const server = check.world.nodes[from];
      const { core, name } = server;
      // It may have stepped down in the same call.
      if (core?.currentTerm !== term || canBeElected(server, core, to)) return;
      if (check.state.asked[to]?.term === term) return check.waive('former-voter');
      check.fail(from, {
        about: { nodes: [to], term },
        message: `${name} sends TimeoutNow to ${endpointName(to)}, which is not a voter of ${configurationText(core.configuration)}`,
        expected: 'a transfer to a non-voter is rejected',
        observed: 'it starts the transfer',
      });
    },
  },
});

/** A node may campaign until the loss of its vote is committed (thesis 4.2.2). */
function canBeElected({ configurations }: Server, node: NodeView, target: NodeId): boolean {
  const committed = configurations.findLastIndex(({ index }) => index <= node.commitIndex);
  return [node, ...configurations.slice(Math.max(committed, 0))].some(({ configuration }) =>
    mayVote(configuration, target),
  );
}
