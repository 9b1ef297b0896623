// The state that each kind of statement should change. If it is equal before and after, the statement had no
// effect.

import { faults, type Server, type World } from '../../sim/index.ts';
import { nodeProperty } from '../conditions/properties.ts';
import { nodesOf, numberOf, type Scope } from '../run/scope.ts';
import { isCompacted } from '../statements/compact.ts';
import type { Action } from '../syntax/ast.ts';

/**
 * A function that reads the affected state as plain data, and the warning's reason if that state is unchanged.
 */
type Target = readonly [read: (world: World) => unknown, reason: string];

const network = (world: World): unknown => [world.network.settings, world.shuffle === null];
const nodes = (world: World): unknown =>
  faults
    .everyNode(world)
    .map((id) => world.node(id))
    .map(({ condition, pausedSince, crashesBeforeSync, clock, disk, applier }) => [
      [condition, pausedSince, crashesBeforeSync],
      [clock.ratePercent, Math.max(clock.stoppedUntil, world.now)],
      [applier.lag, applier.pausedSince],
      [disk.latency, disk.fullSince, disk.failingSince],
      [disk.failsNextSync, disk.failsNextSave, disk.failsNextLoad],
    ]);
const settings = (world: World): unknown => [
  network(world),
  world.settings,
  world.nodes.map(({ options }) => options),
];
const progress = (world: World): unknown => [world.hash.toString(), world.eventOrdinal];
const nothing = (): null => null;

const CUT: Target = [network, 'no link was left to cut'];
const NETWORK: Target = [network, 'the network already behaved this way'];
const DISK: Target = [nodes, 'the disk already behaved this way'];
const CLOCK: Target = [nodes, 'the clock already behaved this way'];

/** A statement that is not listed either fails when it can do nothing, or is left to the reruns of `--strict`. */
const TARGETS: Partial<Record<Action['kind'], Target>> = {
  partition: CUT,
  isolate: CUT,
  cut: CUT,
  lose: NETWORK,
  duplicate: NETWORK,
  reorder: NETWORK,
  replay: NETWORK,
  delay: NETWORK,
  shuffle: NETWORK,
  diskSlow: DISK,
  diskFails: DISK,
  diskErrsOnWrites: DISK,
  diskFull: DISK,
  diskWorks: DISK,
  applyLags: [nodes, 'the state machine already lagged this way'],
  clockRuns: CLOCK,
  clockStops: CLOCK,
  heal: [network, 'none of these links was cut'],
  release: [network, 'no `hold` was in effect'],
  calm: [
    (world) => [network(world), nodes(world), world.chaos, world.busyClients],
    'there was no fault to end',
  ],
  wipe: [nodes, 'the disk was already wiped'],
  settle: [progress, 'there was nothing to deliver or to write'],
  reseed: [({ seed }) => seed, 'that was already the seed'],
};

/** What a statement that is about to run should change; undefined if that is not known. */
export function targetOf(action: Action, scope: Scope): Target | undefined {
  switch (action.kind) {
    case 'tick':
    case 'tickNode':
    case 'repeat':
      return action.count !== null && numberOf(action.count, scope) === 0
        ? [nothing, 'its count is 0']
        : undefined;
    case 'tickTo':
      return numberOf(action.time, scope) === scope.world.now
        ? [nothing, 'that tick was already reached']
        : undefined;
    case 'compact':
      // A library may drop its log later, such as after a write, so only the log before the line counts.
      return nodesOf(action.node, scope).every((id) => isCompacted(id, action.to, scope))
        ? [nothing, 'these entries were already dropped']
        : undefined;
    case 'set':
      // Do not warn: the election timer may have had this value only by chance.
      if (nodeProperty(action.target.names[0]?.text ?? '')?.name === 'leaderTimeout')
        return undefined;
      return [settings, 'it already had this value'];
    default:
      return TARGETS[action.kind];
  }
}

/** Whether a node has a fault that waits for its next write. */
export function awaitsWrite({ crashesBeforeSync, disk }: Server): boolean {
  return crashesBeforeSync || disk.failsNextSync;
}
