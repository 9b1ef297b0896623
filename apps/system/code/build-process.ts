// Runs the project file's `build` command without a shell, and ends all of the build's processes if
// Whitewater is interrupted.

import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { printable } from '../../../sim/view/index.ts';
import { CHILD_EXIT_GRACE_MS } from '../adapter/grace.ts';
import type { CommandHost } from '../common/host.ts';

/** Milliseconds after which a terminal shows a slow build's command, and then its output. */
const SLOW_BUILD_DELAYS_MS = { named: 1_000, shown: 10_000 };
/** A build's output is buffered up to this many characters, and printed from then on. */
const BUFFERED_OUTPUT_CHARS_MAX = 2 ** 24;
/**
 * Milliseconds to wait for more output after the build has exited. A daemon that the build has
 * started may keep the pipes open.
 */
const LAST_OUTPUT_WAIT_MS = 200;

const isWindows = process.platform === 'win32';

export interface BuildHost extends Pick<CommandHost, 'folder' | 'interrupted' | 'startedMs'> {
  readonly err: Pick<CommandHost['err'], 'write'> & { readonly terminal?: boolean };
  /** Called with each warning, which otherwise goes to `err`. */
  readonly onWarning?: (line: string) => void;
}

export interface BuildRequest {
  readonly words: readonly string[];
  /** The command as the user wrote it. */
  readonly shown: string;
  /** Flags that make the build tool print the path of each file that it reads. */
  readonly listFlags: readonly string[];
  /** Whether a source is known to have changed, so that `building: …` is printed at once. */
  readonly hasWork: boolean;
  /** Whether a preliminary build has already printed `building: …`. */
  readonly isAnnounced: boolean;
  /**
   * Whether a second build follows at once. The build tool's notes are then printed only for that
   * second build.
   */
  readonly isPreliminary?: boolean;
  /** The path of the lock file that keeps other commands from building at the same time. */
  readonly lock: string;
}

export interface BuildOutcome {
  readonly failure?: BuildFailure;
  /** The paths of the files that the build tool says it has read, if `listFlags` asked for them. */
  readonly listed: readonly string[];
}

export interface BuildFailure {
  /** How the build failed, such as `exited with status 2`. */
  readonly how: string;
  readonly hasStarted: boolean;
  /** Prints the build's buffered output. */
  readonly showOutput: () => void;
}

export async function runBuild(
  order: BuildRequest,
  { folder, err, interrupted }: BuildHost,
): Promise<BuildOutcome> {
  const [program, ...words] = [...order.words, ...order.listFlags];
  const output = new BufferedBuildOutput(order, err);
  if (order.hasWork) output.announce();
  const guard = startBuildGuard(order.lock);
  // Give the build its own process group, except on Windows, which has no process groups.
  const options = { cwd: folder, detached: !isWindows };
  const child = spawnForPlatform()(program, words, {
    ...options,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (child.pid !== undefined) guard.stdin?.write(String(isWindows ? child.pid : -child.pid));
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => output.add(text));
  let listing = '';
  if (order.listFlags.length > 0) child.stdout.on('data', (text: string) => (listing += text));
  const timers = err.terminal
    ? [
        setTimeout(() => output.announce(), SLOW_BUILD_DELAYS_MS.named),
        setTimeout(() => output.release(), SLOW_BUILD_DELAYS_MS.shown),
      ]
    : [];
  const kill = (): void => {
    signalProcessGroup(child, 'SIGKILL');
    guard.kill('SIGKILL');
  };
  // SIGTERM comes first, so that the build tool can delete a half-written file.
  const stop = (): void => {
    signalProcessGroup(child, 'SIGTERM');
    timers.push(setTimeout(kill, CHILD_EXIT_GRACE_MS));
  };
  interrupted.addEventListener('abort', stop, { once: true });
  process.once('exit', kill);
  const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) => {
    child.once('error', resolve).once('close', () => resolve(undefined));
    child.once('exit', () =>
      timers.push(setTimeout(() => resolve(undefined), LAST_OUTPUT_WAIT_MS)),
    );
  });
  if (interrupted.aborted) kill();
  guard.kill('SIGKILL');
  timers.forEach(clearTimeout);
  interrupted.removeEventListener('abort', stop);
  process.off('exit', kill);
  for (const stream of [child.stdout, child.stderr]) stream.destroy();
  output.add('\n');
  const listed = listing.split(/\r?\n/).filter((line) => isAbsolute(line));
  if (error === undefined && child.exitCode === 0) {
    if (order.isPreliminary !== true) output.showNotes();
    return { listed };
  }
  const how = describeBuildExit(program, child, error);
  const failure = { how, hasStarted: error === undefined, showOutput: () => output.release() };
  return { failure, listed };
}

