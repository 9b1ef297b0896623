import type { MemberChange } from '../../../core/client/index.ts';
import type { Configuration, LogIndex, NodeId, RequestId } from '../../../core/index.ts';
import { clientEndpoint, endpointName, endpointNames } from '../../common/endpoint.ts';
import { isJoint, isMember } from '../../common/majority.ts';
import { rule } from '../rule.ts';

export const changeNotCommitted = rule({
  property: 'linearizability',
  code: 'change-not-committed',
  headline: 'Membership change reported but not made',
  evidence: 'outcome',
  says: 'A membership change that a client reports as done is in a committed configuration.',
  source: 'paper 6',
  needs: ['own-host'],
  state: () => ({
    /** By request: the index of the committed configuration when it first reached a node. */
    since: new Map<string, LogIndex>(),
  }),
  on: {
    requested({ state, ledger, world }, _server, _node, packet) {
      if (packet.kind !== 'client-request' || packet.ask.kind !== 'change') return;
      // The host of earlier editions lets a deposed leader answer, so any configuration counts there.
      if (world.edition.confirmsNoChange !== true || state.since.has(keyOf(packet.request))) return;
      state.since.set(keyOf(packet.request), ledger.committedConfiguration.index);
    },
    changeReported(check, { request, answeredBy }, change) {
      const { ledger, state, world } = check;
      // The ledger has only the configurations of the newest generation.
      if (world.generation > 0) return;
      const since = state.since.get(keyOf(request)) ?? 0;
      let known = ledger.configurationAt(ledger.committedIndex);
      for (
        ;
        known !== undefined && known.index >= since;
        known = ledger.configurationAt(known.index - 1)
      )
        if (shows(known.configuration, change)) return;
      const { voters, learners } = ledger.committedConfiguration.configuration;
      const others = learners.length === 0 ? '' : `; learners: ${endpointNames(learners)}`;
      check.fail(answeredBy, {
        about: { requests: [request] },
        message: `${endpointName(clientEndpoint(request.client))} reports a membership change as done, but no committed configuration had it during the request`,
        expected: 'a committed configuration with the change',
        observed: `voters: ${endpointNames(voters)}${others}`,
      });
    },
  },
});

function keyOf({ client, sequence }: RequestId): string {
  return `${client}.${sequence}`;
}

/** Apart from the client's `isDone`, which is under test. */
function shows(configuration: Configuration, change: MemberChange): boolean {
  const { voters, learners } = configuration;
  if (isJoint(configuration) && !(change.kind === 'set' && change.joint === 'stay')) return false;
  switch (change.kind) {
    case 'set':
      return (
        change.joint === 'leave' ||
        (areSame(voters, change.voters) && areSame(learners, change.learners ?? learners))
      );
    case 'remove':
      return !isMember(configuration, change.node);
    case 'replace':
      return !isMember(configuration, change.node) && voters.includes(change.by);
    case 'add-learner':
      return isMember(configuration, change.node);
    case 'demote':
      return learners.includes(change.node);
    default:
      return voters.includes(change.node);
  }
}

function areSame(some: readonly NodeId[], others: readonly NodeId[]): boolean {
  return some.every((id) => others.includes(id)) && others.every((id) => some.includes(id));
}
