// A library may refuse a first start, as with options that it does not support, which skips the test. To
// refuse what it has accepted before, with a disk that it wrote itself, is a failure.

import { ImplementationFailure, Unsupported } from '../common/declared/implementation.ts';
import { isMember } from '../common/majority.ts';
import { errorsAtStart } from './failing-disk.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { isBeingRemoved } from './stops.ts';
import type { HostWorld } from './host-world.ts';

/** The failure to throw in place of `error`, if that is a refusal to start which nothing in the test explains. */
export function failureOfRefusedRestart(
  world: HostWorld,
  host: SimulatedHost,
  error: unknown,
): ImplementationFailure | undefined {
  if (!(error instanceof Unsupported) || !mustRestart(world, host)) return undefined;
  const said = error.message;
  const message = `${host.name} refuses to restart from its own intact disk: ${said}`;
  return Object.assign(new ImplementationFailure(message, false), {
    headline: 'Node refuses to restart',
    ownWords: said,
    expected: 'a member starts again from what it has stored',
  });
}

function mustRestart(world: HostWorld, host: SimulatedHost): boolean {
  // A whole server without files has nothing to restart from, so Whitewater itself refuses to try.
  const hasNoFiles = world.raft.about.server !== undefined && host.disk.state === undefined;
  return (
    host.life.hasStartedAsItIs &&
    !hasNoFiles &&
    !host.disk.isSpoilt &&
    errorsAtStart(world, host).length === 0 &&
    isMember(world.checker.committedConfiguration.configuration, host.id) &&
    !isBeingRemoved(world, host)
  );
}
