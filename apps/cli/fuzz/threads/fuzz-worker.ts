// A thread of a fuzz session: does its tasks on an engine that it loads once.

import type { KnownPattern } from '../../../../sim/index.ts';
import { loadModules, type Modules } from '../../../system/engine-loader.ts';
import { type Heartbeat, serve } from '../../../system/workers/index.ts';
import { type TaskRequest, doTask, type Prepare } from './workers.ts';

let modules: Promise<Modules> | undefined;
/** Those of the current task, because a worker on a queue serves several fuzz sessions. */
const patterns: KnownPattern[] = [];
let isStopped = (): boolean => false;

export default serve(async (asked: TaskRequest | Prepare | 'leave', heartbeat: Heartbeat) => {
  if (asked === 'leave') return (await modules)?.raft?.end();
  isStopped = () => heartbeat.isStopped;
  patterns.splice(0, Infinity, ...(asked.tested.patterns ?? []));
  const tested = { ...asked.tested, patterns: asked.tested.patterns && patterns };
  modules ??= loadModules(tested, undefined, () => isStopped());
  const loaded = await modules;
  return 'task' in asked ? doTask(loaded, asked, heartbeat) : null;
});
