// The guard: a process that supervises one adapter and cleans up after it. It kills all of the
// adapter's processes when the adapter exits, or soon after the simulator exits for any reason. It
// is plain JavaScript, so that it starts without a loader.
//
// The adapter talks to the simulator through two pipes. The simulator blocks while it reads, so it
// could not notice a timeout by itself. The guard therefore writes a heartbeat line into the
// adapter's output at short intervals, and a last line that says how the adapter ended. The guard's
// lines end in a NUL, which no line of JSON contains.

import * as processes from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInterval, setTimeout } from 'node:timers';
import { linuxScheduler, CorePinner } from './same-core.js';

/**
 * Milliseconds before a signal is reported to the simulator, so that it can end its runs cleanly.
 */
const SIGNAL_DELAY_MS = 200;
/** Milliseconds by which Ctrl-C may reach the adapter before it reaches this process. */
const CTRL_C_LAG_MS = 50;
/** Milliseconds between two checks of whether to pin the simulator and the adapter to one core. */
const PINNING_CHECK_INTERVAL_MS = 250;
const FIRST_PINNING_CHECKS_MS = [10, 50];
/** Characters of standard error that are kept for reports. */
const STDERR_KEPT_CHARS = 200_000;
/** After this many characters of standard error, the user is warned about the adapter's output. */
const STDERR_WARNING_CHARS = 2 ** 21;
const STDERR_LOG_CHARS_MAX = 2 ** 30;
/**
 * The size in bytes at which the file that collects a traced node's output is emptied. Only a call
 * that never returns prints that much.
 */
const NODE_OUTPUT_BYTES_MAX = 2 ** 26;

const isWindows = process.platform === 'win32';
// On Windows, Node's own `spawn` starts only .exe files, and no scripts such as npx.cmd.
const { spawn } = isWindows ? await import('cross-spawn') : processes;

// `guardEnvironment` in pipes.ts sets this variable for `--debugger`.
const isDebugged = process.env.WHITEWATER_DEBUGGER === '1';
const uniqueTempPath = join(
  tmpdir(),
  `whitewater-${process.pid}-${Math.random().toString(36).slice(2)}`,
);
// A kit in a compiled language collects a traced node's output in this file, and forwards it after
// each call. After a crash, the output is still in the file. Under a debugger there is no file,
// because the user must see the output at once.
const nodeOutputPath = isDebugged ? '' : uniqueTempPath;
// A kit for servers makes this folder and works in it. This process removes the folder, because a
// killed adapter cannot.
const scratchFolder = `${uniqueTempPath}-scratch`;

const [interval, grace, log, cwd, powerCuts, thread, program, ...parameters] =
  process.argv.slice(2);
let keptStderr = '';
let stderrCharCount = 0;
let isLoggingStderr = log !== '';
/** A warning that has not been sent to the simulator yet. @type {string | undefined} */
let pendingWarning;
/** A signal that has not been reported to the simulator yet. @type {string | undefined} */
let pendingSignal;
/** SIGINT as soon as the user presses Ctrl-C, without a delay. @type {string | undefined} */
let ctrlCSignal;
let isWritingStatusLine = false;

// A simulator that is blocked on an answer cannot handle signals. This process reports them in its
// next periodic status line, and the simulator then closes the adapter's input.
for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'])
  process.on(signal, () => setTimeout(() => (pendingSignal = signal), SIGNAL_DELAY_MS));
process.on('SIGINT', (signal) => (ctrlCSignal = signal));
// To have the adapter killed, the simulator sends SIGUSR2 if it uses named pipes, and otherwise
// writes to this process's standard input. See `Pipes.kill`.
if (!isWindows) process.on('SIGUSR2', killAdapterProcesses);
process.stdin.on('data', killAdapterProcesses);
// When the simulator exits, this process's standard input closes, and so does the adapter's. The
// adapter is killed if it outlasts the grace period.
process.stdin.on('close', () => setTimeout(killAdapterProcesses, Number(grace)));

// pipes.ts renames NODE_EXTRA_CA_CERTS so that this process starts faster. Restore the variable for
// the adapter.
const { WHITEWATER_ADAPTER_CERTS: certificates, ...env } = process.env;
if (certificates !== undefined) env.NODE_EXTRA_CA_CERTS = certificates;
env.WHITEWATER_PRINTED = nodeOutputPath;
env.WHITEWATER_SCRATCH = scratchFolder;
env.WHITEWATER_POWER_CUTS = powerCuts;
// Without PYTHONHASHSEED, the Python kit restarts its program to set it, and a debugger would not
// follow that restart.
env.PYTHONHASHSEED ??= '0';
// Give the adapter its own process group, except on Windows, which has no process groups.
const adapter = spawn(program, parameters, {
  stdio: [3, 1, 'pipe'],
  detached: !isWindows,
  cwd,
  env,
});
adapter.stderr.setEncoding('utf8').on('data', recordStderr);
adapter.once('error', ({ code, message }) => reportEndAndExit({ error: code ?? message }));
adapter.once('exit', killAdapterProcesses);
adapter.once('close', (code, signal) => {
  if (!isWindows || code === 0) return reportEndAndExit({ code, signal });
  // On Windows, Ctrl-C also ends the adapter, which must not count as a crash.
  setTimeout(() => reportEndAndExit({ code, signal, interruption: ctrlCSignal }), CTRL_C_LAG_MS);
});

