// Runs one node as a process: `node server.js ID FOLDER [PORT]`. Its state is in FOLDER/nID and
// FOLDER/synced/nID, and its port in FOLDER/nID.port. It runs until it is killed, which can happen at
// any time and with any signal.

import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setInterval } from 'node:timers';
import { Host, readMessage } from 'whitewater/core';
import { Machine } from './machine.js';
import { listen, Peers } from './network.js';
import { readRequest } from './requests.js';
import {
  addressFile,
  BACKLOG_MAX,
  MEMBERS,
  OPTIONS,
  readId,
  readPort,
  REQUEST_TICKS,
  TICK_MS,
} from './settings.js';
import { Signer } from './signer.js';
import { openStorage } from './storage.js';

const [idText = '', folder = '', portText = '0'] = process.argv.slice(2);
const id = readId(idText) ?? -1;
const wantedPort = readPort(portText);
if (id < 0 || folder === '' || wantedPort === null) {
  console.error(
    `usage: node server.js ID FOLDER [PORT]; the ids ${MEMBERS.join(', ')} found a cluster`,
  );
  process.exit(2);
}
const say = (/** @type {string} */ sentence) => console.log(`  n${id} ${sentence}`);
// If another program started this process with a channel, both end together.
process.on('disconnect', () => process.exit(0));

const { host, bus, signer } = await start().catch(refuse);
let ignored = 0;
const port = await listen(id, wantedPort, signer, receive, respond).catch(refuse);
// Renaming a complete file ensures that no other process reads half a number.
writeFileSync(`${addressFile(folder, id)}.new`, `${port}`);
renameSync(`${addressFile(folder, id)}.new`, addressFile(folder, id));

let role = '';
setInterval(() => {
  host.tick();
  const { status } = host;
  if (status.role !== role && status.role === 'leader') say(`leads term ${status.term}`);
  role = status.role;
}, TICK_MS);

async function start() {
  const store = await openStorage(join(folder, `n${id}`));
  const signer = await Signer.open(folder);
  const bus = new Peers(folder, signer);
  const host = new Host({
    id,
    founders: MEMBERS,
    machine: new Machine(),
    store,
    bus,
    random: Math.random,
    options: OPTIONS,
    requestsMax: BACKLOG_MAX,
    requestTicks: REQUEST_TICKS,
    onEvent: report,
  });
  // The files change only once the host has accepted them too.
  const repairs = await store.recover();
  const { term, lastIndex } = host.status;
  say([`starts in term ${term} with the log up to entry ${lastIndex}`, ...repairs].join('; '));
  return { host, bus, signer };
}

function report(/** @type {import('whitewater/core').CoreEvent} */ event) {
  if (event.kind === 'campaign-started' && !event.pre) say(`campaigns in term ${event.term}`);
  if (event.kind === 'snapshot-taken') say(`takes a snapshot up to entry ${event.index}`);
  if (event.kind === 'snapshot-installed') say(`installs a snapshot up to ${event.index}`);
}

/** Reports why the node cannot start, such as a damaged disk or a port in use. */
function refuse(/** @type {unknown} */ error) {
  console.error(`n${id} does not start: ${error instanceof Error ? error.message : String(error)}`);
  return process.exit(1);
}

/** Handles a text from a member. */
function receive(/** @type {string} */ text) {
  const read = readMessage(text);
  if (!read.ok) ignore(read.problem);
  else if (!bus.takeResponse(read.message))
    host.receive(read.message, (response) => bus.transmit(response));
}

/** The response to a client's line. Null if there is none. */
async function respond(/** @type {string} */ line, /** @type {boolean} */ isOperator) {
  const read = readRequest(line, isOperator);
  if (read === null) return ignore('it is neither a valid request nor signed by a member');
  if (typeof read === 'string') {
    const { status } = host;
    if (read === 'step-down') host.stepDown();
    return JSON.stringify({ ...status, base: status.baseIndex });
  }
  const { request, ask } = read;
  // Outside of the promise, which would swallow the error with which a host stops.
  const answer = await new Promise((reply) =>
    process.nextTick(() => host.serve(request, ask, reply)),
  );
  return answer === null ? null : JSON.stringify({ request, answer });
}

/** Reports only the 1st, 10th, 100th … invalid line, so that a stranger cannot flood the output. */
function ignore(/** @type {string} */ problem) {
  ignored += 1;
  if (/^10*$/.test(`${ignored}`)) say(`ignores a line (${ignored} so far): ${problem}`);
  return null;
}
