// The search: breadth first, so the first failure has the fewest lines. After a line, everything
// settles, unless the next line strikes between two rounds of messages.

import { CORE, grouped } from '../index.ts';
import { type Cluster, type Trial, WorldCluster } from './cluster.ts';
import { CoreCluster, needsOnlyCore } from './core-cluster.ts';
import { Fingerprint } from './fingerprint.ts';
import { type Move, movesOf, sizeOf } from './moves.ts';
import {
  capacityOf,
  type Limit,
  limitOf,
  LIMITS,
  MEGABYTES,
  type Scope,
  scopeText,
} from './scope.ts';
import { Usage, Visited } from './visited.ts';

export interface ExploreOptions {
  /** The memory that the search may use. Default 4,000. */
  readonly megabytes?: number | undefined;
  /** Use whole worlds even if the core would do. */
  readonly worlds?: boolean | undefined;
  /** Whether the test has conditions of its own. They need whole worlds, and may name nodes. */
  readonly hasConditions?: boolean;
}

/** A state on the way to the one that is expanded. */
interface Station {
  readonly state: number;
  readonly cluster: Cluster;
  /** In the order of `NAMES`. */
  readonly used: Usage;
}

const NAMES = Object.keys(LIMITS) as Limit[];
const [PARTITIONS, RACES, INTERRUPTIONS] = (['partitions', 'races', 'interruptions'] as const).map(
  (name) => NAMES.indexOf(name),
);
/** A choice is the number of a move, and in its last ten bits the rounds after it. This many mean all. */
const SETTLED = 1023;

/** One search. Call `advance` until it returns true. */
export class Exploration {
  /** `full`: it has reached its memory limit. */
  status: 'running' | 'exhausted' | 'found' | 'full' = 'running';
  /** Every sequence of up to so many lines has been tried, unless some were `abandoned`. For a finding, its length. */
  depth = 0;
  /** The statements that fail, including `settle` and `deliver`, which do not count as lines. */
  finding: readonly string[] = [];
  /** Lines that never settled, or whose failure did not repeat. Nothing was tried after them. */
  abandoned = 0;
  readonly scope: string;
  readonly megabytes: number;
  readonly over: 'the core' | 'whole worlds';
  /** Those of the abandoned lines whose failure did not repeat. */
  private unrepeated = 0;
  private readonly start: WorldCluster;
  private readonly moves: readonly Move[];
  /** By move: its place in `NAMES`; -1 if it is free. */
  private readonly costs: readonly number[];
  private readonly limits: readonly number[];
  /** The limits that the scope names, and that lines count towards. */
  private readonly counted: readonly Limit[];
  /** Whether nodes have state that the fingerprint cannot see. */
  private readonly isOpaque: boolean;
  private readonly linesMax: number;
  private readonly passedRules = new Set<string>();
  private readonly visited = new Visited();
  private readonly fingerprint: Fingerprint;
  /** By depth. States in a row have mostly the same ancestors, so few must be made again. */
  private readonly path: Station[];
  private expanded = 0;
  private layerEnd = 1;

