import type { Entry } from '../../../core/index.ts';
import { commandText } from '../../common/command.ts';
import { endpointName, requestName } from '../../common/endpoint.ts';
import { isSameRequest } from '../../common/packet.ts';
import { like, rule } from '../rule.ts';

export const commandNotProposed = rule({
  property: 'state-machine-safety',
  code: 'command-not-proposed',
  headline: 'Command applied that no client sent',
  evidence: 'outcome',
  says: 'A node applies only proposed commands.',
  source: 'paper 2',
  reports: [],
  needs: ['opaque-writes'],
  on: {
    commandInDoubt(check, host, { entry, wasProposed, isRestored }) {
      if (wasProposed) return;
      const verb = isRestored ? 'loads a snapshot with' : 'applies';
      check.fail(host.id, {
        facts: [isRestored ? 'from-snapshot' : 'from-log'],
        message: `${host.name} ${verb} ${appliedCommandText(entry)}, which no client has proposed`,
        expected: 'only the `data` of a call `propose`',
        observed: appliedCommandText(entry),
        why: [
          `if that is an entry of the library’s own, such as a no-op, the adapter must leave it out of \`${isRestored ? 'restored' : 'applied'}\``,
        ],
      });
    },
  },
});

export const commandsDiffer = rule({
  ...like(commandNotProposed),
  code: 'commands-differ',
  headline: 'Replicas apply different commands',
  says: 'All nodes apply the same sequence of commands, also across restarts and snapshots.',
  source: 'paper 5.4.3',
  on: {
    commandInDoubt(check, host, { entry, first, wasProposed, isRestored }) {
      if (first === undefined || !wasProposed) return;
      const { id, name } = host;
      const verb = isRestored ? 'loads a snapshot with' : 'applies';
      const who = first.by === id ? 'it' : endpointName(first.by);
      const { request } = first.entry;
      const answer = check.world.history.records.find(
        ({ ended }) => isSameRequest(ended.request, request) && ended.outcome.status === 'ok',
      )?.ended;
      check.fail(host.id, {
        facts: [isRestored ? 'from-snapshot' : 'from-log'],
        about: { nodes: [first.by], index: entry.index, requests: [request, entry.request] },
        message: `${name} ${verb} ${appliedCommandText(entry)} as command ${entry.index}, but ${who} applied ${appliedCommandText(first.entry)} there in tick ${first.tick}`,
        expected: appliedCommandText(first.entry),
        observed: appliedCommandText(entry),
        why:
          answer === undefined
            ? []
            : [
                `${requestName(request)} had succeeded: the answer of ${endpointName(answer.answeredBy)} arrived in tick ${answer.endedAt}`,
              ],
      });
    },
  },
});

function appliedCommandText({ command, request }: Entry): string {
  const text = `\`${commandText(command).slice(0, 80)}\``;
  return request.sequence === 0 ? text : `${text} (${requestName(request)})`;
}
