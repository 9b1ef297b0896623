// The simulated files behave as Linux's do, as far as a store may rely on that.

import { expect, it } from 'vitest';
import { type Fate, SimulatedFiles } from '../../sim/node/shipped/files.ts';

const IGNORE = (): void => undefined;

function filesWith(text: string): SimulatedFiles {
  const files = new SimulatedFiles();
  files.create('a/log');
  write(files, 0, text);
  files.sync('a/log', IGNORE);
  files.syncFolder('a', IGNORE);
  return files;
}

function write(files: SimulatedFiles, offset: number, text: string): void {
  files.write('a/log', offset, new TextEncoder().encode(text));
}

function read(files: SimulatedFiles, path = 'a/log'): string | null {
  const bytes = files.read(path);
  return bytes && new TextDecoder().decode(bytes);
}

it('a power cut loses what is not synced, but not in a copy', () => {
  const files = filesWith('one');
  write(files, 3, 'two');
  const copy = files.copy();
  files.cutPower(null);
  expect([read(files), read(copy)]).toEqual(['one', 'onetwo']);
});

it('a power cut can leave any part of a write', () => {
  const left = [0, 1, 2, 3].map((manner) => {
    const files = filesWith('one');
    write(files, 3, 'two');
    files.cutPower((limit) => (limit === 4 ? manner : 1));
    return read(files);
  });
  expect(left).toEqual(['one', 'onetwo', 'onet', 'one\0wo']);
});

it('after a failed sync, a write is readable, and no later sync stores it', () => {
  const files = filesWith('one');
  const errors: unknown[] = [];
  for (const [fate, offset, text] of [
    ['fails', 3, 'two'],
    ['works', 6, 'six'],
  ] as const) {
    files.fate = (): Fate => fate;
    write(files, offset, text);
    files.sync('a/log', (error) => errors.push(error));
  }
  expect([errors, read(files)]).toEqual([[expect.any(Error), undefined], 'onetwosix']);
  files.cutPower(null);
  expect(read(files)).toBe('one\0\0\0six');
});

it('a name is durable only once its folder is synced, and that folder’s name too', () => {
  const files = filesWith('one');
  files.rename('a/log', 'a/new', IGNORE);
  files.makeFolder('a/b');
  files.create('a/b/mark');
  files.syncFolder('a/b', IGNORE);
  files.cutPower(null);
  expect(['a/log', 'a/new', 'a/b/mark'].map((path) => read(files, path))).toEqual([
    'one',
    null,
    null,
  ]);
});
