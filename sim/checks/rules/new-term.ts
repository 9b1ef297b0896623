// Rules against disruption: no node may begin a new term while a quorum is in contact with the leader.

import type { NodeId } from '../../../core/index.ts';
import { NEVER } from '../../common/latency.ts';
import { hasMajority } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Contacts } from '../facts/leadership/contacts.ts';
import { type Check, like, rule } from '../rule.ts';
import { TOLD_TO_CAMPAIGN_EXEMPTION } from '../facts/elections/orders.ts';
import { holdUpExemptions } from '../hold-ups.ts';

const UNFINISHED_CAMPAIGN_EXEMPTION = {
  when: 'another node has stored that term for a campaign, but has never shown itself as a candidate, as when it cannot store its vote',
  still: 'that node had an order, or crashed after it requested pre-votes for that term',
};

const DELAYED_CAMPAIGN_EXEMPTIONS = holdUpExemptions(
  ['blocking-write'],
  'an order explains one campaign after the write',
);

/**
 * Followers need not protect a leader from itself:
 *
 * 1. The leader n0 crashes and restarts at once, so its followers have heard from it recently.
 * 2. n0 requests pre-votes. That shows its followers that it no longer leads, so they grant them.
 * 3. n0 enters term 2 less than an election timeout after its last heartbeat.
 */
const FORMER_LEADER_EXEMPTION = {
  when: 'the node is that leader, and has stepped down or restarted',
  still: 'no other node begins a term in this way',
};

const LAPSED_CONTACT_EXEMPTION = {
  when: 'some of that quorum were told to give up the leader, timed out on rejected requests, or read none',
  still: 'the nodes that have kept their contact are no quorum',
};

export const termWithoutCampaign = rule({
  property: 'no-disruption',
  code: 'term-without-campaign',
  headline: 'Term rises without an election',
  evidence: 'convention',
  says: 'While a quorum hears a live leader, no term begins without a campaign.',
  source: 'thesis 9.6',
  reports: ['status', 'messages'],
  needs: ['pre-vote', 'check-quorum'],
  exemptions: {
    hurried: TOLD_TO_CAMPAIGN_EXEMPTION,
    'former-leader': FORMER_LEADER_EXEMPTION,
    'lapsed-contact': LAPSED_CONTACT_EXEMPTION,
    'unfinished-campaign': UNFINISHED_CAMPAIGN_EXEMPTION,
  },
  on: {
    termRaised(check, host, node, { by, since }, contacts) {
      if (by !== 'no-campaign' || !disruptsLiveLeader(check, node, since, contacts)) return;
      if (isFormerLeader(check, node, contacts)) return check.exempt('former-leader');
      if (orderedCampaignExemption(check, node, contacts) !== undefined)
        return check.exempt('hurried');
      if (!hasKeptQuorum(node, since, contacts)) return check.exempt('lapsed-contact');
      if (node.currentTerm === contacts.unfinishedTerm) return check.exempt('unfinished-campaign');
      check.fail(host.id, {
        facts: contacts.factsOf(host),
        about: { nodes: [contacts.leader], term: contacts.term },
        message: `${host.name} enters term ${node.currentTerm} without any campaign for it`,
        expected: 'a new term begins only with an election',
        observed: `term ${node.currentTerm} in tick ${since}`,
      });
    },
  },
});

export const campaignWithoutPreVotes = rule({
  ...like(termWithoutCampaign),
  code: 'campaign-without-pre-votes',
  headline: 'Election without pre-vote',
  says: 'While a quorum hears a live leader, no candidate skips the pre-vote.',
  exemptions: {
    hurried: TOLD_TO_CAMPAIGN_EXEMPTION,
    ...DELAYED_CAMPAIGN_EXEMPTIONS,
    'lapsed-contact': LAPSED_CONTACT_EXEMPTION,
  },
  on: {
    termRaised(check, _host, node, { by, since }, contacts) {
      if (by !== 'no-pre-votes' || !disruptsLiveLeader(check, node, since, contacts)) return;
      checkCampaign(check, node, since, 'it requested no pre-votes');
    },
  },
});

