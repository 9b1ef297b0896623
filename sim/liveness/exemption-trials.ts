// An exemption that blames something curable must prove it: a copy of the stalled cluster is cured
// of that one cause, and must then recover. This file makes those copies.

import type { NodeId } from '../../core/index.ts';
import type { TrialKind } from '../checks/final-check-exemptions.ts';
import { isReported } from '../common/declared/model.ts';
import { endpointNames } from '../common/endpoint.ts';
import { setOptions } from '../faults/index.ts';
import { crashNode } from '../host/lifecycle.ts';
import type { World } from '../world/world.ts';
import { couldLead, liveHosts } from './electable.ts';
import { messageAndWriteTicks, usualRecoveryTicks } from './recovery-time.ts';
import { lostTermRaces } from './term-race.ts';
import { copyWithoutProgressRules, freezeOthers, runUntil, silenceOthers } from './trials.ts';
import { whyUnrecoverable } from './unrecoverable.ts';

/** A copy of a stalled cluster, without the cause that an exemption blames. */
export interface Trial {
  readonly kind: TrialKind;
  readonly copy: World;
  /** The nodes that must recover, if the others are frozen. */
  readonly among?: readonly NodeId[];
  /** How the copy differs. It completes "a copy of the cluster", as "without n3" does. */
  readonly change: string;
}

/** `culprits` are the nodes that the exemption blames. */
export function beginTrial(world: World, kind: TrialKind, culprits: readonly NodeId[]): Trial {
  const names = endpointNames(culprits);
  switch (kind) {
    case 'better-timing':
      return { kind, copy: copyWithBetterTiming(world), change: 'with a better timing' };
    case 'without-node':
      return { kind, ...copyWithout(world, culprits), change: `without ${names}` };
    case 'fast-disks':
      return { kind, copy: copyWithFastDisks(world), change: 'with fast disks' };
    case 'restart':
      return { kind, copy: copyAfterCrash(world, culprits), change: `after a restart of ${names}` };
  }
}

/**
 * - Messages and writes are fast, and the slow ones in flight have ended.
 * - The built-in Raft also gets a wide range of long enough election timeouts, and no
 *   `maxLeaderTicks`. A library does not, because it takes options only at its start.
 * - The nodes that keep an election from being decided have their clocks stopped until it is.
 */
function copyWithBetterTiming(world: World): World {
  const copy = copyWithFastDisks(world);
  copy.network.setLatency({ min: 1, max: 1 });
  if (copy.raft.library === undefined) widenTimeouts(copy);
  for (let left = messageAndWriteTicks(world); left > 0; left--) copy.tick();
  const racing = lostTermRaces(world).map(({ rival }) => rival.id);
  const rivals = racing.length > 0 ? racing : tyingRivals(copy);
  if (rivals.length > 0) stopClocksUntilElection(copy, rivals);
  return copy;
}

function widenTimeouts(copy: World): void {
  const live = liveHosts(copy);
  // A heartbeat and its round trip must fit into a timeout. Leases depend on the shortest one.
  const contact = Math.max(...live.map(({ options }) => options.heartbeatTicks)) + 2;
  const floor = copy.nodes.some(({ options }) => options.leaseReads) ? 0 : contact;
  for (const { id, options } of live) {
    const least = Math.max(options.electionTimeoutTicksMin, floor);
    setOptions(copy, id, {
      electionTimeoutTicksMin: least,
      electionTimeoutTicksMax: Math.max(options.electionTimeoutTicksMax, 2 * least),
      maxLeaderTicks: 0,
    });
  }
}

/** If a library's candidates tie even with fast messages: all nodes but one possible winner. */
function tyingRivals(copy: World): readonly NodeId[] {
  const { library, about } = copy.raft;
  if (library === undefined || !isReported(about, 'status') || copy.currentLeader()) return [];
  if (whyUnrecoverable(copy)?.code !== 'equal-timeouts') return [];
  const live = liveHosts(copy);
  const winner = live.find((host) => couldLead(host, live));
  return live.flatMap((host) => (host === winner ? [] : host.id));
}

/** Stops the clocks of some nodes until there is a leader, or the usual time for that is over. */
function stopClocksUntilElection(copy: World, ids: readonly NodeId[]): void {
  const end = copy.now + usualRecoveryTicks(copy, liveHosts(copy));
  for (const id of ids) copy.node(id).clock.stopUntil(end);
  runUntil(copy, end, () => copy.currentLeader() !== undefined);
  for (const id of ids) copy.node(id).clock.stopUntil(0);
}

function copyWithout(world: World, culprits: readonly NodeId[]): Pick<Trial, 'copy' | 'among'> {
  const among = liveHosts(world).flatMap(({ id }) => (culprits.includes(id) ? [] : id));
  const copy = copyWithoutProgressRules(world);
  freezeOthers(copy, among);
  silenceOthers(copy, among);
  return { copy, among };
}

function copyWithFastDisks(world: World): World {
  const copy = copyWithoutProgressRules(world);
  copy.changeSettings({ diskLatency: { min: 0, max: 0 } });
  return copy;
}

/** The check that runs in the copy restarts the nodes, as it ends any other fault. */
function copyAfterCrash(world: World, ids: readonly NodeId[]): World {
  const copy = copyWithoutProgressRules(world);
  for (const id of ids) crashNode(copy, copy.node(id), 'so that it forgets its leader');
  return copy;
}
