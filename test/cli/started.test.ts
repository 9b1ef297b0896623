// Reports name the command as it was started. The name `whitewater` on npm is not ours.

import { mkdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { invocationCommandFor } from '../../apps/system/common/started.ts';
import { folderWith } from './surroundings.ts';
import { CAN_LINK } from '../platform.ts';

const FILE = 'node_modules/whitewater/bin/whitewater.js';
const LINKS = {
  'project/node_modules/.bin/whitewater': `project/${FILE}`,
  'global/bin/whitewater': `global/${FILE}`,
  'cache/node_modules/.bin/whitewater': `cache/${FILE}`,
  'linked/node_modules/.bin/whitewater': 'my clone/bin/whitewater.js',
};

// In each row: the folder, the script, what npm has put on the PATH if it runs, and the answer.
test.runIf(CAN_LINK).each([
  ['project', 'global/bin/whitewater', null, 'whitewater'],
  ['project', 'global/bin/whitewater', 'project', 'whitewater'],
  ['project', 'project/node_modules/.bin/whitewater', null, 'node_modules/.bin/whitewater'],
  ['project', 'project/node_modules/.bin/whitewater', 'project', 'npx whitewater'],
  ['project/deep/er', 'project/node_modules/.bin/whitewater', 'project', 'npx whitewater'],
  ['project', `project/${FILE}`, null, `node ${FILE}`],
  // In these, `npx whitewater` would fetch a stranger's package, or start another copy.
  ['elsewhere', 'project/node_modules/.bin/whitewater', 'project', `node ROOT/project/${FILE}`],
  ['elsewhere', 'cache/node_modules/.bin/whitewater', 'cache', `node ROOT/cache/${FILE}`],
  ['project', 'cache/node_modules/.bin/whitewater', 'cache', `node ROOT/cache/${FILE}`],
  ['my clone', 'linked/node_modules/.bin/whitewater', 'linked', 'node bin/whitewater.js'],
  ['my clone', 'my clone/bin/whitewater.js', null, 'node bin/whitewater.js'],
  ['project', 'my clone/bin/whitewater.js', null, 'node "ROOT/my clone/bin/whitewater.js"'],
])('in %s, %s (npm in %s) is `%s`', (folder, script, npm, typed) => {
  const files = Object.fromEntries(Object.values(LINKS).map((file) => [file, '']));
  const root = realpathSync(folderWith(files));
  for (const [link, file] of Object.entries(LINKS)) {
    mkdirSync(dirname(join(root, link)), { recursive: true });
    symlinkSync(join(root, file), join(root, link));
  }
  const PATH = `${root}/global/bin`;
  const env =
    npm === null
      ? { PATH }
      : { PATH: `${root}/${npm}/node_modules/.bin:${PATH}`, npm_execpath: 'npm-cli.js' };
  expect(invocationCommandFor(join(root, folder), join(root, script), env)).toBe(
    typed.replace('ROOT', root),
  );
});

test('no page and no message suggests npx without --no, which would fetch that package', () => {
  const files = globSync('**/*.{md,ts,tsx,mjs,go,rs,py,java,raft,sh,yml}', {
    ignore: ['**/{node_modules,dist,target,whitewater-out}', 'test', 'fixtures'],
  });
  expect(files).toContain('README.md');
  const bare = files.filter((file) =>
    /npx (-y |--yes )?whitewater/.test(readFileSync(file, 'utf8')),
  );
  expect(bare, 'write `whitewater` in pages, and commandName() in messages').toEqual([]);
});
