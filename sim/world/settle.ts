// `settle`: delivers all packets in flight, and all that they cause, without advancing any clock.

import type { NodeId } from '../../core/index.ts';
import { deliver } from './deliver.ts';
import { isClient } from '../common/endpoint.ts';
import { completeDueWrites } from '../host/output-handler.ts';
import { lookAhead } from './look-ahead.ts';
import type { Packet } from '../common/packet.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from './world.ts';

/**
 * How `settle` ended.
 * - `settled`: nothing is left to deliver.
 * - `polling`: nodes keep polling each other, say for a leader, which only a timeout can end.
 * - `busy`: the limit on deliveries was reached while clients were still sending requests.
 * - `endless`: the limit was reached by the nodes' own traffic.
 */
export type SettleOutcome = 'settled' | 'polling' | 'busy' | 'endless';

/** After this many rounds of deliveries without progress, the nodes count as polling. */
const POLLING_ROUNDS_MAX = 50;
/**
 * The most packets in one round. Duplicated polls multiply, so each round would otherwise be longer than the
 * last.
 */
const ROUND_PACKETS_MAX = 100;
/** Up to this many deliveries after a client's request count as work for that request, and not as a livelock. */
const DELIVERIES_PER_REQUEST = 1_000;

/**
 * Delivers packets until none is in flight, or `most` is exceeded. `only` limits the receivers. See
 * `World.settle`.
 */
export function settle(world: World, only: readonly NodeId[] | null, most: number): SettleOutcome {
  const accepts = only === null ? undefined : ({ to }: Packet): boolean => only.includes(to);
  const { wheel } = world.network;
  for (let id = 0; id < world.nodes.length; id++) completeWrites(world, world.nodes[id]);
  // The built-in Raft never polls.
  const polls = world.raft.library === undefined ? null : new PollingDetector(world);
  const looksAhead = world.raft.workAhead !== null;
  let hasRecentRequest = false;
  /** Packets to deliver before the next look-ahead. */
  let untilLookAhead = 0;
  for (let count = 0; count <= most; count++) {
    if (world.halted) return 'settled';
    if (polls?.isCertain === true && wheel.count > 0) return 'polling';
    if (looksAhead && untilLookAhead <= 0) {
      // Predict only the packets that arrive before anything that is sent from now on.
      const last = world.now + world.network.latencyMin;
      const due = wheel.dueNext(world.now, last).filter((packet) => accepts?.(packet) ?? true);
      untilLookAhead = lookAhead(world, { due, ticking: [], writesUntil: Infinity });
    }
    const packet = wheel.takeFirst(world.now, accepts);
    if (packet === undefined) return 'settled';
    untilLookAhead -= 1;
    if (most - count < DELIVERIES_PER_REQUEST && isClient(packet.from)) hasRecentRequest = true;
    const to = deliver(world, packet, wheel.cause);
    if (!isClient(to)) completeWrites(world, world.nodes[to]);
    polls?.note(packet);
  }
  if (polls?.isLikely === true) return 'polling';
  return hasRecentRequest ? 'busy' : 'endless';
}

function completeWrites(world: World, host: SimulatedHost): void {
  if (host.disk.pending.length > 0) completeDueWrites(world, host, Number.MAX_SAFE_INTEGER);
}

/**
 * Detects nodes that poll each other for ever. It counts consecutive rounds of deliveries with no vote, no
 * commit, and no Raft message from a leader.
 */
class PollingDetector {
  private readonly world: World;
  private rounds = 0;
  /** The latest rounds in a row in which no leader sent or received anything. */
  private roundsWithoutLeader = 0;
  /**
   * The latest rounds in a row that had only replication messages, so that nobody was looking for a
   * leader.
   */
  private roundsWithoutPoll = 0;
  /** Deliveries left in this round. A round delivers as many packets as were in flight when it began. */
  private left: number;
  private committedIndex: number;

  constructor(world: World) {
    this.world = world;
    this.left = Math.min(world.network.wheel.count, ROUND_PACKETS_MAX);
    this.committedIndex = world.checker.committedIndex;
  }

  /**
   * Whether the nodes surely poll, so that `settle` can stop early. Never while a leader takes part, because
   * it may be sending a long snapshot.
   */
  get isCertain(): boolean {
    return (
      this.roundsWithoutLeader >= POLLING_ROUNDS_MAX && this.roundsWithoutPoll < POLLING_ROUNDS_MAX
    );
  }

  get isLikely(): boolean {
    return this.rounds >= POLLING_ROUNDS_MAX && this.roundsWithoutPoll < POLLING_ROUNDS_MAX;
  }

  note({ kind, from, to }: Packet): void {
    const { nodes, checker, network } = this.world;
    const leads = (end: number): boolean => !isClient(end) && nodes[end].state === 'leader';
    const isProgress = kind.includes('vote') || checker.committedIndex > this.committedIndex;
    if (isProgress || (leads(from) && kind !== 'other')) this.rounds = 0;
    if (isProgress || leads(from) || leads(to)) this.roundsWithoutLeader = 0;
    if (!kind.startsWith('append') && !kind.startsWith('snapshot')) this.roundsWithoutPoll = 0;
    this.committedIndex = checker.committedIndex;
    this.left -= 1;
    if (this.left > 0) return;
    this.rounds += 1;
    this.roundsWithoutPoll += 1;
    this.roundsWithoutLeader += 1;
    this.left = Math.min(network.wheel.count, ROUND_PACKETS_MAX);
  }
}
