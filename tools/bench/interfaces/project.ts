// A user's project, in which a copy of the built package is installed, and the timing of a process in it.

import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { quote } from 'shell-quote';
import { built, secondsIn } from '../processes.ts';

/** It lies in the clone, so that the package finds its dependencies and vitest there. */
const HOME = join(built, 'interfaces');
export const PACKAGE = join(HOME, 'node_modules/whitewater');
export const COMMAND = join(PACKAGE, 'bin/whitewater.js');
const PACKAGE_PARTS = [
  'package.json',
  'bin',
  'dist',
  'scenarios',
  'examples',
  'adapters/javascript',
];
const TIMES_FILE = 'cpu.times';
/** How many characters at the end of its output explain why a process has failed. */
const OUTPUT_KEPT = 2_000;

/** A process of Node. */
export interface Call {
  readonly words: readonly string[];
  /** The exit status that it must have. The default is 0. */
  readonly status?: number;
  /** Talks to the process until it ends by itself. Without this, its input is empty. */
  readonly drive?: (child: ChildProcessWithoutNullStreams) => Promise<void> | void;
}

/** In seconds. The CPU time is that of all threads and child processes. */
export interface Timing {
  readonly wall: number;
  readonly cpu: number;
}

/** Copies a built package, because vitest would compile a linked one as the user's source. */
export function install(build: string): void {
  rmSync(HOME, { recursive: true, force: true });
  for (const part of PACKAGE_PARTS)
    cpSync(join(build, part), join(PACKAGE, part), { recursive: true });
  // These fill V8's code caches, as a user's first commands do.
  const project = new Project('warm-up');
  project.prepare('--help');
  project.prepare('run', join(PACKAGE, 'scenarios/clients'));
}

/** A line for bash that adds the CPU time of a program to that of the project's next timing. */
export function metered(words: readonly string[]): string {
  return `${quote(words)}; status=$?; times >> ${TIMES_FILE}; exit $status`;
}

export class Project {
  readonly folder: string;

  constructor(name: string) {
    this.folder = join(HOME, name);
    this.write('package.json', '{ "type": "module" }\n');
  }

  /** Returns the name. */
  write(name: string, content: string): string {
    const path = join(this.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return name;
  }

  /** Runs a command of Whitewater without timing it. Errors: throws if it fails. */
  prepare(...words: string[]): void {
    const options = { cwd: this.folder, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...words], options);
    if (status !== 0) throw this.failure(words, status, stdout + stderr);
  }

  /** Errors: throws if the process has another exit status, because it then did other work. */
  async time({ words, status = 0, drive }: Call): Promise<Timing> {
    const start = performance.now();
    const child = spawn('bash', ['-c', metered([process.execPath, ...words])], {
      cwd: this.folder,
    });
    let output = '';
    child.stdout.on(
      'data',
      (piece: Buffer) => (output = (output + piece.toString()).slice(-OUTPUT_KEPT)),
    );
    const [, errors] = await Promise.all([
      once(child, 'close'),
      text(child.stderr),
      drive === undefined ? child.stdin.end() : drive(child),
    ]);
    const wall = (performance.now() - start) / 1000;
    if (child.exitCode !== status) throw this.failure(words, child.exitCode, output + errors);
    return { wall, cpu: secondsIn(join(this.folder, TIMES_FILE)) };
  }

  private failure(words: readonly string[], status: number | null, output: string): Error {
    return new Error(
      `${quote(words)} has ended with ${status ?? 'a signal'} in ${this.folder}:\n${output}`,
    );
  }
}
