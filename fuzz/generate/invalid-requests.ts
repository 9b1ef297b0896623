// Requests that a library must reject: a campaign of a node that is no voter, and a change that leaves no voter. Several
// libraries leave that to their host, and then such a request ends the run before it can find anything else. So most
// runs leave such requests out. The requests are drawn all the same, so that the other draws stay as they are.

import { membersAfter } from '../../core/client/index.ts';
import type { NodeId } from '../../core/index.ts';
import type { Statement } from '../../dsl/index.ts';
import { isReported, mayVote, newestConfiguration, type World } from '../../sim/index.ts';
import { streamsOf } from './dice.ts';
import { tuningOf } from './tuning.ts';

/** Whether the run with this seed leaves out invalid requests. `words` are those of its `run random` line. */
export function avoidsInvalidRequests(
  seed: string,
  words: readonly string[],
  world: World,
): boolean {
  if (words.includes('bad-requests')) return false;
  const percent = tuningOf(world).invalidRequestsPercent;
  return !streamsOf(seed, 'profile')('invalid requests').chance(percent);
}

/** A generated statement without its invalid requests. Null if nothing is left of it. */
export function validPartOf(statement: Statement, world: World): Statement | null {
  const { action, span } = statement;
  switch (action.kind) {
    case 'campaign': {
      const nodes = action.nodes.filter(
        (node) => node.kind !== 'number' || mayCampaign(world, node.value),
      );
      return nodes.length === 0 ? null : { action: { ...action, nodes }, span };
    }
    case 'remove':
    case 'demote':
      return action.node.kind === 'number' && isLastVoter(world, action.node.value)
        ? null
        : statement;
    case 'reconfigure':
      return action.members.kind === 'set' && action.members.items.length === 0 ? null : statement;
    default:
      return statement;
  }
}

/**
 * Whether a campaign is valid: the node votes in its own configuration, or its removal is uncommitted (thesis
 * 4.2.2).
 */
function mayCampaign(world: World, id: NodeId): boolean {
  const { about } = world.raft;
  const { core, observed } = world.nodes.at(id) ?? {};
  const configurations = observed?.configurations ?? [];
  if (!core || !isReported(about, 'status') || mayVote(core.configuration, id)) return true;
  const newest = configurations.at(-1);
  const previous = configurations.at(-2);
  if (newest === undefined) return true;
  if (mayVote(newest.configuration, id)) return true;
  return (
    newest.index > core.commitIndex && previous !== undefined && mayVote(previous.configuration, id)
  );
}

/**
 * Whether no voter but `id` would be left. Pending changes count as done, because operators retry until they
 * succeed.
 */
function isLastVoter(world: World, id: NodeId): boolean {
  const configuration = world.leader()?.core?.configuration ?? newestConfiguration(world);
  let { voters } = configuration;
  if (voters.length === 0) return false;
  for (const { outstanding, queue } of world.clients.values()) {
    const ask = (outstanding ?? queue.at(0))?.operation.ask;
    if (ask?.kind !== 'change' || (ask.change.kind === 'set' && ask.change.joint === 'leave'))
      continue;
    const after = membersAfter({ ...configuration, voters }, ask.change).voters;
    // Ignore a pending change that only adds voters: it may fail, or take effect after the removal.
    if (voters.some((voter) => !after.includes(voter))) voters = after;
  }
  return voters.every((voter) => voter === id);
}
