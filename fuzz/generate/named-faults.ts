// A fault that `run random` names must occur. If chance has left one out, the run injects it after its last tick.

import { nodesNeededFor, type RandomFault } from '../../dsl/index.ts';
import { presumedLeader } from '../../sim/index.ts';
import {
  everStartedNodes,
  type GeneratorContext,
  type GeneratorStep,
  ids,
  liveNodes,
} from './context.ts';
import { canDoFault, type FaultKind } from './fault-kinds.ts';
import { election, waitUntil, writeBurst } from './fault-sequences/parts.ts';
import type { Profile } from './profile.ts';

/** How often a fault is tried at the end. Many draw their targets, and give up if those do not fit. */
const LAST_TRIES = 6;

/** The profile, in which each fault of `names` tells the generator when it occurs. */
export function watchingFaults(profile: Profile, names: readonly RandomFault[]): Profile {
  const faults = profile.faults.map(
    ([kind, weight]) => [names.includes(kind.name) ? watched(kind) : kind, weight] as const,
  );
  return { ...profile, faults };
}

function watched(kind: FaultKind): FaultKind {
  const choose = (context: GeneratorContext): GeneratorStep => {
    const steps = kind.choose(context);
    // Without a leader, the steps of a sequence may be only an election.
    const hasBegun = kind.isSequence !== true || presumedLeader(context.world) !== undefined;
    if (hasBegun && hasSteps(steps) && isPossible(context, kind.name))
      context.missing.delete(kind.name);
    return steps;
  };
  return { ...kind, choose };
}

function hasSteps(step: GeneratorStep): boolean {
  return typeof step === 'object' && step !== null ? step.some(hasSteps) : Boolean(step);
}

function isPossible(context: GeneratorContext, name: RandomFault): boolean {
  const { world } = context;
  if (everStartedNodes(context).length < nodesNeededFor(name)) return false;
  // Without leases, this kind would only elect a leader.
  if (name === 'strained-leases' && !world.nodes[0].options.leaseReads) return false;
  return canDoFault(world.raft.about, name, world.edition);
}

/** Injects each named fault that has not occurred, and gives the cluster time to meet it. */
export function missingFaults({ profile }: GeneratorContext): GeneratorStep {
  return profile.faults.map(([kind]) => lastTry(kind, 1));
}

function lastTry(kind: FaultKind, attempt: number): GeneratorStep {
  return (context) => {
    if (!context.missing.has(kind.name) || attempt > LAST_TRIES) return null;
    if (!isPossible(context, kind.name)) return null;
    const aftermath = ({ missing, world }: GeneratorContext): GeneratorStep =>
      missing.has(kind.name)
        ? lastTry(kind, attempt + 1)
        : [writeBurst(1), `tick ${world.nodes[0].options.electionTimeoutTicksMin}`];
    const needsRepair = attempt > 1 || kind.isSequence === true;
    return [needsRepair && workingCluster(kind, attempt), kind.choose, aftermath];
  };
}

/** Steps towards a leader, entries in the logs, a request that has ended, and a read that is still open. */
function workingCluster({ name, family }: FaultKind, attempt: number): GeneratorStep {
  return (context) => {
    const hasLeader = ({ world }: GeneratorContext): boolean =>
      presumedLeader(world)?.isLive === true;
    const timeout = context.world.nodes[0].options.electionTimeoutTicksMax;
    return [
      // Requests alone must not end the faults that the test's own lines have set.
      attempt > 2 && family !== 'clients' && 'calm',
      (later) => !hasLeader(later) && attempt > 2 && election(ids(liveNodes(later))),
      waitUntil(hasLeader, 2 * timeout),
      (later) => `client 1 writes x = ${later.newValue()}`,
      waitUntil(({ world }) => world.clients.get(1)?.outstanding === null, timeout),
      'tick 2',
      name === 'retried-reads' &&
        ((later) => [`client 1 reads x from ${presumedLeader(later.world)?.id ?? 0}`, 'tick 1']),
    ];
  };
}
