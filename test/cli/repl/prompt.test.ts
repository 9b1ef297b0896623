// The prompt in a simulated terminal and in a pipe, the transcripts in its documentation, and its
// history.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { helpLines } from '../../../apps/cli/repl/help.ts';
import { historyPath, openHistory } from '../../../apps/cli/repl/history-file.ts';
import { Prompt } from '../../../apps/cli/repl/prompt.ts';
import { replCommand, type TypedReplOptions } from '../../../apps/cli/repl/repl.ts';
import { commands, parseFile, Session } from '../../../dsl/index.ts';
import { createRandomPort } from '../../../fuzz/index.ts';
import { loadModules } from '../../../apps/system/engine-loader.ts';
import { PLAIN, stepLine } from '../../../sim/view/index.ts';
import { blocksOf } from '../../../tools/docs/pages.ts';
import { runProcess } from '../built-command.ts';
import { type CapturedHost, folderWith, hostIn, until } from '../surroundings.ts';
import { IS_WINDOWS } from '../../platform.ts';

const ELECT = ['cluster of 3', 'set 0.leaderTimeout to 0', 'tick until 0.state is leader'];
const engine = await loadModules();

interface Opened {
  readonly prompt: Prompt;
  readonly host: CapturedHost;
  readonly type: (...lines: readonly string[]) => Promise<string>;
}

/** A prompt. Typing a line returns the output since the last one. */
function open(files: Readonly<Record<string, string>> = {}, columns = 80): Opened {
  const host = hostIn(folderWith(files), { terminal: true, columns });
  const session = new Session({ name: 'prompt', random: createRandomPort(), isInteractive: true });
  const { renderDiagnostic } = engine;
  const prompt = new Prompt({ session, host, style: PLAIN, renderDiagnostic });
  const type = async (...lines: readonly string[]): Promise<string> => {
    const { length } = host.out.text();
    for (const line of lines) await prompt.take(line);
    return host.out.text().slice(length);
  };
  return { prompt, host, type };
}

/** Runs `repl` with input from a pipe. */
async function piped(
  text: string,
  file?: string,
  files: Readonly<Record<string, string>> = {},
): Promise<{ status: number; out: string; folder: string }> {
  const host = hostIn(folderWith(files));
  const input = new PassThrough();
  input.end(text);
  const streams = { input, output: new PassThrough(), isTerminal: false };
  const status = await replCommand(file, { seed: '1' }, host, streams);
  return { status, out: host.out.text(), folder: host.folder };
}

/** A terminal that accepts keys and records everything it shows. */
function terminal(typed: Partial<TypedReplOptions> = {}, columns = 80, folder = folderWith({})) {
  let shown = '';
  const output = Object.assign(
    new Writable({
      write(piece: Buffer, _encoding, done) {
        shown += piece.toString();
        done();
      },
    }),
    { columns },
  );
  const input = new PassThrough();
  const host = hostIn(folder, {
    terminal: true,
    columns,
    write: (text) => void output.write(text),
  });
  const streams = { input, output, isTerminal: true };
  const ended = replCommand(undefined, { seed: '1', history: false, ...typed }, host, streams);
  const sees = (text: string): Promise<void> => until(() => shown.includes(text));
  const press = (keys: string): void => void input.write(keys);
  return { press, sees, ended, shown: () => shown, host, input };
}

/** Repeats a transcript from the documentation by typing the lines after each prompt. */
async function played(transcript: string): Promise<string> {
  const { prompt, host, type } = open({}, 100);
  for (const line of transcript.trimEnd().split('\n')) {
    const typed = /^(?:(?:whitewater|tick [^>]*)> | +\.\.\. +)(.*)$/.exec(line)?.[1];
    if (typed === undefined) continue;
    host.out.write(`${prompt.text}${typed}\n`);
    await type(typed);
  }
  return host.out.text();
}

function patternOf(transcript: string): RegExp {
  const lines = transcript.trimEnd().split('\n');
  const parts = lines.map((line) =>
    line.trim() === '…'
      ? '(?:.*\\n)*?'
      : `${line.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('…', '.*')}\\n`,
  );
  return new RegExp(`^${parts.join('')}$`);
}

