// A child process of a `ProcessPool`. It forwards tasks to its one thread, and exits with its
// parent.

import { WorkerPool } from './pool.ts';
import type { PoolProcessMessage } from './processes.ts';

const [worker, patienceMs, graceMs] = process.argv.slice(2);
const singleThreadPool = new WorkerPool({
  worker: new URL(worker),
  jobs: 1,
  patienceMs: Number(patienceMs),
  graceMs: Number(graceMs),
});

// Ignore signals: a terminal sends them to all processes at once, but the parent process decides
// when this child stops.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
process.on('disconnect', () => void singleThreadPool.close().finally(() => process.exit()));
process.on('message', (request: PoolProcessMessage<unknown>) => {
  if (request === 'stop') return singleThreadPool.stop();
  void singleThreadPool
    .run(request.order)
    .then((answered) => process.send?.(answered, () => undefined));
});
if (!process.connected) process.exit();
