// Checks that a recovered cluster serves reads: the leader must answer one, and other members must answer or
// reject one. The reads are sent in a copy, so the world and its hash do not change.

import { NOBODY, type NodeId } from '../../core/index.ts';
import { clientOf, submit } from '../clients/simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { endpointName, FIRST_EXTRA_PROBE, LAST_READ_PROBE } from '../common/endpoint.ts';
import { notCheckedGap } from '../common/findings/gaps.ts';
import { isMember } from '../common/majority.ts';
import type { RunningHost, SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import {
  copyWithoutProgressRules,
  runUntil,
  adoptViolationsOfCopy,
  silenceOperators,
} from './trials.ts';
import type { UnservedRead } from '../checks/final-check-facts.ts';

/** The most members that get a read, besides the leader. */
const READ_TARGETS_MAX = LAST_READ_PROBE - FIRST_EXTRA_PROBE - 1;

/** How often reads are repeated if a change of leader keeps them from being served. */
const READ_RETRIES = 3;

/**
 * Sends a read to the leader and to some members, and returns the first that is not served within `ticks`, or
 * undefined. Members other than the leader may reject their read. `unsteady`: a read was not
 * served, but that proves nothing, because leaders change even without reads.
 */
export function findUnservedRead(
  world: World,
  ticks: number,
  makeCopy = (): World => copyWithoutProgressRules(world),
): UnservedRead<World> | 'unsteady' | undefined {
  const leader = world.leader();
  if (leader === undefined || !world.raft.about.can.has('reads')) return undefined;
  const copy = makeCopy();
  // A membership change could take the quorum away in the meantime.
  silenceOperators(copy);
  const { currentTerm } = leader.core;
  const missing = tryReads(copy, leader, ticks);
  // After an election, even of the same node, missing answers say nothing about reads.
  const hasChanged = copy.leader()?.core.currentTerm !== currentTerm;
  const again = hasChanged && missing !== undefined ? retryUnservedReads(copy, ticks) : undefined;
  if (adoptViolationsOfCopy(world, copy, 'when the final check tries new reads')) return undefined;
  if (!hasChanged) return missing;
  if (typeof again === 'object') return again;
  world.noteGap(notCheckedGap('final-reads', 'leader-changed'));
  if (missing !== undefined) world.checks.rules.exempt(`${ruleOf(missing)}/leader-changed`);
  return again;
}

function ruleOf({ isAtLeader, isRefused }: UnservedRead) {
  if (!isAtLeader) return 'member-ignores-read';
  return isRefused ? 'leader-refuses-read' : 'leader-ignores-read';
}

/**
 * Retries the reads after a leader change. Returns the unserved read if every retry fails, although each
 * leader stays in place in a copy without reads. The reads themselves are then the problem.
 */
function retryUnservedReads(
  copy: World,
  ticks: number,
): UnservedRead<World> | 'unsteady' | undefined {
  let missing: UnservedRead<World> | undefined;
  for (let count = 0; count < READ_RETRIES; count++) {
    runUntil(copy, copy.now + ticks, () => false);
    const idle = copy.copy();
    const leader = copy.leader();
    if (leader === undefined || copy.halted) return 'unsteady';
    const hasChanged = (): boolean => idle.leader()?.core.currentTerm !== leader.core.currentTerm;
    runUntil(idle, idle.now + ticks, hasChanged);
    if (hasChanged()) return 'unsteady';
    missing = tryReads(copy, leader, ticks);
    if (missing === undefined || copy.halted) return undefined;
  }
  const why = `the final check's reads failed ${READ_RETRIES + 1} times, at first with a change of leader; without reads, the later leaders kept leading`;
  return missing && { ...missing, why };
}

/** Sends the reads in `copy`, and returns the first that is not served within `ticks`. */
export function tryReads(
  copy: World,
  leader: RunningHost,
  ticks: number,
): UnservedRead<World> | undefined {
  const startedAt = copy.now;
  const others = copy.nodes.filter(({ id }) => id !== leader.id && isRunningMember(copy, id));
  const asked = [leader, ...others.slice(0, READ_TARGETS_MAX)].map(({ id }) => id);
  const until = copy.now + ticks;
  const { log, commitIndex, currentTerm } = leader.core;
  if (log.termAt(commitIndex) !== currentTerm) {
    // Without a no-op, a leader cannot answer reads before it commits a write in its term (paper
    // section 8).
    const ask = commandAsk({ kind: 'value', value: 'read' });
    const write = submit(copy, FIRST_EXTRA_PROBE, { ask, to: leader.id, redirects: false });
    runUntil(copy, until, () => clientOf(copy, FIRST_EXTRA_PROBE).outcomeOf(write) !== undefined);
  }
  const reads = asked.map((id, offset) => readAt(copy, id, FIRST_EXTRA_PROBE + 1 + offset));
  runUntil(copy, until, () => reads.every((read) => read() !== undefined));
  // A node that was removed in the meantime no longer learns what is committed.
  const silent = asked.findIndex(
    (id, offset) =>
      (copy.leader() === undefined || isRunningMember(copy, id)) && reads[offset]() === undefined,
  );
  const isRefused = silent < 0;
  if (isRefused && reads[0]() === 'ok') return undefined;
  const node = isRefused ? leader.id : asked[silent];
  const why = isRefused
    ? `${leader.name} leads term ${currentTerm}`
    : `${whySilent(copy.node(node), FIRST_EXTRA_PROBE + 1 + silent)}: tried by the final check for ${copy.now - startedAt} ticks`;
  return { node, isAtLeader: node === leader.id, isRefused, world: copy, why };
}

/** Why a node has not answered a read. */
function whySilent({ name, core, requests }: SimulatedHost, probe: number): string {
  const read = requests.reads.find(({ packet }) => packet.request.client === probe);
  if (read === undefined) return `${name} no longer knows the read`;
  if (read.readIndex >= 0) {
    return `${name} may answer once it has applied entry ${read.readIndex}, and has applied ${core?.lastApplied ?? 0}`;
  }
  const leads = core?.role.kind === 'leader';
  const role = leads ? 'it leads' : `its leader is ${endpointName(core?.leaderId ?? NOBODY)}`;
  return `${name} does not know yet which entry it must apply before it answers; ${role}`;
}

/** Whether a node of the current cluster is running, and is a member of the leader's configuration. */
export function isRunningMember(world: World, id: NodeId): boolean {
  const { core, life, identity } = world.node(id);
  const configuration = world.leader()?.core.configuration;
  if (configuration === undefined || core === null || life.condition !== 'up') return false;
  return identity.generation === world.generation && isMember(configuration, id);
}

/**
 * Sends a read to a node. Returns a function that gives the read's status, or undefined while the read is
 * open.
 */
function readAt(world: World, to: NodeId, probe: number): () => string | undefined {
  const ask = { kind: 'read', query: 'converged', manner: 'index' } as const;
  const sequence = submit(world, probe, { ask, to, redirects: false });
  return () => clientOf(world, probe).outcomeOf(sequence)?.outcome.status;
}
