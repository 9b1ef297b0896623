// The exhaustive search. It is breadth first, so the first failure has the fewest statements. After each move,
// all messages are delivered, unless the next move comes between two rounds of messages as a race or an
// interruption.

import { CORE, grouped } from '../index.ts';
import { type SearchCluster, type ExplorableTest, WorldCluster } from './cluster.ts';
import { CoreCluster, canUseFastMode } from './core-cluster.ts';
import { Fingerprint } from './fingerprint.ts';
import { type Move, movesOf, searchedNodeCount } from './moves.ts';
import {
  stateCapacityOf,
  type ScopeLimit,
  limitOf,
  SCOPE_LIMITS,
  DEFAULT_SEARCH_MEGABYTES,
  type Scope,
  scopeText,
} from './scope.ts';
import { ScopeUsage, VisitedStates } from './visited.ts';

export interface ExploreOptions {
  /** The memory that the search may use. Default 4,000. */
  readonly megabytes?: number | undefined;
  /** Use the full simulator, even if the fast mode would do. */
  readonly worlds?: boolean | undefined;
  /**
   * Whether the test has `always` or `never` conditions. They need the full simulator, and may depend on node
   * ids.
   */
  readonly hasConditions?: boolean;
}

/** A state on the path from the start to the state that is being expanded. */
interface PathState {
  readonly state: number;
  readonly cluster: SearchCluster;
  /** How much of each limit the path has used so far. */
  readonly used: ScopeUsage;
}

const LIMIT_NAMES = Object.keys(SCOPE_LIMITS) as ScopeLimit[];
const PARTITIONS_LIMIT_INDEX = LIMIT_NAMES.indexOf('partitions');
const RACES_LIMIT_INDEX = LIMIT_NAMES.indexOf('races');
const INTERRUPTIONS_LIMIT_INDEX = LIMIT_NAMES.indexOf('interruptions');

/**
 * A choice packs a move's index with, in the low ten bits, the number of message rounds delivered after the
 * move. This value is the mask for those bits. As a number of rounds, it means "until no message is left".
 */
const ALL_ROUNDS = 1023;

/**
 * One exhaustive search. Call `advance` until it returns true.
 *
 * States are numbered in the order of their discovery, so `visited` is also the breadth-first queue: states
 * below `expanded` are done, and those from there up to `layerEnd` are at `depth`. Only the states in `path`
 * are kept whole. Any other state is rebuilt by replaying its choices, so moves must be deterministic.
 */
export class Exploration {
  /** `full`: the search has reached its memory limit. */
  status: 'running' | 'exhausted' | 'found' | 'full' = 'running';
  /**
   * All sequences of up to this many moves have been tried, except `abandoned` ones. After a failure: its
   * length.
   */
  depth = 0;
  /**
   * The statements of the failing scenario. They include `settle` and `deliver`, which do not count towards
   * `depth`.
   */
  finding: readonly string[] = [];
  /** Set if `finding` failed in the search, but passed when it was tried again: what had failed. */
  unrepeated: string | undefined;
  /** The number of sequences that were dropped because their messages never stopped. */
  abandoned = 0;
  readonly scope: string;
  readonly megabytes: number;
  readonly over: 'the core' | 'whole worlds';
  private readonly start: WorldCluster;
  private readonly moves: readonly Move[];
  /** By move: the index of the limit that it counts towards; -1 if it is unlimited. */
  private readonly costs: readonly number[];
  private readonly limits: readonly number[];
  /** The finite limits of the scope that moves use up. `caveats` warns about those that no move used. */
  private readonly counted: readonly ScopeLimit[];
  /** Whether nodes have state that the fingerprint cannot see. */
  private readonly isOpaque: boolean;
  private readonly linesMax: number;
  private readonly waivedOrWarningRules = new Set<string>();
  private readonly visited = new VisitedStates();
  private readonly fingerprint: Fingerprint;
  /**
   * The last rebuilt state at each depth. Consecutive states share most ancestors, so few need to be rebuilt.
   */
  private readonly path: PathState[];
  private expanded = 0;
  private layerEnd = 1;

