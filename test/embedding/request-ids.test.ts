// An `ok` of `Host` always belongs to the command that was sent, and a final refusal stays true.

import { expect, it } from 'vitest';
import { command, Hosts } from './hosts.ts';

it('clients that never retry still get sessions of their own', () => {
  const cluster = new Hosts({ founders: [0] }).tick(30);
  const patience = { timeout: 300, retry: Infinity, pause: 2 };
  for (const value of '12')
    expect(cluster.client(patience).run(command('a'))).toMatchObject({ status: 'ok', value });
});
