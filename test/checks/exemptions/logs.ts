import { COMMITS } from './logs/commits.ts';
import { FOLLOWERS } from './logs/followers.ts';
import { STATUSES } from './logs/statuses.ts';
import { VOTES } from './logs/votes.ts';

export const LOGS = { ...COMMITS, ...FOLLOWERS, ...STATUSES, ...VOTES };
