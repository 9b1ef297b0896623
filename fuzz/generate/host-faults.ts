// Generates faults of the host: late applies, storage errors, shutdowns and changed options. Drawn since
// edition 0.6.

import type { NodeId } from '../../core/index.ts';
import { VARIED_OPTIONS } from '../../dsl/index.ts';
import {
  asOfEdition,
  canCrashLeaveParts,
  HELLO_DEFAULTS,
  type Implementation,
  pendingWriteParts,
  presumedLeader,
  type SimulatedHost,
  type World,
  type WriteParts,
} from '../../sim/index.ts';
import {
  type GeneratorContext,
  ids,
  leaderAndOthers,
  drawNodePair,
  everStartedNodes,
  liveNodes,
  type GeneratorStep,
  drawVictim,
} from './context.ts';
import {
  compaction,
  election,
  compactPastNode,
  requestsToLeader,
  drawWait,
  waitUntil,
  writeThenRead,
} from './fault-sequences/parts.ts';
import { drawSettingValue } from './own-settings.ts';
import { tuningOf } from './tuning.ts';

export function laggingApply(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const id = drawVictim(context);
  if (id === null) return null;
  const { applier, core } = world.node(id);
  const waiting = (core?.commitIndex ?? 0) - applier.limit;
  if (waiting > 0 && dice.chance(50))
    return `apply next ${dice.between(1, waiting)} entries on ${id}`;
  const nodes = dice.chance(20) ? 'all' : id;
  if (dice.chance(50)) return `apply on ${nodes} lags ${dice.pick(['0', '0..2', '1..5', '3..20'])}`;
  const pause = `pause apply on ${id} for ${dice.pick([3, 10, 30, 60])}`;
  // A node that has committed a write and not applied it must not answer a read yet.
  return [pause, dice.chance(40) && writeThenRead(context, id)];
}

/** Crashes a node so that only part of a write survives. Provokes a write first if none is pending. */
export function partialWrites(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const writing = liveNodes(context).filter(({ disk }) => pendingWriteParts(disk) !== undefined);
  if (writing.length > 0) return crashKeeping(context, dice.pick(writing));
  const id = drawVictim(context);
  if (id === null) return null;
  const isWriting = ({ world }: GeneratorContext): boolean =>
    world.node(id).disk.pending.length > 0;
  return [
    `disk ${id} full`,
    dice.chance(60) ? requestsToLeader(context) : election(ids(liveNodes(context))),
    waitUntil(isWriting, 6),
    drawWait(context, [0, 0, 1, 3]),
    dice.chance(30) && `disk ${id} completes 1 write`,
    (later) => crashKeeping(later, later.world.node(id)),
    `disk ${id} works`,
  ];
}

function crashKeeping(context: GeneratorContext, host: SimulatedHost): GeneratorStep {
  const { dice } = context;
  const choices = partialWritesOf(context, host);
  if (choices.length === 0) return null;
  return [
    `crash ${host.id} keeping ${dice.pick(choices)}`,
    `restart ${host.id}${dice.pick(['', '', ' after 10'])}`,
  ];
}

/** The parts of a node's oldest pending write that can survive a crash, as arguments for `crash … keeping`. */
export function partialWritesOf(
  { dice, world }: GeneratorContext,
  { disk }: SimulatedHost,
): readonly string[] {
  const all = pendingWriteParts(disk);
  if (all === undefined) return [];
  const counts = [...new Set([0, dice.between(0, all.entries), all.entries])];
  return [0, 1, 2, 3, 4, 5, 6, 7]
    .flatMap((bits) =>
      counts.map((entries) => ({
        term: bits % 2 > 0,
        vote: bits % 4 > 1,
        commit: bits > 3,
        entries,
      })),
    )
    .filter((kept) => HARD_STATE_FIELDS.every((name) => all[name] || !kept[name]))
    .filter((kept) =>
      canCrashLeaveParts(world.raft.about.writeOrder ?? HELLO_DEFAULTS.writeOrder, all, kept),
    )
    .map(partsText)
    .filter((text) => text !== '');
}

const HARD_STATE_FIELDS = ['term', 'vote', 'commit'] as const;

function partsText(kept: WriteParts): string {
  const entries = kept.entries === 0 ? [] : [`${kept.entries} entries`];
  return [...HARD_STATE_FIELDS.filter((name) => kept[name]), ...entries].join(', ');
}

export function storageErrors(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const accesses = (['write', 'read'] as const).filter((one) =>
    capabilitiesInEdition(world).can.has(`${one}-errors`),
  );
  const id = drawVictim(context);
  if (id === null || accesses.length === 0) return false;
  const access = dice.pick(accesses);
  const percents = tuningOf(world).diskErrorPercents;
  return percents ? diskError(context, id, access, percents) : `disk ${id} fails next ${access}`;
}

/** A disk that fails is often slow first, so that more work piles up behind the error. */
function diskError(
  { dice, world }: GeneratorContext,
  id: NodeId,
  access: 'write' | 'read',
  percents = { slow: 70, stored: 30 },
): GeneratorStep {
  const mayStore = access === 'write' && capabilitiesInEdition(world).can.has('late-write-errors');
  return [
    dice.chance(percents.slow) && `disk ${id} slow ${dice.between(2, 8)} for 30`,
    `disk ${id} fails next ${access}${mayStore && dice.chance(percents.stored) ? ' after storing it' : ''}`,
  ];
}

