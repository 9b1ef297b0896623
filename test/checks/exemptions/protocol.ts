import type { SomeCases } from './trial.ts';

export const PROTOCOL = {} satisfies SomeCases;
