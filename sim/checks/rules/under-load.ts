import { grouped } from '../../common/text/grouped.ts';
import { like, rule } from '../rule.ts';

const HEAVY_LOAD = {
  'heavy-load': {
    when: 'the load takes more than half of what a link, a disk or one batch per round trip can carry',
    still: 'the rule applies under a lighter load, and the cluster recovers once the load ends',
  },
};

export const behindUnderLoad = rule({
  property: 'convergence',
  code: 'behind-under-load',
  headline: 'Node never catches up under load',
  evidence: 'outcome',
  isWaivable: true,
  says: 'Under a steady load without faults, a member or read-only peer catches up.',
  source: 'thesis 4.2.1, 5.1',
  reports: ['status'],
  exemptions: {
    ...HEAVY_LOAD,
    'resent-entries': {
      when: 'the leader resends entries until they are acknowledged (paper Figure 2), and those copies fill a link of limited bandwidth',
      still:
        'the rule applies to snapshots and to any other link, and the node catches up once the load ends',
    },
    'oversized-snapshot': {
      when: 'a server’s snapshot is one message that takes over an election timeout on its link, and the kit may take it for lost',
      still:
        'the rule applies to smaller snapshots and faster links, and the node catches up once the load ends',
    },
  },
  on: {
    lagsUnderLoad(check, { id, name, core }, lag) {
      const { leader, ticks, installs, isLoadLight, isFloodedWithCopies } = lag;
      if (!isLoadLight) return check.exempt('heavy-load');
      if (isFloodedWithCopies) return check.exempt('resent-entries');
      if (lag.hasOversizedSnapshot) return check.exempt('oversized-snapshot');
      const { commitIndex, lastApplied, log } = leader.core;
      const snapshots = installs === 1 ? '1 snapshot' : `${installs} snapshots`;
      check.fail(id, {
        facts: [installs > 1 ? 'repeated-snapshots' : 'slow'],
        about: { nodes: [leader.id] },
        message: `${name} has not caught up in ${grouped(ticks)} ticks of steady load without faults, and has needed ${snapshots} in that time`,
        expected: `${name} catches up, because the load takes at most half of what links and disks can carry`,
        observed: check.world.checks.reportsLog
          ? `${name} has applied entry ${core.lastApplied}; the leader ${leader.name} has committed ${commitIndex}, and compacted its log up to ${log.baseIndex}`
          : `${name} has applied ${core.lastApplied} commands, and the leader ${leader.name} ${lastApplied}`,
      });
    },
  },
});

export const outageUnderLoad = rule({
  ...like(behindUnderLoad),
  code: 'outage-under-load',
  isWaivable: true,
  headline: 'Cluster stops serving under load',
  says: 'Under a steady load without faults, a cluster whose heartbeats have time to arrive keeps answering its clients.',
  source: 'paper 5.6, thesis 5.1.1',
  exemptions: {
    ...HEAVY_LOAD,
    'election-timing': {
      when: 'the leader is lost, and election timeouts are too alike or too short to elect another (paper 5.2, 5.6)',
      still: 'nodes keep campaigning',
    },
  },
  on: {
    failsUnderLoad(check, { id, name, core }, outage) {
      const { term, silentTicks, isDeposed, checkpointTicks, isLoadLight } = outage;
      if (!isLoadLight) return check.exempt('heavy-load');
      if (outage.isElectionMistimed) return check.exempt('election-timing');
      const leader = isDeposed
        ? `${name} has stopped leading term ${term}, and`
        : `${name} leads, but`;
      const disk =
        checkpointTicks === undefined
          ? ''
          : `; its disk has been writing a snapshot for ${checkpointTicks} ticks`;
      check.fail(id, {
        facts: [isDeposed ? 'deposed' : 'silent'],
        about: { term },
        message: `under a steady load without faults, ${leader} no client has had an answer for ${grouped(silentTicks)} ticks${disk}`,
        expected:
          'the cluster keeps answering, because the load takes at most half of what links and disks can carry',
        observed: `${name} is a ${core.role.kind} in term ${core.currentTerm}, with commitIndex ${core.commitIndex}`,
      });
    },
  },
});
