// Legal behaviour that only some hosts have: applying late, storing a write in parts, reporting peers as
// unreachable, and changing library-specific settings.

import type { NodeId } from '../../core/index.ts';
import { HELLO_DEFAULTS } from '../common/declared/contract.ts';
import { endpointName } from '../common/endpoint.ts';
import { Unsupported } from '../common/declared/implementation.ts';
import type { Range } from '../common/latency.ts';
import { whySettingUnsupported, findLibrarySetting } from '../common/declared/own-settings.ts';
import {
  canCrashLeaveParts,
  pendingWriteParts,
  splitWrite,
  type WriteParts,
} from '../node/partial-writes.ts';
import { crashNode } from '../host/lifecycle.ts';
import { resetApplyLimit, setApplyLimit } from '../host/slow-apply.ts';
import type { World } from '../world/world.ts';
import { noteSetting } from '../world/outside-model.ts';

const APPLY_LAG_TRAIT = 'a state machine lags behind its commit index';

/** Lets a node apply each entry some ticks after it has committed it; null ends that. */
export function lagApply(world: World, id: NodeId, lag: Range | null): void {
  const host = world.node(id);
  host.applier.setLag(lag);
  const code = lag === null ? 'none' : `${lag.min}..${lag.max}`;
  const text = lag === null ? 'without a lag' : `${code} ticks after it commits them`;
  world.noteFault(id, `apply-lag ${code}`, `applies entries ${text}`);
  if (lag !== null) world.notes.addHostTrait(APPLY_LAG_TRAIT);
  world.guarded(() => resetApplyLimit(world, host));
}

/** Pauses a node's state machine, even across restarts. Returns false if it is paused already. */
export function pauseApply(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.applier.pausedSince >= 0) return false;
  host.applier.pause(world.now);
  world.noteFault(id, 'pause-apply', 'stops applying entries');
  world.notes.addHostTrait(APPLY_LAG_TRAIT);
  world.guarded(() => resetApplyLimit(world, host));
  return true;
}

/**
 * Resumes a paused state machine, and ends its lag unless `keepsLag`. Returns false if it was neither paused
 * nor lagging.
 */
export function resumeApply(world: World, id: NodeId, keepsLag = false): boolean {
  const host = world.node(id);
  const { applier } = host;
  if (!applier.isSlow) return false;
  applier.resume();
  if (!keepsLag) applier.setLag(null);
  world.noteFault(id, 'resume-apply', 'goes on applying entries');
  world.guarded(() => resetApplyLimit(world, host));
  return true;
}

/** Lets a state machine that lags apply its next entries now. Returns false if fewer are waiting. */
export function applyEntries(world: World, id: NodeId, count: number): boolean {
  const host = world.node(id);
  const { core, applier, isLive } = host;
  if (core === null || !isLive || applier.limit + count > core.commitIndex) return false;
  const limit = applier.limit + count;
  world.noteFault(id, `apply ${count}`, `may apply the entries up to ${limit}`);
  world.guarded(() => setApplyLimit(world, host, limit));
  return true;
}

/**
 * Crashes a node in the middle of its oldest pending write, so that only the parts `kept` are stored. Returns
 * false if there is no such write.
 * Errors: throws `Unsupported` if the implementation's `writeOrder` rules out that result.
 */
export function crashKeeping(world: World, id: NodeId, kept: WriteParts): boolean {
  const host = world.node(id);
  const { core, disk } = host;
  const all = pendingWriteParts(disk);
  if (core === null || all === undefined || kept.entries > all.entries) return false;
  const { writeOrder = HELLO_DEFAULTS.writeOrder } = world.raft.about;
  if (!canCrashLeaveParts(writeOrder, all, kept))
    throw new Unsupported(
      `its \`writeOrder\` is \`${writeOrder}\`, so no crash leaves only these parts`,
    );
  // The write of a `Host` is atomic, so any part stands for all of it.
  const isAnyKept = Object.entries(kept).some(
    ([name, part]) => part && all[name as keyof WriteParts],
  );
  if (isAnyKept) host.shipped?.storeWrite();
  splitWrite(disk, kept);
  const write = disk.completeWrite();
  if (write === undefined) return false;
  world.hash.addFour(write.term, write.votedFor, write.commitIndex, write.lastIndex);
  world.notes.addHostTrait('a crash leaves a part of a write');
  world.guarded(() => {
    for (const listener of world.on.written) listener.written(host, core, write);
    crashNode(world, host, 'in the middle of a write');
  });
  return true;
}

/** Tells a node that a peer cannot be reached, whether or not that is so. Returns false if it does not run. */
export function reportUnreachable(world: World, id: NodeId, peer: NodeId): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive) return false;
  world.noteFault(id, `unreachable ${peer}`, `is told that ${endpointName(peer)} is unreachable`, {
    kind: 'unreachable',
    peer,
  });
  world.notes.addHostTrait('peers are reported as unreachable');
  world.guarded(() =>
    world.call(host, core, (out) => world.raft.reportUnreachable?.(core, peer, out)),
  );
  return true;
}

/** Chooses one of the library's own settings for a node's later starts. Errors: throws `Unsupported`. */
export function chooseSetting(world: World, id: NodeId, name: string, value: number): void {
  const { about } = world.raft;
  const lack = whySettingUnsupported(about, name, value);
  if (lack !== undefined) throw Unsupported.ofSetting(name, lack.reason);
  if (findLibrarySetting(about, name)?.shared === true)
    throw new Unsupported(
      `its \`${name}\` is the same for all nodes, so only \`cluster of\` can set it`,
    );
  const host = world.node(id);
  const key = name.toLowerCase();
  const others = [...host.life.ownSettings].filter(([other]) => other.toLowerCase() !== key);
  host.life.setOwnSettings(new Map([...others, [name, value]]));
  const verb = key === 'refusesconnections' ? 'now has' : 'will start with';
  world.noteFault(id, `setting ${key} ${value}`, `${verb} ${name} ${value}`);
  noteSetting(world, name, value);
}