describe('docs/debugging.md', () => {
  const transcripts = blocksOf('docs/debugging.md').filter(({ word }) => word === 'prompt');
  test.each(transcripts)(
    'shows the actual output of the prompt at line $line',
    async ({ text }) => {
      expect(await played(text)).toMatch(patternOf(text));
    },
  );
});

describe('a prompt', () => {
  test('shows the current tick and leader, in short if there is little room', async () => {
    const wide = open();
    const narrow = open({}, 20);
    expect([wide.prompt.text, narrow.prompt.text]).toEqual(['whitewater> ', '> ']);
    for (const { type } of [wide, narrow]) await type(...ELECT);
    expect([wide.prompt.text, narrow.prompt.text]).toEqual(['tick 5, n0 leads> ', '5 n0> ']);
    for (const { type } of [wide, narrow]) await type('repeat 2 times');
    expect([wide.prompt.text, narrow.prompt.text]).toEqual(['    ...   ', '...   ']);
    for (const { type } of [wide, narrow]) await type('check no leader', 'end');
    expect([wide.prompt.text, narrow.prompt.text]).toEqual(['tick 5, ended> ', '5 end> ']);
  });

  test('breaks lines at spaces, however narrow the terminal', async () => {
    const { type } = open({}, 40);
    await type(...ELECT, 'watch one leader');
    const said = [
      await type('tick untli one leader'),
      await type('show request'),
      await type('client 1 writes x = 5', 'tick 8', 'show request c1.1'),
      await type('crash 0'),
      await type('check stateMachine.x is 6'),
    ].map((text) => text.split('  state at tick')[0] ?? '');
    for (const line of said.join('\n').split('\n')) expect(line.length).toBeLessThanOrEqual(40);
    expect(said[1]).toMatch(/but found the end of the\n {2}line\n/);
    expect(said[2]).toMatch(/tick 5 +c1 {2}asks n0: x = 5/);
    expect(said[3]).toBe('tick 13: now false: one leader (there is\n  no leader)\n');
  });

  test('distinguishes its own commands from statements in an open block', async () => {
    const { type } = open();
    await type(...ELECT);
    const said = await type('repeat 2 times', 'undo');
    expect(said).toContain('`undo` cannot be part of a block');
    expect(said).toContain('hint: type `end` to finish the block, or press Ctrl-C to discard it');
  });

  test('explains every command in the table', () => {
    const overview = helpLines('', 1_000, PLAIN).join('\n');
    for (const { name, help, usage, options } of commands) {
      expect(overview).toContain(name);
      const explained = helpLines(name, 200, PLAIN);
      expect(explained).toContain(help);
      for (const form of usage) expect(explained).toContain(`  ${form}`);
      const pairs = explained.map((line) => line.trim().split(/ {2,}/));
      for (const pair of Object.entries(options)) expect(pairs).toContainEqual(pair);
    }
    expect(helpLines('TICK  until', 80, PLAIN)).toEqual(helpLines('tick until', 80, PLAIN));
    expect(helpLines('undo', 80, PLAIN)).toContain('  undo N');
    expect(helpLines('tikc', 80, PLAIN).at(-1)).toContain('did you mean `tick`?');
    for (const line of helpLines('', 20, PLAIN)) expect(line.length).toBeLessThan(32);
  });

  test.each([
    ['undo', 'nothing to undo'],
    ['undo x', '`undo` needs a number'],
    ['undo -1', '`undo` needs a number'],
    ['watch one leader', 'there is no cluster to watch yet'],
    ['watch', 'no conditions are watched'],
    ['verdict', 'there is no test yet'],
    ['text', 'there is no test yet'],
    ['save', 'there is no test yet'],
    ['load', '`load` needs a file'],
    ['load none.raft', 'cannot read none.raft'],
    ['tick 5', 'type `cluster of 3` first'],
    ['xyzzyx', 'type `help` for a list of commands'],
    ['tick \u0007', 'characters that cannot be typed'],
    ['end', 'this `end` closes nothing'],
  ])('answers `%s` with advice', async (line, answer) => {
    const { type, prompt } = open();
    expect(await type(line)).toContain(answer);
    expect(prompt.text).toBe('whitewater> ');
  });

  test('reports a failure like `run`, with the line as typed', async () => {
    const { type, prompt } = open();
    const said = await type(...ELECT, 'check 1.state is leader');
    expect(said).toContain('prompt:4: `1.state is leader` is false');
    expect(said).toContain('line 4    check 1.state is leader\n');
    expect(said).toMatch(
      /observed {2}n1\.state is follower[\s\S]*becomes leader[\s\S]*node +state/,
    );
    expect(said).not.toContain('reproduce');
    expect(prompt.status).toBe(1);
    expect(await type('undo', 'undo')).toBe(
      'undone: check 1.state is leader\nundone: tick until 0.state is leader\n',
    );
  });

  test('says when the test has ended', async () => {
    const { type } = open();
    const said = await type(...ELECT, 'repeat 2 times', 'check 1.state is leader', 'end');
    expect(said).toContain('the test has ended: look around');
    expect(await type('tick 5')).toContain('type `undo` to go back before the failure');
    expect(await type('show log 0')).toBe('n0 1@1 no-op  durable\n');
    expect(await type('undo', 'tick 5')).not.toContain('ended');
  });

  test('reports in the verdict that an expected violation did not happen', async () => {
    const { type } = open();
    const said = await type(
      ...['expect violation of convergence', ...ELECT, 'check 0.state is leader', 'verdict'],
    );
    expect(said).toContain('convergence was not violated');
    expect(said).toContain('✗ failed at tick');
  });

  test('prints the verdict of a test without moving on', async () => {
    const { type, prompt } = open();
    expect(await type(...ELECT, 'crash 0', 'verdict')).toMatch(/^✓ passed at tick \d+, hash/);
    expect(prompt.text).toBe('tick 5, no leader> ');
  });

  test('shows watched conditions, even for a node removed by an undo', async () => {
    const { type } = open();
    await type('cluster of 1', 'add 1', 'tick 40', 'watch 1.state is follower');
    expect(await type('watch')).toBe('1.state is follower: true (n1.state is follower)\n');
    const gone = '1.state is follower: false (n1.state is absent)\n';
    expect(await type('undo 2')).toBe(`undone: add 1\nundone: tick 40\n${gone}`);
    expect(await type('watch')).toBe(gone);
    // Only changes are reported.
    expect(await type('tick', 'undo')).toBe('undone: tick\n');
    await type('unwatch');
    expect(await type('watch')).toContain('no conditions are watched');
  });

  test('loads a file', async () => {
    const { type, prompt } = open({ 'a.raft': `${ELECT.join('\n')}\nshow log 0\n\n` });
    expect(await type('load "a.raft"')).toBe('n0 1@1 no-op  durable\n');
    expect(prompt.text).toBe('tick 5, n0 leads> ');
  });

  test('saves without replacing files that it did not write', async () => {
    const { type, host } = open({ 'mine.raft': 'cluster of 1\n' });
    await type('test "of # mine"', ...ELECT, 'client "a # b"');
    expect(await type('save mine.raft')).toContain('mine.raft is there already');
    expect(await type('save new.raft')).toContain('saved new.raft (8 lines');
    expect(await type('tick 4', 'save new.raft')).toContain('saved new.raft (9 lines');
    expect(await type('save none/new.raft')).toContain('cannot write none/new.raft');
    const hash = /hash ([0-9a-f]{16})/.exec(host.out.text().split('9 lines')[1] ?? '')?.[1];
    const run = hostIn(host.folder);
    expect(await runCommandLine(['run', 'new.raft', '--seed', '5'], run)).toBe(0);
    expect(run.out.text()).toContain(hash);
  });

  test('warns if a saved file cannot run from its new place', async () => {
    const { prompt, host } = open({ 'a/own.raft': 'define one-tick\n  tick\nend\n' });
    const session = new Session({
      name: 'a/my.raft',
      files: { read: () => readFileSync(join(host.folder, 'a/own.raft'), 'utf8') },
    });
    const { renderDiagnostic } = engine;
    const other = new Prompt({ session, host, style: PLAIN, renderDiagnostic });
    await other.open('use "own.raft"\ncluster of 1\none-tick\n', null);
    await other.take('save saved.raft');
    expect(host.out.text()).toContain('it cannot run from there');
    expect(prompt.status).toBe(0);
  });

  test('completes statements, its own commands and definitions', async () => {
    const { type, prompt } = open();
    await type(...ELECT, 'define wait-a-bit', 'tick', 'end');
    expect(prompt.completionOf('un').candidates).toEqual(['undo', 'unwatch']);
    expect(prompt.completionOf('wai').candidates).toEqual(['wait-a-bit']);
    expect(prompt.completionOf('help tran').candidates).toEqual(['transfer leadership to']);
    expect(prompt.completionOf('clu').candidates).toEqual(['cluster of']);
    expect(prompt.completionOf('run').candidates).toEqual(['run random']);
    expect(prompt.completionOf('tic').candidates).toEqual(['tick']);
    expect(prompt.completionOf('check 0.state is lead').candidates).toEqual(['leader']);
    await type('repeat 2 times');
    expect(prompt.completionOf('un').candidates).toEqual([]);
  });
});