  /** The search owns and changes `trial`. `refusalOf` must have accepted the scope. */
  constructor(trial: ExplorableTest, scope: Scope, options: ExploreOptions = {}) {
    const { megabytes = DEFAULT_SEARCH_MEGABYTES, worlds = false, hasConditions = false } = options;
    const { world } = trial;
    const size = searchedNodeCount(world, scope);
    this.scope = scopeText(
      'partitions' in scope ? { ...scope, interruptions: limitOf(scope, 'interruptions') } : scope,
    );
    this.megabytes = megabytes;
    this.start = new WorldCluster(trial, size);
    this.start.settle();
    this.moves = movesOf(world, scope);
    this.costs = this.moves.map(({ costs }) => (costs === null ? -1 : LIMIT_NAMES.indexOf(costs)));
    this.limits = LIMIT_NAMES.map((name) => limitOf(scope, name));
    this.counted = LIMIT_NAMES.filter(
      (name) =>
        name !== 'terms' && name !== 'lines' && Number.isFinite(scope[name]) && scope[name] !== 0,
    );
    this.isOpaque = world.raft !== CORE;
    this.linesMax = limitOf(scope, 'lines');
    this.fingerprint = new Fingerprint(size, !hasConditions);
    this.over = !worlds && !hasConditions && canUseFastMode(world) ? 'the core' : 'whole worlds';
    const cluster =
      this.over === 'the core'
        ? CoreCluster.of(
            world,
            this.start.cuts,
            Math.min(megabytes, DEFAULT_SEARCH_MEGABYTES) * 250_000,
          )
        : this.start;
    this.path = [{ state: 0, cluster, used: new ScopeUsage(LIMIT_NAMES.map(() => 0)) }];
    this.add(cluster, this.path[0].used, 0);
    if (trial.hasFailed) {
      this.status = 'found';
      this.finding = this.start.lines;
    } else if (cluster.queue.length > 0) {
      // From a start that never settles, only races and interruptions can follow.
      this.abandoned += 1;
    }
  }

  /** The number of distinct states found so far. */
  get states(): number {
    return this.visited.distinct;
  }

  /** The fraction of the discovered states that have been expanded, from 0 to 1. */
  get progress(): number {
    return this.expanded / this.visited.count;
  }

  /** The memory of the visited set, plus an estimate for the call cache. */
  get bytes(): number {
    const [{ cluster }] = this.path;
    return this.visited.bytes + (cluster instanceof CoreCluster ? cluster.shared.calls.bytes : 0);
  }

  /** The result so far, in a sentence. */
  get summary(): string {
    const states = countWithNoun(this.states, 'state');
    const lines = countWithNoun(this.depth, 'line');
    const isWhole = this.abandoned === 0;
    if (this.unrepeated !== undefined)
      return `A sequence of ${lines} failed, but passed when tried again, among ${states}.`;
    if (this.status === 'found') {
      return isWhole
        ? `The shortest failure takes ${lines}, found among ${states}.`
        : `A failure takes ${lines}, found among ${states}.`;
    }
    const why =
      this.status === 'full' ? `reached its limit of ${grouped(this.megabytes)} MB` : 'stopped';
    if (!isWhole) {
      const start = this.status === 'exhausted' ? 'is incomplete' : `${why}, and is incomplete`;
      return `The search ${start}: it found no failure in ${states}, but did not cover its scope.`;
    }
    if (this.status === 'exhausted')
      return `Nothing breaks within this scope: ${states}, up to ${lines}.`;
    return `The search ${why} after ${states}. Nothing breaks in up to ${lines}; longer scenarios are not covered.`;
  }

  /** Whether every sequence within the scope was tried. */
  get isComplete(): boolean {
    return this.status === 'exhausted' && this.abandoned === 0;
  }

  /** Sentences that limit what a search without a failure proves. */
  get caveats(): readonly string[] {
    const { all } = this.path[0].used;
    const unused = this.counted.filter((name) =>
      all.every(({ counts }) => counts[LIMIT_NAMES.indexOf(name)] === 0),
    );
    const idle = `No ${unused.join(' or ')} could happen. Most need a leader (\`1 campaign\`), and interruptions need \`partitions\`.`;
    const passed = [...this.waivedOrWarningRules].sort().join(', ');
    return [
      ...(this.abandoned > 0
        ? [
            `The search abandoned ${countWithNoun(this.abandoned, 'sequence')} of lines after which the nodes never stopped sending messages.`,
          ]
        : []),
      ...(passed === ''
        ? []
        : [`The search went on past rules that only warn or are waived: ${passed}.`]),
      ...(this.isComplete && unused.length > 0 ? [idle] : []),
      ...(this.status !== 'found' && this.isOpaque
        ? ['States that the adapter reports alike count as one.']
        : []),
    ];
  }

  /** Works for some milliseconds. Returns whether the search has ended. */
  advance(): boolean {
    for (
      let left = this.over === 'the core' ? 200 : 2;
      left > 0 && this.status === 'running';
      left--
    ) {
      if (this.expanded === this.layerEnd && this.expanded < this.visited.count) {
        this.layerEnd = this.visited.count;
        this.depth += 1;
      }
      if (this.expanded === this.visited.count || this.depth === this.linesMax)
        this.status = 'exhausted';
      else if (this.visited.count >= stateCapacityOf(this.megabytes)) this.status = 'full';
      else {
        this.expand(this.rebuildState(this.expanded, this.depth));
        this.expanded += 1;
      }
    }
    return this.status !== 'running';
  }

  /** Rebuilds a visited state by replaying its choice on its parent, unless `path` still has the state. */
  private rebuildState(state: number, depth: number): PathState {
    if (this.path[depth]?.state === state) return this.path[depth];
    const parent = this.rebuildState(this.visited.parentOf(state), depth - 1);
    const choice = this.visited.choiceOf(state);
    const cluster = parent.cluster.copy();
    this.play(cluster, choice);
    return (this.path[depth] = { state, cluster, used: this.usedAfter(parent, choice >> 10) });
  }

