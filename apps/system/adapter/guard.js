// Runs an adapter, and leaves nothing of it behind. All its processes end with it, and soon after the
// simulator is gone, however that ended. In JavaScript, so that it starts without a loader.
//
// The adapter talks to the simulator through two pipes. This process adds a line to its output in
// short intervals, because the simulator blocks while it waits and could not measure time otherwise.
// A last line says how the adapter ended. Both end in a NUL, which no line of JSON has.

import * as processes from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInterval, setTimeout } from 'node:timers';
import { linux, SameCore } from './same-core.js';

/** Milliseconds after Ctrl-C in which the simulator can end its runs in order. */
const NOTICE_MS = 200;
/** Milliseconds by which Ctrl-C may reach the adapter before it reaches this process. */
const CTRL_C_LAG_MS = 50;
/** Milliseconds between two looks at the cores. */
const LOOK_MS = 250;
const FIRST_LOOKS_MS = [10, 50];
/** Characters of standard error that are kept for reports. */
const KEPT = 200_000;
/** Characters of standard error from which the user is warned, and from which its file stops growing. */
const LOUD = 2 ** 21;
const LOGGED_MAX = 2 ** 30;
/** Bytes from which the file of printed text is emptied. Only a call that does not end gets there. */
const PRINTED_MAX = 2 ** 26;

const isWindows = process.platform === 'win32';
// There, Node finds and starts only .exe files, and no scripts such as npx.cmd.
const { spawn } = isWindows ? (await import('cross-spawn')).default : processes;

// See `guardEnvironment` in pipes.ts.
const isDebugged = process.env.WHITEWATER_DEBUGGER === '1';
const unique = join(tmpdir(), `whitewater-${process.pid}-${Math.random().toString(36).slice(2)}`);
// A kit in a compiled language collects a traced node's output in this file, and passes it on after each call.
// A crash leaves it there. A debugger's user must see it at once, so then there is no file.
const printed = isDebugged ? '' : unique;
// A kit for servers makes this folder and works in it. An adapter that is killed cannot remove it.
const scratch = `${unique}-scratch`;

const [interval, grace, log, thread, program, ...parameters] = process.argv.slice(2);
let said = '';
let written = 0;
let isLogging = log !== '';
/** A sentence for the user that has not been passed on yet. @type {string | undefined} */
let warning;
/** A signal that has not been passed on yet. @type {string | undefined} */
let interruption;
/** Its signal, from the moment of Ctrl-C. @type {string | undefined} */
let ctrlC;
let isBusy = false;

// A simulator that waits for an answer hears no signal. It is told, and ends the adapter's input.
for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'])
  process.on(signal, () => setTimeout(() => (interruption = signal), NOTICE_MS));
process.on('SIGINT', (signal) => (ctrlC = signal));
// The two forms of `Pipes.kill`.
if (!isWindows) process.on('SIGUSR2', endAll);
process.stdin.on('data', endAll);
// Standard input is open for as long as the simulator runs, and so is the adapter's.
process.stdin.on('close', () => setTimeout(endAll, Number(grace)));

// See `guardEnvironment` in pipes.ts.
const { WHITEWATER_ADAPTER_CERTS: certificates, ...env } = process.env;
if (certificates !== undefined) env.NODE_EXTRA_CA_CERTS = certificates;
env.WHITEWATER_PRINTED = printed;
env.WHITEWATER_SCRATCH = scratch;
// Otherwise the kit for Python would start its program again, which a debugger would not follow.
env.PYTHONHASHSEED ??= '0';
// Windows has no groups of processes.
const adapter = spawn(program, parameters, { stdio: [3, 1, 'pipe'], detached: !isWindows, env });
adapter.stderr.setEncoding('utf8').on('data', keep);
adapter.once('error', ({ code, message }) => report({ error: code ?? message }));
adapter.once('exit', endAll);
adapter.once('close', (code, signal) => {
  if (!isWindows || code === 0) return report({ code, signal });
  // On Windows, Ctrl-C also ends the adapter, which must not count as a crash.
  setTimeout(() => report({ code, signal, interruption: ctrlC }), CTRL_C_LAG_MS);
});

const sameCore = new SameCore(linux(process.ppid, thread, adapter));
if (thread !== '') {
  // An adapter is replaced after each panic, so it may not live for many looks.
  for (const ms of FIRST_LOOKS_MS) setTimeout(() => sameCore.look(), ms);
  setInterval(() => sameCore.look(), LOOK_MS);
}

setInterval(() => {
  if (isBusy) return;
  isBusy = true;
  limitPrinted();
  const text = (warning ?? interruption) ? JSON.stringify({ warning, interruption }) : '';
  warning = undefined;
  interruption = undefined;
  fs.write(1, `\0${text}\0\n`, () => {
    isBusy = false;
  });
}, Number(interval));

/** @param {string} text */
function keep(text) {
  if (isDebugged) process.stderr.write(text);
  // Node's last line under a debugger would hide the adapter's.
  said += isDebugged ? text.replace('Waiting for the debugger to disconnect...\n', '') : text;
  if (said.length > 2 * KEPT) said = said.slice(-KEPT);
  if (log === '' && written < LOUD && written + text.length >= LOUD) {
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
    // Most adapters make no such file.
  }
}

function keepPrinted() {
  try {
    const text = fs.readFileSync(printed, 'utf8');
    fs.unlinkSync(printed);
    keep(text);
  } catch {
    // As above.
  }
}

function removeScratch() {
  try {
    fs.rmSync(scratch, { recursive: true });
  } catch {
    // Most adapters make no such folder, or have removed it.
  }
}

function endAll() {
  try {
    if (isWindows) endTree();
    process.kill(isWindows ? adapter.pid : -adapter.pid, 'SIGKILL');
  } catch {
    // It did not start, or none of its processes is left.
  }
}

/** A script runs below cmd.exe, which would end alone. */
function endTree() {
  if (adapter.pid === undefined || adapter.exitCode !== null || adapter.signalCode !== null) return;
  // By its full path, because Windows looks in the current folder first.
  const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe');
  processes.spawnSync(taskkill, ['/pid', String(adapter.pid), '/t', '/f'], { stdio: 'ignore' });
}

/** @param {object} how */
function report(how) {
  // A long line is written in pieces, and nothing may come between them.
  if (isBusy) return void setTimeout(report, 1, how);
  sameCore.release();
  keepPrinted();
  removeScratch();
  const last = said.slice(-KEPT);
  try {
    fs.writeSync(
      1,
      `\0${JSON.stringify({ ...how, warning, said: last, isCut: written > KEPT })}\0\n`,
    );
  } catch {
    // The simulator does not read any more.
  }
  process.exit();
}
