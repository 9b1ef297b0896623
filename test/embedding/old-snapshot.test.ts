// The example's state machine had no limits in 0.1.0, so a snapshot of that release can exceed today's.

import { resolve } from 'node:path';
import { expect, test } from 'vitest';

interface Machine {
  apply(entry: { command: string }): void;
  read(list: string): string;
  snapshot(): string;
  restore(text: string): void;
}

test('a write that follows a large snapshot of 0.1.0 is applied, also after the next snapshot', async () => {
  const { Machine } = (await import(resolve('examples/embedding/machine.js'))) as {
    Machine: new () => Machine;
  };
  const [old, next] = [new Machine(), new Machine()];
  old.restore(JSON.stringify({ lists: [['list', ['x'.repeat(600_000)]]] }));
  next.restore(old.snapshot());
  next.apply({ command: '["list","last"]' });
  expect(next.read('list').slice(-6)).toBe('x last');
});
