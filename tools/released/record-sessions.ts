// Records the shards and the interrupted fuzz sessions of a release.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { ADAPTER, ADAPTER_SESSION, FORGETFUL, FORGETFUL_RUNS, LISTED } from './parts.ts';
import type { Workspace } from './workspace.ts';

export function writeShards(user: Workspace): void {
  for (const index of [1, 2]) {
    const shard = (name: string) => `--shard ${index}/2 --out shards/${name}/${index}`;
    user.whitewater(`fuzz -j 1 -n 9 --ticks 100 --coverage ${shard('passing')}`);
    user.whitewater(`${FORGETFUL_RUNS} ${shard('failing')} --adapter`, FORGETFUL);
  }
  for (const name of globSync('shards/**/*.raft', { cwd: user.folder })) rmSync(user.path(name));
}

/** A later release must recognize the adapter and the list that these files were made with. */
export async function writeAdapterSessions(user: Workspace): Promise<void> {
  await interruptSession(user, 'with-adapter/progress', [...ADAPTER_SESSION.split(' '), ADAPTER]);
  // Lists and shards began with 0.6.0.
  if (!existsSync(user.path('known.json'))) return;
  for (const index of [1, 2]) {
    const shard = `--shard ${index}/2 --out with-adapter/shards/${index}`;
    user.whitewater(`${FORGETFUL_RUNS} ${shard}`, ...LISTED);
  }
}

/** Stops a fuzz session once it has finished some runs. `folder` is its `--out`. */
export async function interruptSession(
  user: Workspace,
  folder: string,
  words: readonly string[],
): Promise<void> {
  // A stop can come before the first run, so each attempt waits longer.
  for (let waitMs = 1000; waitMs < 60_000; waitMs *= 1.3) {
    const limit = { timeout: Math.round(waitMs), killSignal: 'SIGINT' } as const;
    await once(
      spawn(process.execPath, [user.command, ...words], {
        cwd: user.folder,
        stdio: 'ignore',
        ...limit,
      }),
      'exit',
    );
    const saved = existsSync(user.path(folder)) ? user.list(folder, '.progress.json') : [];
    if (saved.some((name) => /"totals":\{"runs":[1-9]/.test(user.read(`${folder}/${name}`))))
      return;
  }
  throw new Error(`\`whitewater ${words.join(' ')}\` left no progress when it was interrupted`);
}