const corePinner = new CorePinner(linuxScheduler(process.ppid, thread, adapter));
if (thread !== '') {
  // An adapter is restarted after each panic and may be short-lived, so check early whether to pin
  // it to the simulator's core.
  for (const ms of FIRST_PINNING_CHECKS_MS) setTimeout(() => corePinner.look(), ms);
  setInterval(() => corePinner.look(), PINNING_CHECK_INTERVAL_MS);
}

setInterval(() => {
  if (isWritingStatusLine) return;
  isWritingStatusLine = true;
  truncateLargeNodeOutput();
  const text =
    (pendingWarning ?? pendingSignal)
      ? JSON.stringify({ warning: pendingWarning, interruption: pendingSignal })
      : '';
  pendingWarning = undefined;
  pendingSignal = undefined;
  fs.write(1, `\0${text}\0\n`, () => {
    isWritingStatusLine = false;
  });
}, Number(interval));

/** @param {string} text */
function recordStderr(text) {
  if (isDebugged) process.stderr.write(text);
  // Drop the line that Node prints last under a debugger, so that reports quote the adapter's own
  // last line.
  keptStderr += isDebugged ? text.replace('Waiting for the debugger to disconnect...\n', '') : text;
  if (keptStderr.length > 2 * STDERR_KEPT_CHARS) keptStderr = keptStderr.slice(-STDERR_KEPT_CHARS);
  if (
    log === '' &&
    stderrCharCount < STDERR_WARNING_CHARS &&
    stderrCharCount + text.length >= STDERR_WARNING_CHARS
  ) {
    pendingWarning =
      'the Raft or its adapter writes megabytes to standard error; lower its log level, or keep them with --stderr-out stderr.log';
  }
  stderrCharCount += text.length;
  if (!isLoggingStderr) return;
  try {
    if (stderrCharCount > STDERR_LOG_CHARS_MAX)
      throw new Error('it has 1 GB; lower the log level of the adapter');
    fs.appendFileSync(log, text);
  } catch (error) {
    isLoggingStderr = false;
    pendingWarning = `the file of --stderr-out is incomplete: ${error instanceof Error ? error.message : ''}`;
  }
}

function truncateLargeNodeOutput() {
  try {
    if (fs.statSync(nodeOutputPath).size > NODE_OUTPUT_BYTES_MAX) fs.truncateSync(nodeOutputPath);
  } catch {
    // Most adapters never create the file for a traced node's output.
  }
}

function moveNodeOutputToStderr() {
  try {
    const text = fs.readFileSync(nodeOutputPath, 'utf8');
    fs.unlinkSync(nodeOutputPath);
    recordStderr(text);
  } catch {
    // Most adapters never create the file for a traced node's output.
  }
}

function removeScratchFolder() {
  try {
    fs.rmSync(scratchFolder, { recursive: true });
  } catch {
    // Most adapters never create the scratch folder, or have removed it.
  }
}

function killAdapterProcesses() {
  try {
    if (isWindows) killWindowsProcessTree();
    process.kill(isWindows ? adapter.pid : -adapter.pid, 'SIGKILL');
  } catch {
    // The adapter did not start, or none of its processes is left.
  }
}

/**
 * Kills the adapter with its children. On Windows, a script runs as a child of cmd.exe, and would
 * survive if only cmd.exe ended.
 */
function killWindowsProcessTree() {
  if (adapter.pid === undefined || adapter.exitCode !== null || adapter.signalCode !== null) return;
  // Start taskkill by its full path, because Windows looks in the current folder first.
  const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe');
  processes.spawnSync(taskkill, ['/pid', String(adapter.pid), '/t', '/f'], { stdio: 'ignore' });
}

/** @param {object} how */
function reportEndAndExit(how) {
  // Wait until the periodic status line is written: a long line is written in pieces, which must
  // not be interleaved with another line.
  if (isWritingStatusLine) return void setTimeout(reportEndAndExit, 1, how);
  corePinner.release();
  moveNodeOutputToStderr();
  removeScratchFolder();
  const last = keptStderr.slice(-STDERR_KEPT_CHARS);
  try {
    fs.writeSync(
      1,
      `\0${JSON.stringify({ ...how, warning: pendingWarning, said: last, isCut: stderrCharCount > STDERR_KEPT_CHARS })}\0\n`,
    );
  } catch {
    // The simulator has closed the pipe, so nobody is left to read how the adapter ended.
  }
  process.exit();
}
