// In a job on GitHub, failures appear at their lines.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { slow } from '../setup/tier.ts';
import { runProcess } from './built-command.ts';
import { folderWith, hostIn } from './surroundings.ts';

const FILES = {
  'raft/lib.raft': '\ndefine demand\n  check 0.term is 99\nend\n',
  'raft/a,b.raft': 'test "50%: more"\ncluster of 1\ncheck 0.term is 99\n',
  'raft/uses.raft': 'use "lib.raft"\ncluster of 1\ndemand\n',
  'raft/good.raft': 'cluster of 1\ntick 3\n',
  'raft/slip.raft': 'cluster of 1\n  tik 3\n',
};

async function annotations(line: string, workspace: string | null = '.', root = folderWith(FILES)) {
  const host = hostIn(join(root, 'raft'));
  const place = workspace === null ? undefined : join(root, workspace);
  await runCommandLine(line.split(' '), { ...host, workspace: place });
  expect(host.out.text()).not.toContain('::');
  return host.err.text().match(/^::.*/gm) ?? [];
}

test.each([
  'run a,b.raft',
  'run uses.raft --json',
  'run slip.raft --reporter junit',
  'check good.raft slip.raft',
])('%s has one annotation', async (line) => {
  expect(await annotations(line)).toMatchSnapshot();
});

test('a file outside the repository is named in the text', async () => {
  const [annotation] = await annotations('run uses.raft', 'elsewhere');
  expect(annotation).toMatch(/^::error title=[^:]*::lib\.raft:3%0A/);
});

slow.test('there is none elsewhere, for a pass, or for a known bug', async () => {
  expect(await annotations('run a,b.raft', null)).toEqual([]);
  expect(await annotations('run good.raft')).toEqual([]);
  const root = folderWith(FILES);
  await annotations('run a,b.raft --known known.json --update-known', '.', root);
  expect(await annotations('run a,b.raft --known known.json', '.', root)).toEqual([]);
});

slow.test(
  'a campaign of the real command annotates a saved scenario that still fails',
  async () => {
    const folder = folderWith({ 'out/old.raft': FILES['raft/a,b.raft'] });
    const env = { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: folder };
    const words = 'fuzz --runs 1 --ticks 10 --jobs 1 --out out'.split(' ');
    const { err, status } = await runProcess(folder, words, env);
    expect(status).toBe(1);
    expect(err).toMatch(/^::error file=out\/old\.raft,line=3,/m);
  },
);
