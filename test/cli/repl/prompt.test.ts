// The prompt in a simulated terminal and in a pipe, the transcripts in its documentation, and its
// history.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { replHelpLines } from '../../../apps/cli/shared/repl/help.ts';
import { defaultHistoryPath, openHistory } from '../../../apps/cli/shared/repl/history-file.ts';
import { ReplInterpreter } from '../../../apps/cli/shared/repl/prompt.ts';
import { replCommand } from '../../../apps/cli/repl/action.ts';
import type { ReplFlags } from '../../../apps/cli/shared/repl/repl.ts';
import { commands, parseFile, Session } from '../../../dsl/index.ts';
import { createRandomPort } from '../../../fuzz/index.ts';
import { loadEngine } from '../../../apps/engine/load.ts';
import { PLAIN } from '../../../sim/view/index.ts';
import { replCommandLine } from '../../../apps/command-line/index.ts';
import { blocksOf } from '../../../tools/docs/pages.ts';
import { runProcess } from '../built-command.ts';
import { type CapturedHost, folderWith, hostIn, until } from '../surroundings.ts';
import { IS_WINDOWS } from '../../platform.ts';
import { slow } from '../../setup/tier.ts';

const ELECT = ['cluster of 3', 'set 0.leaderTimeout to 0', 'tick until 0.state is leader'];
const engine = await loadEngine();

interface Opened {
  readonly prompt: ReplInterpreter;
  readonly host: CapturedHost;
  readonly type: (...lines: readonly string[]) => Promise<string>;
}

