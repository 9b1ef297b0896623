// `run` and `check` in narrow terminals, and in a pipe, where no line is cut.

import { describe, expect, test } from 'vitest';
import { checkFilesCommand } from '../../apps/cli/check/action.ts';
import { openReporter } from '../../apps/cli/shared/report/create.ts';
import type { RunOptions } from '../../apps/cli/shared/common/run-options.ts';
import { runFiles } from '../../apps/cli/shared/testing/run.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { collectFiles } from '../../apps/system/files/collect.ts';
import type { CommandOutput } from '../../apps/system/common/host.ts';
import { folderWith, hostIn } from './surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { linesWith } from '../excerpts.ts';

const engine = await loadEngine();
const KEY = 'a-key-of-many-letters-that-no-narrow-line-has-room-for';
const CHECK = 'check 0.commitIndex >= 30 and 1.commitIndex >= 30 and 2.commitIndex >= 30';
const FILES = {
  'some/long/folder/fails.raft': `test "a cluster that is cut off commits nothing"
cluster of 3
tick until one leader
client 1 writes ${KEY} = 5
show state
tick 20
${CHECK}
`,
  'wrong.raft': `cluster of 3\n${CHECK.replace('1.', '1 %% ')}\n`,
  'use.raft': `use "../elsewhere/what-cannot-be-read.raft"\ncluster of 3\n`,
  'golden.raft':
    'seed 1\ncluster of 3\ntick 3\nshow log 0\n> n0 1@1 no-op durable, or so one might think\n',
};

async function run(out: Partial<CommandOutput>, typed: Partial<RunOptions> = {}): Promise<string> {
  const host = hostIn(folderWith(FILES), out);
  const options = { seed: '1', ...typed };
  const { reporter } = openReporter(options, engine, host);
  const files = await collectFiles(['.'], host.folder);
  const progress = { update: () => undefined, hide: () => undefined };
  const secondRun = (): Promise<never> => Promise.reject(new Error('not asked for'));
  await runFiles(files, options, { host, engine, reporter, progress, secondRun });
  return host.out.text();
}

/** Lines for copying are not broken, so that the terminal copies them as one line. */
const isCommand = (line: string): boolean => line.includes('whitewater ');

describe.each(sampleOf([20, 30, 40, 60, 80], 2))('a terminal of %i columns', (columns) => {
  const terminal = { terminal: true, columns };

  slow.test.each<[Partial<RunOptions>]>([
    [{}],
    [{ request: 'c1.1' }],
    [{ request: 'c9.9' }],
    [{ trace: true }],
  ])('shows everything of a run with %j, and no line is wider', async (typed) => {
    const out = await run(terminal, typed);
    for (const line of out.split('\n')) {
      if (!isCommand(line)) expect([...line].length, line).toBeLessThanOrEqual(columns);
    }
    const letters = out.replace(/\s+/g, '');
    for (const word of ['fails.raft', 'testacluster', 'check0.commitIndex>=30', 'n2follower']) {
      expect(letters).toContain(word);
    }
    expect(letters).toContain('0passed,2failed,');
    if (typed.request === 'c1.1') expect(letters).toContain('c1.1isdoneafter');
    if (typed.request === 'c9.9') expect(letters).toContain('c9.9wasnevermade');
  });

  test('shows the errors found by `check`', async () => {
    const host = hostIn(folderWith(FILES), terminal);
    await checkFilesCommand(['.'], false, host);
    const lines = host.out.text().split('\n');
    for (const line of lines) expect([...line].length, line).toBeLessThanOrEqual(columns);
    expect(lines.join('').replace(/\s+/g, '')).toContain('wrong.raft:2:');
  });
});

test('in a pipe, first lines, tables and names are not broken', async () => {
  const out = await run({ terminal: false, columns: 20 }, { request: 'c1.1' });
  const failing = 'some/long/folder/fails.raft';
  expect(linesWith(out, `${failing}:1 `)).toMatchInlineSnapshot(
    `"  some/long/folder/fails.raft:1  a cluster that is cut off commits nothing"`,
  );
  expect(linesWith(out, /^✗ Unexpected/)).toMatchInlineSnapshot(
    `"✗ Unexpected: n0.commitIndex is 2; n1.commitIndex is 2; n2.commitIndex is 2"`,
  );
  expect(out).toMatch(/^ +node +state +term {2}log {2}commit/m);
  expect(out).toContain(`asks n0: ${KEY} = 5`);
});
