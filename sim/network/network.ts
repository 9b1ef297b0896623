// The network: packets in flight, and the faults of links. Random faults are drawn when a packet is sent.
// Cuts apply both on sending and on arrival. Drop and hold rules apply on arrival, so they also catch packets
// already in flight.

import { type Endpoint, isClient, FUTURE_NODES } from '../common/endpoint.ts';
import type { PacketKind, Packet, Travelling } from '../common/packet.ts';
import { appendBounded } from '../common/latest.ts';
import { Bandwidth } from './bandwidth.ts';
import { type Chance, type Chances, drawReordering, NO_CHANCES, replayAfter } from './chances.ts';
import { Clogs } from './clogs.ts';
import { linksInheritingFaults, type Link, linkEnds, linkKey } from './link.ts';
import { matches, type PacketFilter } from './packet-filter.ts';
import type { LinkOrder } from './link-order.ts';
import { drawLatency, type Latency, type Range } from '../common/latency.ts';
import { drawChance, saltOf, type Salt } from '../common/determinism/random.ts';
import { Wheel } from './timing-wheel.ts';

/**
 * Drops or holds the next `remaining` matching packets on arrival, or all for Infinity. The oldest matching
 * rule applies.
 */
export interface Rule {
  readonly action: 'drop' | 'hold';
  readonly filter: PacketFilter;
  remaining: number;
  /** The tick in which the rule was added. */
  readonly since: number;
  /** How many packets the rule has dropped or held. */
  caught: number;
  /** Whether the rule lasts only while an `elect` statement waits. */
  readonly isOfElection?: boolean;
}

/**
 * Delays the next `remaining` matching packets by `ticks`, or sends a duplicate of each that arrives so much
 * later.
 */
export interface DelayOrDuplicateRule {
  readonly action: 'delay' | 'duplicate';
  readonly filter: PacketFilter;
  readonly remaining: number;
  readonly ticks: number;
}

/** A latency for the packets that match a filter. It overrides the latency of their link. */
interface FilteredDelay {
  readonly filter: PacketFilter;
  readonly latency: Latency;
}

/** Why a packet did not arrive. `overflow`: too many were under way on its link. */
export type LossReason = 'cut' | 'lost' | 'overflow' | 'dropped' | 'down' | 'refused';

/**
 * What the network does with a sent packet: it arrives once, once after a fault has delayed it, twice in quick
 * succession, again much later, or never.
 */
export type Sending = 'once' | 'delayed' | 'twice' | 'replayed' | 'cut' | 'lost' | 'overflow';

/** The last loss on a link, for diagnosis. */
export interface Loss {
  readonly tick: number;
  readonly reason: LossReason;
  readonly kind: PacketKind;
}

/** The cuts of one link that have ended. */
interface PastCuts {
  readonly count: number;
  /** The ticks in which the last `CUT_PERIODS_KEPT` cuts began and ended. */
  readonly periods: readonly Range[];
}

const CUT_PERIODS_KEPT = 20;
const NEVER_CUT: PastCuts = { count: 0, periods: [] };

/**
 * Each packet reserves this many ordinals in its link's random stream, so that one fault does not shift
 * another's draws.
 */
const DRAWS_PER_PACKET = 8;

/**
 * A link's effective settings, cached for one `revision`, and how many packets (`ordinal`) it has drawn for
 * in `tick`.
 */
interface LinkState extends Chances {
  readonly revision: number;
  readonly latency: Latency;
  readonly salt: Salt;
  tick: number;
  ordinal: number;
}

/**
 * The simulated network. It is plain data, and is copied with the world.
 *
 * - A packet that the network has is in `wheel` while it travels, and in `clogs` or `held` while a fault
 *   holds it.
 * - `plainLatency` and `links` are caches, so a change of a latency, a probability, a limit or a
 *   detour must be followed by `update`.
 * - Each link has its own random stream, so the traffic on one link does not change the draws of another.
 */
