// Runs one node as a process, until it is killed. That can happen at any time, and with any signal.

import { startNode } from 'whitewater/node';
import { Machine } from './machine.js';
import { clusterIn, FOUNDERS, readNumber } from './settings.js';

const words = process.argv.slice(2);
const isNew = words.includes('--new');
const backup = words.includes('--backup')
  ? (words.splice(words.indexOf('--backup'), 2)[1] ?? '')
  : undefined;
const [idText = '', folder = '', port] = words.filter((word) => word !== '--new');
const id = readNumber(idText);
if (id === null || folder === '' || backup === '' || readNumber(port ?? '0') === null) {
  console.error(`usage: node server.js ID FOLDER [PORT] [--new | --backup FILE]
  The ids ${FOUNDERS.join(', ')} found a cluster. --new is for a node's first start,
  and so is --backup, with which the founders begin a new cluster.`);
  process.exit(2);
}
// If another program started this process with a channel, both end together.
process.on('disconnect', () => process.exit(0));

const cluster = clusterIn(folder);
await startNode({
  ...cluster,
  id,
  isNew,
  backup,
  founders: FOUNDERS,
  machine: new Machine(),
  listen: port && `${cluster.addresses ? '0.0.0.0' : '127.0.0.1'}:${port}`,
  log: (line) => console.log(`  ${line}`),
}).catch((/** @type {Error} */ { message }) => {
  const remove = `remove n${id} (\`node operator.js ${folder} remove ${id}\`)`;
  const advice = message
    .replace('`isNew`', '`--new`')
    .replace('`backup`', '`--backup`')
    .replace(`remove n${id}`, () => remove);
  console.error(`n${id} does not start: ${advice}`);
  process.exit(1);
});
