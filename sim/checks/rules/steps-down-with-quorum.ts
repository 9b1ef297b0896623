import type { NodeId } from '../../../core/index.ts';
import { hasMajority } from '../../common/majority.ts';
import { reasonToMakeWay } from '../facts/contacts.ts';
import { rule } from '../rule.ts';

export const stepsDownWithQuorum = rule({
  property: 'no-disruption',
  code: 'steps-down-with-quorum',
  headline: 'Leader steps down although it has a quorum',
  evidence: 'convention',
  says: 'A leader that hears a quorum steps down only for a removal, a transfer, a shutdown or a stalled disk.',
  source: 'thesis 6.2',
  waivers: ['storage-error'],
  on: {
    steppedDown(check, server, node, contacts) {
      const { world } = check;
      const { id, name, ownTicks } = server;
      const { leader, term, isOutdated, configuredAt } = contacts;
      if (id !== leader || node.currentTerm !== term || isOutdated) return;
      const span = node.options.electionTimeoutTicksMin;
      // With a new configuration, other nodes count than at the leader's last check.
      if (ownTicks - configuredAt < span) return;
      const hasAnswered = (voter: NodeId): boolean => {
        const at = contacts.of(voter)?.answeredAt ?? -1;
        return voter === id || (at >= 0 && ownTicks - at < span);
      };
      if (!hasMajority(node.configuration, hasAnswered)) return;
      const reason = reasonToMakeWay(world, server, node);
      if (reason === 'storage-error') check.waive(reason);
      if (reason !== undefined) return;
      check.fail(id, {
        facts: contacts.factsOf(
          server,
          ...world.nodes.filter(({ state }) => state === 'candidate'),
        ),
        about: { term },
        message: `${name} steps down in term ${term} although a quorum answered it within ${span} ticks`,
        expected: 'a leader that a quorum answers continues to lead',
        observed: `${name} is a ${node.role.kind}`,
      });
    },
  },
});
