// Checks what an adapter declares about the start of a cluster, and about elections.

import { campaignUntil, type ConformanceCheck, ticksToCampaign, withLeader } from '../check.ts';
import { asksForVote, type SentMessage } from '../host.ts';
import { ensure, sameMembers, toSortedJson } from '../mismatch.ts';
import { declarationCheck, optionChecks } from './declaration.ts';

export const DECLARED_ELECTIONS: readonly ConformanceCheck[] = [
  declarationCheck('firstEntry', {
    says: 'whether the first nodes begin their logs with the configuration',
    reports: ['writes'],
    voters: 'any',
    watch(cluster) {
      const { answers, firstLog } = cluster.start(0);
      if (firstLog.length === 0)
        return { value: 'none', because: 'n0 wrote no entry as it started' };
      // A library may write one entry for each member.
      const written = answers[0].write?.entries ?? [];
      const { members = { voters: [] } } = firstLog.findLast((entry) => entry.members) ?? {};
      ensure(
        written.at(0)?.index === 1 &&
          written[0].kind === 'configuration' &&
          sameMembers(members, cluster.members),
        `the answer to \`start\` writes ${toSortedJson(written)} instead of \`configuration\` entries from index 1 on that lead to the first \`members\``,
      );
      return { value: 'members', because: 'n0 began its log with the configuration' };
    },
  }),
  declarationCheck('firstLeader', {
    says: 'whether the first leader needs votes',
    reports: ['status'],
    voters: 'any',
    watch(cluster) {
      cluster.deposesFounder = false;
      return cluster.start(0).status.role === 'leader'
        ? { value: 'founder', because: 'n0 led as it started, without another node' }
        : { value: 'elected', because: 'n0 did not lead as it started' };
    },
  }),
  ...optionChecks('preVote', {
    says: 'whether a node asks for pre-votes',
    reports: ['messages'],
    voters: 'any',
    watch(cluster) {
      cluster.start(0);
      ticksToCampaign(cluster, 0);
      const kind = cluster.sent.find(asksForVote)?.kind;
      ensure(kind !== undefined, 'it sent no `vote-request` or `pre-vote-request`');
      return { value: kind === 'pre-vote-request', because: `n0 began with a \`${kind}\`` };
    },
  }),
  ...optionChecks('checkQuorum', {
    says: 'whether a leader steps down without a quorum',
    reports: ['status'],
    voters: 'any',
    watch: withLeader((cluster, leader) => {
      const most = 2 * cluster.patience;
      cluster.isolate(leader.id);
      return cluster.runUntil(() => leader.status.role !== 'leader', most)
        ? { value: true, because: 'a leader that was cut off stepped down' }
        : { value: false, because: `a leader that was cut off still led after ${most} ticks` };
    }),
  }),
  ...optionChecks('noOp', {
    says: 'whether a new leader appends an entry by itself',
    reports: ['writes'],
    voters: 'any',
    watch: withLeader((cluster, { answers, firstLog }) => {
      cluster.run(cluster.options.electionTimeoutTicksMin);
      const value = answers.some(({ write }) =>
        write?.entries?.some(({ index }) => index > firstLog.length),
      );
      return { value, because: `the new leader appended ${value ? 'an' : 'no'} entry` };
    }),
  }),
  declarationCheck('terms', {
    says: 'whether every candidate takes the next term',
    reports: ['messages'],
    watch(_, newCluster) {
      for (const id of [1, 2]) {
        const cluster = newCluster();
        const isVoteRequest = ({ kind, from }: SentMessage) =>
          kind === 'vote-request' && from === id;
        cluster.start(0);
        const before = cluster.start(id).status.term;
        campaignUntil(cluster, id, () => cluster.sent.some(isVoteRequest));
        const term = cluster.sent.find(isVoteRequest)?.term;
        ensure(term !== undefined, `n${id} sent no \`vote-request\``);
        if (term === before + 1) continue;
        return { value: 'mapped', because: `n${id} went from term ${before} to term ${term}` };
      }
      return { value: 'plain', because: 'n1 and n2 each campaigned in the next term' };
    },
  }),
];
