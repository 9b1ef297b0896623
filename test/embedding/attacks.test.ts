// Attacks on one server of the example, and on its parts. None needs an election, so none depends on
// the speed of the machine. `attacks.long.test.ts` attacks a whole cluster.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Applied } from '../../core/client/index.ts';
import * as core from '../../core/index.ts';
import { slow } from '../setup/tier.ts';
import {
  DEEP,
  exchange,
  hostileLines,
  kill,
  load,
  open,
  request,
  rest,
  type Server,
  start,
  STATUS,
  stopAll,
} from './attacks.ts';
import { home, useExample } from './built-example.ts';
import { IS_WINDOWS } from '../platform.ts';

useExample();
afterAll(stopAll);

// Its lock is a Unix socket.
describe.skipIf(IS_WINDOWS)('a server', () => {
  // Longer than the path of a socket may be.
  const folder = join(home, 'long'.repeat(30));
  const untouched = [{ id: 0, term: 0 }];
  let server: Server;
  beforeAll(async () => {
    server = await start(0, folder);
  });

  it('ignores invalid and forged lines, and reports only a few', async () => {
    const lines = [...hostileLines(0), '\n'.repeat(2000), STATUS];
    expect(await exchange(server, lines)).toMatchObject(untouched);
    expect(server.output.split('\n').length).toBeLessThan(10);
  });

  it('drops unknown fields of a request', async () => {
    expect(await exchange(server, [request(`"client":1,"sequence":1,"x":${DEEP}`)])).toEqual([
      {
        request: { client: 1, sequence: 1 },
        answer: { ok: false, reason: 'not-leader', leader: -1 },
      },
    ]);
  });

  it('closes the connection of a line that is too long', async () => {
    expect(await exchange(server, [STATUS.padEnd(50_000)])).toMatchObject(untouched);
    expect(await exchange(server, [STATUS.padEnd(50_001), STATUS])).toEqual([]);
  });

  it('closes the connection of a member that means another node', async () => {
    const { Signer } = await load<{
      Signer: { open(folder: string): Promise<{ sign(text: string): string }> };
    }>('signer.js');
    const socket = await open(server);
    const greeting = `${(await Signer.open(folder)).sign('hello n1, this is n2')}\n`;
    // Without traffic, the idle timeout would close it too.
    const traffic = setInterval(() => socket.write(greeting), 10);
    expect(await rest(socket)).toBe('');
    clearInterval(traffic);
  });

  it('closes idle connections to make room', async () => {
    const first = await open(server);
    for (let count = 0; count < 130; count++) await open(server);
    expect(await exchange(server, [STATUS])).toMatchObject(untouched);
    expect(await rest(first.end(`${STATUS}\n`))).toBe('');
  });

  slow.it('keeps its folder while it is paused, but not after it is killed', async () => {
    server.child.kill('SIGSTOP');
    expect((await start(0, folder)).output).toContain(
      'n0 does not start: another process is using',
    );
    await kill(server.child);
    expect(await exchange(await start(0, folder), [STATUS])).toMatchObject(untouched);
    expect(readdirSync(join(folder, 'n0'))).toHaveLength(2);
  });
});

it('the state machine bounds each list and the whole state, also after a snapshot', async () => {
  interface Machine {
    apply(entry: object): Applied;
    snapshot(): string;
    restore(text: string): void;
  }
  const { Machine } = await load<{ Machine: new () => Machine }>('machine.js');
  let machine = new Machine();
  const fits = (name: string): boolean => {
    const command = JSON.stringify([name, 'x'.repeat(300_000)]);
    return machine.apply({ kind: 'command', command, request: core.NO_REQUEST }).outcome === 'done';
  };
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

it('a client ignores what is not a response', async () => {
  const { readResponse } = await load<{ readResponse: (line: string) => unknown }>('requests.js');
  const answers = [
    'null',
    DEEP,
    '{"ok":true,"kind":"applied","index":1}',
    '{"ok":false,"reason":"not-leader","leader":"../x"}',
  ];
  const lines = answers.map((answer) => `{"request":{"client":1,"sequence":1},"answer":${answer}}`);
  for (const line of [...hostileLines(0), ...lines]) expect(readResponse(line)).toBeNull();
});
