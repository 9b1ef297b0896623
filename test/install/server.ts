// The example of `init typescript --server`, as people write such servers: with express and axios.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Shell } from './shell.ts';

const HTTP = `
const axios = require('axios');
const express = require('express');
async function post(peer, path, request) {
  return (await axios.post('http://' + cluster[peer] + path, request, { timeout: 1500 })).data;
}
express().use(express.json(), async (request, response) => {
  const [status, content] = await handle(request.path, request.body ?? request.query);
  response.status(status).json(content);
}).listen(8000 + id);
`;

const TESTS = `test "a deposed leader serves no stale read"
cluster of 3
elect 0
isolate 0
tick until 1.state is leader or 2.state is leader
client 1 writes x = 1
tick until client 1 is answered
allow error not-leader, refused, timed-out: client 2 reads x from 0 without redirects
tick 5

test "a crash while saving leaves a file that the node can read"
cluster of 3
elect 0
crash 1 before next sync
client 1 writes x = 1
tick 10
restart 1
`;

/** Both transports must give the same runs, and two usual bugs must be found. */
export async function checkExpress(shell: Shell): Promise<void> {
  await shell.run('whitewater init typescript with-express --server');
  const project = shell.in('with-express');
  const read = (file: string): string => readFileSync(project.path(file), 'utf8');
  await project.run('npm install --omit=dev --no-audit express@5 axios@1');
  project.write('scenarios/bugs.raft', TESTS);
  const hashes = async () =>
    (await project.run('whitewater run scenarios')).match(/\b[\da-f]{16}\b/g);
  const withFetch = await hashes();
  assert.equal(withFetch?.length, 3);

  const [raft] = read('server/server.mjs').split('// HTTP');
  const server = raft.replace(/^import (\w+) from (.*);/gm, 'const $1 = require($2);') + HTTP;
  project.write('server/server.cjs', server);
  project.write(
    'server/adapter.mjs',
    read('server/adapter.mjs').replace("'./server.mjs'", "'./server.cjs'"),
  );
  assert.deepEqual(await hashes(), withFetch);

  project.write('server/server.cjs', server.replace('isApplied = ', "$&path === '/get' || "));
  assert.match(
    await project.run('! whitewater run scenarios/bugs.raft --no-cause'),
    /Stale read|not linearizable/,
  );
  project.write('server/server.cjs', server.replaceAll('`${file}.new`', 'file'));
  const report = await project.run('! whitewater run scenarios/bugs.raft --no-cause');
  assert.match(report, /would not start if it were killed right after creating raft-0\.json/);
}
