// Checks what an adapter declares about committing, applying and compacting entries.

import { type ConformanceCheck, propose, withCommit } from '../check.ts';
import type { ConformanceHost } from '../host.ts';
import { storedLogEnd, type ConformanceNode } from '../node.ts';
import { SNAPSHOT_OFFERS_MAX, proposeAnother } from '../snapshots.ts';
import { declarationCheck } from './declaration.ts';

export const DECLARED_LOG: readonly ConformanceCheck[] = [
  declarationCheck('commitQuorum', {
    says: 'how many of four voters commit an entry',
    reports: ['status'],
    voters: 4,
    watch: withCommit((cluster, leader, [one, other]) => {
      cluster.isolate(one, other);
      cluster.call(leader.id, { call: 'propose', data: '1.2 b' });
      return cluster.runUntil(() => leader.commands.includes('1.2 b'))
        ? { value: 'half', because: '2 of 4 voters committed a command' }
        : { value: 'majority', because: '2 of 4 voters did not commit a command' };
    }),
  }),
  declarationCheck('applies', {
    says: 'whether a node hands out entries that it is still writing',
    reports: ['writes'],
    voters: 'any',
    watch: withCommit((cluster, leader, [late]) => {
      // A follower that was away gets an entry together with the news that it is committed.
      cluster.isolate(late);
      propose(cluster, leader, '1.2 b', [late]);
      cluster.heal();
      const early = [cluster.node(late), leader].find((node) =>
        appliesEarly(cluster, leader, node),
      );
      if (early !== undefined) {
        return {
          value: 'during-write',
          because: `n${early.id} handed out an entry that was not on its disk yet`,
        };
      }
      return {
        value: 'after-write',
        because: 'a follower and a leader with slow disks both waited for `written`',
      };
    }),
  }),
  declarationCheck('snapshots', {
    says: 'whether the host or the library decides about snapshots',
    reports: ['writes'],
    voters: 'any',
    needs: ['snapshots'],
    watch: withCommit((cluster, leader) => {
      const isLibrary = cluster.leavesSnapshotsToLibrary;
      const offers = isLibrary ? SNAPSHOT_OFFERS_MAX : 10;
      for (let count = 0; count < offers; count++) {
        const refused = cluster.offerSnapshot(leader) ?? cluster.offerCompaction(leader);
        if (refused !== undefined && !isLibrary) {
          return {
            value: 'library',
            because: `it refused \`snapshot\` or \`compact\`: ${refused}`,
          };
        }
        proposeAnother(cluster, leader);
        if (leader.answers.some(({ write }) => write?.taken !== undefined)) {
          return { value: 'library', because: 'it stored a snapshot with `write.taken`' };
        }
      }
      return { value: 'host', because: `it stored none of ${offers} offers with \`write.taken\`` };
    }),
  }),
];

/** Whether a node with a slow disk applies an entry before that entry is durable there. */
function appliesEarly(
  cluster: ConformanceHost,
  leader: ConformanceNode,
  node: ConformanceNode,
): boolean {
  cluster.slowDisks.add(node.id);
  cluster.call(leader.id, { call: 'propose', data: `5.${node.id + 1} slow` });
  const isEarly = cluster.runUntil(
    () => (node.applied.at(-1)?.index ?? 0) > storedLogEnd(node.disk).index,
  );
  cluster.slowDisks.clear();
  cluster.finishWrites(node.id);
  cluster.runUntil(() => node.last.index >= leader.last.index);
  return isEarly;
}
