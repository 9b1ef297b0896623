// The network: packets in flight, and what may happen to them on a link. Chances are decided when
// a packet is sent; cuts count on sending and on arrival; drop and hold rules count on arrival, so
// that they also catch what is on its way.

import { type Endpoint, isClient, LATER } from '../common/endpoint.ts';
import type { PacketKind, Packet, Travelling } from '../common/packet.ts';
import { withLatest } from '../common/latest.ts';
import { type Chance, type Chances, drawReordering, NO_CHANCES, replayAfter } from './chances.ts';
import { Clogs } from './clogs.ts';
import { heirsOf, type Link, linkEnds, linkKey } from './link.ts';
import { matches, type PacketFilter } from './packet-filter.ts';
import type { LinkOrder } from './link-order.ts';
import { drawLatency, type Latency, type Range } from '../common/latency.ts';
import { drawChance, saltOf, type Salt } from '../common/determinism/random.ts';
import { Wheel } from './timing-wheel.ts';

/** Catches packets on arrival, in order of the rules. `remaining` counts down; Infinity catches for ever. */
export interface Rule {
  readonly action: 'drop' | 'hold';
  readonly filter: PacketFilter;
  remaining: number;
  /** Tick in which it was laid down. */
  readonly since: number;
  /** How many it caught. */
  caught: number;
  /** Whether it lasts only while an `elect` statement waits. */
  readonly isOfElection?: boolean;
}

/** Lets the next `remaining` packets that are sent, or copies of them, arrive `ticks` later than usual. */
export interface Detour {
  readonly action: 'delay' | 'duplicate';
  readonly filter: PacketFilter;
  readonly remaining: number;
  readonly ticks: number;
}

/** A latency for some packets, whatever that of their link is. */
interface SlowKind {
  readonly filter: PacketFilter;
  readonly latency: Latency;
}

/** Why a packet did not arrive. `overflow`: too many were under way on its link. */
export type LossReason = 'cut' | 'lost' | 'overflow' | 'dropped' | 'down' | 'refused';

/** What became of a packet that was sent: it arrives once, twice at nearly the same time, or again much later. */
export type Sending = 'once' | 'twice' | 'replayed' | 'cut' | 'lost' | 'overflow';

/** The last loss on a link, for diagnosis. */
export interface Loss {
  readonly tick: number;
  readonly reason: LossReason;
  readonly kind: PacketKind;
}

/** The cuts of one link that have ended. */
interface PastCuts {
  readonly count: number;
  /** The ticks in which the last `PERIODS_KEPT` of them began and ended. */
  readonly periods: readonly Range[];
}

const PERIODS_KEPT = 20;
const NEVER_CUT: PastCuts = { count: 0, periods: [] };

/** What a link's draws of one packet are for: each has its own ordinal. */
const DRAWS_PER_PACKET = 8;

/** The settings of one link as of a revision, and its draws in a tick. */
interface LinkState extends Chances {
  readonly revision: number;
  readonly latency: Latency;
  readonly salt: Salt;
  tick: number;
  ordinal: number;
}

