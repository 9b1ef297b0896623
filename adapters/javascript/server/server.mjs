// A small key-value server on Raft, with real sockets and files. It knows nothing of Whitewater.
// To run it by itself, start `node server.mjs 0`, `1` and `2`, and then:
//
//   curl -L localhost:8000/set -d '{"key":"x","value":1}'
//   curl -L 'localhost:8000/get?key=x'
//
// Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).

import fs from 'node:fs';
import http from 'node:http';

const ELECTION_MILLISECONDS = 300;
const HEARTBEAT_MILLISECONDS = 100;

const id = Number(process.argv[2] ?? 0);
const cluster = (process.env.CLUSTER ?? 'localhost:8000,localhost:8001,localhost:8002').split(',');
const peers = [...cluster.keys()].filter((other) => other !== id);
const file = `raft-${id}.json`;

// Entry 0 is a sentinel, so that every real entry has a predecessor.
const stored = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
const { log = [{ term: 0 }] } = stored;
let { term = 0, vote } = stored;
let role = 'follower';
let leader;
let lastApplied = 0;
let progress = [];
let electionTimer;
const values = new Map();
/** For each index that a client waits for: what to call with whether it was applied. */
const waiting = new Map();

function save() {
  fs.writeFileSync(`${file}.new`, JSON.stringify({ term, vote, log }), { flush: true });
  fs.renameSync(`${file}.new`, file);
}

/** A server enters a newer term as a follower that has not voted (5.1). */
function see(newTerm) {
  if (newTerm <= term) return;
  if (role === 'leader') restartElectionTimer();
  [term, role, vote, leader] = [newTerm, 'follower', undefined, undefined];
  save();
  for (const answer of waiting.values()) answer(false);
  waiting.clear();
}

/** Calls `take` with the response, unless there is none or the term has changed. */
async function ask(peer, path, fields, take) {
  const request = { term, from: id, ...fields };
  const response = await post(peer, path, request).catch(() => undefined);
  if (response === undefined) return;
  see(response.term);
  if (term === request.term) take(response);
}

// Elections (5.2)

function restartElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, ELECTION_MILLISECONDS * (1 + Math.random()));
}

function campaign() {
  [term, role, vote, leader] = [term + 1, 'candidate', id, undefined];
  save();
  restartElectionTimer();
  let votes = 0;
  const count = ({ success }) => {
    if (success) votes += 1;
    if (role !== 'candidate' || 2 * votes <= cluster.length) return;
    [role, leader] = ['leader', id];
    clearTimeout(electionTimer);
    progress = cluster.map(() => ({ next: log.length, match: 0 }));
    // The no-op commits entries of older terms without waiting for a client (8).
    append();
  };
  const last = { index: log.length - 1, logTerm: log.at(-1).term };
  for (const peer of peers) ask(peer, '/vote', last, count);
  count({ success: true });
}

/** One vote per term, for a log that is at least as up to date (5.4.1). */
function grant({ from, index, logTerm }) {
  const lastTerm = log.at(-1).term;
  const isBehind = logTerm < lastTerm || (logTerm === lastTerm && index < log.length - 1);
  if (isBehind || (vote ?? from) !== from) return false;
  vote = from;
  save();
  restartElectionTimer();
  return true;
}

// Replication (5.3)

/** Resolves to whether the entry was applied while this server led. */
function append(command) {
  const index = log.push({ term, command }) - 1;
  const applied = new Promise((answer) => waiting.set(index, answer));
  save();
  matched(id, index);
  peers.forEach(replicate);
  return applied;
}

function replicate(peer) {
  if (role !== 'leader') return;
  const index = progress[peer].next - 1;
  const entries = log.slice(index + 1, index + 65);
  const request = { index, logTerm: log[index].term, entries, commit: lastApplied };
  ask(peer, '/append', request, ({ success, commit }) => {
    if (success) return matched(peer, index + entries.length);
    // What the follower has committed is in every leader's log.
    if (commit + 1 >= progress[peer].next) return;
    progress[peer].next = commit + 1;
    replicate(peer);
  });
}

/** Commits the highest index that a majority stores, if it has this term (5.4.2). */
function matched(server, index) {
  const match = Math.max(progress[server].match, index);
  progress[server] = { match, next: match + 1 };
  const matches = progress.map((one) => one.match).sort((a, b) => b - a);
  const quorumIndex = matches[Math.floor(matches.length / 2)];
  if (log[quorumIndex].term === term) applyUpTo(quorumIndex);
}

function follow({ from, index, logTerm, entries, commit }) {
  [role, leader] = ['follower', from];
  restartElectionTimer();
  if (log[index]?.term !== logTerm) return false;
  // Only a conflict removes entries, because the log may have grown since the request was sent.
  const offset = entries.findIndex((entry, at) => log[index + 1 + at]?.term !== entry.term);
  if (offset >= 0) {
    log.splice(index + 1 + offset, Infinity, ...entries.slice(offset));
    save();
  }
  applyUpTo(Math.min(commit, index + entries.length));
  return true;
}

function applyUpTo(index) {
  while (lastApplied < index) {
    const { command } = log[(lastApplied += 1)];
    if (command) values.set(command.key, command.value);
    waiting.get(lastApplied)?.(true);
    waiting.delete(lastApplied);
  }
}

/** Resolves to the status and the content of the response. */
async function handle(path, request) {
  if (path === '/vote' || path === '/append') {
    see(request.term);
    const success = request.term === term && (path === '/vote' ? grant : follow)(request);
    return [200, { term, success, commit: lastApplied }];
  }
  if (path !== '/set' && path !== '/get') return [404, { error: 'unknown path' }];
  if (role !== 'leader') return [leader === undefined ? 503 : 307, { leader }];
  // A read commits a no-op, because this server may have been deposed without knowing it (8).
  const isApplied = await append(path === '/set' ? request : undefined);
  return isApplied ? [200, { value: values.get(request.key) }] : [503, { error: 'deposed' }];
}

restartElectionTimer();
setInterval(() => peers.forEach(replicate), HEARTBEAT_MILLISECONDS);

// HTTP

async function post(peer, path, request) {
  const response = await fetch(`http://${cluster[peer]}${path}`, {
    method: 'POST',
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(5 * ELECTION_MILLISECONDS),
  });
  return response.json();
}

const server = http.createServer((request, response) => {
  let text = '';
  request.setEncoding('utf8').on('data', (part) => (text += part));
  request.on('end', async () => {
    const [path, query] = request.url.split('?');
    let fields;
    try {
      fields = text ? { ...JSON.parse(text) } : Object.fromEntries(new URLSearchParams(query));
    } catch {
      return response.writeHead(400).end();
    }
    const [status, content] = await handle(path, fields);
    response.statusCode = status;
    if (status === 307)
      response.setHeader('location', `http://${cluster[content.leader]}${request.url}`);
    response.end(JSON.stringify(content));
  });
});
const [hostname, port] = cluster[id].split(':');
server.listen(port, hostname);
