// The state that each kind of statement should change. If it is equal before and after, the statement had no
// effect.

import {
  faults,
  type SimulatedHost,
  type World,
  busyClientsOf,
  diskBandwidthOf,
} from '../../sim/index.ts';
import { nodeProperty } from '../words/properties.ts';
import { nodesOf, numberOf, type Scope } from '../scope/scope.ts';
import { isCompacted } from '../actions/compaction.ts';
import type { Action } from '../syntax/ast.ts';

/**
 * A function that reads the affected state as plain data, and the note's reason if that state is unchanged.
 */
type AffectedState = readonly [read: (world: World) => unknown, reason: string];

const readNetworkState = (world: World): unknown => [
  world.network.settings,
  world.shuffle === null,
];
const readNodeFaults = (world: World): unknown =>
  faults
    .everyNode(world)
    .map((id) => world.node(id))
    .map(({ clock, disk, applier, life }) => [
      [life.condition, life.pausedSince, life.crashesBeforeSync],
      [clock.ratePercent, Math.max(clock.stoppedUntil, world.now)],
      [applier.lag, applier.pausedSince],
      [disk.latency, disk.fullSince, disk.failingSince],
      [disk.failsNextSync, disk.failsNextSave, disk.failsNextLoad],
    ]);
const readAllSettings = (world: World): unknown => [
  readNetworkState(world),
  world.settings,
  diskBandwidthOf(world),
  world.nodes.map(({ options }) => options),
];
const readRunProgress = (world: World): unknown => [
  world.hash.toString(),
  world.counts.eventOrdinal,
];
const readNothing = (): null => null;

const AFFECTS_CUTS: AffectedState = [readNetworkState, 'no link was left to cut'];
const AFFECTS_NETWORK: AffectedState = [readNetworkState, 'the network already behaved this way'];
const AFFECTS_DISK: AffectedState = [readNodeFaults, 'the disk already behaved this way'];
const AFFECTS_CLOCK: AffectedState = [readNodeFaults, 'the clock already behaved this way'];

/** A statement that is not listed either fails when it can do nothing, or is left to the reruns of `--strict`. */
const AFFECTED_STATE_BY_KIND: Partial<Record<Action['kind'], AffectedState>> = {
  partition: AFFECTS_CUTS,
  isolate: AFFECTS_CUTS,
  cut: AFFECTS_CUTS,
  lose: AFFECTS_NETWORK,
  duplicate: AFFECTS_NETWORK,
  reorder: AFFECTS_NETWORK,
  replay: AFFECTS_NETWORK,
  delay: AFFECTS_NETWORK,
  shuffle: AFFECTS_NETWORK,
  diskSlow: AFFECTS_DISK,
  diskFails: AFFECTS_DISK,
  diskErrsOnWrites: AFFECTS_DISK,
  diskFull: AFFECTS_DISK,
  diskWorks: AFFECTS_DISK,
  applyLags: [readNodeFaults, 'the state machine already lagged this way'],
  clockRuns: AFFECTS_CLOCK,
  clockStops: AFFECTS_CLOCK,
  heal: [readNetworkState, 'none of these links was cut'],
  healLink: [readNetworkState, 'this link was not cut'],
  release: [readNetworkState, 'no `hold` was in effect'],
  calm: [
    (world) => [
      readNetworkState(world),
      readNodeFaults(world),
      world.hasRecurringFault,
      busyClientsOf(world),
    ],
    'there was no fault to end',
  ],
  wipe: [readNodeFaults, 'the disk was already wiped'],
  settle: [readRunProgress, 'there was nothing to deliver or to write'],
  reseed: [({ seed }) => seed, 'that was already the seed'],
};

/** What a statement that is about to run should change; undefined if that is not known. */
export function affectedStateOf(action: Action, scope: Scope): AffectedState | undefined {
  switch (action.kind) {
    case 'tick':
    case 'tickNode':
    case 'repeat':
      return action.count !== null && numberOf(action.count, scope) === 0
        ? [readNothing, 'its count is 0']
        : undefined;
    case 'tickTo':
      return numberOf(action.time, scope) === scope.world.now
        ? [readNothing, 'that tick was already reached']
        : undefined;
    case 'compact':
      // A library may drop its log later, such as after a write, so only the log before the line counts.
      return nodesOf(action.node, scope).every((id) => isCompacted(id, action.to, scope))
        ? [readNothing, 'these entries were already dropped']
        : undefined;
    case 'set':
      // Do not warn: the election timer may have had this value only by chance.
      if (nodeProperty(action.target.names[0]?.text ?? '')?.name === 'leaderTimeout')
        return undefined;
      return [readAllSettings, 'it already had this value'];
    default:
      return AFFECTED_STATE_BY_KIND[action.kind];
  }
}

/** Whether a node has a fault that waits for its next write. */
export function hasFaultAtNextWrite({ disk, life }: SimulatedHost): boolean {
  return life.crashesBeforeSync || disk.failsNextSync;
}
