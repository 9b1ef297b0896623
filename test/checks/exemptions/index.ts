import type { ExemptionId } from '../../../sim/index.ts';
import { BEYOND_LOG } from './beyond-log.ts';
import { CALM } from './calm.ts';
import { ELECTIONS } from './elections.ts';
import { LOGS } from './logs.ts';
import { MEMBERS } from './members.ts';
import { PROGRESS } from './progress.ts';
import { PROTOCOL } from './protocol.ts';
import { REJECTIONS } from './rejections.ts';
import { REPORTED_CHANGES } from './reported-changes.ts';
import { SERVERS } from './servers.ts';
import type { ExemptionCases } from './trial.ts';

/** The compiler asks for the cases of each exemption of each rule. */
export const EXEMPTION_CASES: Readonly<Record<ExemptionId, ExemptionCases>> = {
  ...ELECTIONS,
  ...LOGS,
  ...BEYOND_LOG,
  ...MEMBERS,
  ...PROGRESS,
  ...PROTOCOL,
  ...REJECTIONS,
  ...REPORTED_CHANGES,
  ...SERVERS,
  ...CALM,
};
