// What a host does for its node without being asked by a test, because the manuals of libraries
// leave it to their hosts. None of it may hide what a library does wrong.

import {
  awaitsAddition,
  membersOf,
  type Message,
  type Node,
  type NodeId,
} from '../../core/index.ts';
import { checkGap } from '../common/findings/gaps.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { World } from '../world.ts';
import { crashNode } from './server-lifecycle.ts';
import type { Server } from './server.ts';
import { isSnapshotWanted, snapshotByPolicy, snapshotNow } from './snapshot-policy.ts';

/** If one removal stops a leader so often, the host itself keeps the cluster from recovering. */
const STOPS_OF_A_CIRCLE = 3;

/** The duties before a node learns that a write is durable. A removed leader may not survive that. */
export function beforeConfirming(world: World, server: Server, core: Node): void {
  const isDue = !world.raft.about.removedLeaderStepsDown && world.edition.stopsRemovedLeadersAtOnce;
  if (isDue && !world.halted) restartRemovedLeader(world, server, core);
}

/** The duties after the output of a call was carried out. */
export function afterOutput(world: World, server: Server, core: Node): void {
  const { about } = world.raft;
  if (world.halted) return;
  if (isSnapshotWanted(world, server, core)) snapshotNow(world, server, core);
  if (server.core !== core) return;
  if (world.settings.snapshotEvery > 0) snapshotByPolicy(world, server, core);
  if (server.core !== core) return;
  if (about.membersCountOn === 'apply') snapshotForNewcomers(world, server, core);
  if (!about.removedLeaderStepsDown) restartRemovedLeader(world, server, core);
}

/** Some implementations rely on their host to stop a leader that has applied its own removal. */
function restartRemovedLeader(world: World, server: Server, core: Node): void {
  if (server.core !== core || core.role.kind !== 'leader') return;
  if (mayVote(core.configuration, server.id) || core.lastApplied < core.configurationIndex) return;
  if (world.settings.hostsHelp === false) return;
  const isCircle =
    world.edition.sparesRemovedLeaders === true &&
    server.removalStops.at(-1) === core.configurationIndex &&
    stopsOf(server) >= STOPS_OF_A_CIRCLE;
  if (isCircle && isStoppedInCircles(world, server)) return;
  world.noteGap(checkGap('removed-leader', 'left-to-host'));
  const help = 'stops it, because it leads although it was removed';
  noteHelp(world, server, help, isCircle ? '' : ', and restarts it one tick later');
  crashNode(world, server, 'it led, and applied its own removal');
  server.removalStops = [...server.removalStops, core.configurationIndex];
  if (world.edition.storesCommitOnRemoval || stopsOf(server) >= STOPS_OF_A_CIRCLE)
    storeCommitIndex(server, core);
  if (isCircle) return;
  server.restartAt = world.now + 1;
  const { configurationIndex: index } = core;
  if (server.disk.commitIndex < index)
    server.revival = { tick: world.now, index, incarnation: server.incarnation + 1 };
}

/** How often its host has stopped a node for its latest removal. */
export function stopsOf({ removalStops }: Server): number {
  return removalStops.filter((index) => index === removalStops.at(-1)).length;
}

/** Whether a host has stopped a removed leader again and again before its successors learnt that the removal is committed. */
export function isStoppedInCircles(world: World, server: Server): boolean {
  const index = server.removalStops.at(-1);
  if (index === undefined || stopsOf(server) < STOPS_OF_A_CIRCLE) return false;
  const { committedConfiguration: committed } = world.checker;
  const knows = (id: NodeId): boolean => (world.nodes.at(id)?.core?.lastApplied ?? 0) >= index;
  return committed.index === index && !hasMajority(committed.configuration, knows);
}

/** With an older commit index, the node would start as a voter, and could be elected and stopped for ever. */
function storeCommitIndex({ disk }: Server, { commitIndex, configurationIndex, log }: Node): void {
  const index = Math.min(commitIndex, disk.lastIndex);
  const hasEntry = disk.entryAt(index)?.term === log.termAt(index);
  if (hasEntry && disk.commitIndex < configurationIndex)
    disk.commitIndex = Math.max(disk.commitIndex, index);
}

/**
 * Implementations in which members count once they are applied cannot bring in a new one by a
 * snapshot from before. Their hosts take another when one is needed, and so do we.
 */
function snapshotForNewcomers(world: World, server: Server, core: Node): void {
  const { snapshot, configuration, configurationIndex, lastApplied } = core;
  if (snapshot === null || snapshot.index >= configurationIndex) return;
  const hasAll = membersOf(configuration).every((id) => isMember(snapshot.configuration, id));
  if (hasAll || lastApplied < configurationIndex || world.settings.hostsHelp === false) return;
  snapshotNow(world, server, core);
  if (core.snapshot !== snapshot)
    noteHelp(world, server, 'takes a snapshot that has the new members');
}

/** `more` is only for the note, because `show` prints the trace. */
function noteHelp(world: World, { name }: Server, help: string, more = ''): void {
  const text = `the host of ${name} ${help}`;
  world.remark('note', text);
  world.note(
    'a host helps unasked',
    `in tick ${world.now}, ${text}${more}; \`no host help\` turns that off`,
  );
}

/**
 * Whether a host keeps a message back. A real node that was wiped comes back under a new name. Ours
 * keeps its number, so until it knows that it was added, it must not campaign as the earlier member.
 */
export function isInFormerName(node: Node, { kind }: Pick<Message, 'kind'>): boolean {
  return (kind === 'vote-request' || kind === 'pre-vote-request') && awaitsAddition(node);
}

/** Whether such a node would win with its own vote. Its time stands still meanwhile. */
export function wouldElectItself(node: Node): boolean {
  if (!awaitsAddition(node)) return false;
  const { voters, outgoing } = node.configuration;
  return voters.length > 0 && [...voters, ...outgoing].every((id) => id === node.id);
}
