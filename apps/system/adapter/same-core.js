// Pins a simulator thread and its adapter to one core. They alternate thousands of times a second,
// and Linux would wake each on a different idle core, which takes longer than most calls. They are
// unpinned if other work competes for that core, or if they stop exchanging calls. On a machine
// without an idle core, nothing is pinned. Needs /proc and `taskset`.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';

/**
 * The simulator's and the adapter's threads are pinned to one core only if each was scheduled this
 * often since the last check, which shows that they exchange calls.
 */
const TIMESLICES_TO_PIN_MIN = 100;
/**
 * The simulator's and the adapter's threads stay pinned to one core only while together they run
 * for this share of the time.
 */
const BUSY_SHARE_MIN = 0.75;
/**
 * The share of one core that must be idle before the simulator and its adapter are pinned to one
 * core.
 */
const IDLE_CORE_SHARE_MIN = 0.25;
/**
 * The limit of the backoff after the simulator and its adapter were unpinned from their core: the
 * most periodic checks to skip before pinning them again.
 */
const SKIPPED_PINNING_CHECKS_MAX = 16;

/** @typedef {{ readonly id: string, readonly ms: number, readonly turns: number }} Usage */

/**
 * @typedef {object} Scheduler The operating system's means to measure and pin threads.
 * @property {() => { at: number, idle: number, core: string, simulator: Usage, adapter: readonly Usage[] }} observe
 *   The time and the idle time of all cores in milliseconds, the simulator's core, and what its
 *   thread and those of the adapter have used so far.
 * @property {(core: string, partner: string) => void} bind
 * @property {() => void} free
 */

export class CorePinner {
  /**
   * The id of the adapter's pinned thread, or empty. Other threads, such as a JVM's compilers, are
   * not pinned.
   */
  #partner = '';
  #pause = 0;
  #nextPause = 0;
  /** @type {ReturnType<Scheduler['observe']> | undefined} */
  #last;
  #scheduler;

  /** @param {Scheduler} scheduler */
  constructor(scheduler) {
    this.#scheduler = scheduler;
  }

  /**
   * Pins the simulator and the adapter to one core, or unpins them, by their recent CPU use. Call
   * it a few times a second. After an error, nothing is pinned again.
   */
  look() {
    try {
      if (--this.#pause < 0) this.#decide();
    } catch {
      this.#pause = Infinity;
      this.release();
    }
  }

  release() {
    if (this.#partner === '') return;
    this.#partner = '';
    try {
      this.#scheduler.free();
    } catch {
      // A thread that has ended needs no unpinning.
    }
  }

  #decide() {
    const [last, now] = [this.#last, this.#scheduler.observe()];
    this.#last = now;
    if (last === undefined) return;
    const time = now.at - last.at;
    const own = threadUsageSince([last.simulator], now.simulator);
    const [partner] = now.adapter
      .map((thread) => threadUsageSince(last.adapter, thread))
      .sort((a, b) => b.turns - a.turns);
    if (this.#partner === '') {
      if (Math.min(own.turns, partner.turns) < TIMESLICES_TO_PIN_MIN) return;
      if (now.idle - last.idle < IDLE_CORE_SHARE_MIN * time) return;
      this.#partner = partner.id;
      this.#scheduler.bind(now.core, partner.id);
    } else if (partner.id === this.#partner && own.ms + partner.ms >= BUSY_SHARE_MIN * time) {
      this.#nextPause = 0;
    } else {
      this.release();
      this.#pause = this.#nextPause;
      this.#nextPause = Math.min(2 * this.#nextPause + 1, SKIPPED_PINNING_CHECKS_MAX);
    }
  }
}

/**
 * @param {readonly Usage[]} earlier
 * @param {Usage} usage
 * @returns {Usage}
 */
function threadUsageSince(earlier, { id, ms, turns }) {
  const before = earlier.find((each) => each.id === id);
  return { id, ms: ms - (before?.ms ?? 0), turns: turns - (before?.turns ?? 0) };
}

/**
 * Linux, for a thread of the simulator's process, and an adapter.
 * @param {number} simulator
 * @param {string} thread
 * @param {import('node:child_process').ChildProcess} adapter
 * @returns {Scheduler}
 */
export function linuxScheduler(simulator, thread, adapter) {
  const [own, theirs] = [`/proc/${simulator}/task`, `/proc/${adapter.pid}/task`];
  const read = (/** @type {string} */ path) => readFileSync(path, 'latin1');
  const taskset = (/** @type {string[]} */ ...words) =>
    void execFileSync('taskset', words, { stdio: 'ignore' });
  const usage = (/** @type {string} */ folder, /** @type {string} */ id) => {
    const [nanoseconds, , turns] = read(`${folder}/${id}/schedstat`).split(' ').map(Number);
    return { id, ms: nanoseconds / 1e6, turns };
  };
  // The core on which the simulator's thread last ran. It throws once that thread has ended, which
  // keeps `taskset` away from another thread that has reused the id.
  const core = () =>
    read(`${own}/${thread}/stat`)
      .replace(/^.*\) /s, '')
      .split(' ')[36];
  return {
    observe: () => ({
      at: performance.now(),
      idle: 10 * Number(read('/proc/stat').split(/ +/, 5)[4]),
      core: core(),
      simulator: usage(own, thread),
      adapter: readdirSync(theirs).map((id) => usage(theirs, id)),
    }),
    bind: (chosen, partner) => [thread, partner].forEach((id) => taskset('-pc', chosen, id)),
    free() {
      // This process (guard.js) is never pinned, so its cores are those that the simulator had at
      // first.
      const cores = /Cpus_allowed_list:\s*(.*)/.exec(read('/proc/self/status'))?.[1] ?? '';
      core();
      taskset('-pc', cores, thread);
      // Threads that the adapter's pinned thread has started inherited its pinning.
      if ((adapter.exitCode ?? adapter.signalCode) === null)
        taskset('-apc', cores, `${adapter.pid}`);
    },
  };
}
