import { ANSWERS } from './progress/answers.ts';
import { DEADLINES } from './progress/deadlines.ts';
import { LAST_STEPS } from './progress/last-steps.ts';
import { UNDER_LOAD } from './progress/load.ts';
import { LOG_READS } from './progress/log-reads.ts';
import { NO_CHANGE } from './progress/no-change.ts';
import { REQUESTS } from './progress/requests.ts';
import { SLOW_DISK } from './progress/slow-disk.ts';
import { SLOW_MESSAGES } from './progress/slow-messages.ts';
import { STALLS } from './progress/stalls.ts';
import { WAITING_CLIENTS } from './progress/waiting-clients.ts';
import type { SomeCases } from './trial.ts';

export const PROGRESS = {
  ...REQUESTS,
  ...DEADLINES,
  ...STALLS,
  ...SLOW_DISK,
  ...SLOW_MESSAGES,
  ...LAST_STEPS,
  ...ANSWERS,
  ...LOG_READS,
  ...NO_CHANGE,
  ...WAITING_CLIENTS,
  ...UNDER_LOAD,
} satisfies SomeCases;
