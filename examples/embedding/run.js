// Runs a cluster of processes: `node examples/embedding/run.js`. They are killed with SIGKILL and
// restart, and an operator replaces one. Meanwhile, a client appends 1, 2, 3 … to a list. At the end,
// the list must contain every acknowledged number once and in order. This takes a few seconds and
// leaves nothing behind.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { setTimeout } from 'node:timers';
import { fileURLToPath } from 'node:url';
import { leaderIn, RemoteClient } from './client.js';
import { FOUNDERS } from './settings.js';

/** @import { ChildProcess } from 'node:child_process' */
/** @import { HostStatus as Status } from 'whitewater/core' */

const LIST = 'numbers';
/** The longest time that this may take, in milliseconds. */
const DEADLINE = 50_000;

const folder = mkdtempSync(join(tmpdir(), 'whitewater-embedding-'));
const server = fileURLToPath(new URL('server.js', import.meta.url));
const operator = fileURLToPath(new URL('operator.js', import.meta.url));
/** @type {Map<number, ChildProcess>} */
const running = new Map();
/** The last acknowledged number. */
let acknowledged = 0;

process.on('exit', cleanUp);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
setTimeout(() => {
  console.log(`FAILED: not done after ${DEADLINE / 1000} seconds`);
  process.exit(1);
}, DEADLINE).unref();

const client = new RemoteClient(folder);
await play();
client.close();
process.exit(0);

async function play() {
  console.log(`three processes start, with their files in ${folder}`);
  for (const id of FOUNDERS) start(id, '--new');
  const first = await leader();
  console.log(`n${first.id} leads term ${first.term}; a client appends 1 to 30`);
  await appendUpTo(30);

  console.log(`n${first.id} is killed with SIGKILL while the client appends 31 to 80`);
  const rest = appendUpTo(80);
  await kill(first.id);
  await rest;
  console.log(`all acknowledged: n${(await leader()).id} has taken over`);

  console.log('the client writes 10 MB more, so the others take snapshots and drop their logs');
  for (let count = 0; count < 250; count++)
    await client.append(`large${count}`, 'x'.repeat(40_000));

  console.log(`n${first.id} restarts`);
  start(first.id);
  await caughtUp(first.id);

  console.log('all three are killed with SIGKILL in the middle of a request');
  const cutOff = client.append(LIST, `${acknowledged + 1}`);
  await Promise.all(FOUNDERS.map(kill));
  const torn = FOUNDERS[0];
  console.log(`n${torn} also gets half a write at the end of its file, as after a power failure`);
  appendFileSync(join(folder, `n${torn}`, 'state.log'), '0badc0de [{"kind":"append","term":9,');

  console.log('all three restart');
  for (const id of FOUNDERS) start(id);
  const outcome = await cutOff;
  console.log(`the interrupted request ends: ${outcome.status}`);
  if (outcome.status === 'ok') acknowledged += 1;
  await appendUpTo(acknowledged + 5);

  const { id: old } = await leader();
  console.log(`an operator replaces the leader n${old} by n3, while the client goes on appending`);
  const before = acknowledged;
  let isReplaced = false;
  void replace(old, 3).then(() => (isReplaced = true));
  while (!isReplaced) await Promise.all([appendUpTo(acknowledged + 1), sleep(20)]);
  console.log(`${acknowledged - before} appends were acknowledged meanwhile`);
  await checkList();
}

/** @param {number} old @param {number} id */
async function replace(old, id) {
  start(id, '--new');
  await operate('add', `${id}`);
  await caughtUp(id);
  await operate('promote', `${id}`);
  await operate('step-down');
  await operate('remove', `${old}`);
  await kill(old);
  await leader();
  await operate('status');
}

/** Runs a command of the operator, and repeats it if it fails, as it may during an election. */
async function operate(/** @type {string[]} */ ...words) {
  console.log(`$ node operator.js FOLDER ${words.join(' ')}`);
  while ((await once(fork(operator, [folder, ...words]), 'exit'))[0] !== 0) await sleep(200);
}

/** Compares the list with what was acknowledged. */
async function checkList() {
  const read = await client.read(LIST);
  const expected = Array.from({ length: acknowledged }, (_, offset) => offset + 1).join(' ');
  if (read.status === 'ok' && read.value === expected) {
    console.log(`nothing was lost: 1 to ${acknowledged} are there, each once and in order`);
    return;
  }
  console.log(`FAILED: expected ${expected}\n  observed ${JSON.stringify(read)}`);
  process.exit(1);
}

/** Appends the next numbers, up to `last`. */
async function appendUpTo(/** @type {number} */ last) {
  while (acknowledged < last) {
    const outcome = await client.append(LIST, `${acknowledged + 1}`);
    if (outcome.status !== 'ok') {
      console.log(`FAILED: appending ${acknowledged + 1} ended with ${outcome.reason}`);
      process.exit(1);
    }
    acknowledged += 1;
  }
}

/** @param {number} id @param {string[]} flags */
function start(id, ...flags) {
  // `fork` opens a channel to the new process, which ends when this process ends.
  running.set(id, fork(server, [`${id}`, folder, ...flags]));
}

/** Kills a node and waits until its process has ended. */
async function kill(/** @type {number} */ id) {
  const child = running.get(id);
  if (child === undefined) return;
  running.delete(id);
  const gone = new Promise((done) => child.once('exit', done));
  child.kill('SIGKILL');
  await gone;
}

/** Waits for a leader. @returns {Promise<Status>} */
async function leader() {
  for (;;) {
    const newest = leaderIn(await client.cluster.statuses());
    if (newest !== undefined) return newest;
    await sleep(20);
  }
}

/** Waits until a node has applied what the leader has applied. */
async function caughtUp(/** @type {number} */ id) {
  const { lastApplied } = await leader();
  for (;;) {
    const status = (await client.cluster.statuses()).get(id);
    if (typeof status === 'object' && status.lastApplied >= lastApplied) return;
    await sleep(20);
  }
}

function cleanUp() {
  for (const child of running.values()) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
}
