// These look at nodes, not at clients, because a client that retries elsewhere hides a silent node.

import type { Ask } from '../../../core/client/index.ts';
import { endpointName, isClient, requestName } from '../../common/endpoint.ts';
import { checkGap } from '../../common/gaps.ts';
import { hasLeft } from '../../server/active-configurations.ts';
import { type Need, waitsForDisk } from '../design.ts';
import { clearTicks } from '../facts/clear-link.ts';
import { UNKNOWN } from '../facts/request-waits.ts';
import { kindOf } from '../facts/requests.ts';
import { type Rule, rule } from '../rule.ts';

export const unansweredCommand = unanswered('command', 'a command', []);
export const unansweredRead = unanswered('read', 'a read', []);
export const unansweredChange = unanswered('change', 'a membership change', ['changes']);
export const unansweredTransfer = unanswered('transfer', 'a leadership transfer', ['own-host']);

function unanswered<const Kind extends Ask['kind']>(
  kind: Kind,
  what: string,
  needs: readonly Need[],
): Rule<`unanswered-${Kind}`> {
  return rule({
    property: 'responsiveness',
    code: `unanswered-${kind}`,
    headline: `No answer to ${what}`,
    evidence: 'outcome',
    says: `A node answers or rejects ${what} once it waits for no peer or disk.`,
    source: 'thesis 6.2, 6.4',
    needs,
    waivers: ['during-write', 'unseen-wait', 'removed'],
    on: {
      requestOwed(check, server, { options }, open, wait) {
        const { since, after, because, isFinal = false } = wait;
        const { world } = check;
        const { packet, arrivedAt } = open;
        const { id, name, ownTicks } = server;
        const bound = options.electionTimeoutTicksMin;
        if (kindOf(packet) !== kind || world.halted) return;
        // `open-after-shutdown` judges these.
        if (server.shutdown !== null) return;
        if (waitsForDisk(world, server) && !isFinal) {
          if (world.now - arrivedAt > bound) check.waive('during-write');
          return;
        }
        if (ownTicks - since <= bound) return;
        const { configuration } = world.checker.committedConfiguration;
        if (!world.raft.about.can.has('prompt-answers') && hasLeft(world, configuration, id)) {
          open.wait = UNKNOWN;
          return check.waive('removed');
        }
        const via = isClient(packet.from) ? '' : ` from ${endpointName(packet.from)}`;
        const when = isFinal ? 'after the cluster has recovered' : `within ${bound} ticks`;
        open.wait = { for: 'overdue', ended: wait };
        check.fail(id, {
          evidence: isFinal ? 'outcome' : 'convention',
          facts: [`after-${after}`],
          details: configuration.voters.length === 1 ? ['one-voter-left'] : [],
          message: `${name} neither answers nor rejects the ${kind} ${requestName(packet.request)}, which it received${via} in tick ${arrivedAt}`,
          expected: `an answer or a rejection ${when}, because ${because}`,
          observed: `none after ${ownTicks - since} ticks`,
          request: packet.request,
        });
      },
      // Counts a request that stays open for so long that its node might deserve the blame.
      requestUnseen(check, server, { packet, arrivedAt }) {
        const { world } = check;
        const bound = clearTicks(world, server) + server.options.electionTimeoutTicksMin;
        if (kindOf(packet) !== kind || world.now - arrivedAt <= 2 * bound) return;
        world.noteGap(checkGap('slow-answers', 'unseen-wait'));
        check.waive('unseen-wait');
      },
    },
  });
}
