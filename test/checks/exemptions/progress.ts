import type { SomeCases } from './trial.ts';

export const PROGRESS = {} satisfies SomeCases;
