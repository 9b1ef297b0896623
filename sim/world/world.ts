// The world: nodes, disks, clocks, network and clients, moved tick by tick. The order within a tick is in
// tick.ts, and the handling of a node's output in sim/host/output-handler.ts. A packet sent in tick t arrives
// in tick t + latency. Everything here is plain data, so a world can be copied between any two events, and
// the copy continues to the same hash.

import {
  completeOptions,
  type Configuration,
  configurationOf,
  NO_CONFIGURATION,
  type Node,
  type NodeId,
  Output,
} from '../../core/index.ts';
import { checkOutputLength, eventsAllowed } from '../host/bounds.ts';
import { ServiceMistake } from '../service/mistake.ts';
import { callNode } from '../host/call.ts';
import { appliedCommandsListener } from '../checks/facts/clients/service-history.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import { Checks } from '../checks/checks.ts';
import type { ClientHistory } from '../checks/facts/clients/client-history.ts';
import { uncheckedRules } from '../checks/unreported.ts';
import { designOf } from '../common/declared/design.ts';
import { type EditionName, NEWEST_EDITION } from '../common/edition.ts';
import { type Endpoint, FUTURE_NODES, WORLD } from '../common/endpoint.ts';
import type { Fault } from '../common/fault.ts';
import {
  notCheckedGap,
  type Gap,
  type GapReason,
  uncheckableProperties,
} from '../common/findings/gaps.ts';
import { NEVER } from '../common/latency.ts';
import { RollingHash } from '../common/determinism/hash.ts';
import { isOutsideFaultModel } from '../common/declared/model.ts';
import { isReported } from '../common/declared/model.ts';
import {
  derivedOptions,
  ImplementationFailure,
  Unsupported,
} from '../common/declared/implementation.ts';
import { IS_PLANTED } from '../common/planted.ts';
import { propertyOf, type PropertyId } from '../common/findings/properties.ts';
import { CORE, type Raft } from '../common/raft.ts';
import { Shuffle } from '../common/determinism/shuffle.ts';
import { raftAtStage } from '../common/declared/stage.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import type { ReportViolation, Violation } from '../common/findings/violation.ts';
import { CoverageWatch } from '../coverage/watch.ts';
import { allowsFastPath } from '../host/fast-path.ts';
import type { Evidence } from '../checks/facts/evidence.ts';
import { inheritFaults, LaterNode } from './later-node.ts';
import { noteDeparture, noteShortTimeouts, noteSetting } from './outside-model.ts';
import { guarded } from '../host/guard.ts';
import { type ListenersByEvent, groupListenersByEvent, type Listener } from '../state/listener.ts';
import { LinkOrder } from '../network/link-order.ts';
import { Network } from '../network/network.ts';
import type { SafetyChecker } from '../checks/facts/checker.ts';
import { Before } from '../node/before.ts';
import { HostedNode } from '../host/shipped/hosted-node.ts';
import { hostedRaft } from '../host/shipped/raft.ts';
import { writeInitialLogs } from '../node/initial-logs.ts';
import { startNode } from '../host/lifecycle.ts';
import { isRunning, type RunningHost, SimulatedHost } from '../node/simulated-host.ts';
import { DEFAULT_SETTINGS, type Settings, type WorldSetup } from '../state/setup.ts';
import { setupProblems } from './setup-problems.ts';
import { lookAheadAtTicks } from './look-ahead.ts';
import { settle, type SettleOutcome } from './settle.ts';
import { runTick, runTimer, Awaited } from './tick.ts';
import { continuesPast } from './non-fatal-violations.ts';
import { Tracer } from '../trace/tracer.ts';
import { Clients } from '../state/clients.ts';
import { Recoveries } from '../state/recoveries.ts';
import { Counts } from '../state/counts.ts';
import { Notes } from '../state/notes.ts';
import { KnownBugs } from '../state/known-bugs.ts';
import { Hooks } from '../state/hooks.ts';
import { type Part, type PartClass, Parts } from '../state/part.ts';
import type { HostWorld } from '../host/host-world.ts';

