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
import { linux, SameCore } from './same-core.js';

/**
 * Milliseconds before a signal is reported to the simulator, so that it can end its runs cleanly.
 */
const SIGNAL_DELAY_MS = 200;
/** Milliseconds by which Ctrl-C may reach the adapter before it reaches this process. */
const CTRL_C_LAG_MS = 50;
/** Milliseconds between two checks of whether to pin the simulator and the adapter to one core. */
const CORE_CHECK_MS = 250;
const FIRST_CORE_CHECKS_MS = [10, 50];
/** Characters of standard error that are kept for reports. */
const STDERR_KEPT = 200_000;
/** After this many characters of standard error, the user is warned about the adapter's output. */
const STDERR_LOUD = 2 ** 21;
const LOGGED_MAX = 2 ** 30;
/**
 * The size in bytes at which the file that collects a traced node's output is emptied. Only a call
 * that never returns prints that much.
 */
const PRINTED_MAX = 2 ** 26;

const isWindows = process.platform === 'win32';
// On Windows, Node's own `spawn` starts only .exe files, and no scripts such as npx.cmd.
const { spawn } = isWindows ? (await import('cross-spawn')).default : processes;

// `guardEnvironment` in pipes.ts sets this variable for `--debugger`.
const isDebugged = process.env.WHITEWATER_DEBUGGER === '1';
const unique = join(tmpdir(), `whitewater-${process.pid}-${Math.random().toString(36).slice(2)}`);
// A kit in a compiled language collects a traced node's output in this file, and forwards it after
// each call. After a crash, the output is still in the file. Under a debugger there is no file,
// because the user must see the output at once.
const printed = isDebugged ? '' : unique;
// A kit for servers makes this folder and works in it. This process removes the folder, because a
// killed adapter cannot.
const scratch = `${unique}-scratch`;

const [interval, grace, log, thread, program, ...parameters] = process.argv.slice(2);
let said = '';
let written = 0;
let isLogging = log !== '';
/** A warning that has not been sent to the simulator yet. @type {string | undefined} */
let warning;
/** A signal that has not been reported to the simulator yet. @type {string | undefined} */
let interruption;
/** SIGINT as soon as the user presses Ctrl-C, without a delay. @type {string | undefined} */
let ctrlC;
let isWriting = false;

// A simulator that is blocked on an answer cannot handle signals. This process reports them in its
// next periodic status line, and the simulator then closes the adapter's input.
for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'])
  process.on(signal, () => setTimeout(() => (interruption = signal), SIGNAL_DELAY_MS));
process.on('SIGINT', (signal) => (ctrlC = signal));
// To have the adapter killed, the simulator sends SIGUSR2 if it uses named pipes, and otherwise
// writes to this process's standard input. See `Pipes.kill`.
if (!isWindows) process.on('SIGUSR2', endAll);
process.stdin.on('data', endAll);
// When the simulator exits, this process's standard input closes, and so does the adapter's. The
// adapter is killed if it outlasts the grace period.
process.stdin.on('close', () => setTimeout(endAll, Number(grace)));

// pipes.ts renames NODE_EXTRA_CA_CERTS so that this process starts faster. Restore the variable for
// the adapter.
const { WHITEWATER_ADAPTER_CERTS: certificates, ...env } = process.env;
if (certificates !== undefined) env.NODE_EXTRA_CA_CERTS = certificates;
env.WHITEWATER_PRINTED = printed;
env.WHITEWATER_SCRATCH = scratch;
// Without PYTHONHASHSEED, the Python kit restarts its program to set it, and a debugger would not
// follow that restart.
env.PYTHONHASHSEED ??= '0';
// Give the adapter its own process group, except on Windows, which has no process groups.
const adapter = spawn(program, parameters, { stdio: [3, 1, 'pipe'], detached: !isWindows, env });
adapter.stderr.setEncoding('utf8').on('data', recordStderr);
adapter.once('error', ({ code, message }) => report({ error: code ?? message }));
adapter.once('exit', endAll);
adapter.once('close', (code, signal) => {
  if (!isWindows || code === 0) return report({ code, signal });
  // On Windows, Ctrl-C also ends the adapter, which must not count as a crash.
  setTimeout(() => report({ code, signal, interruption: ctrlC }), CTRL_C_LAG_MS);
});

