// Commands that a scenario gives one node: take a snapshot, campaign, step down, or change its timeout or
// options.

import {
  type CampaignManner,
  completeOptions,
  type LogIndex,
  NOBODY,
  type NodeId,
  optionProblems,
  type Options,
} from '../../core/index.ts';
import { callNode } from '../host/call.ts';
import { WORLD } from '../common/endpoint.ts';
import {
  derivedOptions,
  unsupportedOptionChange,
  Unsupported,
} from '../common/declared/implementation.ts';
import { startOptionsOf } from '../host/new-identity.ts';
import { requestReadIndex } from '../host/request-handler.ts';
import { compactNow, snapshotNow } from '../host/snapshot-policy.ts';
import type { World } from '../world/world.ts';

/**
 * Makes a node take a snapshot of all it has applied. Returns false if it is not live, or its snapshot is
 * current.
 */
export function snapshot(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive) return false;
  world.noteFault(id, 'snapshot', 'is instructed to take a snapshot');
  return world.guarded(() => snapshotNow(world, host, core)) ?? false;
}

/**
 * Makes a node compact its log up to `index`, and take a snapshot first if it has none that covers it. The
 * last `keep` of these entries stay. Returns false when it does not run, or has not applied `index` yet.
 */
export function compact(world: World, id: NodeId, index: LogIndex, keep = 0): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive || core.lastApplied < index) return false;
  const upTo = Math.max(0, index - keep);
  world.noteFault(id, `compact ${upTo}`, `is instructed to drop its log up to entry ${upTo}`);
  host.compaction.noteToldToDrop(upTo);
  world.guarded(() => {
    if ((core.snapshot?.index ?? 0) < index) snapshotNow(world, host, core);
    if (host.core === core) compactNow(world, host, core, upTo);
  });
  return true;
}

/** Turns off what hosts do for their libraries without being asked. See sim/host/host-duties.ts. */
export function endHostHelp(world: World): void {
  world.changeSettings({ hostsHelp: false });
  world.notes.addHostTrait('hosts give no help');
  world.noteFault(WORLD, 'no-host-help', 'hosts no longer help their nodes unasked');
}

/** Makes a node start an election now. Returns false if the node is down or paused, or leads already. */
export function startCampaign(world: World, id: NodeId, manner?: Partial<CampaignManner>): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive || core.role.kind === 'leader') return false;
  const whole = { preVote: core.options.preVote, force: false, ...manner };
  world.noteFault(id, 'campaign', 'is instructed to campaign', { kind: 'campaign', ...whole });
  world.guarded(() =>
    callNode(world, host, core, (out) => {
      world.raft.campaign(core, whole, out);
      // A forced campaign bypasses leader stickiness, so the checks must know of it before its requests are
      // sent.
      if (whole.force) world.checks.campaignForced(host, core.currentTerm);
    }),
  );
  host.diagnostics.noteOrderedCampaign(world.now);
  return true;
}

/** Makes a leader step down in its term. Returns false when the node does not lead. */
export function stepDown(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive || core.role.kind !== 'leader') return false;
  world.noteFault(id, 'step-down', 'is instructed to step down', { kind: 'step-down' });
  world.guarded(() => callNode(world, host, core, (out) => world.raft.stepDown(core, out)));
  return true;
}

/** Makes a follower forget its leader. Returns false when it knows none, or refuses. */
export function forget(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null || !host.isLive) return false;
  if (core.role.kind !== 'follower' || core.leaderId === NOBODY) return false;
  world.noteFault(id, 'forget-leader', 'is instructed to forget its leader', {
    kind: 'forget-leader',
  });
  return (
    world.guarded(() => callNode(world, host, core, (out) => world.raft.forgetLeader(core, out))) ??
    true
  );
}

/**
 * Makes a host repeat the ReadIndex request of each unconfirmed read, with the same id. Returns false if
 * there is none.
 */
export function retryReads(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { core } = host;
  const unconfirmed = host.requests.reads.filter(({ readIndex }) => readIndex < 0);
  if (core === null || !host.isLive || unconfirmed.length === 0) return false;
  world.noteFault(id, 'retry-reads', 'asks again for reads that are not confirmed yet');
  world.guarded(() => {
    for (const read of unconfirmed) {
      if (host.core !== core || !host.requests.reads.includes(read)) continue;
      callNode(world, host, core, () => {
        requestReadIndex(world, host, core, read);
      });
    }
  });
  return true;
}

/** Sets the length of a node's current election timeout only. Returns false if the node is down. */
export function setLeaderTimeout(world: World, id: NodeId, ticks: number): boolean {
  const host = world.node(id);
  const { core } = host;
  if (core === null) return false;
  host.clock.setTimeoutGiven(ticks);
  world.raft.setElectionTimeout(core, ticks);
  world.noteFault(id, `leaderTimeout ${ticks}`, `waits ${ticks} ticks for a leader`, {
    kind: 'election-timeout',
  });
  return true;
}

/**
 * Changes a node's options, now and for later starts. If they would be invalid, changes nothing and returns
 * the problems.
 */
export function setOptions(world: World, id: NodeId, options: Partial<Options>): readonly string[] {
  const host = world.node(id);
  const before = completeOptions(host.options);
  const derived = derivedOptions({ ...before, ...options }, world.raft.about);
  const changed = { ...before, ...derived, ...options };
  const problems = optionProblems(changed);
  if (problems.length > 0) return problems;
  const lacking = unsupportedOptionChange(before, changed, world.raft.about);
  if (host.core === null && lacking !== undefined)
    throw Unsupported.ofSetting(lacking, `its \`${lacking}\` cannot change`);
  if (host.core !== null)
    world.raft.setOptions(host.core, startOptionsOf(world, { options: changed }));
  host.changeOptions({ ...derived, ...options });
  host.life.noteChangedSetup();
  const values = Object.entries(options).map(([name, value]) => `${name} ${value}`);
  world.noteFault(id, `options ${JSON.stringify(options)}`, `is set to ${values.join(', ')}`);
  for (const listener of world.on.optionsChanged) listener.optionsChanged(host, before);
  return [];
}
