// Correct Go servers with the habits of other people's servers. One build of
// fixtures/go-servers/habits has them all, and its habits.go says what each habit means.

import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compile, FIXTURES, whitewater, writeProject } from './project.ts';
import type { Edit } from './variants.ts';

export const SERVERS = {
  polling: ['applies-by-timer', 'repeats-snapshots', 'forwards'],
  workers: ['applies-by-goroutine', 'saves-by-goroutine', 'read-index', 'batches'],
  chunked: ['sends-chunks', 'field-locks', 'read-index', 'batches', 'steps-back'],
  tcp: ['applies-by-timer', 'repeats-snapshots', 'forwards', 'json-lines'],
} as const;

/** Further formats on plain TCP. They get no bugs. */
const TRANSPORTS = { gob: ['gob'], jsonrpc: ['jsonrpc', 'forwards'] };

/** One test delivers messages by hand, and in the other a loss breaks a connection that has further calls. */
const STEERED =
  'suite elections/late-votes-do-not-count.raft elections/repeated-requests-restart-the-timer.raft';

export type Habit = (typeof SERVERS)[keyof typeof SERVERS][number];

export const HABITS_FOLDER = resolve('.whitewater/go-servers/habits');

const ADAPTER: readonly Edit[] = [
  ['adapter.go', 'sockets.Run(', 'run('],
  ['adapter.go', 'Commit: r.commit,', '$& Applied: r.applied,'],
  ['peer.go', 'rpc.HandleHTTP()', '$&; if usesJSONLines || usesGob || usesJSONRPC { serveTCP(r) }'],
  [
    'peer.go',
    'client := p.connect()',
    'if usesJSONLines || usesGob { return p.callOnce(method, request, reply) }; $&',
  ],
  ['peer.go', 'rpc.DialHTTP("tcp", p.address)', 'p.dialRPC()'],
];

export function buildHabits(): void {
  const own = readdirSync(join(FIXTURES, 'habits'));
  const files = Object.fromEntries(own.map((file) => [`server/${file}`, `habits/${file}`]));
  writeProject(HABITS_FOLDER, {
    files: { ...files, 'server/field-locks.go': 'field-locks.go' },
    edits: ADAPTER,
  });
  compile(HABITS_FOLDER);
}

/** Each server must pass random runs, and with `isWhole` the suite. */
export function checkHabits(isWhole: boolean, runs = '3'): void {
  buildHabits();
  const lines = [...(isWhole ? ['suite'] : []), `fuzz --seed 1 --runs ${runs}`];
  for (const [name, habits] of Object.entries({ ...SERVERS, ...TRANSPORTS })) {
    for (const line of name in TRANSPORTS && !isWhole ? [STEERED, ...lines] : lines) {
      const report = whitewater(HABITS_FOLDER, `${line} --jobs 1`, '', habits.join());
      console.log(`${name}: ${/^.* on server\.go.*/m.exec(report)?.[0] ?? ''}`);
    }
  }
}
