// Library-specific numeric settings, whose ranges the adapter declares.

import type { Lack } from '../findings/gaps.ts';
import { OS_CHOICES } from './choices.ts';

export interface OwnSetting {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The default value. */
  readonly usual: number;
  /** Whether all nodes must have the same value for the life of the cluster. */
  readonly shared?: boolean;
  /** If set, only written scenarios change the setting, and random runs keep the default. */
  readonly scripted?: boolean;
  /** @internal How many random runs begin with another value, if not as many as for other settings. */
  readonly percent?: number | undefined;
}

/** The highest value that a setting may have. */
export const SETTING_MAX = 1_000_000_000;

/** Setting values by name. Names ignore case; if two keys differ only in case, the later one wins. */
export type SettingValues = ReadonlyMap<string, number>;

interface HasSettings {
  readonly settings?: readonly OwnSetting[];
  readonly hasChoices?: boolean;
}

function allSettings({ settings = [], hasChoices }: HasSettings): readonly OwnSetting[] {
  if (hasChoices !== true) return settings;
  return [...settings, ...OS_CHOICES.map((name) => ({ name, min: 0, max: 1, usual: 0 }))];
}

export function findLibrarySetting(about: HasSettings, name: string): OwnSetting | undefined {
  return allSettings(about).find((one) => one.name.toLowerCase() === name.toLowerCase());
}

/** Why the implementation cannot take this setting: unknown name, or value out of range. Undefined if it can. */
export function whySettingUnsupported(
  about: HasSettings,
  name: string,
  value: number,
): Lack | undefined {
  const setting = findLibrarySetting(about, name);
  const code = `setting-${name.toLowerCase()}`;
  if (setting === undefined) {
    const names = allSettings(about).map((one) => `\`${one.name}\``);
    const others = names.length === 0 ? '' : `, only ${names.join(', ')}`;
    return { code, reason: `it has no setting \`${name}\`${others}` };
  }
  if (value >= setting.min && value <= setting.max) return undefined;
  const general = `its \`${setting.name}\` goes from ${setting.min} to ${setting.max}`;
  return { code, reason: `${general}, so it cannot be ${value}`, general };
}

/**
 * The chosen value of a setting, or else its default. A value that is out of range also gives the default,
 * since a recorded run may come from another version of the library.
 */
export function valueOfSetting(
  { name, min, max, usual }: OwnSetting,
  chosen?: SettingValues,
): number {
  const isIt = ([key]: readonly [string, number]): boolean =>
    key.toLowerCase() === name.toLowerCase();
  const value = [...(chosen ?? [])].findLast(isIt)?.[1] ?? usual;
  return value >= min && value <= max ? value : usual;
}