  /** Takes over `trial`. `refusalOf` must have accepted the scope. */
  constructor(trial: Trial, scope: Scope, options: ExploreOptions = {}) {
    const { megabytes = MEGABYTES, worlds = false, hasConditions = false } = options;
    const { world } = trial;
    const size = sizeOf(world, scope);
    this.scope = scopeText(
      'partitions' in scope ? { ...scope, interruptions: limitOf(scope, 'interruptions') } : scope,
    );
    this.megabytes = megabytes;
    this.start = new WorldCluster(trial, size);
    this.start.settle();
    this.moves = movesOf(world, scope);
    this.costs = this.moves.map(({ costs }) => (costs === null ? -1 : NAMES.indexOf(costs)));
    this.limits = NAMES.map((name) => limitOf(scope, name));
    this.counted = NAMES.filter(
      (name) =>
        name !== 'terms' && name !== 'lines' && Number.isFinite(scope[name]) && scope[name] !== 0,
    );
    this.isOpaque = world.raft !== CORE;
    this.linesMax = limitOf(scope, 'lines');
    this.fingerprint = new Fingerprint(size, !hasConditions);
    this.over = !worlds && !hasConditions && needsOnlyCore(world) ? 'the core' : 'whole worlds';
    const cluster =
      this.over === 'the core'
        ? CoreCluster.of(world, this.start.cuts, Math.min(megabytes, MEGABYTES) * 250_000)
        : this.start;
    this.path = [{ state: 0, cluster, used: new Usage(NAMES.map(() => 0)) }];
    this.add(cluster, this.path[0].used, 0);
    if (trial.hasFailed) [this.status, this.finding] = ['found', this.start.lines];
    // From a start that never settles, only races and interruptions can follow.
    else if (cluster.queue.length > 0) this.abandoned += 1;
  }

  /** The distinct states so far. */
  get states(): number {
    return this.visited.distinct;
  }

  /** The share of them that were expanded, from 0 to 1. */
  get progress(): number {
    return this.expanded / this.visited.count;
  }

  /** The memory for states and calls, of which the second is an estimate. */
  get bytes(): number {
    const [{ cluster }] = this.path;
    return this.visited.bytes + (cluster instanceof CoreCluster ? cluster.shared.calls.bytes : 0);
  }

