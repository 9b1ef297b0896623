// Records the data of the example server: a checkpoint with a session, and entries after it.

import { cpSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Workspace } from './workspace.ts';

const EXAMPLE = 'examples/embedding';

export function writeServerData(user: Workspace): void {
  const project = copyWithEarlySnapshots(user);
  mkdirSync(user.path('server-data'));
  user.node('servers.mjs', project, user.path('server-data'), '30');
  rmSync(project, { recursive: true });
  if (!user.read('server-data/n0/state.log').includes('"kind":"checkpoint"'))
    throw new Error(`n0 has taken no snapshot; see whether ${EXAMPLE}/server.js has changed`);
  // Locks, ports and the key are made anew at each start.
  for (const name of readdirSync(user.path('server-data'), { recursive: true, encoding: 'utf8' })) {
    const file = user.path(`server-data/${name}`);
    if (
      !name.endsWith('.log') &&
      !name.startsWith('synced') &&
      statSync(file, { throwIfNoEntry: false })?.isDirectory() === false
    )
      rmSync(file, { force: true });
  }
}

/** The example itself takes its first snapshot only after a megabyte of log. */
function copyWithEarlySnapshots(user: Workspace): string {
  cpSync(join(user.project, EXAMPLE), user.path(`project/${EXAMPLE}`), { recursive: true });
  writeFileSync(user.path('project/package.json'), '{ "type": "module" }\n');
  const server = `project/${EXAMPLE}/server.js`;
  // servers.mjs starts the nodes as it does on stored data, without `--new`.
  const settings = 'isNew: true, snapshotEvery: 25, snapshotKeep: 5,';
  const edited = user.read(server).replace('isNew,', settings);
  writeFileSync(user.path(server), edited);
  return user.path('project');
}
