// An adapter that answers with promises cannot run inside the simulator, which never waits.

import { expect, test } from 'vitest';
import { createCluster } from '../../api/index.ts';

test('`createCluster` says that it needs a process', () => {
  const adapter = () => () => Promise.resolve({ protocol: 5, name: 'mine', version: '1' });
  expect(() => createCluster({ adapter })).toThrow(
    /`hello` with a promise.*needs a process.*`startAdapter`/,
  );
});
