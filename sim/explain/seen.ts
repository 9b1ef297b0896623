// Servers as explanations see them: with the view of their nodes, and nothing that may be unknown.

import type { LogIndex, NodeId, Term } from '../../core/index.ts';
import { insideOf, type NodeView } from '../common/node-view.ts';
import type { EventPointer } from '../trace/find-event.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

/** A server whose node runs. */
export type Seen = Omit<Server, 'core'> & { readonly core: NodeView };

/** Up to where a leader has been told that its log is durable at a node, which may be itself. */
export function confirmedAt(world: World, leader: NodeView, id: NodeId): LogIndex {
  // A library reports its progress only between writes, so messages are the better evidence.
  const role = insideOf(leader)?.role;
  if (role?.kind === 'leader') return role.matchIndex[id] ?? 0;
  return id === leader.id ? leader.stableIndex : world.evidence.acknowledged(leader, id);
}

/** The first commit of an entry; undefined if it is not committed. */
export function commitOf(
  world: World,
  { index, term }: { readonly index: LogIndex; readonly term: Term },
): (EventPointer & { readonly node: NodeId; readonly tick: number }) | undefined {
  const commit = index > 0 ? world.checker.commitOf(index) : undefined;
  return commit?.term === term
    ? { kind: 'commit', node: commit.by, tick: commit.tick, index }
    : undefined;
}

/** The event in which a node took its present role. */
export function roleEvent({ id, roleSince }: Seen): EventPointer {
  return { kind: 'role', node: id, tick: roleSince };
}
