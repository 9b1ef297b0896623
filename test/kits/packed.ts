// `init` as others have it: from the packed package, in an empty folder. Each project must build, and
// pass `check-adapter` and its first test. Run by `npm run check:init`, which takes languages.

import assert from 'node:assert/strict';
import { exec } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { LANGUAGES, type Program } from '../../cli/init/languages.ts';
import { checksOf } from '../../cli/init/project.ts';

const home = mkdtempSync(join(tmpdir(), 'whitewater-init-'));
process.once('exit', () => rmSync(home, { recursive: true, force: true }));
const PATH = [join(home, 'node_modules/.bin'), process.env.PATH].join(delimiter);
// With the same flag as our other builds, Go reuses their standard library.
const env = { ...process.env, PATH, GOFLAGS: '-trimpath', npm_config_prefer_offline: 'true' };

async function run(command: string, cwd: string): Promise<string> {
  return (await promisify(exec)(command, { cwd, env })).stdout;
}

async function check(language: string): Promise<void> {
  const said = await run(`whitewater init ${language} ${language} --json`, home);
  const { folder, programs } = JSON.parse(said) as { folder: string; programs: Program[] };
  for (const program of programs) {
    const [conversations, firstTest] = checksOf(program);
    if (program.build !== undefined) await run(program.build, folder);
    assert.match(await run(`whitewater ${conversations}`, folder), /✓ a planted fault/);
    assert.match(await run(`whitewater ${firstTest}`, folder), /^1 passed {2}/m);
    console.log(`✓ ${language}: ${program.adapter}`);
  }
}

const packed = await run(`npm pack --ignore-scripts --silent --pack-destination '${home}'`, '.');
const file = packed.trim().split('\n').at(-1) ?? '';
await run(`npm install --prefix . --ignore-scripts --no-audit --no-fund ./${file}`, home);
const named = process.argv.slice(2);
await Promise.all((named.length > 0 ? named : Object.keys(LANGUAGES)).map(check));