describe('a pipe', () => {
  test('is read line by line, and determines the exit status', async () => {
    const good = await piped(`${ELECT.join('\n')}\nshow log 0`);
    expect(good).toMatchObject({ status: 0, out: 'n0 1@1 no-op  durable\n' });
    const failing = await piped(`${ELECT.join('\r\n')}\r\ncheck no leader\r\nshow log 0\r\n`);
    expect(failing.status).toBe(1);
    expect(failing.out).toMatch(/`no leader` is false[\s\S]*n0 1@1 no-op {2}durable\n$/);
    expect(await piped('cluster of 3\ntikc\ntick 5\ncheck no leader')).toMatchObject({ status: 2 });
    expect(await piped('cluster of 3\nquit\ntikc')).toMatchObject({ status: 0, out: '' });
    const open = await piped('cluster of 3\nrepeat 3 times\n  tick\n');
    expect(open).toMatchObject({ status: 2 });
    expect(open.out).toContain('`repeat 3 times` has no `end`');
  });

  test('continues after a file', async () => {
    const files = {
      'two.raft': `test "a"\ncluster of 1\ntick 3\ntest "b"\n${ELECT.join('\n')}\n`,
      'bad.raft': 'cluster of 3\ntikc 5\n',
    };
    expect(await piped('show log 0', 'two.raft', files)).toMatchObject({
      out: 'n0 1@1 no-op  durable\n',
    });
    expect(await piped('undo 2\nshow config', 'two.raft:2', files)).toMatchObject({ status: 2 });
    expect((await piped('show config', 'two.raft:2', files)).out).toBe('n0 {0}\n');
    expect(await piped('tick', 'bad.raft', files)).toMatchObject({
      status: 2,
      out: expect.stringContaining('bad.raft:2:1: error') as string,
    });
    await expect(piped('', 'none.raft', files)).rejects.toThrow('there is no file');
    await expect(piped('', '.', files)).rejects.toThrow('. matches 2 files');
  });

  test('can be interrupted without losing saved files', async () => {
    const host = hostIn(folderWith({}));
    const input = new PassThrough();
    const streams = { input, output: new PassThrough(), isTerminal: false };
    const ended = replCommand(undefined, { seed: '1' }, host, streams);
    input.write('cluster of 3\nsave a.raft\ntick 9000000\n');
    await until(() => host.out.text().includes('saved a.raft'));
    host.interrupt();
    expect(await ended).toBe(130);
    expect(
      parseFile('a.raft', readFileSync(join(host.folder, 'a.raft'), 'utf8')).tests,
    ).toHaveLength(1);
  });
});

