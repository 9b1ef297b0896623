// What every contender does and reports, so that the numbers are comparable.

/** Nodes of every contender's cluster. */
export const NODES = 5;
/** The shortest election timeout in ticks; heartbeats are sent every tick. */
export const ELECTION_TICKS = 10;
/** Ticks that are timed together. Most blocks are too short for anything to disturb them. */
export const BLOCK_TICKS = 100;

/** The result of one process: one contender in one round. */
export interface Measurement {
  /** The measured ticks, after the warm-up. */
  readonly ticks: number;
  /** Proposals committed in these ticks, each counted at the first node that commits it. */
  readonly committed: number;
  /** Messages delivered in these ticks. */
  readonly messages: number;
  /** Elapsed time. */
  readonly seconds: number;
  /** The elapsed seconds of each block of `BLOCK_TICKS` ticks. */
  readonly blocks: readonly number[];
  /** The memory that one more committed entry keeps in use, for the whole cluster. */
  readonly bytesPerEntry?: number;
}

/** A cluster. Each tick advances every node, proposes a command to the leader and delivers. */
export interface Contender {
  tick(): void;
  /** Commands committed so far, without the first entry of each term. */
  committed(): number;
  messages(): number;
}

/** Measures `ticks` ticks after `warmUpTicks`, which elect a leader and warm up the code. */
export function measure(contender: Contender, ticks: number, warmUpTicks: number): Measurement {
  const bytesBefore = liveBytes();
  timeBlocks(contender, warmUpTicks);
  const committedBefore = contender.committed();
  const messagesBefore = contender.messages();
  const blocks = timeBlocks(contender, ticks);
  return {
    ticks: blocks.length * BLOCK_TICKS,
    committed: contender.committed() - committedBefore,
    messages: contender.messages() - messagesBefore,
    seconds: sumOf(blocks),
    blocks,
    bytesPerEntry: (liveBytes() - bytesBefore) / contender.committed(),
  };
}

function timeBlocks(contender: Contender, ticks: number): number[] {
  return Array.from({ length: Math.ceil(ticks / BLOCK_TICKS) }, () => {
    const start = performance.now();
    for (let tick = 0; tick < BLOCK_TICKS; tick++) contender.tick();
    return (performance.now() - start) / 1000;
  });
}

/**
 * The mean of the fastest fifth of several times for the same work. It leaves out other load on the
 * machine, but also most garbage collection.
 */
export function undisturbed(times: readonly number[]): number {
  const fastest = times.toSorted((a, b) => a - b).slice(0, Math.ceil(times.length / 5));
  return sumOf(fastest) / fastest.length;
}

export function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

/** The memory in use after a garbage collection, which needs `node --expose-gc`. */
export function liveBytes(): number {
  // The second one waits until the first has released its buffers.
  globalThis.gc?.();
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** The processor time of this process so far, including all threads. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** The arguments of a contender's process: ticks, warm-up ticks and its variant. */
export function readArguments(): { ticks: number; warmUpTicks: number; variants: string[] } {
  const [ticks, warmUpTicks, ...variants] = process.argv.slice(2);
  return { ticks: Number(ticks), warmUpTicks: Number(warmUpTicks), variants };
}
