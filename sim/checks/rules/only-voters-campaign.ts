import { configurationText } from '../../common/describe-requests.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import { type Check, rule } from '../rule.ts';

export const learnerCampaigns = rule({
  property: 'only-voters-campaign',
  code: 'learner-campaigns',
  headline: 'Learner campaigns',
  evidence: 'convention',
  guardsSafety: true,
  says: 'A learner does not campaign once its demotion is committed.',
  source: 'thesis 4.2.1',
  reports: ['status', 'writes'],
  waivers: ['during-write'],
  on: {
    campaigning(check, server, node, before) {
      if (isInNewest(server)) checkVoter(check, server, node, before);
    },
  },
});

export const nonMemberCampaigns = rule({
  property: 'only-voters-campaign',
  code: 'non-member-campaigns',
  headline: 'Non-member campaigns',
  evidence: 'convention',
  says: 'A node outside its own configuration does not campaign once its removal is committed.',
  source: 'thesis 4.2.2',
  reports: ['status', 'writes'],
  waivers: ['during-write'],
  on: {
    campaigning(check, server, node, before) {
      if (!isInNewest(server)) checkVoter(check, server, node, before);
    },
  },
});

function isInNewest({ id, configurations }: Server): boolean {
  const newest = configurations.at(-1);
  return newest !== undefined && isMember(newest.configuration, id);
}

function checkVoter(
  check: Check<unknown, 'during-write'>,
  server: Server,
  node: NodeView,
  before: Before,
): void {
  const { id, name } = server;
  const [newest, previous] = [-1, -2].map((offset) => server.configurations.at(offset));
  if (newest === undefined || mayVote(newest.configuration, id)) return;
  // Until its removal is committed, a node may have to finish the change itself.
  const isOpen = newest.index > node.commitIndex;
  if (isOpen && previous !== undefined && mayVote(previous.configuration, id)) return;
  // A library that has waited for its disk may have begun before it lost its vote in the same call.
  if (node.isMirror === true && mayVote(before.configuration, id))
    return check.waive('during-write');
  const { kind } = node.role;
  const isOrdered =
    check.ledger.orders.of(id).orderedInTerm === node.currentTerm - (kind === 'candidate' ? 1 : 0);
  check.fail(id, {
    facts: isOrdered ? [kind, 'told-to-campaign'] : [kind],
    message: `${name} becomes a ${kind} but is not a voter of ${configurationText(newest.configuration)}`,
    expected: 'a node that knows it is not a voter does not campaign',
    observed: `it campaigns in term ${node.currentTerm}`,
  });
}