/** The state of the network. Plain data; copied with the world. */
export class Network {
  private seed: string;
  /** How long messages take when nothing delays them. */
  latency: Latency = { min: 1, max: 1 };
  /** The chances of all links between nodes. Those of clients have none, unless of their own. */
  chances = NO_CHANCES;
  /** Ticks that every message takes when nothing can happen to it, which is the ordinary case; -1 otherwise. */
  private plainLatency = 1;
  /** A latency that faults put on every link; null when none does. */
  delay: Latency | null = null;
  /** Packets that may be under way on a link between two nodes; more are lost. 0 is any number. */
  queue = 0;
  /** Links on which everything waits for a while. */
  clogs = new Clogs();
  /** @internal Keeps each link between nodes in order; null if packets may overtake each other. */
  order: LinkOrder | null = null;
  /** Latency of single links, by key. */
  private delays = new Map<number, Latency>();
  /** The last that matches a packet counts. */
  private slowKinds: readonly SlowKind[] = [];
  /** The first that matches a packet counts. */
  private detours: readonly Detour[] = [];
  /** Chances of single links, by key. */
  private ownChances = new Map<number, Partial<Chances>>();
  /** Tick in which a link was cut, by key. */
  private cuts = new Map<number, number>();
  /** The keys of cut links to later nodes. They are kept apart, because they stop no packet yet. */
  private laterCuts = new Set<number>();
  private pastCuts = new Map<number, PastCuts>();
  rules: Rule[] = [];
  /** What `hold` rules caught, in order of arrival. */
  held: Travelling[] = [];
  private readonly losses = new Map<number, Loss>();
  /** How many packets were reordered, by key. */
  private reordered = new Map<number, number>();
  private readonly links = new Map<number, LinkState>();
  /** @internal Whether a packet has ever been sent more than once. */
  hasDuplicated = false;
  /** Counts changes of the settings. */
  private revision = 0;
  /** Packets on their way. */
  readonly wheel: Wheel;

  constructor(seed: string, wheel = new Wheel()) {
    this.seed = seed;
    this.wheel = wheel;
  }

  /** Takes note of new settings. */
  private update(): void {
    this.revision += 1;
    const { min, max } = this.latency;
    const isPlain = this.isWithoutChances && !this.hasDelays && this.detours.length === 0;
    this.plainLatency = min === max && isPlain ? min : -1;
  }

  private get hasDelays(): boolean {
    return this.delay !== null || this.delays.size > 0 || this.slowKinds.length > 0;
  }

  private get isWithoutChances(): boolean {
    const { lose, duplicate, reorder, replay } = this.chances;
    return (
      lose + duplicate + reorder + replay === 0 && this.queue === 0 && this.ownChances.size === 0
    );
  }

  private get latencies(): readonly Latency[] {
    const latencies = [this.latency, this.delay ?? this.latency, ...this.delays.values()];
    for (const { latency } of this.slowKinds) latencies.push(latency);
    return latencies;
  }

  /** The fewest ticks that a packet takes on any link. */
  get latencyMin(): number {
    return Math.min(...this.latencies.map(({ min }) => min));
  }

  /** The most ticks that a packet takes on any link, unless it is reordered or held. */
  get latencyMax(): number {
    // The checks ask in every tick, so the usual case builds no list.
    if (this.delays.size + this.slowKinds.length === 0)
      return Math.max(this.latency.max, this.delay?.max ?? 0);
    return Math.max(...this.latencies.map(({ max }) => max));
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

  /** Sends a packet over the link `key` in tick `now`: once, more often, or not at all. Returns which. */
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
    const own = this.slowKinds.length > 0 ? this.latencyOfKind(packet) : undefined;
    const latency = own ?? link.latency;
    const base = link.ordinal++ * DRAWS_PER_PACKET;
    if (drawChance(salt, now, base + 1, lose)) return this.lose(packet, key, 'lost', now);
    let due = now + drawLatency(salt, now, base, latency);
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
    else due = this.inTurn(packet, due, now);
    if (!this.enqueue(packet, cause, due, now)) return this.lose(packet, key, 'overflow', now);
    let sending: Sending = 'once';
    if (drawChance(salt, now, base + 4, duplicate)) {
      const travel = drawLatency(salt, now, base + 5, latency);
      const second = this.inTurn(packet, now + travel + drawReordering(salt, now, base + 6), now);
      if (this.enqueue(packet, cause, second, now)) sending = 'twice';
    }
    const later = replayAfter(salt, now, base + 7, replay);
    if (later > 0 && this.enqueue(packet, cause, due + later, now)) sending = 'replayed';
    if (detour?.action === 'duplicate' && this.enqueue(packet, cause, due + detour.ticks, now))
      sending = detour.ticks === 0 ? 'twice' : 'replayed';
    if (sending === 'replayed') this.order?.loosen(packet);
    if (sending !== 'once') this.hasDuplicated = true;
    return sending;
  }

