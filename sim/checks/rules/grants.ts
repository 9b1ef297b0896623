import { endpointName, positionName } from '../../common/endpoint.ts';
import { type GrantedVote, isCandidateLogBehind } from '../facts/elections/receivers.ts';
import { hasStoredLaterTerm } from '../facts/elections/votes.ts';
import { type Breach, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

/**
 * A node may grant any RequestVote of the leader that it already follows:
 *
 * 1. n0 wins term 1 with n1's vote. Its RequestVote to n2 is delayed.
 * 2. n2 appends n0's no-op, so its log is now ahead of the log that the RequestVote advertises.
 * 3. The RequestVote arrives, and n2 grants it.
 */
const VOTE_FOR_WINNER_EXEMPTION = {
  when: 'the candidate has already won that term, so the vote decides nothing',
  still: 'every vote for another candidate, or before the victory, is checked',
};

export const voteForShorterLog = rule({
  property: 'leader-completeness',
  code: 'vote-for-shorter-log',
  headline: 'Vote for an outdated log',
  evidence: 'act',
  says: 'A node votes only for a log at least as up to date as its own.',
  source: 'paper 5.4.1',
  exemptions: { winner: VOTE_FOR_WINNER_EXEMPTION },
  on: {
    granted(check, host, grant) {
      const breach = grant.isPre ? undefined : outdatedLogBreach(host, grant);
      if (breach === undefined) return;
      if (check.ledger.wasElected(grant.candidate, grant.term)) return check.exempt('winner');
      check.fail(host.id, breach);
    },
  },
});

export const preVoteForShorterLog = rule({
  property: 'no-disruption',
  code: 'pre-vote-for-shorter-log',
  headline: 'Pre-vote for an outdated log',
  evidence: 'convention',
  says: 'A node pre-votes only for a log at least as up to date as its own.',
  source: 'thesis 9.6',
  exemptions: {
    'during-write': {
      when: 'the entries that make the voter’s log better were not durable when the request arrived',
      still: 'the candidate’s log is as up to date as the voter’s disk',
    },
  },
  on: {
    granted(check, host, grant) {
      const breach = grant.isPre ? outdatedLogBreach(host, grant) : undefined;
      if (breach === undefined) return;
      if (grant.requests.some(({ wasBehindDisk }) => !wasBehindDisk))
        return check.exempt('during-write');
      check.fail(host.id, breach);
    },
  },
});

export const voteNotAskedFor = rule({
  property: 'term-and-vote-monotone',
  code: 'vote-not-asked-for',
  headline: 'Vote that nobody requested',
  evidence: 'act',
  says: 'A vote answers a request of its term.',
  source: 'paper Figure 2',
  reports: ['status', 'messages'],
  exemptions: {
    winner: VOTE_FOR_WINNER_EXEMPTION,
    'earlier-term-in-reply': {
      when: 'a server has adopted the term of an RPC, but its reply has an earlier term',
      still: 'the reply binds the node in the term of its request',
    },
  },
  on: {
    granted(check, host, grant) {
      if (grant.isPre || grant.requests.length > 0) return;
      if (check.ledger.wasElected(grant.candidate, grant.term)) return check.exempt('winner');
      check.fail(host.id, wrongTermBreach(host, grant, 'no request of that term has reached it'));
    },
  },
});

export const voteInOldTerm = rule({
  property: 'term-and-vote-monotone',
  code: 'vote-in-old-term',
  headline: 'Vote in an earlier term',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it grants a vote that can still decide that term, although it has stored a later one',
  says: 'A node rejects a RequestVote of an earlier term.',
  source: 'paper 5.1',
  reports: ['status', 'messages'],
  on: {
    granted(check, host, grant) {
      if (grant.requests.at(-1)?.objection !== 'old-term') return;
      const isUnsafe =
        hasStoredLaterTerm(host, grant.term) &&
        !check.ledger.wasElected(grant.candidate, grant.term);
      check.fail(host.id, {
        ...wrongTermBreach(host, grant, 'it was in a later term when the request arrived'),
        ...(isUnsafe && { evidence: 'act' }),
      });
    },
  },
});

function outdatedLogBreach(host: HostView, grant: GrantedVote): Breach | undefined {
  const { core } = host;
  const { candidate, term, requests } = grant;
  const asked = requests.at(-1);
  if (asked?.objection !== 'shorter-log' || core === null) return undefined;
  if (!requests.every(({ request }) => isCandidateLogBehind(request, host))) return undefined;
  const { lastLogIndex, lastLogTerm } = asked.request;
  const byLog = lastLogTerm === core.log.lastTerm ? 'same-last-term' : 'earlier-last-term';
  return {
    details: [asked.wasStored ? 'vote-was-stored' : byLog],
    about: { nodes: [candidate], term },
    message: `${grantText(host, grant)}, although its own log is more up to date`,
    expected: `a log that ends at ${positionName(core.log.lastIndex, core.log.lastTerm)} or later`,
    observed: `the log of ${endpointName(candidate)} ends at ${positionName(lastLogIndex, lastLogTerm)}`,
  };
}

function wrongTermBreach(host: HostView, grant: GrantedVote, although: string): Breach {
  return {
    about: { nodes: [grant.candidate], term: grant.term },
    message: `${grantText(host, grant)}, although ${although}`,
    expected: 'it rejects a request of an earlier term',
    observed: 'it grants its vote',
  };
}

function grantText({ name }: HostView, { candidate, term, isPre }: GrantedVote): string {
  return `${name} gives ${endpointName(candidate)} its ${isPre ? 'pre-vote' : `vote of term ${term}`}`;
}
