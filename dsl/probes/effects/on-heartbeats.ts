// A filter such as `with entries` is meant to let heartbeats pass. But a leader may send entries in
// their place until the follower answers, and then the filter silences the whole link. A test that
// only keeps a follower behind does not mind, so the note needs a sign that heartbeats were missed:
// a read was waiting, or the follower asked for votes.

import {
  endpointName,
  matches,
  type Packet,
  type PacketFilter,
  type World,
} from '../../../sim/index.ts';
import { packetFilter } from '../../scope/links.ts';
import type { Scope } from '../../scope/scope.ts';
import type { MessageFilter } from '../../syntax/filter.ts';
import type { Remark } from '../../results/result.ts';
import { isInUse } from './on-links.ts';
import type { Probe } from '../probe.ts';

/** The append-requests of one leader to one follower, all of which the filter has caught. */
interface CaughtRequests {
  readonly first: Packet;
  readonly since: number;
  /** The number of ticks in which the leader has sent any. */
  readonly rounds: number;
  readonly until: number;
  /** What has happened for lack of heartbeats, if anything. */
  readonly sign: string | undefined;
}

/** By link. Null once a request has passed. */
type Links = ReadonlyMap<string, CaughtRequests | null>;

/** A heartbeat was due only if the leader has sent again, and again. */
const ROUNDS_MIN = 3;

export function silencedLinkProbes(filter: MessageFilter, scope: Scope): readonly Probe[] {
  const packets = packetFilter(filter, scope);
  const isOfAppends = (packets.kind ?? 'append-request') === 'append-request';
  return isOfAppends && (packets.entries?.min ?? 0) > 0 ? [probeAfter(new Map(), packets)] : [];
}

function probeAfter(links: Links, filter: PacketFilter): Probe {
  const lasts = isInUse(filter);
  const sent = (world: World, packet: Packet): Probe | false => {
    const isCampaign = packet.kind === 'pre-vote-request' || packet.kind === 'vote-request';
    const key = isCampaign ? `${packet.to} ${packet.from}` : `${packet.from} ${packet.to}`;
    const seen = links.get(key);
    if (seen === null) return false;
    const next = isCampaign
      ? afterCampaign(seen, world)
      : afterRequest(seen, packet, filter, world);
    return (
      next !== seen &&
      next !== undefined &&
      lasts(world) &&
      probeAfter(new Map(links).set(key, next), filter)
    );
  };
  return { on: { sent }, lasts, summary: () => silenceRemark(links) };
}

function afterCampaign(seen: CaughtRequests | undefined, world: World): CaughtRequests | undefined {
  if (seen === undefined || seen.sign !== undefined) return seen;
  const { from, to } = seen.first;
  const leader = world.node(from);
  const isSilenced =
    leader.state === 'leader' && leader.isLive && !world.network.hasCut({ from, to });
  return isSilenced ? { ...seen, sign: `${endpointName(to)} timed out` } : seen;
}

function afterRequest(
  seen: CaughtRequests | undefined,
  packet: Packet,
  filter: PacketFilter,
  world: World,
): CaughtRequests | null | undefined {
  if (packet.kind !== 'append-request' || !matches({ ...filter, entries: undefined }, packet))
    return seen;
  if (world.network.hasCut(packet) || world.nodes.at(packet.to)?.isLive !== true) return seen;
  if (!matches(filter, packet)) return null;
  if (seen?.until === world.now) return seen;
  const { first = packet, since = world.now, rounds = 0 } = seen ?? {};
  const sign = seen?.sign ?? (isReadWaiting(world) ? 'a read was waiting' : undefined);
  return { first, since, rounds: rounds + 1, until: world.now, sign };
}

function isReadWaiting({ clients }: World): boolean {
  return clients.values().some(({ outstanding }) => outstanding?.operation.ask.kind === 'read');
}

function silenceRemark(links: Links): Remark | undefined {
  const silent = links.values().find((one) => one?.sign !== undefined && one.rounds >= ROUNDS_MIN);
  if (silent?.sign === undefined) return undefined;
  const { first, since, until, sign } = silent;
  const link = `from ${endpointName(first.from)} to ${endpointName(first.to)}`;
  return {
    kind: 'substitute',
    message: `caught every append-request ${link} in ticks ${since} to ${until}, while ${sign}: the leader sent entries instead of heartbeats`,
    hint: 'if the test needs no heartbeats there, add `# keep: REASON`',
  };
}