export class Network {
  private seed: string;
  /** How long messages take when nothing delays them. */
  latency: Latency = { min: 1, max: 1 };
  /** The probabilities of random faults on all links between nodes. They do not apply to the links of clients. */
  chances = NO_CHANCES;
  /**
   * The fixed latency of every message while no random fault or delay is set, for the shortcut in `send`; -1
   * otherwise.
   */
  private plainLatency = 1;
  /** A latency that faults put on every link; null when none does. */
  delay: Latency | null = null;
  /** The most packets in flight on a link between two nodes; more are lost. 0 for no limit. */
  queue = 0;
  /** @internal Makes messages between nodes take time by their size; null if sizes cost nothing. */
  bandwidth: Bandwidth | null = null;
  /** Links that hold all their packets for a while. */
  clogs = new Clogs();
  /** @internal Keeps each link between nodes in order; null if packets may overtake each other. */
  order: LinkOrder | null = null;
  /** The latencies that are set for single links, by `linkKey`. */
  private delays = new Map<number, Latency>();
  /** Latencies for the packets that match a filter. The last match applies. */
  private filteredDelays: readonly FilteredDelay[] = [];
  /** Pending delays and duplications of single packets. The first match applies. */
  private detours: readonly DelayOrDuplicateRule[] = [];
  /** The probabilities of random faults that are set for single links, by `linkKey`. */
  private linkChances = new Map<number, Partial<Chances>>();
  /** The tick in which each cut link was cut, by `linkKey`. */
  private cuts = new Map<number, number>();
  /**
   * The keys of cut links to nodes that do not exist yet. They are kept apart, because they stop no packet
   * yet.
   */
  private laterCuts = new Set<number>();
  private pastCuts = new Map<number, PastCuts>();
  rules: Rule[] = [];
  /** The packets that `hold` rules caught, in order of arrival. */
  held: Travelling[] = [];
  private readonly losses = new Map<number, Loss>();
  /** How many packets were reordered on each link, by `linkKey`. */
  private reordered = new Map<number, number>();
  private readonly links = new Map<number, LinkState>();
  /** @internal Whether a packet has ever been sent more than once. */
  hasDuplicated = false;
  /** Rises with each change of the settings, which invalidates the cached `links`. */
  private revision = 0;
  /** Packets on their way. */
  readonly wheel: Wheel;

  constructor(seed: string, wheel = new Wheel()) {
    this.seed = seed;
    this.wheel = wheel;
  }

  /** Refreshes the caches after a change of the settings. */
  private update(): void {
    this.revision += 1;
    const { min, max } = this.latency;
    const isPlain = this.isWithoutChances && !this.hasDelays && this.detours.length === 0;
    this.plainLatency = min === max && isPlain && this.bandwidth === null ? min : -1;
  }

  private get hasDelays(): boolean {
    return this.delay !== null || this.delays.size > 0 || this.filteredDelays.length > 0;
  }

  private get isWithoutChances(): boolean {
    const { lose, duplicate, reorder, replay } = this.chances;
    return (
      lose + duplicate + reorder + replay === 0 && this.queue === 0 && this.linkChances.size === 0
    );
  }

  private get latencies(): readonly Latency[] {
    const latencies = [this.latency, this.delay ?? this.latency, ...this.delays.values()];
    for (const { latency } of this.filteredDelays) latencies.push(latency);
    return latencies;
  }

  /** The fewest ticks that a packet takes on any link. */
  get latencyMin(): number {
    return Math.min(...this.latencies.map(({ min }) => min));
  }

  /**
   * The most ticks that a packet takes on any link, unless it is reordered or held. With a limited
   * bandwidth, this includes the longest wait so far.
   */
  get latencyMax(): number {
    const wait = this.bandwidth?.longestWait ?? 0;
    // The checks read this in every tick, so the usual case builds no list.
    if (this.delays.size + this.filteredDelays.length === 0)
      return wait + Math.max(this.latency.max, this.delay?.max ?? 0);
    return wait + Math.max(...this.latencies.map(({ max }) => max));
  }

  /** Whether every message that is sent now arrives once, within `latencyMax`. */
  get isReliable(): boolean {
    return (
      this.isWithoutChances &&
      this.cuts.size === 0 &&
      this.rules.length + this.detours.length === 0 &&
      this.clogs.count === 0 &&
      this.held.length === 0
    );
  }