  /** The detour that a packet takes, which counts it. */
  private takeDetour(packet: Packet): Detour | undefined {
    const detour = this.detours.find(({ filter }) => matches(filter, packet));
    if (detour === undefined) return undefined;
    this.detours = this.detours
      .map((one) => (one === detour ? { ...one, remaining: one.remaining - 1 } : one))
      .filter(({ remaining }) => remaining > 0);
    this.update();
    return detour;
  }

  private latencyOfKind(packet: Packet): Latency | undefined {
    return this.slowKinds.findLast(({ filter }) => matches(filter, packet))?.latency;
  }

  /** On a link that keeps its order, a packet is due no earlier than the one before it. */
  private inTurn(packet: Packet, due: number, now: number): number {
    if (this.order === null) return due;
    const { from, to } = packet;
    return this.order.dueOf(packet, due, () => this.wheel.countBetween(from, to, now) === 0);
  }

  /** Lets packets that have waited arrive in the next tick. On links that keep their order, they go first. */
  putBack(list: readonly Travelling[], now: number): void {
    if (this.order !== null) this.wheel.putFirst(list, now);
    else for (const { packet, cause } of list) this.wheel.put(packet, cause, now + 1, now);
  }

  /** Puts a packet on the way unless its link is full. Links of clients never are. */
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
   * Frees the links that are clogged until tick `until` at the latest. What waited there is the
   * first to arrive in tick `now`. Returns how much that is.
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
    const own = this.ownChances.get(key);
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

  /** @internal How many packets were reordered on some links. */
  reorderedOn(counts: (link: Link) => boolean): number {
    return [...this.reordered].reduce(
      (sum, [key, count]) => sum + (counts(linkEnds(key)) ? count : 0),
      0,
    );
  }

  /** @internal The filters of all rules and delays. */
  get filters(): readonly PacketFilter[] {
    return [...this.rules, ...this.slowKinds, ...this.detours].map(({ filter }) => filter);
  }

  /** The rule that catches an arriving packet, which counts it; undefined when none does. */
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

  /** The tick a link was cut in; undefined when it is whole. */
  cutSince(from: Endpoint, to: Endpoint): number | undefined {
    return this.cuts.get(linkKey(from, to));
  }

