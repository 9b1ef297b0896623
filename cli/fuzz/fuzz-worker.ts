// A thread of a campaign: does its tasks on an engine that it loads once.

import { loadModules, type Modules } from '../../system/engine-loader.ts';
import { type Pulse, serve } from '../../system/workers/index.ts';
import { type Asked, doTask } from './workers.ts';

let modules: Promise<Modules> | undefined;
let isStopped = (): boolean => false;

export default serve(async (asked: Asked, pulse: Pulse) => {
  isStopped = () => pulse.isStopped;
  modules ??= loadModules(asked.tested, undefined, () => isStopped());
  return doTask(await modules, asked, pulse);
});
