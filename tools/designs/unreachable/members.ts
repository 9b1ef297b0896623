import type { Unreachable } from './unreachable.ts';

export const MEMBERS: readonly Unreachable[] = [];
