// The whole example: three processes with real clocks, sockets and files. Its elections need a machine that keeps up
// with real time, so this is no part of `npm test`.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { kill, start, stopAll } from './servers.ts';
import { home, useExample } from './built-example.ts';
import { needsUnix } from '../setup/unix.ts';

useExample();
afterAll(stopAll);

describe('three processes over TCP and files', () => {
  needsUnix('sockets');
  it('elect, replicate, are killed with SIGKILL, restart, replace a node, and lose nothing that was acknowledged', () => {
    const temporary = join(home, 'temporary');
    mkdirSync(temporary);
    const env = { ...process.env, TMPDIR: temporary };
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(home, 'run.js')], {
      encoding: 'utf8',
      env,
    });
    // The operator repeats a command that meets an election or a slow learner.
    expect(stderr.replace(/.*; see `node operator.*\n/g, '')).toBe('');
    expect(stdout).toMatch(/n(\d) leads term \d+; a client appends 1 to 30\n[^]*n\1 is killed/);
    expect(stdout).toMatch(/n\d installs a snapshot up to \d+/);
    expect(stdout).toContain('n0 starts in term');
    expect(stdout).toContain('removed an incomplete write of 36 bytes');
    expect(stdout).toMatch(
      /replaces the leader (n\d)[^]*n3 is a voter[^]*\1 is removed[^]*voters \{\d \d 3\}/,
    );
    expect(stdout.trimEnd()).toMatch(
      /nothing was lost: 1 to \d+ are there, each once and in order$/,
    );
    expect(status).toBe(0);
    // Nothing is left behind.
    expect(readdirSync(temporary)).toEqual([]);
  });

  it('keep their folder while they are paused, but not after they are killed', async () => {
    // Longer than the path of a socket may be.
    const folder = join(home, 'long'.repeat(30));
    const { child } = await start(0, folder, '--new');
    child.kill('SIGSTOP');
    expect((await start(0, folder)).output).toContain(
      'n0 does not start: another process is using',
    );
    await kill(child);
    expect((await start(0, folder)).port).toBeGreaterThan(0);
    expect(readdirSync(join(folder, 'n0'))).toHaveLength(2);
  });

  it('keep out a member whose folder is gone, and tell the operator what cannot be done', async () => {
    const folder = join(home, 'operated');
    const operate = (...words: string[]): string => {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [join(home, 'operator.js'), folder, ...words],
        { encoding: 'utf8' },
      );
      return `${String(status)} ${(stdout + stderr).split(/[;\n]/)[0]}`;
    };
    expect(operate('status')).toContain('1 no node has started');
    const servers = await Promise.all([0, 1, 2].map((id) => start(id, folder, '--new')));
    await kill(servers[0].child);
    rmSync(join(folder, 'n0'), { recursive: true });
    const again = await start(0, folder);
    expect(again.port).toBe(0);
    expect(again.output).toContain(`node operator.js ${folder} remove 0`);
    // Without its mark, it looks like any empty folder.
    rmSync(join(folder, 'synced/n0'));
    expect((await start(0, folder)).output).toContain(
      'If n0 has never run, start it once with `--new`',
    );
    const commands = ['remove 0', 'add 0', 'promote 3', 'add 3', 'promote 3', 'add x'];
    expect(commands.map((words) => operate(...words.split(' ')))).toMatchInlineSnapshot(`
      [
        "0 n0 is removed",
        "1 nothing has changed: n0 was a member before, and ids are never reused: choose a new id",
        "1 nothing has changed: n3 is not a learner",
        "0 n3 is added",
        "1 nothing has changed: n3 has not caught up with the leader",
        "2 usage: node operator.js FOLDER COMMAND",
      ]
    `);
  });
});
