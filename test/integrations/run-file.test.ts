// `runFile` in and near a project with whitewater.config.json.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { packageRoot } from '../../apps/system/common/version.ts';
import { expectFile, runFile } from '../../integrations/node/index.ts';
import { pathToFileURL } from 'node:url';
import { folderWith } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';

const ADAPTER = pathToFileURL(join(packageRoot(), 'adapters/javascript/main.mjs'));

function project(keys: object): { readonly folder: string; readonly file: string } {
  const folder = folderWith({
    [PROJECT_FILE_NAME]: JSON.stringify({ adapter: 'node own.mjs', ...keys }),
    'own.mjs': `import '${ADAPTER.href}';\n`,
    'tests/a.raft': 'cluster of 1\ntick 1\n',
  });
  return { folder, file: join(folder, 'tests/a.raft') };
}

slow.test('it starts the project’s Raft in its folder, at its stage', () => {
  const { folder, file } = project({ stage: 'elections' });
  expect(expectFile(file, { folder }).raft).toMatch(/^raft\.mjs 1.*elections/);
});

slow.test('an adapter that does not start is an error, with what to do', () => {
  const { folder, file } = project({ adapter: 'node missing.mjs' });
  expect(() => runFile(file, { folder })).toThrow(/no file missing\.mjs\nhint: build the adapter/);
});

test('it stops where it cannot test today’s code, unless the built-in Raft is asked for', () => {
  const { folder, file } = project({ build: 'make' });
  expect(() => runFile(file, { folder })).toThrow(
    'run `make` first, and pass `adapter: "node own.mjs"`',
  );
  for (const other of [join(folder, 'tests'), folderWith({})])
    expect(() => runFile(file, { folder: other })).toThrow(/counts only in[^]*`builtIn: true`/);
  const { raft, report } = expectFile(file, { folder, builtIn: true });
  expect([raft, report.split('\n').at(-1)]).toEqual(['the built-in Raft', 'on the built-in Raft']);
});