  /**
   * Sends a packet over the link `key` in tick `now`. Returns whether it will arrive once or twice, or why it
   * is lost.
   */
  send(packet: Packet, key: number, cause: number, now: number): Sending {
    if (this.cuts.size > 0 && this.cuts.has(key)) return this.lose(packet, key, 'cut', now);
    if (this.plainLatency >= 0 && this.order === null) {
      this.wheel.put(packet, cause, now + this.plainLatency, now);
      return 'once';
    }
    return this.sendByChance(packet, key, cause, now);
  }

  private sendByChance(packet: Packet, key: number, cause: number, now: number): Sending {
    const link = this.linkState(key, now);
    const { salt, lose, duplicate, reorder, replay } = link;
    const own = this.filteredDelays.length > 0 ? this.latencyOfKind(packet) : undefined;
    const latency = own ?? link.latency;
    const base = link.ordinal++ * DRAWS_PER_PACKET;
    if (drawChance(salt, now, base + 1, lose)) return this.lose(packet, key, 'lost', now);
    const wait = this.bandwidth?.carry(packet, key, now) ?? 0;
    let due = now + wait + drawLatency(salt, now, base, latency);
    this.order?.enter(packet, key);
    const detour = this.detours.length > 0 ? this.takeDetour(packet) : undefined;
    if (detour?.action === 'delay') {
      due += detour.ticks;
      this.order?.loosen(packet);
    } else if (drawChance(salt, now, base + 2, reorder)) {
      due += drawReordering(salt, now, base + 3);
      this.reordered.set(key, (this.reordered.get(key) ?? 0) + 1);
      this.order?.loosen(packet);
    } else if (own !== undefined) this.order?.loosen(packet);
    else due = this.dueInOrder(packet, due, now);
    if (!this.enqueue(packet, cause, due, now)) return this.lose(packet, key, 'overflow', now);
    let sending: Sending = 'once';
    if (drawChance(salt, now, base + 4, duplicate)) {
      const travel = wait + drawLatency(salt, now, base + 5, latency);
      const second = this.dueInOrder(
        packet,
        now + travel + drawReordering(salt, now, base + 6),
        now,
      );
      if (this.enqueue(packet, cause, second, now)) sending = 'twice';
    }
    const later = replayAfter(salt, now, base + 7, replay);
    if (later > 0 && this.enqueue(packet, cause, due + later, now)) sending = 'replayed';
    if (detour?.action === 'duplicate' && this.enqueue(packet, cause, due + detour.ticks, now))
      sending = detour.ticks === 0 ? 'twice' : 'replayed';
    if (sending === 'replayed') this.order?.loosen(packet);
    if (sending !== 'once') this.hasDuplicated = true;
    return sending === 'once' && detour?.action === 'delay' ? 'delayed' : sending;
  }

  /** Returns the first detour that matches a packet, and reduces its remaining count. */
  private takeDetour(packet: Packet): DelayOrDuplicateRule | undefined {
    const detour = this.detours.find(({ filter }) => matches(filter, packet));
    if (detour === undefined) return undefined;
    this.detours = this.detours
      .map((one) => (one === detour ? { ...one, remaining: one.remaining - 1 } : one))
      .filter(({ remaining }) => remaining > 0);
    this.update();
    return detour;
  }

  private latencyOfKind(packet: Packet): Latency | undefined {
    return this.filteredDelays.findLast(({ filter }) => matches(filter, packet))?.latency;
  }

  /** The tick in which a packet is due. On a FIFO link, that is no earlier than the packet before it. */
  private dueInOrder(packet: Packet, due: number, now: number): number {
    if (this.order === null) return due;
    const { from, to } = packet;
    return this.order.dueOf(packet, due, () => this.wheel.countBetween(from, to, now) === 0);
  }

  /**
   * Puts held packets back in flight, to arrive in the next tick. On FIFO links, they arrive before all
   * others.
   */
  putBack(list: readonly Travelling[], now: number): void {
    if (this.order !== null) this.wheel.putFirst(list, now);
    else for (const { packet, cause } of list) this.wheel.put(packet, cause, now + 1, now);
  }

  /**
   * Puts a packet in flight. Returns false if its link's queue is full, which never happens on a client's
   * link.
   */
  private enqueue(packet: Packet, cause: number, due: number, now: number): boolean {
    if (this.queue > 0 && this.isFull(packet, now)) return false;
    this.wheel.put(packet, cause, due, now);
    return true;
  }