/** The default limit on the events of one tick. */
const EVENTS_PER_TICK = 1_000_000;

const OTHER_FAULT: Fault = { kind: 'other' };

const NO_PARTS = new Parts<World>([]);

/** A world's fields are read-only for all others. Its own methods write them through this function. */
function own(world: World): { -readonly [Field in keyof World]: World[Field] } {
  return world;
}

/**
 * One simulated cluster with its network, clients and checks. It holds only what every run has. A feature
 * that only some runs have is a `Part`; see `part`.
 *
 * - `nodes[id].id` is `id`, and no host is ever removed, so a node's id is always a valid index.
 * - `out` and `before` serve one call at a time. The output of a call must be carried out and cleared before
 *   the next call of any node.
 * - Once `violations` has an item, the world is halted, so a report shows the state in which it failed.
 * - `hash` depends only on the setup and on what the test does. The trace, coverage, the fast path and the
 *   look-ahead must not affect it, or a replay would differ from its run.
 */
export class World implements HostWorld {
  readonly setup: WorldSetup;
  /** Rules with weaker evidence than this only warn, and do not halt the world. */
  readonly failOn: EvidenceKind;
  /** The Raft implementation that all nodes run. */
  readonly raft: Raft;
  readonly initialConfiguration: Configuration;
  readonly settings: Readonly<Settings>;

  /** The seed of all random choices. */
  readonly seed: string;
  /** Randomizes the order of deliveries and timers in each tick; null for first in, first out. */
  readonly shuffle: Shuffle | null;
  readonly hash: RollingHash;
  /** Ticks so far. */
  readonly now: number = 0;
  /** The last tick with an injected fault or a lost message. */
  readonly lastFaultAt: number = 0;
  /** The trace event that caused the current event; -1 for none, and always without a trace. */
  readonly cause: number = -1;

  readonly nodes: readonly SimulatedHost[];
  /** The same array as `nodes`. */
  private readonly allNodes: SimulatedHost[];
  readonly network: Network;
  /** The output buffer that all calls of nodes share. It is cleared after each call. */
  readonly out: Output = new Output((count) => checkOutputLength(this, count));
  /** The state of the called node before the current call. */
  readonly before = new Before();

  /** @internal */
  readonly clients: Readonly<Clients>;
  /** @internal */
  readonly recoveries: Readonly<Recoveries>;
  /** @internal */
  readonly counts: Readonly<Counts>;
  /** @internal */
  readonly notes: Readonly<Notes>;
  /** @internal */
  readonly knownBugs: Readonly<KnownBugs>;
  /** @internal */
  readonly hooks: Readonly<Hooks> = new Hooks();
  /** @internal */
  readonly parts: Parts<World> = NO_PARTS;

  /** Which coverage points came up; null when nothing watches for them. */
  readonly coverage: CoverageWatch | null;
  /** The trace; null when none is kept. */
  readonly trace: Tracer | null;
  /** @internal */
  readonly checks: Checks;
  private addedListeners: readonly Listener<CheckedWorld>[];
  /** All listeners, by event: coverage, the trace, the checks, those added with `listen`, and the parts. */
  readonly on: ListenersByEvent;
  /** Whether the most frequent events take the fast path. It changes nothing about the run. */
  isFast: boolean;

  /** The violations, in order. The first one halts the world. */
  readonly violations: readonly Violation[];
  /** The error with which the implementation failed to start the nodes; null if they started. */
  readonly startFailure: Error | null = null;
  /**
   * @internal The error that interrupted a call of a node. Every later attempt to advance the world throws it
   * again.
   */
  readonly breakOff: Error | null;

