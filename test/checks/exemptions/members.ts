import type { SomeCases } from './trial.ts';

export const MEMBERS = {} satisfies SomeCases;
