// The operator's commands.

import { backUpFolder, RequestError } from 'whitewater/node';
import { leaderIn, RemoteClient } from './client.js';
import { readNumber } from './settings.js';

/** @import { HostStatus } from 'whitewater/core' */
/** @import { ClusterClient } from 'whitewater/node' */

const USAGE = `usage: node operator.js FOLDER COMMAND
  status           shows each node's role, log and configuration
  add ID           adds a node as a learner; start it with \`node server.js ID FOLDER --new\`
  promote ID       makes a learner a voter, if it has caught up
  remove ID        removes a member, whose id can never be used again
  step-down        makes the leader a follower
  backup FILE      writes a backup of the running cluster
  salvage ID FILE  writes one from the data of a stopped node, after the quorum is lost`;

const CHANGES = /** @type {const} */ ({
  add: { kind: 'add-learner', done: 'is added', needless: 'is a member already' },
  promote: { kind: 'promote', done: 'is a voter', needless: 'is not a learner' },
  remove: { kind: 'remove', done: 'is removed', needless: 'is not a member' },
});

const [folder = '', command = '', ...rest] = process.argv.slice(2);
const file = command === 'backup' || command === 'salvage' ? (rest.pop() ?? fail(USAGE, 2)) : '';
const id = readNumber(rest.join(' '));
const isChange = command === 'add' || command === 'promote' || command === 'remove';
const takesId = isChange || command === 'salvage';
if (takesId ? id === null : !['status', 'step-down', 'backup'].includes(command) || rest.length > 0)
  fail(USAGE, 2);
const SEE = `see \`node operator.js ${folder} status\``;

await operate().catch((/** @type {Error} */ { message }) => fail(message));

async function operate() {
  const next = `wrote ${file}; start each founder of a new cluster with \`node server.js ID NEW_FOLDER --backup ${file}\``;
  if (command === 'salvage' && id !== null) {
    console.error(`warning: ${(await backUpFolder({ folder, id }, file)).warning}`);
    return console.log(next);
  }
  const { cluster } = new RemoteClient(folder);
  const statuses = await cluster.statuses();
  const lines = [...statuses.values()].map(textOf);
  if (statuses.size === 0)
    fail(`no node has started in ${folder}; start one with \`node server.js ID ${folder}\``);
  if ([...statuses.values()].every((status) => typeof status === 'string'))
    fail(['no node responds:', ...lines].join('\n  '));
  if (isChange && id !== null) return change(cluster, CHANGES[command], id);
  if (command === 'status') return console.log(lines.join('\n'));
  if (command === 'backup') return cluster.backUp(file).then(() => console.log(next));
  const leader = leaderIn(statuses) ?? fail(`no leader responds; ${SEE}`);
  await cluster.stepDown(leader.id);
  console.log(`n${leader.id} no longer leads term ${leader.term}`);
}

/** @param {ClusterClient} cluster @param {(typeof CHANGES)[keyof typeof CHANGES]} words @param {number} node */
async function change(cluster, { kind, done, needless }, node) {
  try {
    await cluster.change({ kind, node });
    console.log(`n${node} ${done}`);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    if (error.status === 'unknown') fail(`${error.message}; ${SEE}`);
    /** @type {Record<string, string>} */
    const reasons = {
      'no-change': `n${node} ${needless}`,
      'no-voters': `n${node} is the last voter`,
      'not-caught-up': `n${node} has not caught up with the leader`,
      'change-in-progress': 'another change is in progress',
    };
    fail(`nothing has changed: ${reasons[error.reason] ?? (error.value || error.reason)}; ${SEE}`);
  }
}

function textOf(/** @type {HostStatus | string} */ status) {
  if (typeof status === 'string') return status;
  const { id, role, term, lastIndex, commitIndex, configuration, configurationIndex } = status;
  const lists = /** @type {const} */ (['voters', 'outgoing', 'learners'])
    .filter((name) => configuration[name].length > 0)
    .map((name) => `${name} {${configuration[name].join(' ')}}`);
  const note = configurationIndex > commitIndex ? ' (not known to be committed)' : '';
  const losses = status.lost.map((lost) => `; n${lost} has lost entries, so replace it`).join('');
  return `n${id} ${role}, term ${term}, committed ${commitIndex} of ${lastIndex}, ${lists.join(', ')}${note}${losses}`;
}

/** @returns {never} */
function fail(/** @type {string} */ text, status = 1) {
  console.error(text);
  process.exit(status);
}
