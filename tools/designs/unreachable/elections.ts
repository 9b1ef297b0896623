import type { Unreachable } from './unreachable.ts';

export const ELECTIONS: readonly Unreachable[] = [];