  /** Its settings and faults as plain data, to see whether a statement has changed them. */
  get settings(): unknown {
    const links = [
      [...this.cuts.keys(), ...this.laterCuts],
      [...this.delays],
      [...this.ownChances],
      this.clogs.count,
    ];
    return [
      this.latency,
      this.chances,
      this.delay,
      this.queue,
      links,
      this.rules.length,
      this.held.length,
      this.slowKinds.length,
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
    if (from === LATER || to === LATER) this.laterCuts.add(key);
    else if (!this.cuts.has(key)) this.cuts.set(key, now);
  }

  /** @internal Like `isCut`, but an end may be `LATER`. */
  hasCut({ from, to }: Link): boolean {
    return this.isCut(from, to) || this.laterCuts.has(linkKey(from, to));
  }

  /** @internal The links that are cut now, with those to later nodes. */
  cutLinks(): readonly Link[] {
    return [...this.cuts.keys(), ...this.laterCuts].map(linkEnds);
  }

  /** @internal Gives the links of a new node the faults of those to later nodes. */
  inherit(id: Endpoint, now: number): void {
    const heirs = (key: number): readonly Link[] => heirsOf(linkEnds(key), id);
    for (const { from, to } of [...this.laterCuts].flatMap(heirs)) this.cut(from, to, now);
    for (const [key, latency] of [...this.delays]) this.setDelay(heirs(key), latency);
    for (const [key, chances] of [...this.ownChances])
      for (const { from, to } of heirs(key)) this.ownChances.set(linkKey(from, to), chances);
    this.clogs.spread((key) => heirs(key).map(({ from, to }) => linkKey(from, to)));
  }

  /** Mends every cut link for which `touches` holds, in tick `now`. */
  mend(touches: (from: Endpoint, to: Endpoint) => boolean, now: number): void {
    for (const { from, to } of this.cutLinks()) {
      if (touches(from, to)) this.mendLink(from, to, now);
    }
  }

  /** Mends one link in tick `now`, if it is cut. */
  mendLink(from: Endpoint, to: Endpoint, now: number): void {
    const key = linkKey(from, to);
    const since = this.cuts.get(key);
    if (since === undefined) return void this.laterCuts.delete(key);
    this.cuts.delete(key);
    const { count, periods } = this.pastCutsOf(from, to);
    this.pastCuts.set(key, {
      count: count + 1,
      periods: withLatest(periods, { min: since, max: now }, PERIODS_KEPT),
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

  /** Returns a function that gives a link, or the whole network, its present delay again. It works on copies and other links, too. */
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

  /** The same for a chance. */
  saveChance(link: Link | null, chance: Chance): (network: Network, on?: Link | null) => void {
    const chances = link === null ? this.chances : this.ownChances.get(linkKey(link.from, link.to));
    const saved = chances?.[chance];
    return (network, on = link) => {
      if (saved !== undefined) return network.setChance(on && [on], chance, saved);
      const key = on === null ? -1 : linkKey(on.from, on.to);
      const others = Object.entries(network.ownChances.get(key) ?? {}).filter(
        ([name]) => name !== chance,
      );
      if (others.length === 0) network.ownChances.delete(key);
      else network.ownChances.set(key, Object.fromEntries(others));
      network.update();
    };
  }

  /** Sets how long messages take when nothing delays them. */
  setLatency(latency: Latency): void {
    this.latency = latency;
    this.update();
  }

  /** Sets how many packets may be under way on a link; 0 is any number. */
  setQueue(most: number): void {
    this.queue = most;
    this.update();
  }

  /** Gives some links another latency; null means all links. */
  setDelay(links: readonly Link[] | null, latency: Latency): void {
    if (links === null) this.delay = latency;
    else for (const { from, to } of links) this.delays.set(linkKey(from, to), latency);
    this.update();
  }

  /** @internal Gives the packets that match another latency. Null ends that for this very filter. */
  setDelayOf(filter: PacketFilter, latency: Latency | null): void {
    const others = this.slowKinds.filter((slow) => slow.filter !== filter);
    this.slowKinds = latency === null ? others : [...others, { filter, latency }];
    this.update();
  }

  /** @internal */
  addDetour(detour: Detour): void {
    this.detours = [...this.detours, detour];
    this.update();
  }

  /** Gives some links another chance, in percent; null means all links between nodes. */
  setChance(links: readonly Link[] | null, chance: Chance, percent: number): void {
    if (links === null) this.chances = { ...this.chances, [chance]: percent };
    for (const { from, to } of links ?? []) {
      const key = linkKey(from, to);
      this.ownChances.set(key, { ...this.ownChances.get(key), [chance]: percent });
    }
    this.update();
  }

  /** The chance, in percent, that is taken on a link. */
  chanceOn(from: Endpoint, to: Endpoint, chance: Chance): number {
    return this.ownChances.get(linkKey(from, to))?.[chance] ?? this.chances[chance];
  }

  /** The latency that holds on a link. */
  latencyOf(from: Endpoint, to: Endpoint): Latency {
    return this.delays.get(linkKey(from, to)) ?? this.delay ?? this.latency;
  }

  /**
   * Ends all faults: cuts, chances, delays of single links, bounds and rules. Latency as such is a
   * setting and stays, and the caller releases what is held or clogged.
   */
  clearFaults(now: number): void {
    this.mend(() => true, now);
    this.delays.clear();
    this.slowKinds = [];
    this.detours = [];
    this.ownChances.clear();
    this.delay = null;
    this.rules = [];
    this.queue = 0;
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
    copy.clogs = this.clogs.copy();
    copy.order = this.order?.copy() ?? null;
    copy.delays = new Map(this.delays);
    copy.slowKinds = this.slowKinds;
    copy.detours = this.detours;
    copy.ownChances = new Map(this.ownChances);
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
