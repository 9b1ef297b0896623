// Runs a row under a kit, in the simulator, with one seed.

import { eventLines, faults, type RaftFactory, World } from '../../sim/index.ts';
import { type Fault, resultIn, type Row, stepsOf } from './row.ts';

/** 30 seconds. */
const STEP_TICKS_MAX = 1000;
/** The seeds go through all of them. */
export const CRASH_POINTS = 8;

export interface Run {
  /** Of each step. The last one is the outcome. */
  readonly results: readonly string[];
  /** Why the run broke off, such as the kit's refusal. */
  readonly error?: string;
  readonly hash: string;
}

export function simulate(adapter: RaftFactory, row: Row, seed: number, isShown = false): Run {
  const setup = { nodes: 2, seed: String(seed), trace: true };
  const world = new World({ ...setup, raft: adapter.begin() });
  const results: string[] = [];
  try {
    if (world.startFailure !== null) throw world.startFailure;
    for (const id of [0, 1]) awaitResult(world, id, 0);
    for (const step of stepsOf(row)) {
      const argument = results.at(-1) ?? '-';
      if (typeof step === 'string') {
        results.push(awaitResult(world, 0, begin(world, `${step} ${argument}`)));
      } else if ('fault' in step) {
        FAULTS[step.fault](world);
      } else {
        runUpTo(world, `${step.rebootDuring} ${argument}`, seed % CRASH_POINTS);
        FAULTS.reboot(world);
      }
    }
    return { results, hash: world.hash.toString() };
  } catch (error) {
    return { results, error: error instanceof Error ? error.message : String(error), hash: '' };
  } finally {
    if (isShown) console.log(eventLines(world.trace?.events ?? []).join('\n'));
  }
}

const FAULTS: Record<Fault, (world: World) => unknown> = {
  'crash peer': (world) => faults.crash(world, 1),
  'restart peer': (world) => restart(world, 1),
  'pause peer': (world) => faults.pause(world, 1),
  'resume peer': (world) => faults.resume(world, 1),
  'cut off peer': (world) => faults.isolate(world, 1),
  duplicate: (world) =>
    faults.addDetour(world, {
      action: 'duplicate',
      filter: { from: [0] },
      remaining: 4,
      ticks: 33,
    }),
  reboot(world) {
    faults.crash(world, 0);
    restart(world, 0);
  },
};

/** Point 0 is before the command, 1 and 2 are at its first write, and the others are ticks of a slow disk. */
function runUpTo(world: World, command: string, point: number): void {
  if (point === 0) return;
  if (point <= 2) faults.crashBeforeSync(world, 0);
  else faults.slowDisk(world, 0, { min: 1, max: 1 });
  begin(world, command);
  const ticks = point <= 2 ? point : point - 2;
  for (let tick = 0; tick < ticks; tick++) world.tick();
}

const eventCount = (world: World) => world.trace?.events.length ?? 0;

function restart(world: World, id: number): void {
  world.tick();
  const since = eventCount(world);
  faults.restart(world, id);
  awaitResult(world, id, since);
}

/** Gives node 0 a command, and returns the number of the next event. */
function begin(world: World, data: string): number {
  const since = eventCount(world);
  const host = world.node(0);
  const { core } = host;
  if (core === null) throw new Error('n0 has stopped');
  world.call(host, core, (out) => world.raft.library?.order(core, { call: 'propose', data }, out));
  return since;
}

/** A kit may print ahead of a blocking write, so this also waits for the disk. */
function awaitResult(world: World, id: number, since: number): string {
  let result: string | undefined;
  for (let tick = 0; tick < STEP_TICKS_MAX; tick++) {
    if (world.violation !== undefined) throw new Error(world.violation.message);
    for (const { node, said, text } of world.trace?.events.slice(since) ?? []) {
      if (node === id && said === 'log') result ??= resultIn(text);
    }
    since = eventCount(world);
    if (result !== undefined && world.node(id).disk.pending.length === 0) return result;
    world.tick();
  }
  throw new Error(`n${id} has no result after ${STEP_TICKS_MAX} ticks`);
}
