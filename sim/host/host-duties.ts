// Work that libraries leave to the application, such as taking snapshots and stopping a removed leader. The
// simulated host does it without a statement in the test. None of it may hide a library's bug.

import {
  awaitsAddition,
  membersOf,
  type Message,
  type Node,
  type NodeId,
} from '../../core/index.ts';
import { notCheckedGap } from '../common/findings/gaps.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import { crashNode } from './lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { isSnapshotWanted, snapshotByPolicy, snapshotNow } from './snapshot-policy.ts';
import type { HostWorld } from './host-world.ts';

/**
 * After this many stops of a leader for the same removal, the host itself is keeping the cluster from
 * recovering.
 */
const RESTART_LOOP_STOPS = 3;

/** Stops a removed leader before its write is confirmed, because the library may crash on that confirmation. */
export function dutiesBeforeWriteConfirmation(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
): void {
  const isDue = !world.raft.about.removedLeaderStepsDown;
  if (isDue && !world.halted) restartRemovedLeader(world, host, core);
}

/** After a call's output is carried out: takes any snapshot that is due, and stops a removed leader. */
export function dutiesAfterOutput(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { about } = world.raft;
  if (world.halted) return;
  if (isSnapshotWanted(world, host, core)) snapshotNow(world, host, core);
  if (host.core !== core) return;
  if (world.settings.snapshotEvery > 0) snapshotByPolicy(world, host, core);
  if (host.core !== core) return;
  if (about.membersCountOn === 'apply') snapshotForNewcomers(world, host, core);
  if (!about.removedLeaderStepsDown) restartRemovedLeader(world, host, core);
}

/**
 * Stops a leader that has applied its own removal, for libraries that leave this to the host. The node
 * restarts one tick later, unless such restarts keep the cluster from recovering.
 */
function restartRemovedLeader(world: HostWorld, host: SimulatedHost, core: Node): void {
  if (host.core !== core || core.role.kind !== 'leader') return;
  if (mayVote(core.configuration, host.id) || core.lastApplied < core.configurationIndex) return;
  if (world.settings.hostsHelp === false) return;
  const isCircle =
    host.identity.removalStops.at(-1) === core.configurationIndex &&
    removalStopCount(host) >= RESTART_LOOP_STOPS;
  if (isCircle && isInRemovalRestartLoop(world, host)) return;
  world.noteGap(notCheckedGap('removed-leader', 'left-to-host'));
  const help = 'stops it, because it leads although it was removed';
  noteHostHelp(world, host, help, isCircle ? '' : ', and restarts it one tick later');
  crashNode(world, host, 'it led, and applied its own removal');
  host.identity.noteRemovalStop(core.configurationIndex);
  storeCommitIndex(host, core);
  if (isCircle) return;
  host.life.scheduleRestart(world.now + 1);
  const { configurationIndex: index } = core;
  if (host.disk.commitIndex < index)
    host.diagnostics.noteRevival({
      tick: world.now,
      index,
      incarnation: host.life.incarnation + 1,
    });
}

/** How often its host has stopped a node for its latest removal. */
function removalStopCount({ identity }: SimulatedHost): number {
  return identity.removalStops.filter((index) => index === identity.removalStops.at(-1)).length;
}

/** Whether a host has stopped a removed leader again and again before its successors learnt that the removal is committed. */
function isInRemovalRestartLoop(world: HostWorld, host: SimulatedHost): boolean {
  const index = host.identity.removalStops.at(-1);
  if (index === undefined || removalStopCount(host) < RESTART_LOOP_STOPS) return false;
  const { committedConfiguration: committed } = world.checker;
  const knows = (id: NodeId): boolean => (world.nodes.at(id)?.core?.lastApplied ?? 0) >= index;
  return committed.index === index && !hasMajority(committed.configuration, knows);
}

/**
 * Stores the commit index of a removed leader. With an older one, the node would restart as a voter, and
 * could be elected and stopped for ever.
 */
function storeCommitIndex(
  { disk }: SimulatedHost,
  { commitIndex, configurationIndex, log }: Node,
): void {
  const index = Math.min(commitIndex, disk.lastIndex);
  const hasEntry = disk.entryAt(index)?.term === log.termAt(index);
  if (hasEntry && disk.commitIndex < configurationIndex) disk.storeCommitIndex(index);
}

/**
 * Takes a new snapshot if the current one lacks a member. A library whose configurations take effect when
 * applied cannot catch up a new member from an older snapshot, so its real hosts do the same.
 */
function snapshotForNewcomers(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { snapshot, configuration, configurationIndex, lastApplied } = core;
  if (snapshot === null || snapshot.index >= configurationIndex) return;
  const hasAll = membersOf(configuration).every((id) => isMember(snapshot.configuration, id));
  if (hasAll || lastApplied < configurationIndex || world.settings.hostsHelp === false) return;
  snapshotNow(world, host, core);
  if (core.snapshot !== snapshot)
    noteHostHelp(world, host, 'takes a snapshot that has the new members');
}

/**
 * Records the host's action in the trace and the report. Only the report gets `more`, because `show` prints
 * the trace, and its output must not change.
 */
function noteHostHelp(world: HostWorld, { name }: SimulatedHost, help: string, more = ''): void {
  const text = `the host of ${name} ${help}`;
  world.remark('note', text);
  world.note(
    'a host helps unasked',
    `in tick ${world.now}, ${text}${more}; \`no host help\` turns that off`,
  );
}

/**
 * Whether a message is a vote request that a wiped node sends as its old identity, which the host suppresses.
 * A real node would come back under a new id. A simulated node keeps its id, so it must not campaign until it
 * knows that it was added again.
 */
export function isVoteRequestOfOldIdentity(node: Node, { kind }: Pick<Message, 'kind'>): boolean {
  return (kind === 'vote-request' || kind === 'pre-vote-request') && awaitsAddition(node);
}

/**
 * Whether a wiped node that is not added again yet sees itself as the sole voter. Such a node gets no ticks,
 * because it would win an election without a message.
 */
export function wouldElectItself(node: Node): boolean {
  if (!awaitsAddition(node)) return false;
  const { voters, outgoing } = node.configuration;
  return voters.length > 0 && [...voters, ...outgoing].every((id) => id === node.id);
}