describe('a terminal', () => {
  test('edits, completes, recalls and stops', async () => {
    const folder = folderWith({ history: 'cluster of 5\ntick 1\n' });
    const { press, sees, ended, shown } = terminal({ history: 'history' }, 80, folder);
    await sees('whitewater> ');
    press('\u001b[A');
    press('\u001b[A');
    press('\r');
    await sees('tick 0, no leader> ');
    press('set 0.leaderT');
    press('\t');
    press('to 0\rtick until 0.state is leader\r');
    await sees('tick 5, n0 leads> ');
    press('tick 9000000\r');
    press('\u0003');
    await sees('went back to before the statement');
    press('junk');
    press('\u0003');
    press('show log 0\r');
    await sees('n0 1@1 no-op  durable');
    press('\u0003');
    await sees('(to leave, type quit or press Ctrl-D)');
    press('\u0004');
    expect(await ended).toBe(0);
    expect(shown()).not.toContain('error');
    expect(readFileSync(join(folder, 'history'), 'utf8')).toBe(
      [
        ...['cluster of 5', 'tick 1', 'cluster of 5', 'set 0.leaderTimeout to 0'],
        ...['tick until 0.state is leader', 'tick 9000000', 'show log 0', ''],
      ].join('\n'),
    );
  });

  test('with 20 columns shows everything', async () => {
    const { press, sees, ended, shown, host } = terminal({}, 20);
    await sees('> ');
    press(`${ELECT.join('\r')}\rcheck 1.state is leader\r`);
    await sees('5 n0> ');
    await sees('without this');
    press(`check all.commitIndex >= 30 and 0.state is candidate or one leader\r`);
    await sees('5 n0> ');
    press('tick untli 0.commitIndex >= 30 and one leader\r');
    await sees('did you mean');
    press('undo 99999999\r');
    await sees('hint: undo 5');
    press('\u0003');
    await sees('press Ctrl-D');
    press('help undo\rexit\r');
    expect(await ended).toBe(0);
    for (const line of host.out.text().split('\n')) expect(line.length).toBeLessThanOrEqual(20);
    expect(shown().replace(/\s+/g, ' ')).toContain('n1.state is follower');
  });

  test('stops a running statement on Ctrl-D, and shows no further prompt', async () => {
    const { press, sees, ended, shown, input } = terminal();
    press('cluster of 3\r');
    await sees('tick 0, no leader> ');
    press('tick 9000000\rtick 1\r');
    press('\u0004');
    expect(await ended).toBe(0);
    await sees('went back to before the statement');
    for (let turn = 0; turn < 100; turn += 1) await setImmediate();
    expect(shown()).toMatch(/went back to before the statement\n$/);
    // If the input were resumed, the command would not end.
    expect(input.isPaused()).toBe(true);
  });

  test('does not end on Ctrl-D in a half-typed line', async () => {
    const { press, sees, ended, shown } = terminal();
    await sees('whitewater> ');
    press('half');
    press('\u0004');
    press('\u0003');
    press('cluster of 3\r');
    await sees('tick 0, no leader> ');
    expect(shown()).not.toContain('error');
    press('\u0004');
    expect(await ended).toBe(0);
  });

  test('ends the command when it closes', async () => {
    const { press, sees, ended, host } = terminal();
    press('cluster of 3\r');
    await sees('tick 0, no leader> ');
    press('tick 9000000\r');
    host.interrupt();
    expect(await ended).toBe(130);
  });
});

