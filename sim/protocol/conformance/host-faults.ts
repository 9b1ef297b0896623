// Conformance checks for optional host behaviour: a lagging or durable state machine, explicit joint
// configurations, and library-specific settings. Each applies only if the adapter declares its feature.

import type { Capability, Hello } from '../messages.ts';
import { type ConformanceCheck, ensureAccepted, propose, withCommit } from './check.ts';
import { ensure, toSortedJson } from './mismatch.ts';

const declaresCapability =
  (capability: Capability) =>
  ({ can }: Hello): boolean =>
    can.includes(capability);

export const HOST_FEATURE_CHECKS: readonly ConformanceCheck[] = [
  {
    name: 'a state machine that lags',
    required: 'a node hands out what has waited as soon as `apply` lifts the limit',
    section: 'entries',
    reports: ['writes'],
    concerns: declaresCapability('slow-apply'),
    run: withCommit((cluster, leader, [id]) => {
      const node = cluster.node(id);
      cluster.call(id, { call: 'apply', limit: node.last.index });
      propose(cluster, leader, '1.2 b', [id]);
      const hasCommitted = cluster.runUntil(() => node.status.commit >= leader.last.index);
      ensure(hasCommitted, `the commit index in the status of n${id} waits for the limit`);
      cluster.call(id, { call: 'apply', limit: -1 });
      const hasApplied = cluster.runUntil(() => node.commands.includes('1.2 b'), 1);
      ensure(hasApplied, `n${id} has applied only ${toSortedJson(node.commands)}`);
    }),
  },
  {
    name: 'a durable state machine',
    required: 'after a `start` with `applied`, a node hands out only later entries',
    section: 'restarts',
    reports: ['writes'],
    concerns: declaresCapability('durable-state-machine'),
    run: withCommit((cluster, leader, [id]) => {
      const { last, members = cluster.members } = cluster.node(id);
      const node = cluster.start(id, cluster.stop(id), { applied: { index: last.index, members } });
      propose(cluster, leader, '1.2 b');
      const [{ index }] = node.applied;
      ensure(
        index === last.index + 1,
        `n${id} had applied ${last.index}, and went on with ${index}`,
      );
    }),
  },
  {
    name: 'staying joint',
    required: 'with `joint` in `change`, the configuration stays joint until it is told to leave',
    section: 'members',
    reports: ['writes'],
    concerns: declaresCapability('explicit-joint'),
    run: withCommit((cluster, leader, [kept]) => {
      const members = { voters: [leader.id, kept].sort((a, b) => a - b) };
      const ask = (joint: 'stay' | 'leave'): void => {
        const call = { call: 'change', members, joint, request: joint } as const;
        ensureAccepted(cluster.call(leader.id, call).refused);
        cluster.run(cluster.patience);
        ensureAccepted(leader.lateRefusalOf(joint));
      };
      const state = (): string =>
        `the leader reports the configuration ${toSortedJson(leader.members)}`;
      ask('stay');
      ensure(leader.members?.staysJoint === true, `after \`stay\`, ${state()}`);
      ask('leave');
      ensure((leader.members.outgoing ?? []).length === 0, `after \`leave\`, ${state()}`);
    }),
  },
  {
    name: 'the ends of all settings',
    required: 'a cluster commits with the lowest values of its `settings`, and with the highest',
    section: 'settings',
    voters: 'any',
    concerns: ({ settings = [] }) => settings.length > 0,
    run(_, newCluster) {
      for (const end of ['min', 'max'] as const) {
        const cluster = newCluster();
        cluster.settings = new Map(cluster.hello.settings?.map((one) => [one.name, one[end]]));
        withCommit(() => undefined)(cluster);
      }
    },
  },
];
