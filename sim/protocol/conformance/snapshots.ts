// Conformance checks about snapshots.

import {
  changeAndAwaitApply,
  type ConformanceCheck,
  ensureApplied,
  nextLeader,
  propose,
  withCommit,
} from './check.ts';
import type { ConformanceHost } from './host.ts';
import { ensure } from './mismatch.ts';
import { storedLogEnd, type ConformanceNode } from './node.ts';

/** How many snapshot offers a library may ignore. One command is committed between two offers. */
export const SNAPSHOT_OFFERS_MAX = 200;

export const SNAPSHOT_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'a snapshot for a follower',
    required: 'a follower that needs removed entries gets the snapshot, and then the rest',
    section: 'snapshots',
    reports: ['writes'],
    needs: ['snapshots'],
    run(cluster) {
      ensureCatchesUp(cluster, behindSnapshot(cluster));
    },
  },
  {
    name: 'a lost snapshot',
    required: 'after `delivered` with `arrived: false`, the leader sends the snapshot again',
    section: 'snapshots',
    reports: ['messages', 'writes'],
    needs: ['snapshots'],
    run(cluster) {
      const nodes = behindSnapshot(cluster);
      let lost = 0;
      cluster.loses = ({ kind }) => kind === 'snapshot-request' && ++lost === 1;
      const isSent = cluster.runUntil(() => lost > 0);
      ensure(isSent, `the leader sent no \`snapshot-request\` within ${cluster.patience} ticks`);
      ensureCatchesUp(cluster, nodes);
    },
  },
  {
    name: 'an old snapshot',
    required: 'a snapshot that arrives again later changes nothing',
    section: 'snapshots',
    reports: ['messages', 'writes'],
    faults: ['duplication', 'reordering'],
    needs: ['snapshots'],
    run(cluster) {
      const { leader, late } = behindSnapshot(cluster);
      ensureCatchesUp(cluster, { leader, late });
      const chunks = cluster.sent.filter(({ kind }) => kind === 'snapshot-request');
      propose(cluster, leader, '1.3 c');
      for (const chunk of chunks) cluster.deliver(chunk);
      propose(cluster, leader, '1.4 d');
      ensureApplied(cluster, leader.commands);
    },
  },
  {
    name: 'a log without entries',
    required: 'nodes restart from their snapshots, and continue after them',
    section: 'restarts',
    reports: ['writes'],
    needs: ['snapshots'],
    run: withCommit((cluster, old) => {
      const { index } = old.last;
      for (const node of cluster.nodes.values()) compactPast(cluster, old, node, index);
      const disks = [0, 1, 2].map((id) => cluster.stop(id));
      for (const [id, disk] of disks.entries()) cluster.start(id, disk);
      const leader = nextLeader(cluster);
      propose(cluster, leader, '1.2 b');
      const [{ index: first }] = leader.applied;
      const next = (disks[leader.id].snapshot?.index ?? 0) + 1;
      ensure(
        first === next,
        `the first entry that the leader applied is ${first} instead of ${next}`,
      );
      ensureApplied(cluster, [...old.commands, '1.2 b']);
    }),
  },
  {
    name: 'a snapshot for a new member',
    required: 'a new member catches up with a snapshot from before or after it joined',
    section: 'snapshots',
    reports: ['writes'],
    needs: ['changes', 'snapshots'],
    run: withCommit((cluster, leader) => {
      compactPast(cluster, leader, leader, leader.last.index);
      const late = cluster.start(3);
      changeAndAwaitApply(cluster, leader, { voters: [0, 1, 2, 3] });
      cluster.offerSnapshot(leader);
      cluster.offerCompaction(leader);
      propose(cluster, leader, '1.2 b');
      ensureCatchesUp(cluster, { leader, late });
    }),
  },
];

/** A cluster in which the node `late` needs the snapshot, and then the command `1.2 b`. */
const behindSnapshot = withCommit((cluster, leader, [id]) => {
  const disk = cluster.stop(id);
  proposeAnother(cluster, leader);
  compactPast(cluster, leader, leader, storedLogEnd(disk).index + 1);
  propose(cluster, leader, '1.2 b');
  return { leader, late: cluster.start(id, disk) };
});

function ensureCatchesUp(
  cluster: ConformanceHost,
  { leader, late }: ReturnType<typeof behindSnapshot>,
): void {
  ensure(
    cluster.runUntil(() => late.answers.some(({ write }) => write?.snapshot !== undefined)),
    `n${late.id} reported no \`snapshot\` in \`write\` within ${cluster.patience} ticks`,
  );
  ensureApplied(cluster, leader.commands);
}

/** Offers snapshots to a node until the entry at `index` has left its disk. */
function compactPast(
  cluster: ConformanceHost,
  leader: ConformanceNode,
  node: ConformanceNode,
  index: number,
): void {
  for (let offers = 1; ; offers++) {
    cluster.offerSnapshot(node);
    cluster.offerCompaction(node);
    if (node.disk.entries.every((entry) => entry.index > index)) return;
    ensure(
      offers < SNAPSHOT_OFFERS_MAX,
      `after ${offers} commands and offers, no \`write.compact\` of n${node.id} has removed entry ${index}; set the library to keep fewer entries`,
    );
    proposeAnother(cluster, leader);
  }
}

export function proposeAnother(cluster: ConformanceHost, leader: ConformanceNode): void {
  propose(cluster, leader, `4.${leader.commands.length} more`);
}