  /**
   * Creates a world. Only `copy` passes `original`.
   * Errors: throws `RangeError` if the setup is invalid; see `setupProblems`.
   */
  constructor(setup: WorldSetup, original?: World) {
    const problems = original === undefined ? setupProblems(setup) : [];
    if (problems.length > 0) {
      throw new RangeError(`a world cannot begin so: ${problems.join('; ')}`);
    }
    const { nodes: voters, learners = 0, seed } = setup;
    const count = voters + learners;
    const ids = Array.from({ length: count }, (_, id) => id);
    this.setup = setup;
    this.raft =
      setup.usesHost === true
        ? hostedRaft(this)
        : (original?.raft ?? raftAtStage(setup.raft ?? CORE, setup.stage));
    this.failOn = setup.failOn ?? this.raft.about.failOn ?? 'convention';
    this.initialConfiguration = configurationOf(ids.slice(0, voters), ids.slice(voters));
    this.seed = original?.seed ?? seed;
    this.settings = { ...(original?.settings ?? DEFAULT_SETTINGS) };
    this.shuffle = original?.shuffle ? new Shuffle(this.seed) : null;
    this.hash = original?.hash.copy() ?? new RollingHash();
    this.violations = original?.violations ?? [];
    this.breakOff = original?.breakOff ?? null;
    this.clients = original?.clients.copy() ?? new Clients();
    this.recoveries = original?.recoveries.copy() ?? new Recoveries();
    this.counts =
      original?.counts.copy() ??
      new Counts(Math.max(setup.eventsPerTick ?? EVENTS_PER_TICK, 4 * count * count));
    this.notes = original?.notes.copy() ?? new Notes();
    this.knownBugs = original?.knownBugs.copy() ?? new KnownBugs();
    this.network = original?.network.copy() ?? new Network(seed);
    this.nodes = this.allNodes =
      original?.nodes.map((host) => host.copy(this.raft)) ??
      ids.map((id) => this.createHost(id, this.initialConfiguration));
    for (const host of this.nodes) {
      if (!(host.shipped instanceof HostedNode)) continue;
      const shipped = new HostedNode(this, host, host.shipped);
      host.attach(shipped, shipped.recorded.node);
    }
    this.coverage =
      setup.coverage === true ? (original?.coverage?.copy(this) ?? new CoverageWatch(this)) : null;
    this.trace = setup.trace === true ? (original?.trace?.copy(this) ?? new Tracer(this)) : null;
    this.checks = new Checks(this, original?.checks);
    this.addedListeners = original?.addedListeners.flatMap((added) => added.copy(this) ?? []) ?? [];
    if (original !== undefined) this.parts = original.parts.copy(this);
    this.on = this.audience();
    this.isFast = allowsFastPath(this);
    if (original === undefined) this.begin();
  }

  private begin(): void {
    if (this.setup.service !== undefined) this.listen(appliedCommandsListener(this));
    writeInitialLogs(this.nodes, this.setup.logs ?? [], designOf(this.raft.about));
    for (const { disk } of this.nodes) this.counts.addEntriesAsked(disk.lastIndex);
    for (const { id } of uncheckableProperties(this.raft.about)) this.checker.suspend(id);
    for (const gap of uncheckedRules(this.raft.about)) this.noteGap(gap);
    for (const [name, value] of this.setup.ownSettings ?? []) noteSetting(this, name, value);
    for (const id of this.setup.off ?? []) this.noteGap(notCheckedGap(id, 'turned-off'));
    if (isOutsideFaultModel(this.raft.about, 'reordering')) this.network.order = new LinkOrder();
    try {
      noteDeparture(this, 'cluster-size');
      noteShortTimeouts(this);
      this.guarded(() => {
        for (const host of this.nodes) startNode(this, host);
      });
    } catch (error) {
      const isExpected =
        error instanceof ImplementationFailure ||
        error instanceof Unsupported ||
        error instanceof ServiceMistake;
      if (!(isExpected || (IS_PLANTED && error instanceof Error))) throw error;
      own(this).startFailure = error;
    }
  }

