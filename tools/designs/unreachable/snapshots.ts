import type { Unreachable } from './unreachable.ts';

export const SNAPSHOTS: readonly Unreachable[] = [];
