// The entry point of a session's thread. It loads the engine once, and then runs tasks.

import type { KnownPattern } from '../../../../sim/index.ts';
import { loadEngine, type Engine } from '../../../engine/load.ts';
import { type ThreadHeartbeat, createThreadTaskHandler } from '../../../system/workers/index.ts';
import { type TaskRequest, doTask, type WarmUpRequest } from './workers.ts';

let engine: Promise<Engine> | undefined;
/**
 * The known bugs that the current task accepts. They can differ from task to task, because a queue
 * worker serves many sessions.
 */
const patterns: KnownPattern[] = [];
let isStopped = (): boolean => false;

export default createThreadTaskHandler(
  async (asked: TaskRequest | WarmUpRequest | 'leave', heartbeat: ThreadHeartbeat) => {
    if (asked === 'leave') return (await engine)?.raft?.end();
    isStopped = () => heartbeat.isStopped;
    patterns.splice(0, Infinity, ...(asked.tested.patterns ?? []));
    const tested = { ...asked.tested, patterns: asked.tested.patterns && patterns };
    const work = async (): Promise<unknown> => {
      engine ??= loadEngine(tested, undefined, () => isStopped());
      const loaded = await engine;
      return 'task' in asked ? doTask(loaded, asked, heartbeat) : null;
    };
    if (tested.project?.service === undefined) return work();
    const { doServiceTask } = await import('../../../engine/service-guard.ts');
    return doServiceTask(work, heartbeat, !('task' in asked) || asked.task !== 'attempt');
  },
);