  /** @internal Creates a node that is not started, and not in `nodes`. */
  createHost(id: NodeId, initial: Configuration): SimulatedHost {
    const options = completeOptions({ ...this.setup.options, ...this.raft.about.fixed });
    Object.assign(options, derivedOptions(options, this.raft.about));
    const host = new SimulatedHost(id, options, initial, !isReported(this.raft.about, 'writes'));
    host.seed(this.seed);
    if (this.setup.ownSettings !== undefined) host.life.setOwnSettings(this.setup.ownSettings);
    return host;
  }

  /** Only the generator of random runs depends on it. */
  get edition(): EditionName {
    return this.setup.edition ?? NEWEST_EDITION;
  }

  /** The number of disaster recoveries so far. */
  get generation(): number {
    return this.recoveries.generation;
  }

  /** @internal Whether a fault will strike again by itself. */
  get hasRecurringFault(): boolean {
    return this.parts.all.some((part) => part.strikesAgain === true);
  }

  get checker(): SafetyChecker {
    return this.checks.checker;
  }

  /** What messages have shown about the nodes. */
  get evidence(): Evidence {
    return this.checks.evidence;
  }

  get history(): ClientHistory {
    return this.checks.history;
  }

  /** Whether a violation stopped the world. It does not move any more. */
  get halted(): boolean {
    return this.violations.length > 0;
  }

  get violation(): Violation | undefined {
    return this.violations[0];
  }

  /**
   * Returns the host with this id, or the placeholder for `FUTURE_NODES`.
   * Errors: throws `RangeError` if there is none.
   */
  node(id: NodeId): SimulatedHost {
    const host = this.nodes[id] as SimulatedHost | undefined;
    if (host === undefined) {
      if (id === FUTURE_NODES) return this.part(LaterNode).host;
      throw new RangeError(`no node n${id}; this cluster has n0 to n${this.nodes.length - 1}`);
    }
    return host;
  }

  /** Creates the missing hosts up to `id`, without starting them. */
  makeRoom(id: NodeId): void {
    while (this.nodes.length <= id) {
      const host = this.createHost(this.nodes.length, NO_CONFIGURATION);
      host.life.enter('absent');
      host.identity.enterGeneration(this.generation);
      inheritFaults(this, host);
      this.allNodes.push(host);
      for (const listener of this.on.nodeAdded) listener.nodeAdded(host.id);
    }
  }

  /**
   * The running leader with the highest term, in the newest generation that has a leader. It may be paused.
   * This is the simulator's global view, not any node's belief.
   */
  leader(): RunningHost | undefined {
    let best: RunningHost | undefined;
    for (let at = 0; at < this.nodes.length; at++) {
      const host = this.nodes[at];
      if (!isRunning(host) || host.core.role.kind !== 'leader') continue;
      const { core } = host;
      const { generation } = host.identity;
      const isNewer =
        best === undefined ||
        generation > best.identity.generation ||
        (generation === best.identity.generation && core.currentTerm > best.core.currentTerm);
      if (isNewer) best = host;
    }
    return best;
  }

  /** Like `leader`, but undefined if a disaster recovery has left that leader out. */
  currentLeader(): RunningHost | undefined {
    const leader = this.leader();
    return leader?.identity.generation === this.generation ? leader : undefined;
  }

  /** Moves the world by one tick. */
  tick(): void {
    if (this.halted) return;
    if (this.breakOff !== null) throw this.breakOff;
    own(this).now += 1;
    this.counts.beginTick(eventsAllowed(this));
    guarded(this, runTick);
    this.findPart(Awaited)?.set(null);
    this.counts.limitEvents(NEVER);
  }

