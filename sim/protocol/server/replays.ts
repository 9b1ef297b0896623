// Compares the answers of a replayed node with those of its original. If they differ, the replay is in
// another state than the simulator assumes, and any rule could blame the server for what follows.

import { sanitizedLine } from '../../index.ts';
import { adapterFault } from '../connection.ts';
import type { KitOutput } from '../schema/server.ts';

/** What Whitewater acts on. Log lines, the texts of errors and the bytes of files may differ. */
const PARTS: readonly (readonly [string, (output: KitOutput) => unknown])[] = [
  [
    'its end',
    ({ panic, stopped, adapterError }) => (panic ?? stopped ?? adapterError) && 'a failure',
  ],
  ['its view', ({ raft }) => raft],
  ['its answers', ({ answers }) => answers?.map((one) => ({ ...one, error: one.error && true }))],
  ['its write', ({ write }) => write && 'a write'],
  ['its messages', ({ messages }) => messages?.map(({ to, name }) => `${name ?? 'one'} to n${to}`)],
  [
    'the content of its messages',
    ({ messages }) => messages?.map(({ rpc, body }) => rpc?.fields ?? body),
  ],
];

/** The place of an answer: the node's id, and the number and the name of its call. */
export interface ReplayedCall {
  readonly id: number | undefined;
  readonly number: number;
  readonly name: string;
}

/** Errors: throws an `AdapterFailure` if the answers differ. */
export function ensureSameAnswer(
  { id, number, name }: ReplayedCall,
  original: KitOutput = {},
  replayed: KitOutput = {},
): void {
  for (const [part, read] of PARTS) {
    const before = read(original);
    const now = read(replayed);
    if (before === now || JSON.stringify(before) === JSON.stringify(now)) continue;
    throw adapterFault(
      `state outlives a node, so no rule can judge this run: when Whitewater repeated the calls of ${id === undefined ? 'a node' : `n${id}`} to a new copy, ` +
        `call ${number} (\`${name}\`) differed in ${part}: ${shown(now)} instead of ${shown(before)}. ` +
        'Look for a global variable that nodes change, or that only the first node of a process sets up, such as a registry of metrics; ' +
        'in Go, list it in `PerNode`, or set it up before `sockets.Run` (see docs/kits/go-large-servers.md)',
    );
  }
}

function shown(value: unknown): string {
  return value === undefined ? 'nothing' : sanitizedLine(JSON.stringify(value), 300);
}