export const preVotesAgainstLeader = rule({
  ...like(termWithoutCampaign),
  code: 'pre-votes-against-leader',
  headline: 'Pre-vote won against a live leader',
  says: 'While a quorum hears a live leader, no node wins a pre-vote.',
  exemptions: {
    hurried: TOLD_TO_CAMPAIGN_EXEMPTION,
    ...DELAYED_CAMPAIGN_EXEMPTIONS,
    'former-leader': FORMER_LEADER_EXEMPTION,
    'lapsed-contact': LAPSED_CONTACT_EXEMPTION,
  },
  on: {
    termRaised(check, _host, node, { by, since }, contacts) {
      if (by !== 'pre-votes' || !disruptsLiveLeader(check, node, since, contacts)) return;
      if (isFormerLeader(check, node, contacts)) return check.exempt('former-leader');
      const observed = `pre-votes requested in tick ${since} were granted by tick ${check.world.now}`;
      checkCampaign(check, node, since, observed);
    },
  },
});

/** Whether the leader has had a quorum in contact, without a break since `tick`. */
function hasKeptQuorum(node: NodeView, tick: number, contacts: Contacts): boolean {
  return hasMajority(node.configuration, (id) => isInContactSince(id, tick, contacts));
}

/**
 * Whether a node's new term ends the term of a leader that a quorum has heard since `tick`. Contacts with a
 * `ContactLapse` count here, so that the caller can record the exemption `lapsed-contact`.
 */
function disruptsLiveLeader(
  { world }: Check,
  node: NodeView,
  tick: number,
  contacts: Contacts,
): boolean {
  const counts = (id: NodeId): boolean =>
    isInContactSince(id, tick, contacts) ||
    (id in world.nodes && (contacts.stateOf(world.nodes[id]) ?? 'heard') !== 'heard');
  return hasMajority(node.configuration, counts) && contacts.isNextTerm(node);
}

function isInContactSince(id: NodeId, tick: number, contacts: Contacts): boolean {
  return (contacts.of(id)?.since ?? NEVER) < tick;
}

function isFormerLeader({ world }: Check, { id }: NodeView, { leader }: Contacts): boolean {
  return id === leader && world.before.role !== 'leader';
}

/**
 * The exemption that applies if a TimeoutNow or the test told the node to campaign without a pre-vote;
 * otherwise undefined. A library that blocks on writes may show that campaign late, even after a term that
 * its status never showed.
 */
function orderedCampaignExemption(
  { ledger, world }: Check,
  { id, currentTerm }: NodeView,
  contacts: Contacts,
): 'hurried' | 'during-write' | undefined {
  const order = ledger.orders
    .openTo(id, contacts.term)
    .find(
      ({ skipsPreVote, hasCampaigned, term }) =>
        skipsPreVote && (!hasCampaigned || [currentTerm - 1, world.before.term].includes(term)),
    );
  return order && (order.isQueued ? 'during-write' : 'hurried');
}

type CampaignCheck = Check<unknown, 'hurried' | 'during-write' | 'lapsed-contact'>;

function checkCampaign(check: CampaignCheck, node: NodeView, since: number, observed: string) {
  const { contacts } = check.world.checks;
  const host = check.world.node(node.id);
  const order = orderedCampaignExemption(check, node, contacts);
  if (order !== undefined) return check.exempt(order);
  if (!hasKeptQuorum(node, since, contacts)) return check.exempt('lapsed-contact');
  check.fail(host.id, {
    facts: contacts.factsOf(host),
    about: { nodes: [contacts.leader], term: contacts.term },
    message: `${host.name} campaigns for term ${node.currentTerm} although a quorum ${contacts.text()}`,
    expected: `the term stays ${contacts.term} while a quorum has recently heard from its leader`,
    observed,
  });
}
