// A term lasts while a quorum is in contact with its leader.

import { NEVER } from '../../common/latency.ts';
import { hasMajority } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import type { Contacts } from '../facts/contacts.ts';
import { type Breach, type Check, rule } from '../rule.ts';

export const termWithoutCampaign = rule({
  property: 'no-disruption',
  code: 'term-without-campaign',
  headline: 'Term rises without an election',
  evidence: 'convention',
  says: 'While a quorum hears a leader, no term begins without a campaign.',
  source: 'thesis 9.6',
  reports: ['status', 'messages'],
  needs: ['pre-vote', 'check-quorum'],
  on: {
    termRaised(check, server, node, { by, since }, contacts) {
      if (by !== 'no-campaign' || !disrupts(check.world, node, since, contacts)) return;
      check.fail(server.id, {
        facts: contacts.factsOf(server),
        about: { nodes: [contacts.leader], term: contacts.term },
        message: `${server.name} enters term ${node.currentTerm} without any campaign for it`,
        expected: 'a new term begins only with an election',
        observed: `term ${node.currentTerm} in tick ${since}`,
      });
    },
  },
});

export const campaignWithoutPreVotes = rule({
  property: 'no-disruption',
  code: 'campaign-without-pre-votes',
  headline: 'Election without pre-vote',
  evidence: 'convention',
  says: 'While a quorum hears a leader, no candidate skips the pre-vote.',
  source: 'thesis 9.6',
  reports: ['status', 'messages'],
  needs: ['pre-vote', 'check-quorum'],
  waivers: ['during-write'],
  on: {
    termRaised(check, server, node, { by, since }, contacts) {
      if (by !== 'no-pre-votes' || !disrupts(check.world, node, since, contacts)) return;
      if (mayObeyLate(check, node)) return check.waive('during-write');
      const what = `campaigns for term ${node.currentTerm}`;
      check.fail(server.id, disruption(server, contacts, what, 'it requested no pre-votes'));
    },
  },
});

export const preVotesAgainstLeader = rule({
  property: 'no-disruption',
  code: 'pre-votes-against-leader',
  headline: 'Pre-vote won against a live leader',
  evidence: 'convention',
  says: 'While a quorum hears a leader, no node wins a pre-vote.',
  source: 'thesis 9.6',
  reports: ['status', 'messages'],
  needs: ['pre-vote', 'check-quorum'],
  waivers: ['during-write'],
  on: {
    termRaised(check, server, node, { by, since }, contacts) {
      if (by !== 'pre-votes' || !disrupts(check.world, node, since, contacts)) return;
      if (mayObeyLate(check, node)) return check.waive('during-write');
      const observed = `pre-votes requested in tick ${since} were granted by tick ${check.world.now}`;
      check.fail(
        server.id,
        disruption(server, contacts, `campaigns for term ${node.currentTerm}`, observed),
      );
    },
  },
});

/** Whether a node has left a term whose leader has had a quorum in contact, without a break since `tick`. */
function disrupts({ before }: World, node: NodeView, tick: number, contacts: Contacts): boolean {
  if (node.currentTerm !== contacts.term + 1) return false;
  // Followers may vote for their own leader once it has stepped down or restarted.
  if (node.id === contacts.leader && before.role !== 'leader') return false;
  return hasMajority(node.configuration, (id) => (contacts.of(id)?.since ?? NEVER) < tick);
}

/** A library that waits for its disk may show only now that it has obeyed an order, even after a term that it never showed. */
function mayObeyLate({ ledger, world }: Check, { id, currentTerm }: NodeView): boolean {
  const { mayForceLate, orderedInTerm } = ledger.orders.of(id);
  return mayForceLate && [currentTerm - 1, world.before.term].includes(orderedInTerm);
}

function disruption(server: Server, contacts: Contacts, what: string, observed: string): Breach {
  const { leader, term } = contacts;
  return {
    facts: contacts.factsOf(server),
    about: { nodes: [leader], term },
    message: `${server.name} ${what} although a quorum ${contacts.text()}`,
    expected: `the term stays ${term} while a quorum has recently heard from its leader`,
    observed,
  };
}
