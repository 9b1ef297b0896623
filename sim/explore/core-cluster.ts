// The search's fast mode: only the built-in Raft's nodes and their disks, without clients, state machines or
// time. Calls come from a cache (calls.ts). The checks still see every call; sim/checks/events.ts says which
// events they get.

import type { Node, NodeId } from '../../core/index.ts';
import {
  clientEndpoint,
  copyOfStates,
  CORE,
  isClient,
  mayAffectRules,
  type Packet,
  type RuleStates,
  type SafetyChecker,
  type SimulatedHost,
  type World,
} from '../index.ts';
import {
  type CachedCall,
  CallCache,
  type CachedCallInput,
  type InternedNodeState,
  type InternedPacket,
  WRITE_DURABLE_INPUT,
} from './calls.ts';
import type { SearchCluster } from './cluster.ts';
import { type Move, type MoveEffect, moveStateOf } from './moves.ts';

/**
 * The safety checker's history. It is copy-on-write: cluster states share each part until a call may change it.
 */
type CheckerHistory = Pick<
  SafetyChecker,
  | 'leaders'
  | 'votes'
  | 'durable'
  | 'seen'
  | 'committed'
  | 'configurations'
  | 'promisedTerm'
  | 'promisedIndex'
  | 'askedVoters'
  | 'shortClaims'
>;

/** What all states of a search share. */
interface SharedSearchContext {
  /**
   * A world that never runs. Each cluster state is loaded into its hosts in turn, so that its checks can see
   * it.
   */
  readonly world: World;
  readonly calls: CallCache;
  readonly requests: Map<MoveEffect, InternedPacket>;
}

const DELIVERIES_MAX = 10_000;
const START_NODE_EFFECT: MoveEffect = { kind: 'restart' };

/** Whether the fast mode can search from this settled world, which must use nothing that the fast mode omits. */
export function canUseFastMode({
  raft,
  setup,
  settings,
  generation,
  clients,
  nodes,
  failOn,
}: World): boolean {
  const isPlain = ({ disk, options, life }: SimulatedHost): boolean =>
    (life.condition === 'up' || life.condition === 'down') &&
    disk.inspect().ok &&
    disk.syncedIndex === disk.lastIndex &&
    !disk.hasSeenDamage &&
    options.memberAfterIndex === 0;
  return (
    raft === CORE &&
    // If a rule is waived or only warns, its consequences may show only in state machines and clients.
    failOn === 'convention' &&
    (setup.waive ?? []).length === 0 &&
    setup.service === undefined &&
    settings.snapshotEvery === 0 &&
    generation === 0 &&
    [...clients.values()].every(({ outstanding }) => outstanding === null) &&
    nodes.every(isPlain)
  );
}

/**
 * One cluster state of the fast mode.
 *
 * A copy shares `history`, `evidence` and `states` with its parent. Each `owns…` flag says that a part has been
 * copied and may be changed; changing it earlier would corrupt the parent and its other children. All states
 * also share one checker, so a state must be loaded into that checker before it calls a node.
 */
export class CoreCluster implements SearchCluster {
  hasFailed = false;
  readonly shared: SharedSearchContext;
  readonly nodes: InternedNodeState[];
  queue: InternedPacket[];
  cuts: readonly number[];
  readonly history: CheckerHistory;
  /** The checks' record of which votes and acknowledgements have arrived. */
  evidence: World['evidence'];
  /** What the rules remember. */
  states: RuleStates;
  private ownsEvidence = false;
  private ownsVotes = false;
  private ownsEntries = false;
  private ownsCommits = false;

  private constructor(
    other: Pick<
      CoreCluster,
      'shared' | 'nodes' | 'queue' | 'cuts' | 'history' | 'evidence' | 'states'
    >,
  ) {
    const { leaders, votes, durable, seen, committed, configurations } = other.history;
    const { promisedTerm, promisedIndex, askedVoters, shortClaims } = other.history;
    this.shared = other.shared;
    this.nodes = other.nodes.slice();
    this.queue = other.queue.slice();
    this.cuts = other.cuts;
    this.history = {
      leaders,
      votes,
      durable,
      seen,
      committed,
      configurations,
      promisedTerm,
      promisedIndex,
      askedVoters,
      shortClaims,
    };
    this.evidence = other.evidence;
    this.states = other.states;
  }

  /**
   * Builds the first state from a settled world, with one node per item of `cuts`. `bytesMax` limits the call
   * cache.
   */
  static of(original: World, cuts: readonly number[], bytesMax: number): CoreCluster {
    const world = original.copy();
    world.makeRoom(cuts.length - 1);
    world.checks.rules.limitToCoreSearch();
    const calls = new CallCache(world, bytesMax);
    const nodes = world.nodes.map((host) => {
      const {
        id,
        disk,
        observed: { chain, configurations },
      } = host;
      return Object.assign(calls.localOf(id, moveStateOf(host), disk), {
        checked: { chain, configurations },
      });
    });
    return new CoreCluster({
      shared: { world, calls, requests: new Map() },
      nodes,
      queue: [],
      cuts,
      history: world.checker,
      evidence: world.evidence,
      states: world.checks.rules.states,
    });
  }

