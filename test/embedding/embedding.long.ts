// The whole example: three processes with real clocks, sockets and files. Its elections need a machine that keeps up
// with real time, so this is no part of `npm test`.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { home, useExample } from './built-example.ts';
import { needsUnix } from '../setup/unix.ts';

useExample();

describe('three processes over TCP and files', () => {
  needsUnix('sockets');
  it('elect, replicate, are killed with SIGKILL, restart, and lose nothing that was acknowledged', () => {
    const temporary = join(home, 'temporary');
    mkdirSync(temporary);
    const env = { ...process.env, TMPDIR: temporary };
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(home, 'run.js')], {
      encoding: 'utf8',
      env,
    });
    expect(stderr).toBe('');
    expect(stdout).toMatch(/n(\d) leads term \d+; a client appends 1 to 30\n[^]*n\1 is killed/);
    expect(stdout).toMatch(/n\d installs a snapshot up to \d+/);
    expect(stdout).toContain('n0 starts in term');
    expect(stdout).toContain('removed an incomplete write of 36 bytes');
    expect(stdout.trimEnd()).toMatch(
      /nothing was lost: 1 to 8[56] are there, each once and in order$/,
    );
    expect(status).toBe(0);
    // Nothing is left behind.
    expect(readdirSync(temporary)).toEqual([]);
  });
});
