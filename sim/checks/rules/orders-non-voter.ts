import { configurationText } from '../../common/describe-requests.ts';
import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import { rule } from '../rule.ts';

export const ordersNonVoter = rule({
  property: 'only-voters-campaign',
  code: 'orders-non-voter',
  headline: 'Leadership transfer to a non-voter',
  evidence: 'convention',
  says: 'A leader sends no TimeoutNow to a node that cannot be elected.',
  source: 'thesis 3.10',
  level: 'expectation',
  on: {
    handedOver(check, { from, to, term }) {
      const { core, name, configurations } = check.world.nodes[from];
      if (core?.role.kind !== 'leader' || core.currentTerm !== term) return;
      // A former voter may have had its vote when the transfer began.
      if ([core, ...configurations].some(({ configuration }) => mayVote(configuration, to))) return;
      check.fail(from, {
        about: { nodes: [to], term },
        message: `${name} sends TimeoutNow to ${endpointName(to)}, which is not a voter of ${configurationText(core.configuration)}`,
        expected: 'a transfer to a non-voter is rejected',
        observed: 'it starts the transfer',
      });
    },
  },
});
