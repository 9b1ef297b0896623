import { DEADLINES } from './progress/deadlines.ts';
import { REQUESTS } from './progress/requests.ts';
import type { SomeCases } from './trial.ts';

export const PROGRESS = {
  ...REQUESTS,
  ...DEADLINES,
} satisfies SomeCases;
