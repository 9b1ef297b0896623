// Runs one node as a process: `node server.js ID FOLDER [PORT]`. Its state is in FOLDER/nID, and
// its port in FOLDER/nID.port. It runs until it is killed, which can happen at any time and with
// any signal.

import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setInterval } from 'node:timers';
import { readMessage } from 'whitewater/core';
import { RaftNode } from './raft-node.js';
import { listen, Peers } from './network.js';
import { readRequest } from './requests.js';
import { addressFile, MEMBERS, readPort, TICK_MS } from './settings.js';
import { Signer } from './signer.js';
import { openStorage } from './storage.js';

const [idText = '', folder = '', portText = '0'] = process.argv.slice(2);
const id = Number(idText);
const wantedPort = readPort(portText);
if (!MEMBERS.includes(id) || idText === '' || folder === '' || wantedPort === null) {
  console.error(`usage: node server.js ${MEMBERS.join('|')} FOLDER [PORT]`);
  process.exit(2);
}
const say = (/** @type {string} */ sentence) => console.log(`  n${id} ${sentence}`);
// If another program started this process with a channel, both end together.
process.on('disconnect', () => process.exit(0));

const storage = await openStorage(join(folder, `n${id}`)).catch(refuse);
const { term, entries, base } = storage.state;
const torn =
  storage.tornBytes === 0 ? '' : `; removed an incomplete write of ${storage.tornBytes} bytes`;
say(`starts in term ${term} with the log up to entry ${base.index + entries.length}${torn}`);
const signer = await Signer.open(folder).catch(refuse);
const node = new RaftNode(id, storage, new Peers(folder, signer), say);
let ignored = 0;
const port = await listen(wantedPort, signer, receive, respond).catch(refuse);
// Renaming a complete file ensures that no other process reads half a number.
writeFileSync(`${addressFile(folder, id)}.new`, `${port}`);
renameSync(`${addressFile(folder, id)}.new`, addressFile(folder, id));

let role = '';
setInterval(() => {
  node.tick();
  const { status } = node;
  if (status.role !== role && status.role === 'leader') say(`leads term ${status.term}`);
  role = status.role;
}, TICK_MS);

/** Reports why the node cannot start, such as a damaged disk or a port in use. */
function refuse(/** @type {unknown} */ error) {
  console.error(`n${id} does not start: ${error instanceof Error ? error.message : String(error)}`);
  return process.exit(1);
}

/** Handles a text from a member. */
function receive(/** @type {string} */ text) {
  const read = readMessage(text);
  if (read.ok) node.receive(read.message);
  else ignore(read.problem);
}

/** The response to a client's line. Null if there is none. */
async function respond(/** @type {string} */ line) {
  const read = readRequest(line);
  if (read === null) return ignore('it is neither a valid request nor signed by a member');
  if (read === 'status') return JSON.stringify(node.status);
  const { request, ask } = read;
  const answer = await new Promise((reply) => node.serve(request, ask, reply));
  return answer === null ? null : JSON.stringify({ request, answer });
}

/** Reports only the 1st, 10th, 100th … invalid line, so that a stranger cannot flood the output. */
function ignore(/** @type {string} */ problem) {
  ignored += 1;
  if (/^10*$/.test(`${ignored}`)) say(`ignores a line (${ignored} so far): ${problem}`);
  return null;
}
