// Names that mean something to a glob or a shell.

import { expect, test } from 'vitest';
import { collectFiles } from '../../apps/system/files/collect.ts';
import { shellQuoted } from '../../apps/command-line/index.ts';
import { folderWith } from './surroundings.ts';

test.each(['.', 'My.Raft', '**/*.raft'])(
  '%s has only the scenarios of a folder that is named like one',
  async (path) => {
    const folder = folderWith({ 'My.Raft/a.raft': '', 'My.Raft/main.go': '', 'b.raft/go.mod': '' });
    expect((await collectFiles([path], folder)).map(({ shown }) => shown)).toEqual([
      'My.Raft/a.raft',
    ]);
  },
);

test('a word that starts with = is quoted, because zsh would look for a program', () => {
  expect(['=a.raft', 'a=b.raft'].map(shellQuoted)).toEqual(['"=a.raft"', 'a=b.raft']);
});
