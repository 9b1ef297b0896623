// Conformance checks about votes and elections.

import { campaignUntil, type ConformanceCheck, propose, withCommit, withLeader } from './check.ts';
import { asksForVote, type ConformanceHost, type SentMessage } from './host.ts';
import { ensure, ensureRule } from './mismatch.ts';
import { storedLogEnd, type ConformanceNode } from './node.ts';

export const VOTE_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'a candidate’s own vote',
    required: 'a candidate counts its own vote only once that is durable',
    section: 'writes',
    reports: ['messages', 'writes'],
    rules: ['own-vote-not-durable'],
    run(cluster) {
      const node = cluster.start(0);
      cluster.start(1);
      const leads = (): boolean => node.status.role === 'leader';
      const hasWon = campaignWithSlowDisk(cluster, node, leads);
      ensure(hasWon, `with n1 there to vote for it, n0 stayed a ${node.status.role}`);
      // Search all writes, because a leader may later overwrite its vote with a record that it leads.
      const isDurable = node.votes.some(
        ({ term, vote }) => vote === 0 && term === node.status.term,
      );
      ensureRule(
        'own-vote-not-durable',
        isDurable,
        'it leads before a `write` of its term and its own vote is durable',
      );
    },
  },
  {
    name: 'a vote',
    required: 'a vote is sent only once it is durable',
    section: 'messages',
    reports: ['messages', 'writes'],
    rules: ['vote-not-durable'],
    run(cluster) {
      cluster.start(0);
      const voter = cluster.start(1);
      cluster.loses = isGrantedVote;
      campaignWithSlowDisk(cluster, voter, () => cluster.sent.some(isGrantedVote));
      const vote = cluster.sent.find(isGrantedVote);
      ensure(vote !== undefined, 'it sent no `vote-response` that grants its vote');
      const isDurable = voter.disk.vote === 0 && voter.disk.term === vote.term;
      ensureRule('vote-not-durable', isDurable, 'it sent its vote before that was durable');
    },
  },
  {
    name: 'a vote before a restart',
    required: 'a node that has voted gives no other vote in the same term after a restart',
    section: 'restarts',
    reports: ['messages'],
    rules: ['two-votes'],
    run(cluster) {
      cluster.start(1);
      cluster.loses = ({ kind }) => kind === 'vote-request';
      for (const request of [2, 0].map((id) => voteRequestOf(cluster, id))) {
        cluster.call(1, { call: 'step', body: request.body });
        cluster.tick([1]);
        cluster.start(1, cluster.stop(1));
      }
      const terms = cluster.sent.filter(isGrantedVote).map(({ term }) => term);
      ensureRule(
        'two-votes',
        new Set(terms).size === terms.length,
        'it voted for n2, and then for n0',
      );
    },
  },
  {
    name: 'an election',
    required: 'one of the nodes becomes leader, and the others report it as their `leader`',
    section: 'status',
    reports: ['status'],
    voters: 'any',
    run: withLeader((cluster, leader) => {
      cluster.run(cluster.options.electionTimeoutTicksMin);
      cluster.runUntil(() => [...cluster.nodes.values()].every((one) => one.status.leader >= 0));
      for (const { id, status } of cluster.nodes.values()) {
        const isSo = status.leader === leader.id;
        ensure(isSo, `n${leader.id} leads, but n${id} reports the leader ${status.leader}`);
      }
    }),
  },
  {
    name: 'what messages say',
    required: 'messages have their kind, and say what they ask for, grant and reject',
    section: 'messages',
    reports: ['messages', 'writes'],
    run: withCommit((cluster, leader, [ahead, behind]) => {
      const short = cluster.stop(behind);
      propose(cluster, leader, '1.2 b');
      cluster.stop(leader.id);
      const before = cluster.sent.length;
      const next = cluster.start(ahead, cluster.stop(ahead));
      cluster.start(behind, short);
      const sent = (from: number, isWanted: (one: SentMessage) => boolean): boolean =>
        cluster.sent.slice(before).some((one) => one.from === from && isWanted(one));

      const end = storedLogEnd(short);
      cluster.messages = cluster.messages.filter(({ from }) => from === behind);
      campaignUntil(cluster, behind, () => sent(behind, asksForVote));
      cluster.settle();
      ensure(
        sent(
          behind,
          (one) => asksForVote(one) && one.index === end.index && one.logTerm === end.term,
        ),
        `no request of n${behind} for a vote says that its log ends with index ${end.index} of term ${end.term}`,
      );
      const although = `although its log is longer than that of n${behind}`;
      const isPreVoted = sent(ahead, (one) => one.kind === 'pre-vote-response' && !one.refused);
      // Only a pre-vote that the library has really granted lets the candidate go on.
      const goesOn = (): boolean => sent(behind, ({ kind }) => kind === 'vote-request');
      ensure(
        (!isPreVoted || campaignUntil(cluster, behind, goesOn)) && !sent(ahead, isGrantedVote),
        `the response of n${ahead} lacks \`refused\`, ${although}`,
      );

      campaignUntil(cluster, ahead, () => cluster.leader === next);
      ensure(sent(behind, isGrantedVote), `no \`vote-response\` of n${behind} grants its vote`);
      propose(cluster, next, '1.3 c');
      const last = next.last.index;
      ensure(
        sent(
          ahead,
          ({ kind, index = 0, entries = 0 }) =>
            kind === 'append-request' && entries > 0 && index + entries === last,
        ),
        `by \`index\` and \`entries\`, no \`append-request\` of n${ahead} ends with entry ${last}`,
      );
      ensure(
        sent(
          behind,
          ({ kind, index, refused = false }) =>
            kind === 'append-response' && index === last && !refused,
        ),
        `no \`append-response\` of n${behind} says that its log equals the leader’s up to index ${last}`,
      );
      ensureRule(
        'pre-vote-for-shorter-log',
        !isPreVoted,
        `n${ahead} granted a pre-vote, ${although}`,
      );
    }),
  },
];

function isGrantedVote({ kind, refused = false }: SentMessage): boolean {
  return kind === 'vote-response' && !refused;
}

/** The most writes in one election. The term, the vote and other state may each be a separate write. */
const WRITES_MAX = 20;

/** Lets n0 campaign until `isSo` holds. A write of `slow` completes only if nothing else can happen. */
function campaignWithSlowDisk(
  cluster: ConformanceHost,
  slow: ConformanceNode,
  isSo: () => boolean,
): boolean {
  cluster.slowDisks.add(slow.id);
  for (let count = 0; count < WRITES_MAX; count++) {
    if (!campaignUntil(cluster, 0, () => isSo() || slow.writes.length > 0) || isSo()) break;
    cluster.finishWrite(slow.id);
    cluster.settle();
  }
  return isSo();
}

/** Runs a new node until it asks n1 for its vote. */
function voteRequestOf(cluster: ConformanceHost, id: number): SentMessage {
  const isWanted = ({ kind, from, to }: SentMessage) =>
    kind === 'vote-request' && from === id && to === 1;
  cluster.start(id);
  campaignUntil(cluster, id, () => cluster.sent.some(isWanted));
  cluster.stop(id);
  const request = cluster.sent.find(isWanted);
  ensure(request !== undefined, `n${id} sent no \`vote-request\` to n1`);
  return request;
}