  /** The copy shares data with this state, so this state must not change afterwards. */
  copy(): CoreCluster {
    return new CoreCluster(this);
  }

  act({ node, effect }: Move): void {
    if (effect.kind === 'partition') {
      const present = this.nodes.reduce(
        (bits, { condition }, id) => (condition === 'absent' ? bits : bits | (1 << id)),
        0,
      );
      // Nodes that have yet to join form a third group.
      const isThird = effect.side !== 0;
      const third = isThird ? ~present & ((1 << this.nodes.length) - 1) : 0;
      this.cuts = this.nodes.map((_, id) => {
        if (((present >> id) & 1) === 0) return isThird ? present : 0;
        return third | (present & ((effect.side >> id) & 1 ? ~effect.side : effect.side));
      });
      return;
    }
    this.loadIntoChecker();
    if (effect.kind === 'request') return this.request(node, effect);
    const times =
      effect.kind === 'heartbeat' ? this.shared.world.nodes[node].options.heartbeatTicks : 1;
    for (let time = 0; time < times; time++) this.handleInput(node, effect);
  }

  deliverRound(): void {
    const { queue } = this;
    this.queue = [];
    for (const sent of queue) {
      if (this.nodes[sent.to].core !== null && !this.isCut(sent)) this.handleInput(sent.to, sent);
    }
  }

  settle(): void {
    if (this.queue.length > 0) this.loadIntoChecker();
    for (let count = 0; this.queue.length > 0 && count < DELIVERIES_MAX;) {
      count += this.queue.length;
      this.deliverRound();
    }
  }

  private isCut({ from, to }: InternedPacket): boolean {
    return !isClient(from) && ((this.cuts[from] >> to) & 1) === 1;
  }

  private request(to: NodeId, effect: Extract<MoveEffect, { kind: 'request' }>): void {
    const { calls, requests } = this.shared;
    const { client, ask } = effect;
    if (
      ask.kind === 'change' &&
      ask.change.kind === 'add' &&
      this.nodes[ask.change.node].condition === 'absent'
    ) {
      this.handleInput(ask.change.node, START_NODE_EFFECT);
    }
    const sent =
      requests.get(effect) ??
      calls.sentOf({
        kind: 'client-request',
        from: clientEndpoint(client),
        to,
        id: 0,
        request: { client, sequence: 1 },
        ask,
      });
    requests.set(effect, sent);
    this.unshareEvidence();
    this.shared.world.checks.rules.sent(sent.packet);
    this.hasFailed ||= this.shared.world.halted;
    this.queue.push(sent);
  }

  get failureMessage(): string | undefined {
    return this.shared.world.violation?.message;
  }

  /** Loads this state into the shared world, so that the checks see it. */
  private loadIntoChecker(): void {
    const { checker, checks, nodes } = this.shared.world;
    const { history } = this;
    this.shared.world.forgetViolations();
    checker.leaders = history.leaders;
    checker.votes = history.votes;
    checker.durable = history.durable;
    checker.seen = history.seen;
    checker.committed = history.committed;
    checker.configurations = history.configurations;
    checker.promisedTerm = history.promisedTerm;
    checker.promisedIndex = history.promisedIndex;
    checker.askedVoters = history.askedVoters;
    checker.shortClaims = history.shortClaims;
    checks.evidence = this.evidence;
    checks.rules.states = this.states;
    for (let id = 0; id < nodes.length; id++) {
      const { core, disk, checked } = this.nodes[id];
      nodes[id].swapIn(core, disk);
      nodes[id].observed.chain = checked?.chain ?? [];
      nodes[id].observed.configurations = checked?.configurations ?? [];
    }
  }

  /** Gives a node one input, checks the result, queues its messages and completes its write. */
  private handleInput(id: NodeId, input: CachedCallInput): void {
    if (this.hasFailed) return;
    const { world } = this.shared;
    const local = this.nodes[id];
    const call = local.calls.get(input) ?? this.make(id, input);
    this.hasFailed = call === undefined;
    if (call === undefined) return;
    const host = world.nodes[id];
    const { next, sent } = call;
    this.nodes[id] = next;
    this.unshareEvidence();
    if (next.core === null) this.noteCrash(host);
    else if ('packet' in input && local.core !== null)
      this.noteArrival(host, local.core, input.packet);
    host.swapIn(next.core, host.disk);
    if (next.core !== null && 'packet' in input) this.noteAnswer(host, next.core, input.packet);
    if (next.core !== null) this.check(host, local.core, next.core, call);
    host.swapIn(next.core, next.disk);
    next.checked ??= {
      chain: host.observed.chain,
      configurations: host.observed.configurations,
    };
    for (let at = 0; at < sent.length; at++) {
      this.noteSent(sent[at].packet);
      if (!this.isCut(sent[at])) this.queue.push(sent[at]);
    }
    if (local.core !== null && next.core !== null)
      this.noteApplying(host, local.core, next.core, call);
    this.hasFailed = world.halted;
    if (call.writes) this.handleInput(id, WRITE_DURABLE_INPUT);
  }