describe('the history', () => {
  test("is kept in the user's state folder", () => {
    expect(historyPath({ XDG_STATE_HOME: '/home/me/state' })).toBe(
      '/home/me/state/whitewater/history',
    );
    expect(historyPath({ XDG_STATE_HOME: 'relative' })).toMatch(
      /\/\.local\/state\/whitewater\/history$/,
    );
  });

  test('skips damaged lines and keeps all others', () => {
    const folder = folderWith({});
    const path = join(folder, 'deep/history');
    expect(openHistory(path)).toMatchObject({ lines: [], remarks: [] });
    openHistory(path).add('tick 1');
    const bytes = [readFileSync(path), Buffer.from([0xff, 0xfe, 0x0a, 0x00, 0x0a]), 'tick 2'];
    writeFileSync(path, Buffer.concat(bytes.map((each) => Buffer.from(each))));
    const history = openHistory(path);
    expect(history.lines).toEqual(['tick 1', 'tick 2']);
    expect(history.remarks).toEqual([`history: skipped 2 damaged lines in ${path}`]);
    // The incomplete last line gets its line break.
    history.add('tick 3');
    history.add('\u001b[31m');
    expect(openHistory(path).lines).toEqual(['tick 1', 'tick 2', 'tick 3']);
  });

  test('forgets the oldest lines', () => {
    const path = join(folderWith({}), 'history');
    const lines = Array.from({ length: 90_000 }, (_, at) => `tick to ${at} # so long a line`);
    writeFileSync(path, `${lines.join('\n')}\n`);
    expect(openHistory(path).lines).toEqual(lines.slice(-1_000));
    expect(readFileSync(path, 'utf8').split('\n')).toHaveLength(1_001);
  });

  test('is optional: without it, the prompt gives the reason and works', () => {
    const folder = folderWith({ file: '' });
    const isFolder = openHistory(folder);
    expect(isFolder.remarks).toEqual([`no history: ${folder}: it is not a regular file`]);
    expect(isFolder.add('tick')).toBeUndefined();
    const below = openHistory(join(folder, 'file', 'history'));
    expect(below.remarks).toEqual([expect.stringContaining('a part of the path is not a folder')]);
    if (!IS_WINDOWS) {
      // This pipe has no writer, so a blocking open would never return.
      const pipe = join(folder, 'pipe');
      execFileSync('mkfifo', [pipe]);
      expect(openHistory(pipe).remarks).toEqual([`no history: ${pipe}: it is not a regular file`]);
    }
    // An empty HOME must not be taken for the current folder.
    expect(historyPath({ HOME: '' })).toBeNull();
  });
});

