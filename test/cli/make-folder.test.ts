// Creating folders, and the errors if the system refuses.

import { existsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeFolder } from '../../apps/system/files/make-folder.ts';
import { folderWith } from './surroundings.ts';

test('a folder is created with its parents, and kept if it exists', () => {
  const path = join(folderWith({}), 'a', 'b', 'c');
  makeFolder(path, 0o700);
  makeFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
  expect(statSync(path).mode & 0o777).toBe(0o700);
});

test('a file in place of the folder or one of its parents is reported', () => {
  const folder = folderWith({});
  writeFileSync(join(folder, 'file'), '');
  expect(() => makeFolder(join(folder, 'file'))).toThrow(/EEXIST/);
  expect(() => makeFolder(join(folder, 'file', 'a'))).toThrow(/EEXIST|ENOTDIR/);
});

// Node's own `recursive` never returns there.
test.runIf(existsSync('/proc/self'))('a folder that cannot be written is reported', () => {
  expect(() => makeFolder('/proc/x')).toThrow(/ENOENT|EACCES|EPERM/);
  expect(() => makeFolder('/proc/x/y')).toThrow(/ENOENT|EACCES|EPERM/);
});