  private play(cluster: SearchCluster, choice: number): void {
    const rounds = choice & ALL_ROUNDS;
    cluster.act(this.moves[choice >> 10]);
    if (rounds === ALL_ROUNDS) cluster.settle();
    else for (let round = 0; round < rounds; round++) cluster.deliverRound();
  }

  private usedAfter({ cluster, used }: PathState, move: number): ScopeUsage {
    const cost = this.costs[move];
    const after = cost >= 0 && this.limits[cost] < Infinity ? used.plus(cost) : used;
    return cluster.queue.length === 0 ? after : after.plus(inFlightLimitOf(cost));
  }

  private allows({ counts }: ScopeUsage, cost: number): boolean {
    return cost < 0 || counts[cost] < this.limits[cost];
  }

  /** Tries every move that can follow a state. */
  private expand(station: PathState): void {
    const { moves, costs } = this;
    const { cluster, used } = station;
    const { nodes, cuts } = cluster;
    const isSettled = cluster.queue.length === 0;
    // Skip a partition right after another with no message in flight: the second alone gives the same state.
    const isJustSplit =
      this.depth > 0 &&
      costs[this.visited.choiceOf(station.state) >> 10] === PARTITIONS_LIMIT_INDEX &&
      this.path[this.depth - 1].cluster.queue.length === 0;
    for (let move = 0; move < moves.length && this.status === 'running'; move++) {
      const cost = costs[move];
      if (isJustSplit && cost === PARTITIONS_LIMIT_INDEX) continue;
      if (!this.allows(used, cost) || !(isSettled || this.allows(used, inFlightLimitOf(cost))))
        continue;
      if (!moves[move].applies(nodes[moves[move].node], cost < 0 ? 0 : used.counts[cost])) continue;
      const next = cluster.copy();
      next.act(moves[move]);
      if (cost === PARTITIONS_LIMIT_INDEX && next.cuts.every((bits, id) => bits === cuts[id]))
        continue;
      const after = this.usedAfter(station, move);
      if (isSettled && this.depth + 1 < this.linesMax) this.addRounds(next, after, move);
      next.settle();
      if (next instanceof WorldCluster)
        for (const rule of next.waivedOrWarningRules) this.waivedOrWarningRules.add(rule);
      if (next.hasFailed) this.confirm((move << 10) | ALL_ROUNDS, next);
      else if (next.queue.length > 0) this.abandoned += 1;
      else this.add(next, after, (move << 10) | ALL_ROUNDS);
    }
  }

  /** Adds the states between a move's message rounds, if the scope still allows a race or an interruption. */
  private addRounds(cluster: SearchCluster, used: ScopeUsage, move: number): void {
    const mayRace = this.allows(used, RACES_LIMIT_INDEX);
    if (
      !mayRace &&
      !(this.allows(used, PARTITIONS_LIMIT_INDEX) && this.allows(used, INTERRUPTIONS_LIMIT_INDEX))
    )
      return;
    for (let round = 0; round < ALL_ROUNDS && !cluster.hasFailed; round++) {
      const { length } = cluster.queue;
      if (length === 0 || length > ALL_ROUNDS) return;
      // A partition before the first round equals a partition before the move, so only a race needs that state.
      if (round > 0 || mayRace) this.add(cluster, used, (move << 10) | round);
      cluster.deliverRound();
    }
  }

  private add(cluster: SearchCluster, used: ScopeUsage, choice: number): void {
    this.fingerprint.take(cluster);
    this.visited.add(this.fingerprint, used, this.expanded, choice);
  }

  /**
   * Replays a failure from the start in the full simulator, with every check. `last` is the choice that failed.
   * A failure that does not repeat there is still a failure.
   */
  private confirm(last: number, failed: SearchCluster): void {
    const choices = [last];
    for (let state = this.expanded; state > 0; state = this.visited.parentOf(state)) {
      choices.unshift(this.visited.choiceOf(state));
    }
    const replay = this.start.copy();
    const failsAt = choices.findIndex((choice) => {
      this.play(replay, choice);
      return replay.hasFailed;
    });
    if (failsAt < 0) this.unrepeated = failed.failureMessage ?? 'a node threw an error';
    this.status = 'found';
    this.depth = failsAt < 0 ? choices.length : failsAt + 1;
    this.finding = [...this.start.lines, ...replay.lines];
  }
}

function countWithNoun(count: number, what: string): string {
  return `${grouped(count)} ${what}${count === 1 ? '' : 's'}`;
}

/**
 * The extra limit that a move uses up if messages are in flight: `interruptions` for a partition, otherwise
 * `races`.
 */
function inFlightLimitOf(cost: number): number {
  return cost === PARTITIONS_LIMIT_INDEX ? INTERRUPTIONS_LIMIT_INDEX : RACES_LIMIT_INDEX;
}
