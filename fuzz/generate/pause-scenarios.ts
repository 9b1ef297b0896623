// Short random scenarios in which goroutines of one node wait while the state that they have read changes: its term, role,
// log and snapshot. In a usual random run, a pause seldom meets both a goroutine and such a change.

import { quoted, seedText } from '../../dsl/index.ts';
import { type Implementation, isOutsideFaultModel, NEWEST_EDITION } from '../../sim/index.ts';
import { type Dice, streamsOf } from './dice.ts';
import { PAUSE_TICKS } from './goroutine-pauses.ts';

/** The pause points are spread over this many scenarios, or more if there are too many of them. */
const SCENARIOS_PER_ROUND = 4;
/** The most pause points in one scenario. With more, one pause keeps goroutines from reaching the next. */
const PAUSE_POINTS_MAX = 12;

/**
 * Generates scenario number `index` for a seed. The implementation must declare pause points (`about.places`).
 */
export function pauseScenario(seed: string, index: number, about: Implementation): string {
  const own = `${seed}.${index}`;
  const dice = streamsOf(own, 'pause scenario');
  const plot = new PauseScenarioBuilder(dice('plot'), about);
  const episodes = plot.episodes();
  const pauses = pausePointsFor(seed, index, about).map((place) => ({
    line: drawPauseLine(place, plot.victim, dice(place)),
    before: drawPausePosition(episodes, dice(`start of ${place}`)),
  }));
  const lines = episodes
    .flat()
    .flatMap((line, at) => [
      ...pauses.filter(({ before }) => before === at).map((pause) => pause.line),
      line,
    ]);
  const header = [`edition ${NEWEST_EDITION}`, 'plan', `seed ${seedText(own)}`];
  return [...header, `cluster of ${plot.size}`, ...lines, ...plot.ending(), ''].join('\n');
}

/** The pause points of scenario `index`. Each round of scenarios covers all points, in a new random order. */
function pausePointsFor(seed: string, index: number, { places = [] }: Implementation): string[] {
  const count = Math.min(Math.ceil(places.length / SCENARIOS_PER_ROUND), PAUSE_POINTS_MAX);
  const perRound = Math.ceil(places.length / count);
  const dice = streamsOf(seed, 'pause scenario')('places').at(Math.floor(index / perRound));
  const first = (index % perRound) * count;
  return dice
    .shuffled(places)
    .slice(first, first + count)
    .map(({ name }) => name);
}

/**
 * Draws a pause line. It mostly pauses one goroutine, because pausing all often freezes the node's state.
 * Without `for`, the pause lasts to the end.
 */
function drawPauseLine(place: string, node: number, dice: Dice): string {
  const which = dice.chance(75) ? 'next goroutine' : 'goroutines';
  const duration = dice.chance(60) ? '' : ` for ${dice.pick(PAUSE_TICKS)}`;
  return `pause ${which} at ${quoted(place)} on ${node}${duration}`;
}

/**
 * The position at which to insert a pause. Mostly the start of an episode, whose activity then runs into the
 * pause.
 */
function drawPausePosition(episodes: readonly EpisodeLines[], dice: Dice): number {
  if (dice.chance(25)) return dice.between(0, episodes.flat().length - 1);
  return episodes.slice(0, dice.between(0, episodes.length - 1)).flat().length;
}

type EpisodeLines = readonly string[];

/**
 * Writes a scenario's elections, writes and faults without running them. It assumes that each election ends as
 * planned. If one does not, the run skips the lines that no longer apply.
 */
class PauseScenarioBuilder {
  readonly size: number;
  /** The node whose goroutines are paused. */
  readonly victim: number;
  private readonly dice: Dice;
  private readonly hasClients: boolean;
  private readonly hasCrashes: boolean;
  private readonly hasSnapshots: boolean;
  private leader = 0;
  private commandCount = 0;

  constructor(dice: Dice, about: Implementation) {
    this.dice = dice;
    this.size = dice.chance(85) ? 3 : 5;
    this.victim = dice.chance(60) ? 0 : 1;
    this.hasClients = !isOutsideFaultModel(about, 'clients');
    this.hasCrashes = !isOutsideFaultModel(about, 'crashes');
    this.hasSnapshots = about.can.has('snapshots');
  }