/**
 * Starts build-guard.js, which ends the build if this process is killed. It is detached, so that
 * Ctrl-C does not reach it.
 */
function startBuildGuard(lock: string): ChildProcess {
  const file = fileURLToPath(new URL('./build-guard.js', import.meta.url));
  const guard = spawn(process.execPath, [file, String(CHILD_EXIT_GRACE_MS), lock], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
    windowsHide: true,
    // Clear both variables, which would only slow down the start of build-guard.js.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: '', NODE_OPTIONS: '' },
  });
  // Ignore errors of build-guard.js, which only cleans up if this process is killed.
  guard.on('error', () => undefined).stdin.on('error', () => undefined);
  return guard;
}

function describeBuildExit(
  program: string,
  child: ChildProcess,
  error?: NodeJS.ErrnoException,
): string {
  if (error?.code === 'ENOENT') return `there is no program ${program}`;
  if (error !== undefined) return `${program} cannot be started: ${error.code ?? error.message}`;
  if (child.signalCode !== null) return `${program} was ended by ${child.signalCode}`;
  return `${program} exited with status ${child.exitCode ?? '?'}`;
}

function signalProcessGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(isWindows ? pid : -pid, signal);
  } catch {
    // None of the build's processes is left.
  }
}

/** On Windows, Node finds and starts only .exe files, but npm and Maven are npm.cmd and mvn.cmd. */
function spawnForPlatform(): typeof spawn {
  if (!isWindows) return spawn;
  return (createRequire(import.meta.url)('cross-spawn') as { readonly spawn: typeof spawn }).spawn;
}

/** Holds back a build's output until `release`, and from then on forwards whole lines. */
class BufferedBuildOutput {
  private readonly order: BuildRequest;
  private readonly err: BuildHost['err'];
  private text = '';
  private isAnnounced: boolean;
  private isReleased = false;

  constructor(order: BuildRequest, err: BuildHost['err']) {
    this.order = order;
    this.err = err;
    this.isAnnounced = order.isAnnounced;
  }

  announce(): void {
    if (!this.isAnnounced) this.err.write(`building: ${printable(this.order.shown)}\n`);
    this.isAnnounced = true;
  }

  add(text: string): void {
    this.text += text;
    if (this.isReleased || this.text.length > BUFFERED_OUTPUT_CHARS_MAX) this.release();
  }

  /** Prints the Go kit's notes: that its Go version is untested, or differs from the user's. */
  showNotes(): void {
    for (const note of this.text.match(/^simgo: note: .*/gm) ?? [])
      this.err.write(`${printable(note)}\n`);
  }

  release(): void {
    this.announce();
    this.isReleased = true;
    const isEndless = this.text.length > BUFFERED_OUTPUT_CHARS_MAX;
    const end = this.text.lastIndexOf('\n') + 1 || (isEndless ? this.text.length : 0);
    const lines = stripVTControlCharacters(this.text.slice(0, end)).trimEnd();
    this.text = this.text.slice(end);
    if (lines === '') return;
    const isListing = this.order.listFlags.length > 0;
    const shown = lines
      .split(/\r*\n|\r/)
      .filter((line) => !(isListing && isAbsolute(line) && existsSync(line)))
      .map((line) => line.split('\t').map(printable).join('\t'));
    if (shown.length > 0) this.err.write(`${shown.join('\n')}\n`);
  }
}
