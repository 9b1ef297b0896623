import type { RuleCode } from '../../../sim/index.ts';
import type { Case } from '../case.ts';
import { BLACK_BOXES } from './black-box.ts';
import { BOUNDS } from './bounds.ts';
import { CALM } from './calm.ts';
import { CLIENTS } from './clients.ts';
import { ELECTIONS } from './elections.ts';
import { LOAD } from './load.ts';
import { LOGS } from './logs.ts';
import { MEMBERS } from './members.ts';
import { STORAGE } from './storage.ts';
import { VIEWS } from './views.ts';

/** For each rule, a case in which it is the first to be reported. */
export const CASES: Readonly<Record<RuleCode, Case>> = {
  ...ELECTIONS,
  ...LOGS,
  ...LOAD,
  ...STORAGE,
  ...MEMBERS,
  ...CLIENTS,
  ...BOUNDS,
  ...BLACK_BOXES,
  ...VIEWS,
  ...CALM,
};