  /**
   * Gives one node a tick of its own clock, while the rest of the world stands still. `count` is a hint for
   * batching: how many ticks in a row, including this one, the node will get unless it produces output.
   */
  tickNode(id: NodeId, count = 1): void {
    const steps = this.raft.about.stepsPerTick ?? 1;
    for (let step = 0; step < steps; step++) this.stepNode(id, count * steps - step);
  }

  /** @internal Like `tickNode`, for a single step of a tick. See `stepsPerTick`. */
  stepNode(id: NodeId, count: number): void {
    const host = this.node(id);
    if (this.halted || !host.isLive) return;
    for (const listener of this.on.hurried) listener.hurried(host);
    this.noteDisturbance();
    this.guarded(() => {
      if (count > 1) lookAheadAtTicks(this, host, count);
      runTimer(this, host);
    });
  }

  /**
   * Delivers what is in flight, in due order, until nothing is left, and completes writes at once.
   * No time passes: timers, held packets and clients' own timeouts stay. `only` limits it to
   * packets addressed to some nodes. Returns false when `most` deliveries did not suffice. It stops early,
   * with true, if all that is left is nodes that poll for a leader.
   */
  settle(only: readonly NodeId[] | null = null, most = 10_000): boolean {
    const end = this.trySettling(only, most);
    return end === 'settled' || end === 'polling';
  }

  /** @internal Like `settle`, but returns why it ended. */
  trySettling(only: readonly NodeId[] | null, most: number): SettleOutcome {
    const end = this.halted ? undefined : this.guarded(() => settle(this, only, most));
    return this.halted ? 'settled' : (end ?? 'endless');
  }

  /** Runs `call` on a node, then checks what it changed and carries out its output. */
  call<Result>(host: SimulatedHost, core: Node, call: (out: Output) => Result): Result {
    return callNode(this, host, core, call);
  }

  /** @internal Returns the world's part of this class, and creates it on first use. */
  part<Instance extends Part<World>>(kind: PartClass<Instance, World>): Readonly<Instance> {
    const existing = this.parts.find(kind);
    if (existing !== undefined) return existing;
    const part = new kind(this);
    this.setParts([...this.parts.all, part]);
    return part;
  }

  /** @internal Like `part`, but creates nothing. */
  findPart<Instance>(kind: PartClass<Instance, World>): Readonly<Instance> | undefined {
    return this.parts.find(kind);
  }

  /** @internal */
  removePart(kind: PartClass<unknown, World>): void {
    if (this.parts.find(kind) !== undefined)
      this.setParts(this.parts.all.filter((part) => part.constructor !== kind));
  }

  private setParts(parts: readonly Part<World>[]): void {
    own(this).parts = new Parts(parts);
    this.regroupListeners();
  }

  changeSettings(changes: Partial<Settings>): void {
    Object.assign(this.settings, changes);
  }

  /** @internal */
  setShuffled(isOn: boolean): void {
    own(this).shuffle = isOn ? new Shuffle(this.seed) : null;
  }

  /** @internal Names the trace event that causes what happens next; -1 for none. */
  setCause(cause: number): void {
    own(this).cause = cause;
  }

  /** @internal Ends the run with an error that is no violation. */
  abort(error: Error): never {
    own(this).breakOff = error;
    throw error;
  }

  /** Adds a listener. Copies of the world take over what its `copy` returns. */
  listen(listener: Listener<CheckedWorld>): void {
    this.setAddedListeners([...this.addedListeners, listener]);
  }

  /** @internal */
  stopListening(listener: Listener<CheckedWorld>): void {
    this.setAddedListeners(this.addedListeners.filter((added) => added !== listener));
  }

  private audience(): ListenersByEvent {
    const { coverage, trace, checks, addedListeners } = this;
    return groupListenersByEvent([
      coverage,
      coverage?.cases ?? null,
      trace,
      checks,
      ...addedListeners,
      ...this.parts.all,
    ]);
  }

  private setAddedListeners(addedListeners: readonly Listener<CheckedWorld>[]): void {
    this.addedListeners = addedListeners;
    this.regroupListeners();
  }

