// The options that `fuzz --queue` and `worker` share.

import { UsageError } from '../../../system/common/exit.ts';
import { RedisAddress } from '../../../system/queue/address.ts';
import { commandName } from '../../../command-line/index.ts';
import type { RawFuzzOptions } from './options.ts';

export interface RawQueueOptions {
  /** True for `--queue` without a URL. */
  readonly queue?: string | true | undefined;
  /** The value of `--queue-timeout`, in seconds. */
  readonly queueTimeout?: number | undefined;
}

export function queueTimeoutMsOf({
  queueTimeout = 60,
}: Pick<RawQueueOptions, 'queueTimeout'>): number {
  return queueTimeout * 1_000;
}

/** The address given with `--queue`, if any. Throws a `UsageError` for conflicting options. */
export function parseQueueAddress({
  queue,
  queueTimeout,
  jobs,
}: RawFuzzOptions): RedisAddress | undefined {
  if (queue === undefined) {
    if (queueTimeout === undefined) return undefined;
    throw new UsageError(
      '--queue-timeout is for a fuzz session on a queue',
      'add --queue redis://HOST',
    );
  }
  if (jobs === undefined) return new RedisAddress(queue);
  throw new UsageError(
    'with --queue, the workers make the runs, so --jobs has no effect here',
    `leave it out, and type ${commandName()} worker --jobs ${jobs} on each machine`,
  );
}
