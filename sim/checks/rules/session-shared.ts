import { clientName } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const sessionShared = rule({
  property: 'exactly-once',
  code: 'session-shared',
  headline: 'Two clients share a session',
  evidence: 'act',
  says: 'No two clients send commands in one session, even if one of them has outlived its cluster.',
  source: 'thesis 6.3',
  needs: ['host'],
  /** By session: the client that has used it first. */
  state: () => ({ owners: new Map<number, number>() }),
  on: {
    requested(check, host, _node, packet) {
      if (packet.kind !== 'client-request' || packet.sent?.ask.kind !== 'command') return;
      const { request, sent } = packet;
      const owner = check.state.owners.get(sent.request.client) ?? request.client;
      check.state.owners.set(sent.request.client, owner);
      if (owner === request.client) return;
      check.fail(host.id, {
        about: { requests: [request] },
        message: `${clientName(request.client)} sends a command in the session of ${clientName(owner)}`,
        expected: 'a session for each client, or one gets the result of the other’s command',
        observed: `both have the session ${sent.request.client}`,
        request,
      });
    },
  },
});