  private regroupListeners(): void {
    own(this).on = this.audience();
    this.isFast = allowsFastPath(this);
  }

  /**
   * Records a fault in the hash and tells the listeners. `code` is hashed, so unlike `text` it must never be
   * reworded.
   */
  noteFault(endpoint: Endpoint, code: string, text: string): void;
  /** @internal */
  noteFault(endpoint: Endpoint, code: string, text: string, fault?: Fault): void;
  noteFault(endpoint: Endpoint, code: string, text: string, fault = OTHER_FAULT): void {
    if (endpoint === FUTURE_NODES) return;
    this.noteDisturbance();
    this.hash.add(this.now);
    this.hash.addText(code);
    this.hash.add(endpoint);
    for (const listener of this.on.faulted) listener.faulted(endpoint, code, text);
    this.checks.faultNoted(endpoint, fault);
  }

  /** @internal Records that a fault has an effect now, such as a lost message. */
  noteDisturbance(): void {
    own(this).lastFaultAt = this.now;
  }

  /** Adds a line of commentary to the trace. */
  remark(kind: 'note' | 'phase', text: string): void {
    for (const listener of this.on.remarked) listener.remarked(kind, text);
  }

  /**
   * Records a violation, unless its property is not checked. This is a bound method, because V8 would
   * allocate an arrow function as long-lived, and that would keep every world alive until a full garbage
   * collection.
   */
  readonly reportViolation: ReportViolation = this.takeViolation.bind(this);

  private takeViolation(reported: Parameters<ReportViolation>[0]): void {
    if (!this.checker.checks(reported.property)) return;
    const violation = { ...reported, tick: this.now };
    if (continuesPast(this, violation)) return;
    own(this).violations = [...this.violations, violation];
    this.hash.addText(violation.property);
    for (const listener of this.on.violated) listener.violated(violation);
  }

  /** @internal Lets a halted world go on, for a search that loads one state after another into it. */
  forgetViolations(): void {
    if (this.halted) own(this).violations = [];
  }

  /** Stops checking a property and says why, once. */
  suspend(property: PropertyId, why: string, reason: GapReason = 'turned-off'): void {
    this.checker.suspend(property);
    this.noteGap(notCheckedGap(property, reason, why));
    this.notes.addOnce(`${propertyOf(property).name} is not checked: ${why}`);
  }

  /** Records something that the run does not check, once for each code. */
  noteGap(gap: Gap): void {
    this.notes.addGap(gap);
  }

  /** Adds the note `what: why` to the report, unless there is already a note with the same `what`. */
  note(what: string, why: string): void {
    if (this.notes.lines.some((note) => note.startsWith(`${what}: `))) return;
    this.notes.add(`${what}: ${why}`);
  }

  /** @internal Adds a note to the report, and removes the note `old` if there is one. */
  replaceNote(old: string, note: string): void {
    this.notes.remove(old);
    this.notes.add(note);
  }

  /**
   * Runs `run`, and turns a failed assertion or an exceeded bound into a violation. Returns undefined in that
   * case.
   */
  guarded<Result>(run: () => Result): Result | undefined {
    return guarded(this, run);
  }

  /** Returns an independent copy that, given the same input, reaches the same hash. Hooks are not copied. */
  copy(): World {
    const copy = new World(this.setup, this);
    own(copy).now = this.now;
    own(copy).lastFaultAt = this.lastFaultAt;
    own(copy).cause = this.cause;
    return copy;
  }

  /** Takes all further random choices from another seed. */
  reseed(seed: string): void {
    own(this).seed = seed;
    this.network.reseed(seed);
    this.setShuffled(this.shuffle !== null);
    for (const host of this.nodes) host.seed(seed);
    this.noteFault(WORLD, 'reseed', `draws follow seed ${seed} from here on`);
    this.hash.addText(seed);
  }
}
