import type { SomeCases } from './trial.ts';

export const LOGS = {} satisfies SomeCases;