describe('run --repl-on-failure', () => {
  test('is suggested for every failure in a file that can be read again', () => {
    const replay = { file: 'a b.raft', seed: '7', line: 3, name: null, tested: { bug: 'bugs/x' } };
    const step = 'whitewater run "a b.raft:3" --seed 7 --bug bugs/x --repl-on-failure';
    expect(stepLine(replay)).toBe(step);
    expect(stepLine({ ...replay, file: '<stdin>' })).toBeNull();
    expect(stepLine({ ...replay, ticket: '0.1.0:clients:1.2:ab' })).toBe(
      'whitewater replay 0.1.0:clients:1.2:ab --bug bugs/x --repl-on-failure',
    );
  });

  test.each([
    ['--json', '--json'],
    ['--watch', '-w, --watch'],
    ['--update', '-u, --update'],
    ['--reporter=tap', '--reporter <name>'],
  ])('refuses %s', async (option, named) => {
    const host = hostIn(folderWith({ 'a.raft': 'cluster of 1\n' }));
    expect(await runCommandLine(['run', 'a.raft', '--repl-on-failure', option], host)).toBe(2);
    expect(host.err.text()).toContain(`'--repl-on-failure' cannot be used with option '${named}'`);
  });

  test('opens no prompt if all tests pass, and refuses standard input', async () => {
    const host = hostIn(folderWith({ 'a.raft': 'cluster of 1\n' }));
    expect(await runCommandLine(['run', 'a.raft', '--repl-on-failure'], host)).toBe(0);
    expect(await runCommandLine(['run', '-', '--repl-on-failure'], host)).toBe(2);
    expect(host.err.text()).toContain('--repl-on-failure needs a file');
  });
});

test('a long block refuses a wrong line at its place, and runs the others', async () => {
  const { prompt, type } = open();
  await type('cluster of 3', 'repeat 2 times', ...Array<string>(100).fill('tick'));
  expect(await type('crash 9')).toContain('prompt:103:');
  expect(await type('repeat 3 times', 'tick', 'end', 'end')).toBe('');
  expect(prompt.text).toContain('tick 206');
});

describe('words that people try', () => {
  test('answers are printed as they arrive, and not again after `undo`', async () => {
    const { type } = open();
    await type(...ELECT, 'client 1 writes x = 5');
    expect(await type('client 1 reads x')).toBe('');
    expect(await type('tick 30')).toMatch(
      /^c1\.1 \(x = 5\) succeeded at tick \d+\nc1\.2 \(.*x\) returned 5 at tick \d+\n$/,
    );
    expect(await type('tick', 'undo')).toBe('undone: tick\n');
  });

  test('`status`, `step` and `explore`', async () => {
    const { type, prompt } = open();
    await type(...ELECT);
    expect(await type('status')).toBe(await type('show state'));
    await type('step', 'step 4');
    expect(prompt.text).toBe('tick 10, n0 leads> ');
    expect(await type('cluster of 1', 'explore')).toMatch(/^explore \d/);
    expect(prompt.status).toBe(0);
  });

  test('`view` writes the page of the last test, unless the scenario defines it', async () => {
    const typed = ['use "a.raft"', 'cluster of 1', 'test "last"', 'cluster of 3', 'nap', 'view'];
    const files = { 'a.raft': 'define nap\n  tick 5\nend\n' };
    const folder = folderWith(files);
    // From the sources, this would build the page.
    const { out } = await runProcess(folder, ['repl'], {}, typed.join('\n'));
    const [, page] = /^wrote (.*): last \(passed/.exec(out) ?? [out];
    expect(readFileSync(join(folder, page), 'utf8')).toContain('<html');
    const own = await piped('define view\nshow links\nend\ncluster of 1\nview\n');
    expect(own.out).toBe('no link has been cut\n');
  });
});