  episodes(): EpisodeLines[] {
    const { dice, victim } = this;
    const kinds = [
      [() => [...this.replication(), ...this.replication()], this.hasClients ? 2 : 0],
      [() => this.handover(), 3],
      [() => this.isolation(victim), 6],
      [() => this.isolation(this.otherThan(victim)), 2],
      [() => this.rivalCandidates(), 1],
      [() => this.restart(), this.hasCrashes ? 1 : 0],
    ] as const;
    const first = dice.chance(20) ? this.rivalCandidates() : [this.elect(0), ...this.shortWait()];
    return [first, ...Array.from({ length: dice.between(2, 3) }, () => dice.weighted(kinds)())];
  }

  /**
   * Sometimes ends with a crash, because stale state that a resumed goroutine has persisted shows only after a
   * restart.
   */
  ending(): string[] {
    if (!this.hasCrashes || this.dice.chance(60)) return [];
    return ['calm', ...this.shortWait(), `crash ${this.victim}`];
  }

  /**
   * Sends commands, and stops at a random phase: while they replicate, after they commit, or after a
   * compaction.
   */
  private replication(): EpisodeLines {
    const commands = this.commands();
    if (this.dice.chance(35)) return [...commands, ...this.shortWait()];
    const compacts = this.hasSnapshots && this.dice.chance(50);
    return [...commands, 'tick 7', ...(compacts ? [`compact ${this.victim}`] : [])];
  }

  private handover(): EpisodeLines {
    const { dice, leader, victim } = this;
    const next = leader !== victim && dice.chance(60) ? victim : this.otherThan(leader);
    return [...this.replication(), this.elect(next), ...this.replication()];
  }

  /** A node misses entries, and perhaps a term and a snapshot. As a leader, it gets entries that are then replaced. */
  private isolation(id: number): EpisodeLines {
    const { dice } = this;
    const leads = id === this.leader;
    return [
      ...(dice.chance(80) ? this.replication() : []),
      `isolate ${id}`,
      ...(leads && dice.chance(60) ? this.commands() : []),
      ...(leads || dice.chance(20) ? [this.elect(this.otherThan(id, this.leader))] : []),
      ...this.commands(),
      'tick 4',
      ...(this.hasSnapshots && dice.chance(55) ? [`compact ${this.leader}`] : []),
      'heal',
      `tick ${dice.between(3, 6)}`,
    ];
  }

  /** Cuts links so that candidates who cannot reach each other compete for the same voter. */
  private rivalCandidates(): EpisodeLines {
    const { dice, victim } = this;
    const voter = dice.chance(70) ? victim : this.otherThan(victim);
    const lonely = this.otherThan(voter);
    const cuts = this.nodesBut(voter, lonely).map((id) => `cut ${lonely} <-> ${id}`);
    return [...cuts, `tick ${dice.between(15, 30)}`, 'heal', this.elect(this.leader)];
  }

  private restart(): EpisodeLines {
    const { victim, leader } = this;
    return [`crash ${victim}`, `restart ${victim}`, this.elect(leader), ...this.replication()];
  }

  /** Elects a node. The wait is bounded, because a paused goroutine can keep the node from winning. */
  private elect(id: number): string {
    this.leader = id;
    return `elect ${id} within 40`;
  }

  /** Sends one or two commands, each from a new client, so that none queues behind an earlier request. */
  private commands(): string[] {
    if (!this.hasClients) return [];
    return Array.from({ length: this.dice.between(1, 2) }, () => {
      const client = (this.commandCount += 1);
      return `client ${client} sends v${client} to ${this.leader}`;
    });
  }

  /** A wait that is too short for a follower to learn of a commit. */
  private shortWait(): string[] {
    const ticks = this.dice.between(0, 4);
    return ticks === 0 ? [] : [`tick ${ticks}`];
  }

  private otherThan(...ids: readonly number[]): number {
    return this.dice.pick(this.nodesBut(...ids));
  }

  private nodesBut(...ids: readonly number[]): number[] {
    return Array.from({ length: this.size }, (_, id) => id).filter((id) => !ids.includes(id));
  }
}
