// Which code of the user's service a node gets at a start.

import { isMember } from '../../common/majority.ts';
import type { SimulatedHost } from '../../node/simulated-host.ts';
import { ServiceMistake } from '../../service/mistake.ts';
import { oldCodeIn } from '../../state/host-settings.ts';
import type { HostWorld } from '../host-world.ts';

/** The setting `oldCode` of a node's next start. A node that joins the cluster later has the new code. */
export function oldCodeOf(
  { initialConfiguration }: Pick<HostWorld, 'initialConfiguration'>,
  { id, life }: SimulatedHost,
): number {
  return isMember(initialConfiguration, id) ? oldCodeIn(life.ownSettings) : 0;
}

/**
 * Tells the node's copy of the state machine, and returns the versions that its `Host` gets.
 * Errors: throws a `ServiceMistake` if the service has no such code.
 */
export function giveCode(world: HostWorld, host: SimulatedHost) {
  const { service, ownSettings } = world.setup;
  const { replica } = host.machine;
  const oldCode = oldCodeOf(world, host);
  const most = service?.old?.most ?? 0;
  if (oldCode > most) throw missingCode(oldCode, most);
  if (service === undefined || replica === null) return { version: 1, oldestVersion: 1 };
  replica.oldCode = oldCode;
  if (oldCode === 0 && oldCodeIn(ownSettings) > 0 && host.life.incarnation > 1)
    service.old?.upgraded.add(host.id);
  return { version: service.versionOf(oldCode), oldestVersion: service.code.oldest };
}

/**
 * The switch to a new version waits only for members, so a removed node may meet it with the old code, and stop.
 * Returns whether that is why a node has stopped. It then gets the new code for its next start.
 */
export function upgradesFormerMember(world: HostWorld, host: SimulatedHost): boolean {
  const { id, life, shipped } = host;
  const newest = world.setup.service?.versionOf(host.machine.replica?.oldCode ?? 0) ?? Infinity;
  if ((shipped?.recorded.version ?? 1) <= newest) return false;
  if (isMember(world.checker.committedConfiguration.configuration, id)) return false;
  life.setOwnSettings(new Map([...life.ownSettings, ['oldCode', 0]]));
  return true;
}

function missingCode(oldCode: number, most: number): ServiceMistake {
  return new ServiceMistake(
    `nothing was tested: \`oldCode ${oldCode}\` needs code that the service does not export`,
    {
      headline: 'The test cannot run',
      expected: most === 0 ? 'the export `deployed` or `previous`' : 'one more `previous`',
      observed: most === 0 ? 'neither of them' : `code only up to \`oldCode ${most}\``,
      why: ['if the deploy that this test is about is over, delete the test'],
    },
  );
}