/** A prompt. Typing a line returns the output since the last one. */
function open(files: Readonly<Record<string, string>> = {}, columns = 80): Opened {
  const host = hostIn(folderWith(files), { terminal: true, columns });
  const session = new Session({ name: 'prompt', random: createRandomPort(), isInteractive: true });
  const { renderDiagnostic } = engine;
  const prompt = new ReplInterpreter({ session, host, style: PLAIN, renderDiagnostic });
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
function terminal(typed: Partial<ReplFlags> = {}, columns = 80, folder = folderWith({})) {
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
  /** What the command writes itself, without prompts and the echo of keys. */
  const said: string[] = [];
  const host = hostIn(folder, {
    terminal: true,
    columns,
    write: (text) => {
      said.push(text);
      output.write(text);
    },
  });
  const streams = { input, output, isTerminal: true };
  const ended = replCommand(undefined, { seed: '1', history: false, ...typed }, host, streams);
  const sees = (text: string): Promise<void> => until(() => shown.includes(text));
  const press = (keys: string): void => void input.write(keys);
  /** Presses keys, and waits for an answer in whatever words. */
  const answers = (keys: string): Promise<void> => {
    const before = said.length;
    press(keys);
    return until(() => said.length > before);
  };
  return { press, sees, answers, said, ended, shown: () => shown, host, input };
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

slow.describe('docs/debugging.md', () => {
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
    expect(said[1]).toMatchInlineSnapshot(`
      "prompt:4:13: error: expected a request
        such as c1.3, but found the end of the
        line
       3 | tick until 0.state is leader
       4 | show request
         |             ^
      hint: write it like \`show request c1.3\`
      "
    `);
    expect(said[2]).toMatch(/tick 5 +c1 {2}asks n0: x = 5/);
    expect(said[3]).toBe('tick 13: now false: one leader (there is\n  no leader)\n');
  });

  test('distinguishes its own commands from statements in an open block', async () => {
    const { type } = open();
    await type(...ELECT);
    const said = await type('repeat 2 times', 'undo');
    expect(said).toMatchInlineSnapshot(`
      "prompt:5:1: error: \`undo\` cannot be part of a block
       4 | repeat 2 times
       5 | undo
         | ^^^^
      hint: type \`end\` to finish the block, or press Ctrl-C to discard it
      this line was not added; the block is still open
      "
    `);
  });

  test('explains every command in the table', () => {
    const overview = replHelpLines('', 1_000, PLAIN).join('\n');
    for (const { name, help, usage, options } of commands) {
      expect(overview).toContain(name);
      const explained = replHelpLines(name, 200, PLAIN);
      expect(explained).toContain(help);
      for (const form of usage) expect(explained).toContain(`  ${form}`);
      const pairs = explained.map((line) => line.trim().split(/ {2,}/));
      for (const pair of Object.entries(options)) expect(pairs).toContainEqual(pair);
    }
    expect(replHelpLines('TICK  until', 80, PLAIN)).toEqual(replHelpLines('tick until', 80, PLAIN));
    expect(replHelpLines('undo', 80, PLAIN)).toContain('  undo N');
    expect(replHelpLines('tikc', 80, PLAIN).at(-1)).toMatchInlineSnapshot(
      `"hint: did you mean \`tick\`?"`,
    );
    for (const line of replHelpLines('', 20, PLAIN)) expect(line.length).toBeLessThan(32);
  });

  test.each([
    'undo',
    'undo x',
    'undo -1',
    'watch one leader',
    'watch',
    'verdict',
    'text',
    'save',
    'load',
    'load none.raft',
    'tick 5',
    'xyzzyx',
    'tick \u0007',
    'end',
  ])('answers `%s` with advice', async (line) => {
    const { type, prompt } = open();
    expect(await type(line)).toMatchSnapshot();
    expect(prompt.text).toBe('whitewater> ');
  });

  test('reports a failure like `run`, with the line as typed', async () => {
    const { type, prompt } = open();
    const said = await type(...ELECT, 'check 1.state is leader');
    expect(said).toMatchSnapshot();
    expect(said).not.toContain('reproduce');
    expect(prompt.status).toBe(1);
    expect(await type('undo', 'undo')).toMatchInlineSnapshot(`
      "undone: check 1.state is leader
      undone: tick until 0.state is leader
      "
    `);
  });

  test('says when the test has ended', async () => {
    const { type } = open();
    const said = await type(...ELECT, 'repeat 2 times', 'check 1.state is leader', 'end');
    expect(said).toMatchSnapshot();
    expect(await type('tick 5')).toMatchInlineSnapshot(`
      "whitewater: the test has ended, so no statement can follow
      hint: type \`undo\` to go back before the failure, or \`cluster of 3\` to begin
        another test
      "
    `);
    expect(await type('show log 0')).toBe('n0 1@1 no-op  durable\n');
    expect(await type('undo', 'tick 5')).not.toContain('ended');
  });

  test('reports in the verdict that an expected violation did not happen', async () => {
    const { type } = open();
    const said = await type(
      ...['expect violation of convergence', ...ELECT, 'check 0.state is leader', 'verdict'],
    );
    expect(said).toMatchSnapshot();
  });

  test('prints the verdict of a test without moving on', async () => {
    const { type, prompt } = open();
    expect(await type(...ELECT, 'crash 0', 'verdict')).toMatchInlineSnapshot(`
      "✓ passed at tick 31, hash 2ea8931f2ffa79f4
      "
    `);
    expect(prompt.text).toBe('tick 5, no leader> ');
  });

  test('shows watched conditions, even for a node removed by an undo', async () => {
    const { type } = open();
    await type('cluster of 1', 'add 1', 'tick 40', 'watch 1.state is follower');
    expect(await type('watch')).toMatchInlineSnapshot(`
      "1.state is follower: true (n1.state is follower)
      "
    `);
    const gone = '1.state is follower: false (n1.state is absent)\n';
    expect(await type('undo 2')).toBe(`undone: add 1\nundone: tick 40\n${gone}`);
    expect(await type('watch')).toBe(gone);
    // Only changes are reported.
    expect(await type('tick', 'undo')).toBe('undone: tick\n');
    await type('unwatch');
    expect(await type('watch')).toMatchInlineSnapshot(`
      "no conditions are watched; for example, type \`watch leader.commitIndex >= 5\`
      "
    `);
  });

  test('loads a file', async () => {
    const { type, prompt } = open({ 'a.raft': `${ELECT.join('\n')}\nshow log 0\n\n` });
    expect(await type('load "a.raft"')).toBe('n0 1@1 no-op  durable\n');
    expect(prompt.text).toBe('tick 5, n0 leads> ');
  });

  test('saves without replacing files that it did not write', async () => {
    const { type, host } = open({ 'mine.raft': 'cluster of 1\n' });
    await type('test "of # mine"', ...ELECT, 'client "a # b"');
    expect(await type('save mine.raft')).toMatchInlineSnapshot(`
      "whitewater: mine.raft is a scenario that may be your own work, so save does not
        write to it
      hint: name another file, as in save mine-2.raft
      "
    `);
    expect(await type('save new.raft')).toMatchInlineSnapshot(`
      "saved new.raft (9 lines, hash 9f2ac6aa009b82d1); run it with
        whitewater run new.raft
      "
    `);
    expect(await type('tick 4', 'save new.raft')).toMatchInlineSnapshot(`
      "c0.1 (a # b) succeeded at tick 9
      saved new.raft (10 lines, hash b5f291dd7c47ee72); run it with
        whitewater run new.raft
      "
    `);
    expect(await type('save none/new.raft')).toMatchInlineSnapshot(`
      "whitewater: cannot write none/new.raft: there is no such file or folder
      hint: give another file by save
      "
    `);
    const hash = /hash ([0-9a-f]{16})/.exec(host.out.text().split('10 lines')[1] ?? '')?.[1];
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
    const other = new ReplInterpreter({ session, host, style: PLAIN, renderDiagnostic });
    await other.open('use "own.raft"\ncluster of 1\none-tick\n', null);
    await other.take('save saved.raft');
    expect(host.out.text()).toMatchInlineSnapshot(`
      "saved saved.raft, but it cannot run from there:
        line 2: there is no file "own.raft" (looked for own.raft)
      "
    `);
    expect(prompt.status).toBe(0);
  });

  test('completes statements, its own commands and definitions', async () => {
    const { type, prompt } = open();
    await type(...ELECT, 'define wait-a-bit', 'tick', 'end');
    expect(prompt.completionOf('un').candidates).toEqual(['undo', 'unwatch']);
    expect(prompt.completionOf('wait').candidates).toEqual(['wait-a-bit']);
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
    expect(failing.out).toMatchSnapshot();
    expect(await piped('cluster of 3\ntikc\ntick 5\ncheck no leader')).toMatchObject({ status: 2 });
    expect(await piped('cluster of 3\nquit\ntikc')).toMatchObject({ status: 0, out: '' });
    const open = await piped('cluster of 3\nrepeat 3 times\n  tick\n');
    expect(open).toMatchObject({ status: 2 });
    expect(open.out).toMatchInlineSnapshot(`
      "\`repeat 3 times\` has no \`end\`, so its block did not run
      "
    `);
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
    await expect(piped('', 'none.raft', files)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: there is no file or folder none.raft]`,
    );
    await expect(piped('', '.', files)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: . matches 2 files]`,
    );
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
    const { press, sees, answers, ended, shown } = terminal({ history: 'history' }, 80, folder);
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
    await answers('\u0003');
    press('junk');
    press('\u0003');
    press('show log 0\r');
    await sees('n0 1@1 no-op  durable');
    press('\u0003');
    await sees('Ctrl-D');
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
    const { press, sees, ended, said } = terminal({}, 20);
    await sees('> ');
    press(`${ELECT.join('\r')}\rcheck 1.state is leader\r`);
    await sees('5 n0> ');
    await sees('✗');
    press(`check all.commitIndex >= 30 and 0.state is candidate or one leader\r`);
    await sees('5 n0> ');
    press('tick untli 0.commitIndex >= 30 and one leader\r');
    await sees('`until`');
    press('undo 99999999\r');
    await sees('undo 5');
    press('\u0003');
    await sees('Ctrl-D');
    press('help undo\rexit\r');
    expect(await ended).toBe(0);
    for (const line of said.join('').split('\n')) expect(line.length).toBeLessThanOrEqual(20);
    expect(said.join('')).toMatch(/n1\.state\s[^]*follower/);
  });

  test('stops a running statement on Ctrl-D, and shows no further prompt', async () => {
    const { press, sees, answers, ended, shown, input } = terminal();
    press('cluster of 3\r');
    await sees('tick 0, no leader> ');
    press('tick 9000000\rtick 1\r');
    await answers('\u0004');
    expect(await ended).toBe(0);
    for (let turn = 0; turn < 100; turn += 1) await setImmediate();
    expect(shown().split('\n').slice(-2).join('\n').replace(/^.*> /, '').replace(/\d+/, '<tick>'))
      .toMatchInlineSnapshot(`
      "interrupted at tick <tick>, and went back to before the statement
      "
    `);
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
    expect(defaultHistoryPath({ XDG_STATE_HOME: '/home/me/state' })).toBe(
      '/home/me/state/whitewater/history',
    );
    expect(defaultHistoryPath({ XDG_STATE_HOME: 'relative' })).toMatch(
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
    expect(history.remarks).toMatchInlineSnapshot(`
      [
        "history: skipped 2 damaged lines in <folder>/deep/history",
      ]
    `);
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
    expect(isFolder.remarks).toMatchInlineSnapshot(`
      [
        "no history: <folder>: it is not a regular file",
      ]
    `);
    expect(isFolder.add('tick')).toBeUndefined();
    const below = openHistory(join(folder, 'file', 'history'));
    expect(below.remarks).toMatchInlineSnapshot(`
      [
        "no history: <folder>/file/history: a part of the path is not a folder",
      ]
    `);
    if (!IS_WINDOWS) {
      // This pipe has no writer, so a blocking open would never return.
      const pipe = join(folder, 'pipe');
      execFileSync('mkfifo', [pipe]);
      expect(openHistory(pipe).remarks).toMatchInlineSnapshot(`
        [
          "no history: <folder>/pipe: it is not a regular file",
        ]
      `);
    }
    // An empty HOME must not be taken for the current folder.
    expect(defaultHistoryPath({ HOME: '' })).toBeNull();
  });
});

