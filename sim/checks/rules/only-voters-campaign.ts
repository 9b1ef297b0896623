import type { ConfigurationAt } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../node/before.ts';
import { type Check, like, rule } from '../rule.ts';
import { holdUpExemptions } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

/** By node: the tick in which its last write became durable. Recorded only for libraries. */
interface LastWriteTicks {
  readonly endedAt: number[];
}

/**
 * A write can hide a campaign until the node is no longer a voter. Here, changes take effect on apply:
 *
 * 1. n2 is slowly writing the entry that demotes or removes it, and learns that the entry is committed.
 * 2. n2 times out and begins a pre-vote, as a voter. Its status does not show that during the write.
 * 3. The write ends. In one call, n2 applies the change and shows itself as a pre-candidate.
 */
const HIDDEN_CAMPAIGN_EXEMPTIONS = holdUpExemptions(
  ['write'],
  'the node was a voter until the call that ends that write',
);

export const learnerCampaigns = rule({
  property: 'only-voters-campaign',
  code: 'learner-campaigns',
  headline: 'Learner campaigns',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'A learner does not campaign once it knows that its demotion is committed.',
  source: 'thesis 4.2.1',
  reports: ['status', 'writes'],
  exemptions: HIDDEN_CAMPAIGN_EXEMPTIONS,
  state: (): LastWriteTicks => ({ endedAt: [] }),
  on: {
    written,
    campaigning(check, host, node, before) {
      if (isInNewestConfiguration(host, node)) checkCandidateIsVoter(check, host, node, before);
    },
  },
});

export const nonMemberCampaigns = rule({
  ...like(learnerCampaigns),
  code: 'non-member-campaigns',
  headline: 'Non-member campaigns',
  says: 'A node outside its own configuration does not campaign once it knows that its removal is committed.',
  source: 'thesis 4.2.2',
  exemptions: HIDDEN_CAMPAIGN_EXEMPTIONS,
  state: (): LastWriteTicks => ({ endedAt: [] }),
  on: {
    written,
    campaigning(check, host, node, before) {
      if (!isInNewestConfiguration(host, node)) checkCandidateIsVoter(check, host, node, before);
    },
  },
});

function written({ state, world }: Check<LastWriteTicks>, { id }: HostView): void {
  if (world.raft.library !== undefined) state.endedAt[id] = world.now;
}

/**
 * A node's latest configurations, including any that it has applied in this call. `Observed.configurations`
 * gets those only after the event `campaigning`.
 */
function configurationsOf(
  { observed: { configurations } }: HostView,
  node: NodeView,
): readonly ConfigurationAt[] {
  const last = configurations.at(-1)?.index ?? Infinity;
  return [
    ...configurations.slice(-2),
    ...node.configurations.filter(({ index }) => index > last && index <= node.commitIndex),
  ];
}

function isInNewestConfiguration(host: HostView, node: NodeView): boolean {
  const newest = configurationsOf(host, node).at(-1);
  return newest !== undefined && isMember(newest.configuration, host.id);
}

function checkCandidateIsVoter(
  check: Check<LastWriteTicks, 'during-write'>,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
): void {
  const { id, name } = host;
  const configurations = configurationsOf(host, node);
  const newest = configurations.at(-1);
  const previous = configurations.at(-2);
  if (newest === undefined || mayVote(newest.configuration, id)) return;
  // Until its removal is committed, a node may have to finish the change itself.
  const isOpen = newest.index > node.commitIndex;
  if (isOpen && previous !== undefined && mayVote(previous.configuration, id)) return;
  if (check.state.endedAt[id] === check.world.now && mayVote(before.configuration, id))
    return check.exempt('during-write');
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
