// The limits of the example's state machine. It had none in 0.1.0, so a snapshot can exceed them.

import { resolve } from 'node:path';
import { expect, test } from 'vitest';

interface Machine {
  apply(entry: { command: string }): { outcome: string };
  read(list: string): string;
  snapshot(): string;
  restore(text: string): void;
}

const { Machine } = (await import(resolve('examples/embedding/machine.js'))) as {
  Machine: new () => Machine;
};

test('each list and the whole state are bounded, also after a snapshot', () => {
  let machine = new Machine();
  const fits = (name: string): boolean =>
    machine.apply({ command: JSON.stringify([name, 'x'.repeat(300_000)]) }).outcome === 'done';
  expect([...'aabcdefghijklmn'].filter(fits).join('')).toBe('abcdefghijklm');
  const snapshot = machine.snapshot();
  machine = new Machine();
  machine.restore(snapshot);
  expect(fits('z')).toBe(false);
  // Only the commands of earlier releases have that lower limit.
  const fitsNow = (length: number): boolean =>
    machine.apply({ command: JSON.stringify(['z', 'x'.repeat(length), 2]) }).outcome === 'done';
  expect([300_000, 199_994, 199_993, 0].map(fitsNow)).toEqual([true, false, true, false]);
});

test('a write that follows a large snapshot of 0.1.0 is applied, also after the next snapshot', () => {
  const [old, next] = [new Machine(), new Machine()];
  old.restore(JSON.stringify({ lists: [['list', ['x'.repeat(600_000)]]] }));
  next.restore(old.snapshot());
  next.apply({ command: '["list","last"]' });
  expect(next.read('list').slice(-6)).toBe('x last');
});
