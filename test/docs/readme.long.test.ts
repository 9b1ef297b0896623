// The README on real libraries, once `npm run adapters` has built them.

import { existsSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import { LIBRARIES } from '../../tools/implementations/programs.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { folderWith, hostIn } from '../cli/surroundings.ts';
import { assertShown, commandsOf } from './transcripts.ts';

const blocks = blocksOf('README.md');
const first = blocks.find(({ language }) => language === 'raft')!;
const adapters = LIBRARIES.map(({ id }) => id).filter((name) => existsSync(`adapters/bin/${name}`));

async function typeIn(line: string): Promise<{ status: number; out: string; err: string }> {
  const folder = folderWith({ [first.word]: first.text });
  symlinkSync(resolve('adapters'), join(folder, 'adapters'), 'junction');
  withoutThreads();
  const host = hostIn(folder, { columns: 100 });
  const status = await runCommandLine(line.split(' '), host);
  return { status, out: host.out.text(), err: host.err.text() };
}

test.each(adapters)('the first test passes on %s', async (name) => {
  const line = `run ${first.word} --adapter adapters/bin/${name} --known adapters/known/${name}.json`;
  const { status, out, err } = await typeIn(line);
  expect(out + err).toMatch(/^1 passed/m);
  expect(status).toBe(0);
});

describe.skipIf(!adapters.includes('etcd-3.7.0'))('the output is real', () => {
  const typed = blocks.flatMap(({ word, text }) => (word === 'adapters' ? commandsOf(text) : []));
  test.each(typed)('$command', async ({ command, shown }) => {
    const { status, out } = await typeIn(command.replace('node bin/whitewater.js ', ''));
    assertShown(shown, out);
    expect(status).toBe(1);
  });
});
