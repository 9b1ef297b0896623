// Counts what happens during a test's `run random` lines, for the report.

import { type Configuration, isJoint, sameConfiguration } from '../../core/index.ts';
import { isProbe, isReported, type World } from '../../sim/index.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { RandomActivity } from '../results/result.ts';
import { isFault } from '../kinds/is-fault.ts';

type Counts = Readonly<Record<Exclude<keyof RandomActivity, 'faults'>, number>>;

/** How far the world had come when it was last counted. */
interface Reading {
  readonly tick: number;
  readonly generation: number;
  readonly elections: number;
  /** How many configurations were committed, and the last of them that is not joint. */
  readonly configurations: number;
  readonly settled: Configuration | undefined;
}

const NOTHING: Counts = {
  ticks: 0,
  elections: 0,
  membershipChanges: 0,
  acknowledgedWrites: 0,
};

/**
 * The totals of a run's random parts. It reads the world before each generated statement, because
 * a `recover` makes the checks forget earlier elections and configurations.
 */
export class RandomTally {
  /** Null until the first `run random`. */
  private counts: Counts | null = null;
  private faults = 0;
  /** Null outside of a `run random`. */
  private last: Reading | null = null;
  /** The acknowledged writes from before the current `run random`. */
  private earlierWrites = 0;

  copy(): RandomTally {
    return Object.assign(new RandomTally(), this);
  }

  /** Call it when a `run random` begins. */
  begin(world: World): void {
    this.counts ??= NOTHING;
    this.last = readingOf(world);
    this.earlierWrites = acknowledgedWritesOf(world);
  }

  /** Call it with each answer of the generator. */
  generated(statement: Statement | null | 'busy', world: World): void {
    if (this.counts === null || this.last === null) return;
    if (statement !== null && hasOnlyTimePassed(this.last, world)) return;
    this.counts = withProgress(this.counts, this.last, world);
    this.last = readingOf(world);
    if (statement !== null) return;
    this.counts = this.withWrites(this.counts, world);
    this.last = null;
  }

  /** Call it after each statement that could be carried out. */
  performed(action: Action, place: StatementContext): void {
    if (this.last !== null && place.isGenerated === true && isFault(action)) this.faults += 1;
  }

  /** The totals so far. Undefined if no `run random` has begun. */
  activity(world: World): RandomActivity | undefined {
    const { counts, last, faults } = this;
    if (counts === null) return undefined;
    const { ticks, elections, membershipChanges, acknowledgedWrites } =
      last === null ? counts : this.withWrites(withProgress(counts, last, world), world);
    const { about } = world.raft;
    return {
      ticks,
      faults,
      ...(isReported(about, 'status') && { elections }),
      ...(isReported(about, 'writes') && { membershipChanges }),
      acknowledgedWrites,
    };
  }

  private withWrites(counts: Counts, world: World): Counts {
    const writes = acknowledgedWritesOf(world) - this.earlierWrites;
    return { ...counts, acknowledgedWrites: counts.acknowledgedWrites + writes };
  }
}

function readingOf({ now, generation, checker: { elections, configurations } }: World): Reading {
  const settled = configurations.findLast(({ configuration }) => !isJoint(configuration));
  return {
    tick: now,
    generation,
    elections,
    configurations: configurations.length,
    settled: settled?.configuration,
  };
}

function hasOnlyTimePassed(last: Reading, { generation, checker }: World): boolean {
  return (
    generation === last.generation &&
    checker.elections === last.elections &&
    checker.configurations.length === last.configurations
  );
}

/** Adds the ticks, elections and membership changes since the reading `last`. */
function withProgress(counts: Counts, last: Reading, world: World): Counts {
  const { elections } = world.checker;
  const isRecovered = world.generation !== last.generation;
  return {
    ...counts,
    ticks: counts.ticks + world.now - last.tick,
    elections: counts.elections + elections - (isRecovered ? 0 : last.elections),
    membershipChanges: counts.membershipChanges + (isRecovered ? 0 : changesSince(last, world)),
  };
}

/** A change through a joint configuration counts once, and an entry that changes nothing never. */
function changesSince(last: Reading, { checker: { configurations } }: World): number {
  let { settled } = last;
  let changes = 0;
  for (const { configuration } of configurations.slice(last.configurations)) {
    if (isJoint(configuration)) continue;
    if (settled === undefined || !sameConfiguration(settled, configuration)) changes += 1;
    settled = configuration;
  }
  return changes;
}

/** A write that a client repeats counts once. */
function acknowledgedWritesOf({ clients }: World): number {
  let writes = 0;
  for (const { number, ended } of clients.values()) {
    if (isProbe(number)) continue;
    const done = ended.filter(
      ({ operation, outcome }) => operation.ask.kind === 'command' && outcome.status === 'ok',
    );
    writes += new Set(done.map(({ request }) => request.sequence)).size;
  }
  return writes;
}
