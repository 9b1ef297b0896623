// Everything that listens to a world.

import { ClientHistory } from './checks/facts/client-history.ts';
import { StaleReads } from './checks/facts/stale-reads.ts';
import { CoverageWatch } from './coverage/watch.ts';
import { Evidence } from './checks/facts/evidence.ts';
import type { Listener } from './listener.ts';
import { CommitWatch } from './checks/facts/commit-stalls.ts';
import { LeadershipWatch } from './checks/facts/leaderships.ts';
import { PromotionWatch } from './liveness/promotion-watch.ts';
import { RequestWatch } from './checks/facts/requests.ts';
import { CatchUpWatch } from './safety/catch-up-watch.ts';
import { SafetyChecker } from './checks/facts/checker.ts';
import { DisruptionWatch } from './checks/facts/contacts.ts';
import { LeaseWatch } from './checks/facts/leases.ts';
import { ReadWatch } from './checks/facts/reads.ts';
import { ReceiverWatch } from './checks/facts/receivers.ts';
import { RefusalWatch } from './safety/refusal-watch.ts';
import { SnapshotWatch } from './checks/facts/snapshots.ts';
import type { WorldSetup } from './setup.ts';
import { Tracer } from './trace/tracer.ts';
import type { World } from './world.ts';

/** The listeners of a new world. Each event reaches them in this order, which decides what is reported first. */
export function createListeners(world: World, { coverage, trace, off = [] }: WorldSetup) {
  return {
    coverage: coverage === true ? new CoverageWatch(world) : null,
    evidence: new Evidence(world),
    disruption: new DisruptionWatch(world),
    leases: new LeaseWatch(world),
    history: new ClientHistory(world),
    trace: trace === true ? new Tracer(world) : null,
    checker: new SafetyChecker(world, off),
    leadership: new LeadershipWatch(world),
    promotions: new PromotionWatch(world),
    snapshots: new SnapshotWatch(world),
    catchUps: world.raft.about.can.has('automatic-promotion') ? new CatchUpWatch(world) : null,
    requests: new RequestWatch(world),
    commits: new CommitWatch(world),
    staleReads: new StaleReads(world),
    receivers: new ReceiverWatch(world),
    reads: new ReadWatch(world),
    refusals: new RefusalWatch(world),
  };
}

export type Listeners = ReturnType<typeof createListeners>;

/** The listeners of a copy of their world. */
export function copyListeners(listeners: Listeners, world: World): Listeners {
  const copies = Object.entries<Listener | null>(listeners).map(([name, listener]) => [
    name,
    listener === null ? null : listener.copy(world),
  ]);
  return Object.fromEntries(copies) as Listeners;
}
