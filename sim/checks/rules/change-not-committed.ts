import type { MemberChange } from '../../../core/client/index.ts';
import type {
  Configuration,
  ConfigurationAt,
  LogIndex,
  NodeId,
  RequestId,
} from '../../../core/index.ts';
import { clientEndpoint, endpointName, endpointNames } from '../../common/endpoint.ts';
import { isJoint, isMember } from '../../common/majority.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { rule } from '../rule.ts';

export const changeNotCommitted = rule({
  property: 'linearizability',
  code: 'change-not-committed',
  headline: 'Membership change reported but not made',
  evidence: 'outcome',
  says: 'A membership change that a client reports as done is in a committed configuration.',
  source: 'paper 6',
  needs: ['own-host'],
  exemptions: finalCheckExemptions('recovery'),
  state: () => ({
    /** By request: the index of the newest committed configuration when the request first reached a node. */
    since: new Map<string, LogIndex>(),
  }),
  on: {
    requested({ state, ledger }, _host, _node, packet) {
      if (packet.kind !== 'client-request' || packet.ask.kind !== 'change') return;
      if (state.since.has(keyOf(packet.request))) return;
      state.since.set(keyOf(packet.request), ledger.committedConfiguration.index);
    },
    changeReported(check, { request, answeredBy }, change) {
      const { ledger, state } = check;
      let known: ConfigurationAt | undefined = ledger.committedConfiguration;
      while (known !== undefined && !includesChange(known.configuration, change))
        known = ledger.configurationAt(known.index - 1);
      if (known !== undefined && known.index >= (state.since.get(keyOf(request)) ?? 0)) return;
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

/**
 * Whether a configuration includes the requested change. The client's `isDone` is under test, so it is not
 * reused.
 */
function includesChange(configuration: Configuration, change: MemberChange): boolean {
  const { voters, learners } = configuration;
  if (isJoint(configuration) && !(change.kind === 'set' && change.joint === 'stay')) return false;
  switch (change.kind) {
    case 'set':
      return (
        change.joint === 'leave' ||
        (haveSameIds(voters, change.voters) && haveSameIds(learners, change.learners ?? learners))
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

function haveSameIds(some: readonly NodeId[], others: readonly NodeId[]): boolean {
  return some.every((id) => others.includes(id)) && others.every((id) => some.includes(id));
}
