// What keeps a node or a link from working, as clauses that follow the node's name.

import type { NodeId } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { filterText, linkKey, type PacketFilter } from '../network/network.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

const OUT_OF_SERVICE = {
  wiped: 'has been out',
  fenced: 'has been fenced off',
  corrupt: 'has refused to serve',
};

/** What keeps a node from working: `has been paused since tick 40`; undefined when nothing does. */
export function nodeProblem(server: Server): string | undefined {
  const { condition, disk, clock, since, reason, restartAt } = server;
  if (condition === 'absent') return 'was never started';
  if (condition !== 'up' && condition !== 'down') {
    return `${OUT_OF_SERVICE[condition]} since tick ${since}: ${reason}`;
  }
  if (server.core === null) {
    const restart = restartAt > 0 ? `, and restarts in tick ${restartAt}` : '';
    return `has been down since tick ${since} (${reason})${restart}`;
  }
  if (server.pausedSince >= 0) return `has been paused since tick ${server.pausedSince}`;
  if (disk.fullSince >= 0)
    return `has had a full disk since tick ${disk.fullSince}, so none of its writes become durable`;
  if (disk.pending.length > 0) {
    return `waits for its disk: ${countIs(disk.pending.length, 'write')} not durable yet, the first until tick ${disk.pending[0].due}`;
  }
  if (clock.ratePercent === 0) return 'has a stopped clock';
  if (clock.stoppedUntil > server.lastTick) {
    return `has a clock that is stopped until tick ${clock.stoppedUntil}`;
  }
  return undefined;
}

/** `1 write is`, `2 writes are`. */
export function countIs(count: number, noun: string): string {
  return count === 1 ? `1 ${noun} is` : `${count} ${noun}s are`;
}

/** Why requests from `from` to `other`, or the responses, do not arrive; undefined if they do. */
export function linkProblem(world: World, from: NodeId, other: NodeId): string | undefined {
  const server = world.nodes[other];
  return (
    nodeProblem(server) ??
    cutReason(world, from, other) ??
    clogReason(world, from, other) ??
    ruleReason(world, from, other) ??
    refusalReason(server, from) ??
    termReason(world.nodes[from], server) ??
    chanceReason(world, from, other)
  );
}

function cutReason({ network }: World, from: NodeId, other: NodeId): string | undefined {
  const name = endpointName(from);
  const there = network.cutSince(from, other);
  const back = network.cutSince(other, from);
  if (there !== undefined && back !== undefined) {
    return `has been cut off from ${name} since tick ${Math.max(there, back)}`;
  }
  if (there !== undefined)
    return `has received nothing from ${name} since that direction was cut in tick ${there}`;
  return back === undefined
    ? undefined
    : `has not reached ${name} since that direction was cut in tick ${back}`;
}

function clogReason({ network }: World, from: NodeId, other: NodeId): string | undefined {
  const there = network.clogs.untilOf(linkKey(from, other)) ?? -1;
  const back = network.clogs.untilOf(linkKey(other, from)) ?? -1;
  const until = Math.max(there, back);
  return until < 0
    ? undefined
    : `has a link to ${endpointName(from)} that is clogged until tick ${until}`;
}

function ruleReason({ network }: World, from: NodeId, other: NodeId): string | undefined {
  const ends = [from, other];
  const held = network.held
    .filter(({ packet }) => ends.includes(packet.from) && ends.includes(packet.to))
    .map(({ packet }) => packet.kind);
  if (held.length > 0) {
    const kinds = [...new Set(held)].join(', ');
    return `is held up on its link to ${endpointName(from)}: ${countIs(held.length, 'message')} held between them (${kinds})`;
  }
  const rule = network.rules.find(
    ({ filter, remaining }) =>
      remaining > 0 && (spans(filter, from, other) || spans(filter, other, from)),
  );
  if (rule === undefined) return undefined;
  const { action, filter, remaining, since, caught } = rule;
  const verb = action === 'drop' ? 'drops' : 'holds';
  return `is subject to a rule from tick ${since} that ${verb} ${filterText(filter, remaining)} (${caught} so far)`;
}

function refusalReason({ appendRefused }: Server, leader: NodeId): string | undefined {
  if (appendRefused?.leader !== leader || appendRefused.reason !== 'checksum-mismatch') {
    return undefined;
  }
  const { index, tick } = appendRefused;
  return `refused entry ${index} from ${endpointName(leader)} in tick ${tick}, because it does not match its checksum`;
}

function termReason({ core, name }: Server, other: Server): string | undefined {
  const term = other.core?.currentTerm ?? 0;
  if (core?.role.kind !== 'leader' || term <= core.currentTerm) return undefined;
  return `no longer accepts ${name} as leader`;
}

function chanceReason(world: World, from: NodeId, other: NodeId): string | undefined {
  const { network } = world;
  const losing = Math.max(
    network.chanceOn(from, other, 'lose'),
    network.chanceOn(other, from, 'lose'),
  );
  if (losing > 0)
    return `has a link to ${endpointName(from)} that loses ${losing} % of the messages`;
  const trip = network.latencyOf(from, other).max + network.latencyOf(other, from).max;
  const least = world.nodes[from].options.electionTimeoutTicksMin;
  if (trip >= least) {
    return `answers ${endpointName(from)} too late: a round trip may take ${trip} ticks, but elections begin after ${least}`;
  }
  const loss = network.lastLoss(from, other) ?? network.lastLoss(other, from);
  if (loss === undefined || world.now - loss.tick > least) return undefined;
  return `missed ${loss.kind.startsWith('append') ? 'an' : 'a'} ${loss.kind} in tick ${loss.tick} (${loss.reason})`;
}

/** Whether a rule catches messages between nodes on the way from one to another. */
function spans({ from, to, kind }: PacketFilter, sender: NodeId, receiver: NodeId): boolean {
  const isOfClients = kind === 'client-request' || kind === 'client-response';
  return !isOfClients && (from?.includes(sender) ?? true) && (to?.includes(receiver) ?? true);
}
