// Prepares the process before the threads of the tests start.

import { setFlagsFromString } from 'node:v8';
import type { TestProject } from 'vitest/node';
import { SHORT_LIVED_THREAD_V8_FLAGS, BASE_V8_FLAGS } from '../../apps/system/workers/v8-flags.ts';
import { TEST_V8_FLAGS } from '../../tools/build/v8-flags.ts';
import { removeFolders } from './remove-later.ts';
import { watchThreads } from './watchdog.ts';

/** The timeout of vitest goes first, because the other tests continue after it. */
const GRACE_MS = 10_000;

/** A thread keeps all test files, so each full collection takes a second. These flags make them rare. */
const HEAP_FLAGS = ['--heap-growing-percent=100', '--no-memory-reducer'];

export default function setup({ config }: TestProject): () => void {
  // The first worker pool would set the product's flags for the whole process anyway.
  for (const flag of [
    ...BASE_V8_FLAGS,
    ...SHORT_LIVED_THREAD_V8_FLAGS,
    ...TEST_V8_FLAGS,
    ...HEAP_FLAGS,
  ])
    setFlagsFromString(flag);
  // Reading certificates triples the cost of starting Node, and no test uses the network.
  delete process.env.NODE_EXTRA_CA_CERTS;
  const endRemovals = removeFolders();
  const endWatch = config.testTimeout === 0 ? undefined : failOnHang(config.testTimeout);
  return () => {
    endWatch?.();
    endRemovals();
  };
}

function failOnHang(timeoutMs: number): () => void {
  return watchThreads(timeoutMs + GRACE_MS, (name) => {
    const hint = 'look for an endless loop; to debug it without a limit, add --testTimeout 0';
    process.stderr.write(
      `\nFAIL ${name}\nstill running after ${timeoutMs / 1000} s\nhint: ${hint}\n`,
    );
    process.exit(1);
  });
}
