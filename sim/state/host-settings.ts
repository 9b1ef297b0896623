// What the checks and the generator know about `Host`, and the settings that a test can choose for it.

import type { HostSettings } from '../../core/host/index.ts';
import { DEFAULT_OPTIONS } from '../../core/index.ts';
import type { Capability, Implementation } from '../common/declared/implementation.ts';
import {
  type OwnSetting,
  type SettingValues,
  valueOfSetting,
} from '../common/declared/own-settings.ts';
import { CORE } from '../common/raft.ts';
import type { WorldSetup } from './setup.ts';

/** Stands for the default of `Host`. */
const DEFAULT = -1;

/**
 * Each limit of `Host`, in a range that a short run can reach. The least values still let the final check's
 * requests through.
 */
const LIMITS = (
  [
    ['sessionsMax', 1, 8, 25],
    ['chosenSessionsMax', 1, 8, 25],
    ['responsesSizeMax', 0, 60],
    ['backlogSizeMax', 0, 100],
    ['heldMessagesMax', 1, 20],
    ['requestsMax', 8, 20],
    ['requestTicks', 80, 200],
    ['checkpointTicks', 1, 100],
    ['snapshotEvery', 0, 100, 15],
    ['snapshotKeep', 0, 20],
    ['snapshotLogSizeMin', 1, 5000],
    ['snapshotSizePerTick', 20, 500],
  ] satisfies [keyof HostSettings, min: number, max: number, percent?: number][]
).map(([name, min, max, percent = 40]): OwnSetting => ({
  name,
  min,
  max,
  usual: DEFAULT,
  percent,
}));

const COMMAND_SIZE = { name: 'commandSizeMax', min: 9, max: 20, usual: DEFAULT, percent: 12 };
const SWITCH: OwnSetting = { name: 'refusesUnsafeChanges', min: 0, max: 1, usual: 1, percent: 40 };

/** See `oldCodeIn`. Random runs choose it only for a service that has old code. */
const OLD_CODE: OwnSetting = {
  name: 'oldCode',
  min: 0,
  max: 9,
  usual: 0,
  scripted: true,
  percent: 0,
};

/** How the clients of a test behave. */
const CLIENT_SETTINGS = {
  /** With 1, each client chooses its own number, as a plain `Client` does. */
  plainClients: { max: 1, percent: 50 },
  /** The clients up to this number have a session of an earlier cluster. */
  formerClients: { max: 4, percent: 30 },
  /** Each client restarts after this many requests. */
  clientRestarts: { max: 3, percent: 30 },
};

function clientSetting(name: keyof typeof CLIENT_SETTINGS): OwnSetting {
  return { name, min: 0, usual: 0, shared: true, ...CLIENT_SETTINGS[name] };
}

const LACKS = new Set<Capability>(['read-only-peers', 'recovery', 'reused-ids', 'slow-apply']);

/** `Host`, as far as it differs from the built-in Raft in the simulated host. */
export const HOST: Implementation = {
  ...CORE.about,
  name: 'Host',
  version: 'of whitewater/core',
  isHost: true,
  can: CORE.about.can.difference(LACKS),
  fixed: { noOp: true },
  options: new Set(Object.keys(DEFAULT_OPTIONS).filter((name) => name !== 'noOp')),
  writeOrder: 'atomic',
  settings: [
    ...LIMITS,
    COMMAND_SIZE,
    SWITCH,
    clientSetting('plainClients'),
    clientSetting('formerClients'),
    clientSetting('clientRestarts'),
    OLD_CODE,
  ],
};

export function clientSettingOf(
  name: keyof typeof CLIENT_SETTINGS,
  chosen: SettingValues | undefined,
): number {
  return valueOfSetting(clientSetting(name), chosen);
}

/** 0 for a service's new code, 1 for its deployed code, and one more for each version before that. */
export function oldCodeIn(chosen: SettingValues | undefined): number {
  return valueOfSetting(OLD_CODE, chosen);
}

export function refusesUnsafeChanges(chosen: SettingValues): boolean {
  return valueOfSetting(SWITCH, chosen) === 1;
}

/** What the bus carries: the `commandSizeMax` in `cluster of`. A node's own setting can only be lower. */
export function largestCommand(ofCluster: SettingValues | undefined): number {
  const most = ofCluster === undefined ? DEFAULT : valueOfSetting(COMMAND_SIZE, ofCluster);
  return most === DEFAULT ? Infinity : most;
}

/** The longest command that a node accepts; infinite if the test has not lowered `commandSizeMax`. */
export function largestAccepted(
  chosen: SettingValues,
  ofCluster: SettingValues | undefined,
): number {
  return Math.min(largestCommand(chosen), largestCommand(ofCluster));
}

/** The settings of `Host` that a test has chosen for a node. */
export function chosenLimits(
  chosen: SettingValues,
  { sessionsMax: sessions, ownSettings }: WorldSetup,
): Partial<HostSettings> {
  const limits = LIMITS.map((limit) => [limit.name, valueOfSetting(limit, chosen)] as const);
  const size = largestAccepted(chosen, ownSettings);
  return {
    ...(sessions !== undefined && { sessionsMax: sessions, chosenSessionsMax: sessions }),
    ...Object.fromEntries(limits.filter(([, value]) => value !== DEFAULT)),
    ...(size < Infinity && { commandSizeMax: size }),
    refusesUnsafeChanges: refusesUnsafeChanges(chosen),
  };
}
