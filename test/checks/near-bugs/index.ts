// The near bugs, each under the exemption that could hide it.

import { ELECTIONS } from './elections.ts';
import { LIVENESS } from './liveness.ts';
import { LOGS } from './logs.ts';
import { MEMBERS } from './members.ts';
import { READS } from './reads.ts';
import { STOPPED } from './stops.ts';

export const NEAR_BUGS = { ...ELECTIONS, ...LOGS, ...MEMBERS, ...READS, ...LIVENESS, ...STOPPED };