/**
 * Fails a write while pipelines and queues are full. Mostly on a follower, since a failed leader discards that
 * state.
 */
export function errorsUnderLoad(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null || !capabilitiesInEdition(world).can.has('write-errors')) return null;
  const { leader, others } = cluster;
  return [
    `keep ${dice.between(3, 6)} clients busy for 25`,
    `tick ${dice.between(3, 8)}`,
    diskError(context, dice.chance(75) ? dice.pick(others) : leader.id, 'write'),
    `tick ${dice.between(10, 25)}`,
  ];
}

/** Makes the next snapshot save or load fail, and mostly provokes such a snapshot. */
export function snapshotErrors(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const id = drawVictim(context);
  if (id === null || !capabilitiesInEdition(world).can.has('snapshot-errors')) return null;
  const others = ids(liveNodes(context)).filter((other) => other !== id);
  const progress = [requestsToLeader(context), drawWait(context, [-1, 5, 8])];
  if (id === presumedLeader(world)?.id || dice.chance(30))
    return [`disk ${id} fails next snapshot save`, dice.chance(80) && [progress, compaction([id])]];
  const absence = tuningOf(world).outrunsKeptEntries
    ? compactPastNode(id)
    : [progress, progress, compaction(others)];
  return [
    `disk ${id} fails next snapshot load`,
    dice.chance(80) && [`isolate ${id}`, absence, `heal ${id}`],
  ];
}

export function shutdowns(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const id = drawVictim(context);
  if (id === null || !capabilitiesInEdition(world).can.has('shutdown')) return null;
  return [
    dice.chance(30) && `disk ${id} slow ${dice.between(2, 12)} for 30`,
    dice.chance(60) && [requestsToLeader(context), drawWait(context, [1, 2, 3])],
    // First unblock the disk and the state machine, or the shutdown would just wait until the host kills the
    // node.
    ({ world: later }) => later.node(id).disk.fullSince >= 0 && `disk ${id} works`,
    ({ world: later }) => later.node(id).applier.isSlow && `resume apply on ${id}`,
    `shut down ${id} cleanly`,
    dice.chance(80) && `restart ${id}${dice.pick(['', '', ' after 10'])}`,
  ];
}

/** Reports a peer as unreachable, mostly to the leader, and often while entries are in flight. */
export function unreachablePeers(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const two = drawNodePair(context);
  if (two === null) return null;
  const id = (dice.chance(70) ? presumedLeader(world)?.id : undefined) ?? two[0];
  const peer = id === two[1] ? two[0] : two[1];
  return [
    dice.chance(30) && `cut ${id} -> ${peer} for ${dice.between(2, 12)}`,
    dice.chance(50) && [requestsToLeader(context), drawWait(context, [1, 1, 2, 3])],
    `report ${peer} unreachable to ${id}`,
  ];
}

/** Nodes restart one after the other with another option or setting, as in an upgrade. */
export function restartWithOtherOptions(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const id = drawVictim(context);
  if (id === null) return null;
  const changes = optionChanges(context, id);
  if (changes.length === 0) return null;
  const count = changesAtOnce(context.world);
  const chosen = count === 1 ? [dice.pick(changes)] : dice.take(changes, count);
  const nodes = dice.chance(70) ? [id] : dice.some(ids(liveNodes(context)));
  return nodes.map((node) => [
    `crash ${node}`,
    chosen.map((change) => change(node)),
    `restart ${node}`,
    drawWait(context),
  ]);
}

/** How many options and settings one restart changes. `Host` has too many to take them in turn. */
export function changesAtOnce({ raft }: World): number {
  return raft.about.isHost === true ? 5 : 1;
}

/** For each option or setting in which nodes may differ, the line that gives a node another value than `id` has. */
export function optionChanges(context: GeneratorContext, id: NodeId): ((node: NodeId) => string)[] {
  const { dice, world } = context;
  const { options, settings = [] } = capabilitiesInEdition(world);
  const now = world.node(id).options;
  // Leases rely on the check-quorum of all nodes.
  const hasLeases = everStartedNodes(context).some((host) => host.options.leaseReads);
  const other = (value: boolean | number): string | number => {
    if (typeof value === 'number') return dice.pick([1, 2, 5, 64]);
    return value ? 'off' : 'on';
  };
  const values = VARIED_OPTIONS.filter((name) => options?.has(name) ?? true)
    .filter((name) => name !== 'checkQuorum' || !hasLeases)
    .map((name) => [name, other(now[name])] as const);
  return [
    ...values.map(
      ([name, value]) =>
        (node: number) =>
          `set ${node}.${name} to ${value}`,
    ),
    ...settings
      .filter(({ shared, percent }) => shared !== true && percent !== 0)
      .map((setting) => [setting.name, drawSettingValue(dice, setting)] as const)
      .map(
        ([name, value]) =>
          (node: number) =>
            `setting ${name} is ${value} on ${node}`,
      ),
  ];
}

function capabilitiesInEdition({ raft, edition }: World): Implementation {
  return asOfEdition(raft.about, edition);
}