const sameCore = new SameCore(linux(process.ppid, thread, adapter));
if (thread !== '') {
  // An adapter is restarted after each panic and may be short-lived, so check early whether to pin
  // it to the simulator's core.
  for (const ms of FIRST_CORE_CHECKS_MS) setTimeout(() => sameCore.look(), ms);
  setInterval(() => sameCore.look(), CORE_CHECK_MS);
}

setInterval(() => {
  if (isWriting) return;
  isWriting = true;
  limitPrinted();
  const text = (warning ?? interruption) ? JSON.stringify({ warning, interruption }) : '';
  warning = undefined;
  interruption = undefined;
  fs.write(1, `\0${text}\0\n`, () => {
    isWriting = false;
  });
}, Number(interval));

/** @param {string} text */
function recordStderr(text) {
  if (isDebugged) process.stderr.write(text);
  // Drop the line that Node prints last under a debugger, so that reports quote the adapter's own
  // last line.
  said += isDebugged ? text.replace('Waiting for the debugger to disconnect...\n', '') : text;
  if (said.length > 2 * STDERR_KEPT) said = said.slice(-STDERR_KEPT);
  if (log === '' && written < STDERR_LOUD && written + text.length >= STDERR_LOUD) {
    warning =
      'the Raft or its adapter writes megabytes to standard error; lower its log level, or keep them with --stderr-out stderr.log';
  }
  written += text.length;
  if (!isLogging) return;
  try {
    if (written > LOGGED_MAX) throw new Error('it has 1 GB; lower the log level of the adapter');
    fs.appendFileSync(log, text);
  } catch (error) {
    isLogging = false;
    warning = `the file of --stderr-out is incomplete: ${error instanceof Error ? error.message : ''}`;
  }
}

function limitPrinted() {
  try {
    if (fs.statSync(printed).size > PRINTED_MAX) fs.truncateSync(printed);
  } catch {
    // Most adapters never create the file for a traced node's output.
  }
}

function keepPrinted() {
  try {
    const text = fs.readFileSync(printed, 'utf8');
    fs.unlinkSync(printed);
    recordStderr(text);
  } catch {
    // Most adapters never create the file for a traced node's output.
  }
}

function removeScratch() {
  try {
    fs.rmSync(scratch, { recursive: true });
  } catch {
    // Most adapters never create the scratch folder, or have removed it.
  }
}

function endAll() {
  try {
    if (isWindows) endTree();
    process.kill(isWindows ? adapter.pid : -adapter.pid, 'SIGKILL');
  } catch {
    // The adapter did not start, or none of its processes is left.
  }
}

/**
 * Kills the adapter with its children. On Windows, a script runs as a child of cmd.exe, and would
 * survive if only cmd.exe ended.
 */
function endTree() {
  if (adapter.pid === undefined || adapter.exitCode !== null || adapter.signalCode !== null) return;
  // Start taskkill by its full path, because Windows looks in the current folder first.
  const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe');
  processes.spawnSync(taskkill, ['/pid', String(adapter.pid), '/t', '/f'], { stdio: 'ignore' });
}

/** @param {object} how */
function report(how) {
  // Wait until the periodic status line is written: a long line is written in pieces, which must
  // not be interleaved with another line.
  if (isWriting) return void setTimeout(report, 1, how);
  sameCore.release();
  keepPrinted();
  removeScratch();
  const last = said.slice(-STDERR_KEPT);
  try {
    fs.writeSync(
      1,
      `\0${JSON.stringify({ ...how, warning, said: last, isCut: written > STDERR_KEPT })}\0\n`,
    );
  } catch {
    // The simulator has closed the pipe, so nobody is left to read how the adapter ended.
  }
  process.exit();
}