  /** The result so far, in a sentence. */
  get summary(): string {
    const states = counted(this.states, 'state');
    const lines = counted(this.depth, 'line');
    const isWhole = this.abandoned === 0;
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

  /** Why an end without a finding says less than it seems to, in sentences. */
  get caveats(): readonly string[] {
    const { all } = this.path[0].used;
    const unused = this.counted.filter((name) =>
      all.every(({ counts }) => counts[NAMES.indexOf(name)] === 0),
    );
    const idle = `No ${unused.join(' or ')} could happen. Most need a leader (\`1 campaign\`), and interruptions need \`partitions\`.`;
    const passed = [...this.passedRules].sort().join(', ');
    return [
      ...this.abandonments,
      ...(passed === ''
        ? []
        : [`The search went on past rules that only warn or are waived: ${passed}.`]),
      ...(this.isComplete && unused.length > 0 ? [idle] : []),
      ...(this.status !== 'found' && this.isOpaque
        ? ['States that the adapter reports alike count as one.']
        : []),
    ];
  }

  private get abandonments(): readonly string[] {
    const { abandoned, unrepeated } = this;
    const unsettled = abandoned - unrepeated;
    const sequences = (count: number): string => `${counted(count, 'sequence')} of lines`;
    return [
      ...(unsettled > 0
        ? [
            `The search abandoned ${sequences(unsettled)} after which the nodes never stopped sending messages.`,
          ]
        : []),
      ...(unrepeated > 0
        ? [
            `The search abandoned ${sequences(unrepeated)} that failed, but passed when tried again.`,
          ]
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
      else if (this.visited.count >= capacityOf(this.megabytes)) this.status = 'full';
      else {
        this.expand(this.stationOf(this.expanded, this.depth));
        this.expanded += 1;
      }
    }
    return this.status !== 'running';
  }

  /** Makes a state again from its parent. */
  private stationOf(state: number, depth: number): Station {
    if (this.path[depth]?.state === state) return this.path[depth];
    const parent = this.stationOf(this.visited.parentOf(state), depth - 1);
    const choice = this.visited.choiceOf(state);
    const cluster = parent.cluster.copy();
    this.play(cluster, choice);
    return (this.path[depth] = { state, cluster, used: this.usedAfter(parent, choice >> 10) });
  }

  private play(cluster: Cluster, choice: number): void {
    const rounds = choice & SETTLED;
    cluster.act(this.moves[choice >> 10]);
    if (rounds === SETTLED) cluster.settle();
    else for (let round = 0; round < rounds; round++) cluster.deliverRound();
  }

  private usedAfter({ cluster, used }: Station, move: number): Usage {
    const cost = this.costs[move];
    const after = cost >= 0 && this.limits[cost] < Infinity ? used.plus(cost) : used;
    return cluster.queue.length === 0 ? after : after.plus(midwayCost(cost));
  }

  private allows({ counts }: Usage, cost: number): boolean {
    return cost < 0 || counts[cost] < this.limits[cost];
  }

  /** Tries every line that can follow a state. */
  private expand(station: Station): void {
    const { moves, costs } = this;
    const { cluster, used } = station;
    const { nodes, cuts } = cluster;
    const isSettled = cluster.queue.length === 0;
    // Of two partitions in a row with nothing in flight, the second alone does the same.
    const isJustSplit =
      this.depth > 0 &&
      costs[this.visited.choiceOf(station.state) >> 10] === PARTITIONS &&
      this.path[this.depth - 1].cluster.queue.length === 0;
    for (let move = 0; move < moves.length && this.status === 'running'; move++) {
      const cost = costs[move];
      if (isJustSplit && cost === PARTITIONS) continue;
      if (!this.allows(used, cost) || !(isSettled || this.allows(used, midwayCost(cost)))) continue;
      if (!moves[move].applies(nodes[moves[move].node], cost < 0 ? 0 : used.counts[cost])) continue;
      const next = cluster.copy();
      next.act(moves[move]);
      if (cost === PARTITIONS && next.cuts.every((bits, id) => bits === cuts[id])) continue;
      const after = this.usedAfter(station, move);
      if (isSettled && this.depth + 1 < this.linesMax) this.addRounds(next, after, move);
      next.settle();
      if (next instanceof WorldCluster)
        for (const rule of next.passedRules) this.passedRules.add(rule);
      if (next.hasFailed) this.confirm((move << 10) | SETTLED);
      else if (next.queue.length > 0) this.abandoned += 1;
      else this.add(next, after, (move << 10) | SETTLED);
    }
  }

  /** Adds the states between the rounds of a line, if another line can strike there. */
  private addRounds(cluster: Cluster, used: Usage, move: number): void {
    const mayRace = this.allows(used, RACES);
    if (!mayRace && !(this.allows(used, PARTITIONS) && this.allows(used, INTERRUPTIONS))) return;
    for (let round = 0; round < SETTLED && !cluster.hasFailed; round++) {
      const { length } = cluster.queue;
      if (length === 0 || length > SETTLED) return;
      // Before the first round, a partition could as well have come before the line.
      if (round > 0 || mayRace) this.add(cluster, used, (move << 10) | round);
      cluster.deliverRound();
    }
  }

  private add(cluster: Cluster, used: Usage, choice: number): void {
    this.fingerprint.take(cluster);
    this.visited.add(this.fingerprint, used, this.expanded, choice);
  }

  /** Repeats a failure from the start, in a whole world with every check. */
  private confirm(last: number): void {
    const choices = [last];
    for (let state = this.expanded; state > 0; state = this.visited.parentOf(state)) {
      choices.unshift(this.visited.choiceOf(state));
    }
    const replay = this.start.copy();
    const failsAt = choices.findIndex((choice) => {
      this.play(replay, choice);
      return replay.hasFailed;
    });
    if (failsAt < 0) [this.abandoned, this.unrepeated] = [this.abandoned + 1, this.unrepeated + 1];
    else
      [this.status, this.depth, this.finding] = [
        'found',
        failsAt + 1,
        [...this.start.lines, ...replay.lines],
      ];
  }
}

function counted(count: number, what: string): string {
  return `${grouped(count)} ${what}${count === 1 ? '' : 's'}`;
}

/** The limit that a line also counts towards if it comes while messages are in flight. */
function midwayCost(cost: number): number {
  return cost === PARTITIONS ? INTERRUPTIONS : RACES;
}
