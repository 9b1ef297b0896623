// Runs an adapter, and leaves nothing of it behind. All its processes end with it, on Ctrl-C, and
// when the simulator is gone, however that ended. In JavaScript, so that it starts without a loader.
//
// The adapter talks to the simulator through two pipes. This process adds a line to its output in
// short intervals, because the simulator blocks while it waits and could not measure time otherwise.
// A last line says how the adapter ended. Both end in a NUL, which no line of JSON has.

import { spawn } from 'node:child_process';
import { write, writeSync } from 'node:fs';
import { setInterval, setTimeout } from 'node:timers';

/** Milliseconds after Ctrl-C in which the simulator can end its runs in order. */
const GRACE_MS = 200;
/** Characters of standard error that are kept. */
const KEPT = 20_000;

const [interval, program, ...parameters] = process.argv.slice(2);
let said = '';
let isBusy = false;

process.on('SIGTERM', endAll);
for (const signal of ['SIGINT', 'SIGHUP']) process.on(signal, () => setTimeout(endAll, GRACE_MS));
// Standard input is open for as long as the simulator runs.
process.stdin.on('close', endAll).resume();

const adapter = spawn(program, parameters, { stdio: [3, 1, 'pipe'], detached: true });
adapter.stderr.setEncoding('utf8').on('data', (text) => {
  said = (said + text).slice(-KEPT);
});
adapter.once('error', ({ code, message }) => report({ error: code ?? message }));
adapter.once('exit', endAll);
adapter.once('close', (code, signal) => report({ code, signal }));

setInterval(() => {
  if (isBusy) return;
  isBusy = true;
  write(1, '\0\0\n', () => {
    isBusy = false;
  });
}, Number(interval));

function endAll() {
  try {
    process.kill(-adapter.pid, 'SIGKILL');
  } catch {
    // It did not start, or none of its processes is left.
  }
}

function report(how) {
  try {
    writeSync(1, `\0${JSON.stringify({ ...how, said })}\0\n`);
  } catch {
    // The simulator does not read any more.
  }
  process.exit();
}
