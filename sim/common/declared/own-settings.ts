// The settings that only one library has, and whose ranges its adapter declares.

import type { Lack } from '../findings/gaps.ts';
import { CHOICES } from './choices.ts';

export interface OwnSetting {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The value unless a test chooses one. */
  readonly usual: number;
  /** Whether all nodes must have the same value for the life of the cluster. */
  readonly shared?: boolean;
  /** Whether random runs keep its usual value. */
  readonly scripted?: boolean;
}

/** The highest value that a setting may have. */
export const SETTING_MAX = 1_000_000_000;

/** Values by the name of their setting, in any case. The last one of a name counts. */
export type SettingValues = ReadonlyMap<string, number>;

interface HasSettings {
  readonly settings?: readonly OwnSetting[];
  readonly hasChoices?: boolean;
}

function allSettings({ settings = [], hasChoices }: HasSettings): readonly OwnSetting[] {
  if (hasChoices !== true) return settings;
  return [...settings, ...CHOICES.map((name) => ({ name, min: 0, max: 1, usual: 0 }))];
}

export function ownSetting(about: HasSettings, name: string): OwnSetting | undefined {
  return allSettings(about).find((one) => one.name.toLowerCase() === name.toLowerCase());
}

/** Why an implementation cannot have this value. */
export function lackOfSetting(about: HasSettings, name: string, value: number): Lack | undefined {
  const setting = ownSetting(about, name);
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

/** The value of a setting. One that is out of range counts as not chosen, as in a plan for another version. */
export function valueOfSetting(
  { name, min, max, usual }: OwnSetting,
  chosen?: SettingValues,
): number {
  const isIt = ([key]: readonly [string, number]): boolean =>
    key.toLowerCase() === name.toLowerCase();
  const value = [...(chosen ?? [])].findLast(isIt)?.[1] ?? usual;
  return value >= min && value <= max ? value : usual;
}