  private isFull({ from, to }: Link, now: number): boolean {
    if (isClient(from) || isClient(to)) return false;
    const waiting = this.clogs.waitingOn(linkKey(from, to));
    return waiting + this.wheel.countBetween(from, to, now) >= this.queue;
  }

  /**
   * Ends the clogs that expire by tick `until`. Their packets arrive first in tick `now`. Returns the number
   * of packets.
   */
  unclog(until: number, now: number): number {
    const freed = this.clogs.open(until);
    this.wheel.putFirst(freed, now);
    return freed.length;
  }

  /** The settings and draws of a link in tick `now`. */
  private linkState(key: number, now: number): LinkState {
    let link = this.links.get(key);
    if (link?.revision !== this.revision) this.links.set(key, (link = this.resolve(key, link)));
    if (link.tick !== now) {
      link.tick = now;
      link.ordinal = 0;
    }
    return link;
  }

  /** Works out which settings apply to a link. Its draws continue from `known`. */
  private resolve(key: number, known: LinkState | undefined): LinkState {
    const { from, to } = linkEnds(key);
    const own = this.linkChances.get(key);
    const all = isClient(from) || isClient(to) ? NO_CHANCES : this.chances;
    return {
      revision: this.revision,
      latency: this.latencyOf(from, to),
      lose: own?.lose ?? all.lose,
      duplicate: own?.duplicate ?? all.duplicate,
      reorder: own?.reorder ?? all.reorder,
      replay: own?.replay ?? all.replay,
      salt: known?.salt ?? saltOf(this.seed, `link/${from}/${to}`),
      tick: known?.tick ?? 0,
      ordinal: known?.ordinal ?? 0,
    };
  }

  /** Notes that a packet did not arrive over the link `key`. Returns the reason. */
  lose<Reason extends LossReason>(
    packet: Packet,
    key: number,
    reason: Reason,
    now: number,
  ): Reason {
    this.losses.set(key, { tick: now, reason, kind: packet.kind });
    return reason;
  }

  /** The last loss on a link, if there was one. */
  lastLoss(from: Endpoint, to: Endpoint): Loss | undefined {
    return this.losses.get(linkKey(from, to));
  }

  /** @internal How many packets were reordered on the links for which `counts` is true. */
  reorderedOn(counts: (link: Link) => boolean): number {
    return [...this.reordered].reduce(
      (sum, [key, count]) => sum + (counts(linkEnds(key)) ? count : 0),
      0,
    );
  }

  /** @internal The filters of all rules and delays. */
  get filters(): readonly PacketFilter[] {
    return [...this.rules, ...this.filteredDelays, ...this.detours].map(({ filter }) => filter);
  }

  /**
   * Returns the first drop or hold rule that matches an arriving packet, and counts the packet against that
   * rule.
   */
  catchBy(packet: Packet): Rule | undefined {
    for (const rule of this.rules) {
      if (rule.remaining <= 0 || !matches(rule.filter, packet)) continue;
      rule.remaining -= 1;
      rule.caught += 1;
      if (rule.remaining === 0) this.rules = this.rules.toSpliced(this.rules.indexOf(rule), 1);
      return rule;
    }
    return undefined;
  }

  isCut(from: Endpoint, to: Endpoint): boolean {
    return this.cuts.size > 0 && this.cuts.has(linkKey(from, to));
  }

  /** The tick in which a link was cut; undefined if it is not cut. */
  cutSince(from: Endpoint, to: Endpoint): number | undefined {
    return this.cuts.get(linkKey(from, to));
  }

  /** The network's settings and faults as plain data, to see whether a statement has changed them. */
  get settings(): unknown {
    const links = [
      [...this.cuts.keys(), ...this.laterCuts],
      [...this.delays],
      [...this.linkChances],
      this.clogs.count,
    ];
    return [
      this.latency,
      this.chances,
      this.delay,
      this.queue,
      this.bandwidth?.rate,
      links,
      this.rules.length,
      this.held.length,
      this.filteredDelays.length,
      this.detours.length,
    ];
  }

  /** Whether packets arrive once and in the order in which they were sent, unless their link is cut. */
  get isOrderly(): boolean {
    return this.plainLatency >= 0 && this.rules.length + this.held.length + this.clogs.count === 0;
  }

