// Random runs reach every situation that the implementation supports. Adapters in adapters/bin are
// tested once `npm run adapters` has built them.

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startAdapter } from '../../integrations/node/index.ts';
import { unreachedBy } from './situations.ts';

test.for([
  'node adapters/javascript/main.mjs',
  'python3 adapters/python/plain_adapter.py',
  'adapters/bin/etcd-3.7.0',
  'adapters/bin/raft-rs-0.7.0',
])(
  'random runs reach every coverage point that %s supports',
  (command, { skip, onTestFinished }) => {
    skip(command.startsWith('adapters/bin/') && !existsSync(command));
    const adapter = startAdapter(command);
    onTestFinished(() => void adapter.end());
    expect(unreachedBy(adapter)).toEqual([]);
  },
);

test('random runs reach every coverage point on the built-in Raft', () => {
  expect(unreachedBy()).toEqual([]);
});
