// `npm run bench -- editor`: the time from an edit to its results, as an editor sees it, and what bad input
// does to the server's memory and to its answers.

import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Client } from '../editors/client.ts';
import { outputOf, root } from './processes.ts';
import { table } from './report.ts';

const EDITS = 60;
const LINES = 200;
const FILE = 'bench.raft';

/** Nine lines: a follower or the leader is away while clients write. */
function paragraph(number: number): string[] {
  const isCrash = number % 2 === 0;
  return [
    `client 1 writes x = ${number}`,
    'tick until client 1 is answered',
    isCrash ? 'crash leader for 30' : `isolate ${number % 5} for 30`,
    'tick 35',
    'tick until one leader',
    `client 2 sends c${number}`,
    `eventually all has committed c${number}`,
    `check stateMachine.x is ${number}`,
    'tick 1',
  ];
}

const body = Array.from({ length: 22 }, (_, number) => paragraph(number)).flat();
const SCENARIO = ['test "faults"', 'cluster of 5', ...body];

const server = spawn(process.execPath, ['bin/whitewater.js', 'lsp', '--stdio'], { cwd: root });
server.stderr.pipe(process.stderr);
const client = new Client(server, root);
await client.initialize({ workspace: { inlayHint: { refreshSupport: true } } });

async function timed(action: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await action();
  return performance.now() - start;
}

/** Edits, and waits until the editor has the diagnostics, and the hint of a line. */
async function edit(text: string, line: number, hint: RegExp): Promise<void> {
  await client.write(FILE, text);
  const deadline = performance.now() + 10_000;
  while (!hint.test((await client.hints(FILE))[line] ?? '')) {
    if (performance.now() > deadline) throw new Error(`line ${line} never shows ${hint.source}`);
    await new Promise((wake) => ((client.onPublish = wake), setTimeout(wake, 20)));
  }
  await client.diagnostics(FILE);
}

/** What all threads of the server have used, including the compiler's. Only Linux tells. */
function processorMs(): number {
  const file = `/proc/${server.pid ?? 0}/stat`;
  if (!existsSync(file)) return NaN;
  const [user, system] = readFileSync(file, 'utf8').split(') ')[1].split(' ').slice(11).map(Number);
  return 10 * (user + system);
}

function row(name: string, times: readonly number[], ...more: string[]): string[] {
  const sorted = times.toSorted((a, b) => a - b);
  const at = (share: number): string =>
    `${sorted[Math.ceil(share * sorted.length) - 1].toFixed(0)} ms`;
  return [name, at(0.5), at(0.95), at(1), ...more];
}

async function edits(
  name: string,
  textOf: (count: number) => string[],
  line: number,
  hint: RegExp,
) {
  const times: number[] = [];
  const before = processorMs();
  for (let count = 0; count < EDITS; count += 1)
    times.push(await timed(() => edit(textOf(count).join('\n'), line, hint)));
  const mean = (processorMs() - before) / EDITS;
  return row(name, times, Number.isNaN(mean) ? '-' : `${mean.toFixed(0)} ms`);
}

/** The first paragraph gets another length, so that everything after it changes. */
const changed = (count: number): string[] => SCENARIO.with(10, `tick ${count + 1}`);
const endingWith = (last: string) => (count: number) => changed(count).with(LINES - 1, last);

const opening = await timed(() => edit(SCENARIO.join('\n'), 1, /^✓/));
console.log(`${SCENARIO.length} lines: ${(await client.hints(FILE))[1]}`);
console.log(`The first results came ${opening.toFixed(0)} ms after the file was opened.\n`);
const results = [
  ['from an edit to its results', 'median', '95 %', 'most', 'processor time'],
  await edits('the test passes', changed, 1, /^✓/),
  await edits('its last line fails', endingWith('check 2 leaders'), 1, /^✗/),
  await edits('its last line is half typed', endingWith('check 0.'), LINES - 1, /^→ tick/),
];
console.log(`${table(results).join('\n')}\n`);

const megabytes = (): number =>
  Math.round(Number(outputOf('ps', ['-o', 'rss=', '-p', `${server.pid ?? 0}`])) / 1024);

/** Types without waiting for results, and asks for completion after each key. */
async function flood(name: string, text: string, keys: number): Promise<string[]> {
  await client.write(FILE, `#\n${text}`);
  const place = { line: 0, character: 0 };
  const times: number[] = [];
  const memory: number[] = [];
  for (let key = 1; key <= keys; key += 1) {
    const typing = async (): Promise<void> => {
      await client.write(FILE, key % 2 === 0 ? '#' : ' ', {
        start: place,
        end: { line: 0, character: 1 },
      });
      await client.ask('completion', FILE, { position: { line: 1, character: 2 } });
    };
    times.push(await timed(typing));
    await new Promise((wake) => setTimeout(wake, 5));
    if (key % (keys / 4) === 0) memory.push(megabytes());
  }
  return row(name, times, memory.join(', '));
}

const floods = [
  ['from a key to its completion', 'median', '95 %', 'most', 'MB after each quarter'],
  await flood('1,000 keys in 200 lines', SCENARIO.join('\n'), 1_000),
  await flood('1,000 keys in an endless test', 'cluster of 5\nrun random 9000000 ticks', 1_000),
  await flood('200 keys in 10 MB', `cluster of 3\n${'tick 1000\n'.repeat(1_000_000)}`, 200),
];
console.log(table(floods).join('\n'));
await client.end();
