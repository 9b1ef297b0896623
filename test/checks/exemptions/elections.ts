import type { SomeCases } from './trial.ts';

export const ELECTIONS = {} satisfies SomeCases;