  /** Copy-on-write for the checks' data that any call may change. */
  private unshareEvidence(): void {
    if (this.ownsEvidence) return;
    const { history, shared } = this;
    const { checker, checks } = shared.world;
    this.ownsEvidence = true;
    checks.evidence = this.evidence = this.evidence.copy(shared.world);
    checks.rules.states = this.states = copyOfStates(this.states);
    checker.promisedTerm = history.promisedTerm = history.promisedTerm.slice();
    checker.promisedIndex = history.promisedIndex = history.promisedIndex.slice();
  }

  private noteCrash(host: SimulatedHost): void {
    this.evidence.crashing(host);
    this.shared.world.checks.rules.crashing(host);
  }

  private noteArrival(host: SimulatedHost, core: Node, packet: Packet): void {
    const { checker } = this.shared.world;
    this.evidence.delivered(packet);
    checker.rules.delivered(packet);
    if (packet.kind !== 'client-request') return;
    checker.requested(host, core, packet);
    this.history.askedVoters = checker.askedVoters;
    checker.rules.requested(host, core, packet);
  }

  private noteAnswer(host: SimulatedHost, core: Node, packet: Packet): void {
    if (packet.kind === 'append-response' || packet.kind === 'snapshot-response')
      this.evidence.answered(host, core, packet.from, packet.term, packet);
  }

  private noteSent(packet: Packet): void {
    const { checker } = this.shared.world;
    if (packet.kind === 'timeout-now') checker.rules.handedOver(packet);
    this.evidence.sent(packet);
    checker.sent(packet);
    checker.rules.sent(packet);
  }

  /**
   * Makes an uncached call. Undefined if the node throws; the replay in the full simulator then reports the
   * error.
   */
  private make(id: NodeId, input: CachedCallInput): CachedCall | undefined {
    const { world, calls } = this.shared;
    try {
      return world.guarded(() => calls.make(id, this.nodes[id], input));
    } catch {
      return undefined;
    }
  }

  /** Reports a call to the checker, in the order of sim/host/output-handler.ts. */
  private check(host: SimulatedHost, old: Node | null, core: Node, call: CachedCall): void {
    const { checker } = this.shared.world;
    const { before, changedFrom, install, peer } = call;
    this.unshare(host, core, call);
    // There are no state machines in this mode. An impossible index keeps the checker from comparing one.
    host.machine.moveTo(-1);
    if (old === null) {
      checker.started(host, core);
      return checker.rules.started(host, core);
    }
    if (install !== null) checker.installed(host, core, install, { lastIndex: old.log.lastIndex });
    else if (core.snapshot !== null && core.snapshot.index !== old.snapshot?.index)
      checker.snapshotTaken(host, core, core.snapshot);
    if (mayAffectRules(before, core, changedFrom, peer)) {
      checker.changed(host, core, before, changedFrom, peer);
      checker.rules.changed(host, core, before, changedFrom);
    }
    host.swapIn(core, call.next.disk);
    if (call.writes) checker.synced(host, core);
  }

  private noteApplying(
    host: SimulatedHost,
    old: Node,
    core: Node,
    { install, committed }: CachedCall,
  ): void {
    const { checker } = this.shared.world;
    for (let at = 0; at < committed.length; at++) {
      host.machine.moveTo((install?.index ?? old.lastApplied) + at);
      checker.applying(host, core, committed[at]);
    }
  }

  /** Copy-on-write for the parts of the checker's history that this particular call may change. */
  private unshare(host: SimulatedHost, core: Node, { changedFrom, votes }: CachedCall): void {
    const { history } = this;
    const { checker } = this.shared.world;
    const durable = history.durable[host.id];
    if (
      !this.ownsVotes &&
      (votes || durable.term !== core.currentTerm || durable.votedFor !== core.votedFor)
    ) {
      this.ownsVotes = true;
      checker.leaders = history.leaders = new Map(history.leaders);
      checker.votes = history.votes = history.votes.map((byTerm) => new Map(byTerm));
      checker.durable = history.durable = history.durable.slice();
      checker.shortClaims = history.shortClaims = new Map(history.shortClaims);
    }
    if (changedFrom > 0) {
      host.observed.chain = host.observed.chain.slice();
      host.observed.configurations = host.observed.configurations.slice();
      if (!this.ownsEntries) checker.seen = history.seen = history.seen.copy();
      this.ownsEntries = true;
    }
    if (!this.ownsCommits && core.commitIndex > checker.committedIndex) {
      this.ownsCommits = true;
      checker.committed = history.committed = history.committed.slice();
      checker.configurations = history.configurations = history.configurations.slice();
    }
  }
}
