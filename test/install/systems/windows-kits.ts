// The projects of `init` on Windows. Each adapter must give the hashes of Linux.

import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { reaches } from '../../setup/sweep.ts';
import { printedCommand } from './windows-commands.ts';
import type { Wine } from './wine.ts';

/** No local code page has all of its characters. */
const PRINTED = 'é → λ';

export async function checkJavaScript(home: Wine): Promise<void> {
  const wine = await init(home, 'typescript');
  // A script starts through cmd.exe.
  wine.linux.write('main.cmd', '@node main.mjs\r\n');
  await wine.run(`${runOn('./main.cmd')} --calls-out calls.jsonl`);
  assert.match(readFileSync(wine.linux.path('calls.jsonl'), 'utf8'), /^\{"call":"hello"/);
  const server = await init(home, 'typescript --server');
  await server.same(runOn('node --experimental-vm-modules server/adapter.mjs'));
  if (!reaches('full')) return;

  await wine.same(
    'whitewater fuzz --runs 2 --seed 1 --ticks 30 --jobs 2 --fresh --adapter "node main.mjs"',
  );
  wine.linux.write('my main.mjs', "import './main.mjs';\n");
  wine.linux.write('fails.raft', 'cluster of 3\ncheck one leader\n');
  const adapter = `--adapter "node 'my main.mjs'"`;
  const said = await wine.run(`whitewater run fails.raft --no-cause ${adapter}`, 1);
  assert.match(await wine.run(printedCommand(said, 'reproduce'), 1), /1 failed on raft\.mjs/);
}

export async function checkPython(home: Wine): Promise<void> {
  const wine = await init(home, 'python');
  edit(wine, 'adapter.py', /def propose\(.*\n/, `$&        print("${PRINTED}")\n`);
  await checkPrinting(wine, 'python adapter.py');
  // Without Whitewater, the kit starts Python again.
  wine.linux.write('hello.jsonl', '{"call":"hello"}\n');
  const byHand = wine.with({ PYTHONHASHSEED: undefined });
  assert.match(await byHand.run('python adapter.py < hello.jsonl'), /"protocol"/);

  const server = await init(home, 'python --server');
  await server.same(runOn('python server/adapter.py'));
  if (!reaches('full')) return;

  const kit = home.in('kit');
  cpSync(join(home.packageFolder, 'adapters/python'), kit.linux.folder, { recursive: true });
  await kit.run('python -m unittest discover -b');
}

/** Linux's Go builds this adapter. The check of `lab` has a Go for Windows. */
export async function checkGo(wine: Wine): Promise<void> {
  await wine.linux.run('whitewater init go .');
  edit(wine, 'main.go', /import \(/, '$& "fmt";');
  edit(wine, 'main.go', /return n\.server\.Propose/, `fmt.Println("${PRINTED}"); $&`);
  await wine.linux.run('go build -o bin/adapter && GOOS=windows go build -o bin/adapter.exe');
  await checkPrinting(wine, 'bin/adapter.exe');
}

async function init(home: Wine, words: string): Promise<Wine> {
  // `init` writes the project, and then asks for a newer Python than that of this Windows.
  const status = words.startsWith('python') ? 1 : 0;
  const said = await home.run(`whitewater init ${words} "${words}"`, status);
  assert.doesNotMatch(said, /&&|whitewater\.js/);
  if (status === 1) assert.match(said, /needs Python 3\.15 or newer, but .* says 3\.14/);
  return home.in(words);
}

/** What a node prints must be in the trace as often as on Linux. */
async function checkPrinting(wine: Wine, adapter: string): Promise<void> {
  const traces = await wine.same(`${runOn(adapter)} --trace --stderr-out stderr.log`);
  const [count, onLinux] = traces.map((trace) => trace.split(PRINTED).length - 1);
  assert(count > 0 && count === onLinux, traces.join('On Linux:\n'));
  assert.doesNotMatch(readFileSync(wine.linux.path('stderr.log'), 'utf8'), /\uFFFD/);
}

function runOn(adapter: string): string {
  return `whitewater run scenarios/first.raft --no-cause --adapter "${adapter}"`;
}

function edit({ linux }: Wine, file: string, place: RegExp, replacement: string): void {
  const text = readFileSync(linux.path(file), 'utf8');
  assert.match(text, place);
  linux.write(file, text.replace(place, replacement));
}
