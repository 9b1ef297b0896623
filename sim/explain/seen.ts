// Helpers through which explanations read a host, limited to the state that every implementation exposes.

import type { LogIndex, NodeId, Term } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import type { EventPointer } from '../trace/find-event.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** A host whose node runs. */
export type RunningHostView = Omit<HostView, 'core'> & { readonly core: NodeView };

/** The highest index that the leader knows to be durable at node `id`, which may be the leader itself. */
export function knownMatchIndex(world: CheckedWorld, leader: NodeView, id: NodeId): LogIndex {
  // A library reports its progress only between writes, so messages are the better evidence.
  const role = internalStateOf(leader)?.role;
  if (role?.kind === 'leader') return role.matchIndex[id] ?? 0;
  return id === leader.id ? leader.stableIndex : world.evidence.acknowledged(leader, id);
}

/** A pointer to the event in which an entry was first committed. Undefined if the entry is not committed. */
export function commitEventOf(
  world: CheckedWorld,
  { index, term }: { readonly index: LogIndex; readonly term: Term },
): (EventPointer & { readonly node: NodeId; readonly tick: number }) | undefined {
  const commit = index > 0 ? world.checker.commitOf(index) : undefined;
  return commit?.term === term
    ? { kind: 'commit', node: commit.by, tick: commit.tick, index }
    : undefined;
}

/** The event in which a node took its present role. */
export function roleEvent({ id, diagnostics }: RunningHostView): EventPointer {
  return { kind: 'role', node: id, tick: diagnostics.roleSince };
}
