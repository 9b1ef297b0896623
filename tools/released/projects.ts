// The projects that `init` wrote in the last release, unedited. server-projects.ts has those of `--server`.

import { mkdirSync, rmSync } from 'node:fs';
import { write } from './manual.ts';
import type { Workspace } from './workspace.ts';

export const PROJECTS = 'projects';

/**
 * By folder, the words after `init`. `beside-code` stands for a folder that is not empty.
 */
const WORDS: Readonly<Record<string, string>> = {
  'first-test': '',
  tutorial: 'tutorial .',
  skeleton: 'skeleton .',
  service: 'service .',
  typescript: 'typescript .',
  python: 'python .',
  'beside-code': 'python .',
  go: 'go .',
  rust: 'rust .',
  java: 'java .',
  c: 'c .',
};

/** These need only Node. */
const SAMPLED = ['first-test', 'tutorial'];

export function packProjects(user: Workspace): void {
  rmSync(user.path(PROJECTS), { recursive: true, force: true });
  write(user, `${PROJECTS}/beside-code/raft.py`, '');
  for (const [name, words] of Object.entries(WORDS)) {
    mkdirSync(user.path(`${PROJECTS}/${name}`), { recursive: true });
    const line = `init ${words}`.trim();
    const { status, stderr } = user.nodeIn(`${PROJECTS}/${name}`, [
      user.command,
      ...line.split(' '),
    ]);
    if (status !== 0) throw new Error(`\`whitewater ${line}\` fails: ${stderr}`);
  }
  user.pack(PROJECTS);
}

/** Hashes are not compared, because an example's messages may depend on its language's version. */
export function observeProjects(user: Workspace): void {
  for (const name of user.list(PROJECTS)) {
    const folder = `${PROJECTS}/${name}`;
    if (!SAMPLED.includes(name) && user.leavesToWhole(`${folder}:`)) continue;
    const files = user.list(folder);
    if (files.includes('scenarios')) {
      for (const { test, verdict } of user.whitewaterIn(folder, 'run scenarios').of('test'))
        user.gives(`${folder}: ${test}`, verdict);
    }
    if (!files.includes('whitewater.config.json')) continue;
    if (name !== 'service') user.whitewaterIn(folder, 'check-adapter');
    user.whitewaterIn(folder, 'fuzz -j 1 -n 3 --ticks 150 --no-shrink --no-cause');
  }
}
