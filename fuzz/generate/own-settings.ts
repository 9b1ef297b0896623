// Values for the settings that an adapter declares.

import type { Implementation } from '../../sim/index.ts';
import type { Dice } from './dice.ts';

type OwnSetting = NonNullable<Implementation['settings']>[number];

/**
 * Draws a value for a library's setting. Favours the ends of its range, and low values, which a short run can
 * reach.
 */
export function drawSettingValue(dice: Dice, setting: OwnSetting): number {
  const { min, max, usual, scripted } = setting;
  if (scripted === true) return usual;
  const near = dice.between(min, Math.min(max, min + 8));
  return dice.pick([min, max, near, dice.between(min, max)]);
}
