// What differs on Windows, as far as another system can show it.

import { chmodSync, readdirSync, realpathSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { commandLineWithOptions } from '../../apps/cli/shared/common/command-line.ts';
import { withCommandsForPlatform, KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { newProjectFiles } from '../../apps/cli/init/project.ts';
import { checkBuildTool } from '../../apps/cli/init/toolchain.ts';
import {
  adapterCommandForPath,
  commandWithInputFile,
  splitCommandIntoWords,
} from '../../apps/system/adapter/command.ts';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { withForwardSlashes } from '../../apps/system/files/port.ts';
import { invocationCommandFor, detectShell } from '../../apps/system/common/started.ts';
import { parseFile } from '../../dsl/index.ts';
import { shellQuoted, setCommandShell } from '../../apps/command-line/index.ts';
import { IS_WINDOWS } from '../platform.ts';
import { folderWith, whitewater } from './surroundings.ts';

afterEach(() => {
  setCommandShell('sh');
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test.each([
  [String.raw`bin\adapter.exe`, String.raw`bin\adapter.exe`],
  [String.raw`C:\My Tests\a.raft`, String.raw`"C:\My Tests\a.raft"`],
  ['C:\\My Tests\\', String.raw`"C:\My Tests\\"`],
  ['node "my adapter.js"', `'node ""my adapter.js""'`],
  [String.raw`a\"b`, String.raw`'a\\\"b'`],
  ["it's $5", "'it''s $5'"],
  ['a`b', "'a`b'"],
  ['n0’s “vote”', "'n0’’s “vote”'"],
  ['@a', '"@a"'],
  ['-a.b', '"-a.b"'],
  ["it's late!", `"it's late!"`],
  ['a,b', '"a,b"'],
  ['', `'""'`],
  ['a\nb', String.raw`"a\x0ab"`],
])('%j is typed as %s', (word, typed) => {
  setCommandShell('windows');
  expect(shellQuoted(word)).toBe(typed);
});

function pretendSystem(platform: NodeJS.Platform = 'win32'): void {
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  setCommandShell(detectShell(platform, {}));
}

test('the command of an adapter needs no inner double quote, and no `<`', () => {
  pretendSystem();
  const adapter = 'node "my adapter.js"';
  expect(commandLineWithOptions('run', { adapter })).toBe(`run --adapter "node 'my adapter.js'"`);
  expect(commandWithInputFile(adapter, 'calls')).toBe('Get-Content calls | & node "my adapter.js"');
});

test.each(['out/a.exe', 'C:/My Lab (2)/a.exe', "C:/O'Neil $a^/a.exe", 'C:/$a^b/a.exe'])(
  '--adapter can name the program %s',
  (path) => {
    pretendSystem();
    expect(splitCommandIntoWords(adapterCommandForPath(path))).toEqual([path]);
  },
);

test('the command is `whitewater` if the batch file on the PATH starts this copy', () => {
  const script = 'node_modules/whitewater/bin/whitewater.js';
  const batch = `"%_prog%"  "%dp0%\\${win32.normalize(script)}" %*\r\n`;
  const PATH = realpathSync(folderWith({ 'whitewater.cmd': batch, [script]: '', 'a/b.js': '' }));
  pretendSystem();
  expect(invocationCommandFor(PATH, join(PATH, script), { PATH })).toBe('whitewater');
  expect(invocationCommandFor(PATH, join(PATH, 'a/b.js'), { PATH })).toMatch(/^node /);
});

test.each([
  ['win32', 'c'],
  ['darwin', 'c++'],
  ['win32', 'go --server'],
] as const)('on %s, `init %s` first says what it needs', async (system, words) => {
  const folder = folderWith({});
  pretendSystem(system);
  vi.stubEnv('PATH', folder);
  const { err } = await whitewater(folder, ['init', ...words.split(' ')]);
  expect(err).toMatch(/^warning: .* needs Linux/);
  expect(readdirSync(join(folder, 'whitewater-adapter'))).toContain('WHITEWATER.md');
});

test('`init` prints and writes one command a line', async () => {
  const folder = folderWith({});
  setCommandShell('windows');
  vi.stubEnv('PATH', folder);
  const { out } = await whitewater(folder, ['init', 'ts', 'my raft']);
  expect(out).toContain('\n  cd "my raft"\n  npm install\n  whitewater ');
  const layout = { below: 'kit', readme: 'README.md' };
  const guide = newProjectFiles(KIT_LANGUAGES.typescript, 'win32', layout).get('kit/WHITEWATER.md');
  expect(guide).toContain('$ pushd kit\n$ npm install\n$ popd\n');
});

test('Git Bash gets the quotes of sh', () => {
  const shells = [
    detectShell('win32', {}),
    detectShell('win32', { MSYSTEM: 'x' }),
    detectShell('linux', {}),
  ];
  expect(shells).toEqual(['windows', 'sh', 'sh']);
});

test.each([String.raw`C:\work\known`, String.raw`\\server\share\known`])(
  '`use` finds a file beside a scenario in %s',
  (folder) => {
    const read = vi.fn((_path: string) => 'define go\n  tick\nend\n');
    const name = withForwardSlashes(win32.join(folder, 'a.raft'), win32.sep);
    expect(parseFile(name, 'use "lib.raft"\ncluster of 1\ngo\n', { read }).diagnostics).toEqual([]);
    expect(win32.resolve('D:\\else', read.mock.calls[0][0])).toBe(win32.join(folder, 'lib.raft'));
  },
);

test('`init` names the programs of Windows, but not in the workflow', () => {
  expect(withCommandsForPlatform('win32', KIT_LANGUAGES.go).programs).toMatchObject([
    { build: 'go build -o bin/adapter.exe', adapter: 'bin/adapter.exe' },
    { build: 'go run ./goroutines/simgo build -o bin/lab.exe ./lab', adapter: 'bin/lab.exe' },
  ]);
  const { tools, programs } = withCommandsForPlatform('win32', KIT_LANGUAGES.python);
  expect([tools[0].command[0], programs[0].adapter]).toEqual(['python', 'python adapter.py']);
  const [there, here] = (['win32', 'linux'] as const).map((os) =>
    newProjectFiles(KIT_LANGUAGES.go, os),
  );
  const workflows = [...here.keys()].filter((path) => path.endsWith('.yml'));
  expect([...here.keys()].filter((path) => there.get(path) !== here.get(path))).toEqual([
    ...workflows,
    'WHITEWATER.md',
    'whitewater.config.json',
  ]);
  for (const path of workflows) expect(there.get(path)).toMatch(/ adapter: bin\/adapter$/m);
});

describe.skipIf(IS_WINDOWS)('with a script in the place of cmd.exe', () => {
  function pretend(script: string): string {
    const folder = folderWith({
      cmd: `#!/bin/sh\n${script}\n`,
      'npm.CMD': '',
      'windows.cjs': "Object.defineProperty(process, 'platform', { value: 'win32' });",
    });
    chmodSync(join(folder, 'cmd'), 0o755);
    vi.stubEnv('comspec', join(folder, 'cmd'));
    vi.stubEnv('PATH', folder);
    vi.stubEnv('PATHEXT', '.CMD');
    return folder;
  }

  test('`init` finds npm.cmd, and notices a tool that is missing', () => {
    pretend(`case "$*" in *npm.CMD*) echo 10.9.0;; *) exit 1;; esac`);
    vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
    const tools = [KIT_LANGUAGES.typescript.tools[0], KIT_LANGUAGES.java.tools[1]];
    expect(tools.map((tool) => checkBuildTool(tool).found)).toEqual(['10.9.0', null]);
  });

  test.each([
    ['Ctrl-C, which also ends the adapter, is no crash', 'kill -INT $PPID', /stopped/],
    ['the same exit without Ctrl-C is a crash', 'true', /status 2/],
  ])('%s', (_name, line, message) => {
    const folder = pretend(`read -r line; ${line}; exit 2`);
    vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(join(folder, 'windows.cjs'))}`);
    const adapter = new AdapterProcess(['npm'], 1e9);
    expect(() => adapter.call({ call: 'written', node: 1 })).toThrow(message);
    adapter.end();
  });

  test('an adapter can be a script, whose words stay words', () => {
    const folder = pretend(`printf '%s ' "$@" >&2; while read -r line; do echo '{}'; done`);
    vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(join(folder, 'windows.cjs'))}`);
    const adapter = new AdapterProcess(['npm', 'a & b'], 1e9);
    expect(adapter.call({ call: 'written', node: 1 })).toEqual({});
    expect(adapter.end()).toMatch(/ \/s \/c ".*npm\.CMD"? "a & b""$/);
  });
});