  /** Whether anything can stop a packet when it arrives. */
  get hasObstacles(): boolean {
    return this.cuts.size > 0 || this.rules.length > 0 || this.clogs.count > 0;
  }

  /** Whether any link is cut. */
  get hasCuts(): boolean {
    return this.cuts.size > 0;
  }

  /** Cuts a link, if it is not cut already. */
  cut(from: Endpoint, to: Endpoint, now: number): void {
    const key = linkKey(from, to);
    if (from === FUTURE_NODES || to === FUTURE_NODES) this.laterCuts.add(key);
    else if (!this.cuts.has(key)) this.cuts.set(key, now);
  }

  /** @internal Like `isCut`, but an end may be `FUTURE_NODES`. */
  hasCut({ from, to }: Link): boolean {
    return this.isCut(from, to) || this.laterCuts.has(linkKey(from, to));
  }

  /** @internal The links that are cut now, including those to or from `FUTURE_NODES`. */
  cutLinks(): readonly Link[] {
    return [...this.cuts.keys(), ...this.laterCuts].map(linkEnds);
  }

  /** @internal Copies the faults on the links of the placeholder `FUTURE_NODES` to the links of a new node. */
  inherit(id: Endpoint, now: number): void {
    const heirs = (key: number): readonly Link[] => linksInheritingFaults(linkEnds(key), id);
    for (const { from, to } of [...this.laterCuts].flatMap(heirs)) this.cut(from, to, now);
    for (const [key, latency] of [...this.delays]) this.setDelay(heirs(key), latency);
    for (const [key, chances] of [...this.linkChances])
      for (const { from, to } of heirs(key)) this.linkChances.set(linkKey(from, to), chances);
    this.clogs.spread((key) => heirs(key).map(({ from, to }) => linkKey(from, to)));
  }

  /** Heals every cut link for which `touches` holds, in tick `now`. */
  mend(touches: (from: Endpoint, to: Endpoint) => boolean, now: number): void {
    for (const { from, to } of this.cutLinks()) {
      if (touches(from, to)) this.mendLink(from, to, now);
    }
  }

  /** Heals one link in tick `now`, if it is cut. */
  mendLink(from: Endpoint, to: Endpoint, now: number): void {
    const key = linkKey(from, to);
    const since = this.cuts.get(key);
    if (since === undefined) return void this.laterCuts.delete(key);
    this.cuts.delete(key);
    const { count, periods } = this.pastCutsOf(from, to);
    this.pastCuts.set(key, {
      count: count + 1,
      periods: appendBounded(periods, { min: since, max: now }, CUT_PERIODS_KEPT),
    });
  }

  /** The cuts of a link that have ended. */
  pastCutsOf(from: Endpoint, to: Endpoint): PastCuts {
    return this.pastCuts.get(linkKey(from, to)) ?? NEVER_CUT;
  }

  /** The links that are cut or have been, ordered by their ends. */
  everCut(): readonly Link[] {
    const keys = new Set([...this.pastCuts.keys(), ...this.cuts.keys()]);
    return [...keys].sort((a, b) => a - b).map(linkEnds);
  }

  /**
   * Saves the delay of a link, or of the whole network for null. Returns a function that restores it, which
   * can also be applied to a copy of the network or to another link.
   */
  saveDelay(link: Link | null): (network: Network, on?: Link | null) => void {
    const saved =
      link === null ? this.delay : (this.delays.get(linkKey(link.from, link.to)) ?? null);
    return (network, on = link) => {
      const key = on && linkKey(on.from, on.to);
      if (key === null) network.delay = saved;
      else if (saved === null) network.delays.delete(key);
      else network.delays.set(key, saved);
      network.update();
    };
  }

  /** Like `saveDelay`, for the probability of a random fault. */
  saveChance(link: Link | null, chance: Chance): (network: Network, on?: Link | null) => void {
    const chances =
      link === null ? this.chances : this.linkChances.get(linkKey(link.from, link.to));
    const saved = chances?.[chance];
    return (network, on = link) => {
      if (saved !== undefined) return network.setChance(on && [on], chance, saved);
      const key = on === null ? -1 : linkKey(on.from, on.to);
      const others = Object.entries(network.linkChances.get(key) ?? {}).filter(
        ([name]) => name !== chance,
      );
      if (others.length === 0) network.linkChances.delete(key);
      else network.linkChances.set(key, Object.fromEntries(others));
      network.update();
    };
  }

