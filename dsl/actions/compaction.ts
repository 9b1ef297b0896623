// How far a `compact` statement asks a node to compact its log.

import type { NodeId } from '../../core/index.ts';
import { numberOf, type Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';

export const isIndexOmitted = (index: Operand): boolean =>
  index.kind === 'number' && index.text === '';

export function compactionTargetIndex(id: NodeId, to: Operand, scope: Scope): number {
  const applied = scope.world.node(id).core?.lastApplied ?? 0;
  return isIndexOmitted(to) ? Math.max(1, applied) : numberOf(to, scope);
}

export function entriesKeptByCompact(to: Operand, { world }: Scope): number {
  return isIndexOmitted(to) ? world.settings.snapshotKeep : 0;
}

/** Whether a node's log is already compacted as far as a `compact` statement asks. */
export function isCompacted(id: NodeId, to: Operand, scope: Scope): boolean {
  return (scope.world.node(id).core?.log.baseIndex ?? 0) >= compactionTargetIndex(id, to, scope);
}
