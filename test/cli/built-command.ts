// Bundles the command from the current sources, as it would be installed, and runs it as a process.
// A test that does so belongs in the tier `slow`, unless the command works only as a process.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { packPageFiles } from '../../apps/system/page/archive.ts';
import { areModificationTimesUnchanged } from '../../apps/system/page/stamp.ts';
import { buildCommand } from '../../tools/build/index.ts';
import { playgroundHtml, viewerHtml } from '../../apps/web/build/shell.ts';
import { TEST_V8_FLAGS } from '../../tools/build/v8-flags.ts';
import { reaches } from '../setup/sweep.ts';
import type { Ended } from './surroundings.ts';
import { CAN_LINK } from '../platform.ts';

/** A package with the command. The thread that first needs it builds it for all. */
function main(): string {
  const home = join(process.env.WHITEWATER_SHARED!, 'package');
  const ended = join(home, 'ended');
  if (mkdirSync(home, { recursive: true }) !== undefined) {
    try {
      build(home);
    } finally {
      writeFileSync(ended, '');
    }
  }
  while (!existsSync(ended)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  return join(home, CAN_LINK ? 'path/whitewater' : 'bin/whitewater.js');
}

/** The command is on the PATH, so its reports call it `whitewater`. */
function environment(): NodeJS.ProcessEnv {
  return {
    ...process.env,
    GITHUB_ACTIONS: undefined,
    PATH: [dirname(main()), process.env.PATH].join(delimiter),
  };
}

function build(folder: string): void {
  const command = join(folder, 'dist/command');
  // In a fresh clone, `npm test` has just built it.
  if (areModificationTimesUnchanged('.', 'dist/build.stamp'))
    cpSync('dist/command', command, {
      recursive: true,
      filter: (file) => !file.endsWith('.cache'),
    });
  else buildCommand(command);
  cpSync('package.json', join(folder, 'package.json'));
  // The page without its application, which needs libraries and a browser of its own.
  const empty = { script: '', style: '', licences: '' };
  for (const [form, html] of Object.entries({ viewer: viewerHtml, playground: playgroundHtml })) {
    const archive = packPageFiles(new Map([['index.html', html(empty)]]));
    writeFileSync(join(folder, `dist/${form}.br`), archive);
  }
  for (const name of ['bin', 'scenarios']) cpSync(name, join(folder, name), { recursive: true });
  for (const name of ['node_modules', 'docs'])
    symlinkSync(resolve(name), join(folder, name), 'junction');
  mkdirSync(join(folder, 'adapters'));
  cpSync('adapters/first.raft', join(folder, 'adapters/first.raft'));
  for (const kit of Object.values(KIT_LANGUAGES).map((language) => `adapters/${language.folder}`))
    symlinkSync(resolve(kit), join(folder, kit), 'junction');
  mkdirSync(join(folder, 'path'));
  if (CAN_LINK) symlinkSync('../bin/whitewater.js', join(folder, 'path/whitewater'));
  // Fills the code cache, which halves the cost of every later start. The tier `fast` has too few starts.
  if (!reaches('slow')) return;
  spawnSync(process.execPath, [...TEST_V8_FLAGS, 'bin/whitewater.js', 'run', 'scenarios/clients'], {
    cwd: folder,
  });
}

/** A running process. */
export interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  /** Resolves when standard output and error together match. */
  readonly says: (pattern: RegExp) => Promise<void>;
}

/** Starts the command with an open file as its standard output. */
export function startWriting(
  folder: string,
  words: readonly string[],
  output: number,
): { readonly ended: Promise<Ended> } {
  const child = spawn(process.execPath, [...TEST_V8_FLAGS, main(), ...words], {
    cwd: folder,
    env: environment(),
    stdio: ['ignore', output, 'pipe'],
  });
  let err = '';
  child.stderr?.on('data', (piece: Buffer) => {
    err += piece.toString();
  });
  return {
    ended: new Promise((done) => child.on('close', (status) => done({ status, out: '', err }))),
  };
}

/** Runs the command as an ordinary user, because root can read everything. */
export function asNobody(folder: string, words: readonly string[]): Promise<Ended> {
  const isRoot = process.getuid?.() === 0;
  return start(folder, words, {}, isRoot ? { uid: 65_534, gid: 65_534 } : {}).ended;
}

/** Starts the command with some arguments. */
export function start(
  folder: string,
  words: readonly string[],
  env: NodeJS.ProcessEnv = {},
  user: { readonly uid?: number; readonly gid?: number } = {},
): Started {
  const child = spawn(process.execPath, [...TEST_V8_FLAGS, main(), ...words], {
    cwd: folder,
    env: { ...environment(), FORCE_COLOR: undefined, NO_COLOR: undefined, ...env },
    ...user,
  });
  let out = '';
  let err = '';
  const listeners = new Set<() => void>();
  child.stdout.on('data', (piece: Buffer) => {
    out += piece.toString();
    listeners.forEach((listener) => listener());
  });
  child.stderr.on('data', (piece: Buffer) => {
    err += piece.toString();
    listeners.forEach((listener) => listener());
  });
  const ended = new Promise<Ended>((done) =>
    child.on('close', (status) => done({ status, out, err })),
  );
  const says = (pattern: RegExp): Promise<void> =>
    new Promise((done) => {
      const look = (): void => {
        if (pattern.test(out + err)) done();
      };
      listeners.add(look);
      look();
    });
  return { child, ended, says };
}

/** Runs the command to its end, as a process. */
export function runProcess(
  folder: string,
  words: readonly string[],
  env: NodeJS.ProcessEnv = {},
  input = '',
): Promise<Ended> {
  const { child, ended } = start(folder, words, env);
  child.stdin?.end(input);
  return ended;
}