describe('run --repl-on-failure', () => {
  test('is suggested for every failure in a file that can be read again', () => {
    const replay = { file: 'a b.raft', seed: '7', line: 3, name: null, tested: { bug: 'bugs/x' } };
    const step = 'whitewater run "a b.raft:3" --seed 7 --bug bugs/x --repl-on-failure';
    expect(replCommandLine(replay)).toBe(step);
    expect(replCommandLine({ ...replay, file: '<stdin>' })).toBeNull();
    expect(replCommandLine({ ...replay, replayId: '0.1.0:clients:1.2:ab' })).toBe(
      'whitewater replay 0.1.0:clients:1.2:ab --bug bugs/x --repl-on-failure',
    );
  });

  test.each(['--json', '--watch', '--update', '--reporter=tap'])('refuses %s', async (option) => {
    const host = hostIn(folderWith({ 'a.raft': 'cluster of 1\n' }));
    expect(await runCommandLine(['run', 'a.raft', '--repl-on-failure', option], host)).toBe(2);
    expect(host.err.text()).toMatchSnapshot();
  });

  test('opens no prompt if all tests pass, and refuses standard input', async () => {
    const host = hostIn(folderWith({ 'a.raft': 'cluster of 1\n' }));
    expect(await runCommandLine(['run', 'a.raft', '--repl-on-failure'], host)).toBe(0);
    expect(await runCommandLine(['run', '-', '--repl-on-failure'], host)).toBe(2);
    expect(host.err.text()).toMatchInlineSnapshot(`
      "whitewater: --repl-on-failure needs a file, not standard input
      hint: save the test first
      "
    `);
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
    expect(await type('tick 30')).toMatchInlineSnapshot(`
      "c1.1 (x = 5) succeeded at tick 9
      c1.2 (read of x) returned 5 at tick 13
      "
    `);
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

  slow.test('`view` writes the page of the last test, unless the scenario defines it', async () => {
    const typed = ['use "a.raft"', 'cluster of 1', 'test "last"', 'cluster of 3', 'nap', 'view'];
    const files = { 'a.raft': 'define nap\n  tick 5\nend\n' };
    const folder = folderWith(files);
    // From the sources, this would build the page.
    const { out } = await runProcess(folder, ['repl'], {}, typed.join('\n'));
    const [, page] = /^wrote (.*): last \(passed/.exec(out) ?? [out];
    expect(readFileSync(join(folder, page), 'utf8')).toContain('<html');
    const own = await piped('define view\nshow links\nend\ncluster of 1\nview\n');
    expect(own.out).toMatchInlineSnapshot(`
      "no link has been cut
      "
    `);
  });
});

slow.test('each `run random` prints what that line did', async () => {
  const { type } = open();
  await type('cluster of 3');
  const faultsIn = (text: string): number => Number(/^random: ([\d,]+) fault/m.exec(text)?.[1]);
  const long = faultsIn(await type('run random'));
  expect(await type('tick')).not.toContain('random:');
  expect(faultsIn(await type('run random 5 ticks'))).toBeLessThan(long);
  expect(await type('repeat 2 times: run random 20 ticks')).toMatch(/^random: .*\n$/);
});
