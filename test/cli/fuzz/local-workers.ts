// A session without threads: tasks run here one turn later, and sometimes out of order. This way,
// a bug is compiled only once. Everything else is as in a real session.

import { onTestFinished, vi } from 'vitest';
import { fuzzCommand } from '../../../apps/cli/fuzz/action.ts';
import {
  type TaskResultOf,
  type TaskRequest,
  doTask,
  type TaskArgumentsOf,
  type SessionSetup,
  type TaskName,
  THREADED_SETUP,
  type Workers,
} from '../../../apps/cli/shared/session/workers.ts';
import { loadEngine, type Engine } from '../../../apps/engine/load.ts';
import { type TaskOutcome, ThreadHeartbeat } from '../../../apps/system/workers/index.ts';
import type { TestTargetOptions } from '../../../apps/command-line/index.ts';
import type { CapturedHost } from '../surroundings.ts';

/** Engines by their bug and whether they search for causes, shared by all test files of a thread. */
const loaded = new Map<string, Promise<Engine>>();

/**
 * Handles a task before the workers do. Returns the answer, or undefined to leave the task to them.
 */
export type Before = <Name extends TaskName>(
  task: Name,
  order: TaskArgumentsOf<Name>,
) => TaskOutcome<TaskResultOf<Name>> | undefined | void;

/** Workers in this thread. With `isFresh`, each group has its own engine, like real threads. */
export function localSetup(before: Before = () => undefined, isFresh = false): SessionSetup {
  const load = (tested: TestTargetOptions): Promise<Engine> => {
    const key = JSON.stringify([tested.bug, (tested as { cause?: boolean }).cause]);
    const known = loaded.get(key) ?? loadEngine(tested);
    loaded.set(key, known);
    return known;
  };
  return {
    loadEngine: load,
    openWorkers: (_jobs, tested, signal) => {
      const engine = isFresh ? loadEngine(tested) : load(tested);
      const workers = new LocalWorkers(engine, before);
      signal.addEventListener('abort', () => workers.stop());
      return workers;
    },
  };
}

/** For the rest of this test, command lines use such workers. A new thread would compile the simulator again. */
export function withoutThreads(): void {
  const spy = vi
    .spyOn(THREADED_SETUP, 'openWorkers')
    .mockImplementation((_jobs, tested, signal) => {
      const engine = loadEngine(tested);
      const workers = new LocalWorkers(engine, () => undefined);
      signal.addEventListener('abort', () => workers.stop());
      return Object.assign(workers, {
        [Symbol.asyncDispose]: async () => void (await engine).raft?.end(),
      });
    });
  onTestFinished(() => spy.mockRestore());
}

class LocalWorkers implements Workers {
  private readonly engine: Promise<Engine>;
  private readonly before: Before;
  private readonly pulse = new ThreadHeartbeat();
  private turn = 0;

  constructor(engine: Promise<Engine>, before: Before) {
    this.engine = engine;
    this.before = before;
  }

  async ask<Name extends TaskName>(
    task: Name,
    order: TaskArgumentsOf<Name>,
  ): Promise<TaskOutcome<TaskResultOf<Name>>> {
    const engine = await this.engine;
    this.turn += 1;
    // Every other task waits for three turns, so that later ones finish first.
    for (let turns = this.turn % 2 === 0 ? 1 : 4; turns > 0; turns -= 1) {
      await new Promise((resolve) => setImmediate(resolve));
    }
    const taken = this.before(task, order);
    if (taken !== undefined) return taken;
    const asked: TaskRequest = { task, order, tested: {} };
    const answer = (await doTask(engine, asked, this.pulse)) as TaskResultOf<Name>;
    return { kind: 'answer', answer: structuredClone(answer) };
  }

  stop(): void {
    this.pulse.stop();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return Promise.resolve();
  }
}

/** How a session ended. */
export interface Done {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

/** Runs a session with some options; all others are those of the command line. */
export async function fuzzSession(
  host: CapturedHost,
  options: Partial<Parameters<typeof fuzzCommand>[0]>,
  setup: SessionSetup = localSetup(),
): Promise<Done> {
  const typed = { profile: 'everything', seed: '1', out: 'found', jobs: 2, ...options };
  const status = await fuzzCommand(typed, host, setup);
  return { status, out: host.out.text(), err: host.err.text() };
}

/** The objects that a session printed with `--json`. */
export function objectsIn({ out }: Done): Record<string, unknown>[] {
  const lines = out.split('\n').filter((line) => line !== '');
  return lines.map((line) => JSON.parse(line) as Record<string, unknown>);
}
