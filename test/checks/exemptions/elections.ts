import { DISRUPTIONS } from './elections/disruptions.ts';
import { FOUNDERS } from './elections/founders.ts';
import { LATE_LEADERS } from './elections/late-leaders.ts';
import { TIMERS } from './elections/timers.ts';
import { VOTES } from './elections/votes.ts';

export const ELECTIONS = { ...VOTES, ...TIMERS, ...DISRUPTIONS, ...LATE_LEADERS, ...FOUNDERS };
