// The operator's tools. They sign their requests with the key in the cluster's folder.

import { RemoteClient } from './client.js';
import { askOnce, nodesIn, OPERATOR } from './network.js';
import { readId } from './settings.js';
import { Signer } from './signer.js';

/** @import { HostStatus } from 'whitewater/core' */

const USAGE = `usage: node operator.js FOLDER COMMAND
  status      shows each node's role, log and configuration
  add ID      adds a node as a learner; start it with \`node server.js ID FOLDER\`
  promote ID  makes a learner a voter, if it has caught up
  remove ID   removes a member, whose id can never be used again
  step-down   makes the leader a follower`;

const CHANGES = /** @type {const} */ ({
  add: { kind: 'add-learner', done: 'is added', needless: 'is a member already' },
  promote: { kind: 'promote', done: 'is a voter', needless: 'is not a learner' },
  remove: { kind: 'remove', done: 'is removed', needless: 'is not a member' },
});

const [folder = '', command = '', ...rest] = process.argv.slice(2);
const id = readId(rest.join(' '));
const isChange = command === 'add' || command === 'promote' || command === 'remove';
if (isChange ? id === null : !['status', 'step-down'].includes(command) || rest.length > 0)
  fail(USAGE, 2);
const nodes = nodesIn(folder);
const statuses = await Promise.all(nodes.map((node) => ask(node, '{"kind":"status"}')));
if (statuses.every((status) => status === null))
  fail(`no node responds in ${folder}; start one with \`node server.js ID ${folder}\``);
const leaders = statuses.flatMap((status) => (status?.role === 'leader' ? [status] : []));
const leader = leaders.sort((a, b) => b.term - a.term).at(0);
const SEE = `see \`node operator.js ${folder} status\``;

if (isChange && id !== null) await change(CHANGES[command], id);
else if (command === 'step-down') await stepDown();
else
  for (const [offset, node] of nodes.entries()) console.log(`n${node} ${textOf(statuses[offset])}`);

/** @param {(typeof CHANGES)[keyof typeof CHANGES]} words @param {number} node */
async function change({ kind, done, needless }, node) {
  const client = new RemoteClient(folder, await openSigner());
  // After an attempt at a node that is down, the client could no longer trust a rejection.
  const outcome = await client.change({ kind, node }, leader?.id);
  client.close();
  if (outcome.status === 'ok') return console.log(`n${node} ${done}`);
  if (outcome.status === 'unknown')
    fail(`no leader has confirmed the change, which may or may not take effect; ${SEE}`);
  /** @type {Record<string, string>} */
  const reasons = {
    'no-change': `n${node} ${needless}`,
    'no-voters': `n${node} is the last voter`,
    'not-caught-up': `n${node} has not caught up with the leader`,
    'change-in-progress': 'another change is in progress',
    refused: outcome.value,
  };
  fail(`nothing has changed: ${reasons[outcome.reason] ?? outcome.reason}; ${SEE}`);
}

async function stepDown() {
  if (leader === undefined) fail(`no leader responds; ${SEE}`);
  const before = await ask(leader.id, (await openSigner()).sign(`${OPERATOR}{"kind":"step-down"}`));
  if (before === null) fail(`n${leader.id} has not confirmed that it steps down; ${SEE}`);
  console.log(`n${leader.id} no longer leads term ${leader.term}`);
}

/** A node's status. Another node may have its port by now. @param {number} node @param {string} line */
async function ask(node, line) {
  const status = await askOnce(folder, node, line);
  return status?.id === node && status.configuration ? /** @type {HostStatus} */ (status) : null;
}

function textOf(/** @type {HostStatus | null} */ status) {
  if (status === null) return 'does not respond';
  const { role, term, lastIndex, commitIndex, configuration, configurationIndex } = status;
  const lists = /** @type {const} */ (['voters', 'outgoing', 'learners'])
    .filter((name) => configuration[name].length > 0)
    .map((name) => `${name} {${configuration[name].join(' ')}}`);
  const note = configurationIndex > commitIndex ? ' (not known to be committed)' : '';
  return `${role}, term ${term}, committed ${commitIndex} of ${lastIndex}, ${lists.join(', ')}${note}`;
}

function openSigner() {
  return Signer.open(folder).catch(({ message }) => fail(message));
}

/** @returns {never} */
function fail(/** @type {string} */ text, status = 1) {
  console.error(text);
  process.exit(status);
}
