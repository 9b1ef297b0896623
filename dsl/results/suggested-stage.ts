// Whether a failure looks like that of a Raft that is not finished: it never accepts a write, or never stores.

import {
  electionsSuggestion,
  findRule,
  isTopicBeyondStage,
  isNotImplementedMessage,
  isReported,
  type StageSuggestion,
  topicOfRule,
  type CheckedWorld,
} from '../../sim/index.ts';
import type { Failure } from './result.ts';

/**
 * The earlier stage to suggest after a failure. Undefined for the built-in Raft, and if nothing looks
 * unimplemented.
 */
export function suggestedStage(world: CheckedWorld, failure: Failure): StageSuggestion | undefined {
  const { about, library } = world.raft;
  if (library === undefined) return undefined;
  if (!isTopicBeyondStage(about, 'clients') && seemsToLackReplication(world, failure))
    return electionsSuggestion(isReported(about, 'status'));
  // A server that is tested with power cuts does write files. If it loses data, it lacks an fsync, not
  // persistence.
  if (about.server !== undefined && about.unseenSyncs === undefined) return undefined;
  // An injected error, and no missing code, may have kept a server from storing.
  if (about.server !== undefined && world.nodes.some(({ disk }) => disk.errors.told.length > 0))
    return undefined;
  if (isTopicBeyondStage(about, 'durability') || !involvesPersistence(world, failure))
    return undefined;
  const observed = isReported(about, 'writes')
    ? world.nodes.every(({ disk }) => disk.term === 0) && 'no node has ever stored a term'
    : world.nodes.every(({ disk }) => disk.state === undefined) &&
      'no node has ever stored anything';
  const isWriting = world.nodes.some(({ disk }) => disk.pending.length > 0 || disk.wiped);
  // Before its first election, even a complete Raft may have stored nothing.
  const hasBegun =
    (world.checks.commands?.all.length ?? 0) > 0 ||
    world.nodes.some(
      ({ core, diagnostics }) => (core?.currentTerm ?? 0) + diagnostics.termAtCrash > 0,
    );
  return observed && hasBegun && !isWriting ? { stage: 'replication', observed } : undefined;
}

/**
 * Whether the library has applied a write. Always false for the built-in Raft, which needs no suggested stage.
 */
export function hasAppliedWrite({ raft, checks, nodes }: CheckedWorld): boolean {
  if (raft.library === undefined) return false;
  if (checks.commands !== null) return checks.commands.all.length > 0;
  return nodes.some(({ core }) => core !== null && core.lastApplied > 0);
}

function seemsToLackReplication(world: CheckedWorld, failure: Failure): boolean {
  const { checks, clients, network, nodes, now, raft } = world;
  const leader = world.leader();
  if (clients.size === 0 || (leader === undefined && isReported(raft.about, 'status')))
    return false;
  const hasCommand =
    checks.commands === null
      ? nodes.some(({ disk }) => disk.lastIndex > 0)
      : checks.commands.all.length > 0;
  if (hasCommand) return false;
  const rule = failure.finding?.rule;
  if (rule === 'no-write' || failure.refusal === 'refused') return true;
  if (rule === 'crash') return isNotImplementedMessage(`${failure.message} ${failure.observed}`);
  if (leader === undefined) return false;
  // Otherwise, require that a line failed with a request still pending under a stable leader and no faults.
  const calmTicks = now - Math.max(world.lastFaultAt, leader.diagnostics.roleSince);
  return (
    failure.property === undefined &&
    network.rules.length === 0 &&
    calmTicks > leader.options.electionTimeoutTicksMax &&
    nodes.every(({ isLive, core }) => isLive && core?.leaderId === leader.id) &&
    clients.values().some(({ outstanding }) => outstanding !== null)
  );
}

/** Whether a node has restarted, or the failure is about what it should have stored. */
function involvesPersistence({ nodes }: CheckedWorld, { finding }: Failure): boolean {
  if (nodes.some(({ life }) => life.incarnation > 1)) return true;
  const rule = findRule(finding?.rule);
  return rule !== undefined && topicOfRule(rule) === 'durability';
}
