// Keeps the last error that each node gave a client, so that the report of a timeout can quote it.

import type { Refusal } from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import { isServer } from '../common/declared/model.ts';
import { originOfRefusal } from '../common/stand-ins.ts';
import type { WorldView } from '../state/view.ts';
import type { HostWorld } from './host-world.ts';

export function noteRefusal(
  world: HostWorld,
  by: NodeId,
  request: RequestId,
  refusal: Refusal,
): void {
  const host = world.nodes.at(by);
  if (refusal.reason !== 'not-leader') host?.diagnostics.noteRejection(request, refusal);
  if (host === undefined || !isServer(world.raft.about)) return;
  const origin = originOfRefusal(refusal) ?? { words: 'why' in refusal ? refusal.why : '' };
  if (!('words' in origin) || origin.words === '') return;
  const asLeader = refusal.reason !== 'not-leader';
  host.diagnostics.noteRefusal({ request, words: origin.words, tick: world.now, asLeader });
}

/**
 * The latest rejection of a request that has not succeeded since. A leader's rejection is preferred, because
 * followers only redirect.
 */
export function lastRefusalIn({ nodes, clients }: WorldView) {
  return nodes
    .flatMap(({ id, diagnostics }) =>
      diagnostics.lastRefusal === undefined ? [] : { id, ...diagnostics.lastRefusal },
    )
    .filter(
      ({ request }) =>
        clients.get(request.client)?.outcomeOf(request.sequence)?.outcome.status !== 'ok',
    )
    .sort((one, other) => Number(other.asLeader) - Number(one.asLeader) || other.tick - one.tick)
    .at(0);
}
