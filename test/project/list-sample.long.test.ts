// The sample of `npm run implementations -- --check` notices a list that is out of date.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { readKnownBugList } from '../../apps/bugs/known/format.ts';
import { listOf } from '../../tools/implementations/known.ts';
import { PROGRAMS } from '../../tools/implementations/programs.ts';
import { sampleProblems } from '../../tools/implementations/sample.ts';
import { folderWith } from '../cli/surroundings.ts';

const [program] = PROGRAMS;

test.runIf(existsSync(program.adapter))('a bug whose scenario passes is named', async () => {
  const list = readKnownBugList(listOf(program), listOf(program));
  const cases = [{ property: 'statement', rule: 'check no leader', scenario: 'passes.raft' }];
  const folder = folderWith({
    'list.json': JSON.stringify({ ...list, findings: [{ ...list.findings[0], cases }] }),
    'passes.raft': 'cluster of 3\ncheck no leader\n',
  });
  const id = relative('adapters/known', join(folder, 'list'));
  expect(await sampleProblems({ ...program, id })).toEqual([
    expect.stringContaining('passes.raft no longer shows'),
  ]);
});