  /** Sets how long messages take when nothing delays them. */
  setLatency(latency: Latency): void {
    this.latency = latency;
    this.update();
  }

  /** Limits the packets in flight on each link between nodes; 0 for no limit. */
  setQueue(most: number): void {
    this.queue = most;
    this.update();
  }

  /** @internal Limits the characters per tick on each link between nodes; 0 for no limit. */
  setBandwidth(rate: number): void {
    this.bandwidth = rate === 0 ? null : new Bandwidth(rate);
    this.update();
  }

  /** Gives some links another latency; null means all links. */
  setDelay(links: readonly Link[] | null, latency: Latency): void {
    if (links === null) this.delay = latency;
    else for (const { from, to } of links) this.delays.set(linkKey(from, to), latency);
    this.update();
  }

  /**
   * @internal Sets the latency of the packets that match a filter. Null removes the latency set with the same
   * filter object.
   */
  setDelayOf(filter: PacketFilter, latency: Latency | null): void {
    const others = this.filteredDelays.filter((slow) => slow.filter !== filter);
    this.filteredDelays = latency === null ? others : [...others, { filter, latency }];
    this.update();
  }

  /** @internal */
  addDetour(detour: DelayOrDuplicateRule): void {
    this.detours = [...this.detours, detour];
    this.update();
  }

  /** Sets the probability of a random fault on some links, in percent; null means all links between nodes. */
  setChance(links: readonly Link[] | null, chance: Chance, percent: number): void {
    if (links === null) this.chances = { ...this.chances, [chance]: percent };
    for (const { from, to } of links ?? []) {
      const key = linkKey(from, to);
      this.linkChances.set(key, { ...this.linkChances.get(key), [chance]: percent });
    }
    this.update();
  }

  /** The probability of a random fault on a link, in percent. */
  chanceOn(from: Endpoint, to: Endpoint, chance: Chance): number {
    return this.linkChances.get(linkKey(from, to))?.[chance] ?? this.chances[chance];
  }

  /** The latency that holds on a link. */
  latencyOf(from: Endpoint, to: Endpoint): Latency {
    return this.delays.get(linkKey(from, to)) ?? this.delay ?? this.latency;
  }

  /**
   * Ends all cuts, random faults, delays, limits and rules. The base latency is a setting, and
   * stays. The caller must release the held and clogged packets.
   */
  clearFaults(now: number): void {
    this.mend(() => true, now);
    this.delays.clear();
    this.filteredDelays = [];
    this.detours = [];
    this.linkChances.clear();
    this.delay = null;
    this.rules = [];
    this.queue = 0;
    this.bandwidth = null;
    this.chances = NO_CHANCES;
    this.update();
  }

  copy(): Network {
    const copy = new Network(this.seed, this.wheel.copy());
    copy.latency = this.latency;
    copy.chances = this.chances;
    copy.delay = this.delay;
    copy.hasDuplicated = this.hasDuplicated;
    copy.queue = this.queue;
    copy.bandwidth = this.bandwidth?.copy() ?? null;
    copy.clogs = this.clogs.copy();
    copy.order = this.order?.copy() ?? null;
    copy.delays = new Map(this.delays);
    copy.filteredDelays = this.filteredDelays;
    copy.detours = this.detours;
    copy.linkChances = new Map(this.linkChances);
    copy.cuts = new Map(this.cuts);
    copy.laterCuts = new Set(this.laterCuts);
    copy.reordered = new Map(this.reordered);
    copy.pastCuts = new Map(this.pastCuts);
    copy.rules = this.rules.map((rule) => ({ ...rule }));
    copy.held = this.held.slice();
    for (const [key, loss] of this.losses) copy.losses.set(key, loss);
    for (const [key, link] of this.links) copy.links.set(key, copy.resolve(key, link));
    copy.plainLatency = this.plainLatency;
    return copy;
  }

  /** Restarts every stream of draws from another seed. */
  reseed(seed: string): void {
    this.seed = seed;
    this.links.clear();
  }
}
