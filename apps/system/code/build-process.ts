// Runs the program of `build`, without a shell, and ends all of its processes if it is interrupted.

import { type ChildProcess, spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { stripVTControlCharacters } from 'node:util';
import { printable } from '../../../sim/view/index.ts';
import { GRACE_MS } from '../adapter/grace.ts';
import type { Host } from '../host.ts';

/** The output of a build is held back, unless it fails, takes more milliseconds, or has more characters than this. */
const HELD = { ms: 10_000, characters: 2 ** 20 };
/** Milliseconds to wait for the last output. A daemon that the build has started may keep the pipes open. */
const LAST_OUTPUT_MS = 200;

const isWindows = process.platform === 'win32';

export interface BuildHost extends Pick<Host, 'folder' | 'interrupted'> {
  readonly err: Pick<Host['err'], 'write'>;
}

export interface BuildFailure {
  /** Such as `exited with status 2`. */
  readonly how: string;
  readonly hasStarted: boolean;
  /** Writes the output that was held back. */
  readonly showOutput: () => void;
}

/** Undefined if it succeeded. */
export async function runBuild(
  [program, ...words]: readonly string[],
  { folder, err, interrupted }: BuildHost,
): Promise<BuildFailure | undefined> {
  // Windows has no groups of processes.
  const options = { cwd: folder, detached: !isWindows };
  const child = spawner()(program, words, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = new HeldOutput(err);
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => output.add(text));
  const timers = [setTimeout(() => output.release(), HELD.ms)];
  const kill = (): void => signalAll(child, 'SIGKILL');
  // A build tool deletes a file that it has half written, if it gets the chance.
  const stop = (): void => {
    signalAll(child, 'SIGTERM');
    timers.push(setTimeout(kill, GRACE_MS));
  };
  interrupted.addEventListener('abort', stop, { once: true });
  process.once('exit', kill);
  const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) => {
    child.once('error', resolve).once('close', () => resolve(undefined));
    child.once('exit', () => timers.push(setTimeout(() => resolve(undefined), LAST_OUTPUT_MS)));
  });
  if (interrupted.aborted) kill();
  timers.forEach(clearTimeout);
  interrupted.removeEventListener('abort', stop);
  process.off('exit', kill);
  for (const stream of [child.stdout, child.stderr]) stream.destroy();
  output.add('\n');
  if (error === undefined && child.exitCode === 0) return undefined;
  const how = howItEnded(program, child, error);
  return { how, hasStarted: error === undefined, showOutput: () => output.release() };
}

function howItEnded(program: string, child: ChildProcess, error?: NodeJS.ErrnoException): string {
  if (error?.code === 'ENOENT') return `there is no program ${program}`;
  if (error !== undefined) return `${program} cannot be started: ${error.code ?? error.message}`;
  if (child.signalCode !== null) return `${program} was ended by ${child.signalCode}`;
  return `${program} exited with status ${child.exitCode ?? '?'}`;
}

function signalAll({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(isWindows ? pid : -pid, signal);
  } catch {
    // None of its processes is left.
  }
}

/** On Windows, Node finds and starts only .exe files, but npm and Maven are npm.cmd and mvn.cmd. */
function spawner(): typeof spawn {
  return isWindows ? (createRequire(import.meta.url)('cross-spawn') as typeof spawn) : spawn;
}

/** Passes on whole lines, as text. */
class HeldOutput {
  private readonly err: BuildHost['err'];
  private text = '';
  private isReleased = false;

  constructor(err: BuildHost['err']) {
    this.err = err;
  }

  add(text: string): void {
    this.text += text;
    if (this.isReleased || this.text.length > HELD.characters) this.release();
  }

  release(): void {
    this.isReleased = true;
    const isEndless = this.text.length > HELD.characters;
    const end = this.text.lastIndexOf('\n') + 1 || (isEndless ? this.text.length : 0);
    const lines = stripVTControlCharacters(this.text.slice(0, end)).trimEnd();
    this.text = this.text.slice(end);
    if (lines === '') return;
    const shown = lines.split(/\r*\n|\r/).map((line) => line.split('\t').map(printable).join('\t'));
    this.err.write(`${shown.join('\n')}\n`);
  }
}
