import type { Unreachable } from './unreachable.ts';

export const REPLICATION: readonly Unreachable[] = [];
