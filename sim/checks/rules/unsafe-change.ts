import { endpointNames, isClient } from '../../common/endpoint.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { refusesUnsafeChanges } from '../../state/host-settings.ts';
import { rule } from '../rule.ts';

export const unsafeChange = rule({
  property: 'one-change-at-a-time',
  code: 'unsafe-change',
  headline: 'Change leaves no running quorum',
  evidence: 'convention',
  says: 'With `refusesUnsafeChanges`, a leader has just heard from a quorum of the voters that it is asked for.',
  source: 'thesis 4.2.1',
  needs: ['host'],
  state: () => ({
    /** By receiver and sender: the receiver's own tick of the last message. */
    heardAt: new Map<number, number>(),
    /** By node: the setting with which it has started. */
    refuses: [] as boolean[],
  }),
  on: {
    started({ state }, { id, life }) {
      state.refuses[id] = refusesUnsafeChanges(life.ownSettings);
    },
    delivered({ state, world }, { from, to }) {
      if (!isClient(from) && !isClient(to))
        state.heardAt.set(pairOf(to, from), world.nodes[to].clock.ownTicks);
    },
    changeAppended(check, { id, name, options, clock }, _node, { entry, before }) {
      const { heardAt, refuses } = check.state;
      const { configuration, request, index } = entry;
      if (!refuses[id] || configuration === null || request.sequence === 0) return;
      const { voters } = configuration;
      if (voters.join() === before.configuration.voters.join()) return;
      const since = clock.ownTicks - options.electionTimeoutTicksMin;
      const silent = voters.filter(
        (one) => one !== id && (heardAt.get(pairOf(id, one)) ?? -Infinity) < since,
      );
      if (2 * silent.length < voters.length) return;
      check.fail(id, {
        about: { nodes: silent, index },
        message: `${name} changes the members to ${configurationText(configuration)}, although it has not heard from a quorum of the new voters`,
        expected: `${name} refuses the change`,
        observed: `no message from ${endpointNames(silent)} for an election timeout`,
      });
    },
  },
});

function pairOf(receiver: number, sender: number): number {
  return receiver * 8192 + sender;
}
