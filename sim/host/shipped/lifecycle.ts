// Starts a `Host` from a node's files, and ends it in each of the ways in which a node can go down.

import { AssertionFailure } from '../../../core/index.ts';
import { BoundReached } from '../bounds.ts';
import { drawBetween } from '../../common/determinism/random.ts';
import { OwnCodeFailure } from '../../service/custom-state-machine.ts';
import { hasSeparateMachineStore, storedMachineOf } from '../durable-machine.ts';
import { startOptionsOf } from '../new-identity.ts';
import type { SimulatedHost } from '../../node/simulated-host.ts';
import { messageOf } from '../../service/mistake.ts';
import { StateMachine } from '../../node/state-machine.ts';
import type { Draw } from '../../node/shipped/files.ts';
import { HostedNode } from './hosted-node.ts';
import { NodeFolder } from '../../node/shipped/node-folder.ts';
import { giveCode } from './code.ts';
import { chosenLimits } from '../../state/host-settings.ts';
import type { ShippedHost } from '../../node/shipped/shipped-host.ts';
import type { HostWorld } from '../host-world.ts';

/** Returns why the host or its store refuses to start, if it does. */
export function startShippedHost(world: HostWorld, host: SimulatedHost): HostedNode | string {
  const { setup, initialConfiguration } = world;
  const { disk } = host;
  const own = disk.folder ?? new NodeFolder(host.id, disk.read());
  disk.storeFolder(own);
  const folder = disk.inspect().ok ? own : own.damaged(disk.hasLost, drawsAtStart(world, host));
  const stored = hasSeparateMachineStore(world) ? storedMachineOf(world, host) : undefined;
  host.replaceMachine(stored?.machine.copy() ?? new StateMachine(undefined, setup.service));
  const { version, oldestVersion } = giveCode(world, host);
  try {
    const start = {
      oldestVersion,
      settings: {
        version,
        ...chosenLimits(host.life.ownSettings, setup),
        id: host.id,
        founders: initialConfiguration.voters,
        learners: initialConfiguration.learners,
        options: startOptionsOf(world, host),
      },
      records: folder.open(),
      applied: stored && { index: stored.machine.lastApplied, term: stored.term },
    };
    const shipped = new HostedNode(world, host, setup.mistake?.start(host, start) ?? start);
    disk.storeFolder(folder);
    return shipped;
  } catch (error) {
    if (!isOfShippedHost(error)) throw error;
    return messageOf(error);
  }
}

/** Lets one step of opening the store fail. */
export function failToOpenStore(world: HostWorld, host: SimulatedHost): void {
  host.disk.folder?.failToOpen(drawsAtStart(world, host));
}

function drawsAtStart({ now }: HostWorld, { disk, life }: SimulatedHost): Draw {
  let count = 0;
  return (limit) => drawBetween(disk.salt, now, -(64 * life.incarnation + ++count), 0, limit - 1);
}

/** Whether the host has thrown this, and not the user's code, the core or a bound of the simulator. */
export function isOfShippedHost(error: unknown): boolean {
  return ![OwnCodeFailure, AssertionFailure, BoundReached].some((kind) => error instanceof kind);
}

/** Reports that a host stops or does not start, although no fault gives it a reason. */
export function reportShippedError(world: HostWorld, message: string, said: string): void {
  const expected = 'a host that runs unless its disk fails or is damaged';
  world.checks.rules.crashed({ said, message: `${message}: ${said}`, expected, observed: said });
}

/**
 * Lets a sync or a rename of the write in progress fail. The process ends, but the power stays on. Returns
 * whether the next start will find the write all the same.
 */
export function failShippedWrite(
  world: HostWorld,
  host: SimulatedHost,
  shipped: ShippedHost,
): boolean {
  const { writing, folder, draw } = shipped;
  if (writing === null) return false;
  const fate = host.disk.storesFailingWrite ? 'fails-after-storing' : 'fails';
  const error = folder.writeUntil(writing, fate, draw);
  shipped.writing = null;
  try {
    shipped.recorded.written(error);
    shipped.recorded.finish();
  } catch {
    // `Host` throws when it stops.
  }
  world.out.clear();
  if (!shipped.recorded.isStopped)
    reportShippedError(world, `${host.name} goes on`, 'one of its writes has failed');
  return folder.has(writing);
}

/**
 * Cuts the power, unless the host has stopped by itself. With `isTorn`, the store has got to any step of its
 * write, and it may be only the process that is killed. Returns whether the next start will find that write.
 */
export function crashShippedHost(shipped: ShippedHost, isTorn: boolean): boolean {
  const { writing, folder, draw } = shipped;
  if (shipped.recorded.isStopped) return false;
  if (writing !== null && isTorn) folder.writeUntil(writing, 'dies', draw);
  if (!isTorn || draw(3) > 0) folder.cutPower(isTorn ? draw : null);
  return writing !== null && isTorn && folder.has(writing);
}
