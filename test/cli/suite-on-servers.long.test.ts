// The suite on servers whose design differs from the example's, with and without a common bug.

import { describe, expect, test } from 'vitest';
import { type Edit, onEditedExample } from './edited-example.ts';

interface Line {
  readonly verdict?: string;
  readonly gaps?: readonly { readonly code: string }[];
  readonly failure?: { readonly finding?: { readonly rule: string } };
}

/** For each test: the rule that it broke, or its verdict and the codes of its missed aims. */
async function outcomes(edits: readonly Edit[], ...files: string[]): Promise<string[]> {
  const { out } = await onEditedExample(edits, 'suite', ...files, '--json', '--no-cause');
  const lines = out.trimEnd().split('\n');
  return lines.flatMap((line) => {
    const { verdict, gaps = [], failure } = JSON.parse(line) as Line;
    if (verdict === undefined) return [];
    const codes = gaps.map(({ code }) => code).filter((code) => /^(state|test)\//.test(code));
    return failure?.finding?.rule ?? [verdict, ...codes].join(' ');
  });
}

const APPLIES_BY_TIMER: Edit[] = [
  [
    'function applyUpTo(index) {\n  while (lastApplied < index) {',
    `let committed = lastApplied;
     const applyUpTo = (index) => (committed = Math.max(committed, index));
     setInterval(applyCommitted, 50);
     function applyCommitted() {
       while (lastApplied < committed) {`,
  ],
  ['leaderCommit: lastApplied', 'leaderCommit: committed'],
  ['[values, lastApplied] = ', 'applyUpTo(lastIncludedIndex); $&'],
  ['commit: raft.lastApplied', 'commit: raft.committed'],
];

const FORWARDS: Edit = [
  "if (role !== 'leader')\n    return [leader",
  `if (role !== 'leader' && leader !== undefined && !request.isForwarded) {
     const forwarded = post(leader, path, { ...request, isForwarded: true });
     const response = await forwarded.catch(() => ({ error: 'no response' }));
     return [response.error === undefined ? 200 : 503, response];
   }
   $&`,
];

const UNNAMED_SNAPSHOTS: Edit = ["snapshot: '/snapshot', ", ''];

/** A read waits until a follower accepts one more append, whose response commits nothing. */
function readsByIndex(condition: string): Edit[] {
  const confirm = `const confirm = () => new Promise((done) => {
    if (!(${condition})) return done(false);
    const request = { prevLogIndex: lastApplied, prevLogTerm: entryAt(lastApplied).term,
      entries: log.slice(lastApplied - snapshot.index), leaderCommit: lastApplied };
    for (const peer of peers) ask(peer, '/append', request, ({ success }) => done(success));
  });`;
  return [
    ['await append(command)', "await (path === '/get' ? confirm() : append(command))"],
    ['// Requests\n', confirm],
    ["reads: 'log'", "reads: 'quorum'"],
  ];
}

describe('a correct server', () => {
  test('that applies entries by a timer does so while its clock is slow', async () => {
    expect(await outcomes(APPLIES_BY_TIMER, 'snapshots/follower-compacts-first.raft')).toEqual([
      'passed',
      'passed',
      'passed',
    ]);
  });

  test('that forwards writes is not held to the tests of redirects', async () => {
    const files = ['no-redirect', 'redirect', 'unreachable-leader'];
    expect(await outcomes([FORWARDS], ...files.map((name) => `clients/${name}.raft`)))
      .toMatchInlineSnapshot(`
      [
        "passed state/the-client-was-not-redirected-so-it-did-not-learn-the-leader",
        "skipped test/forwards-requests",
        "passed state/a-follower-forwarded-the-write",
      ]
    `);
  });

  test('whose snapshots have no name skips or misses the tests that hold them', async () => {
    expect(
      await outcomes(
        [UNNAMED_SNAPSHOTS],
        'snapshots/terms-of-both-messages.raft',
        'snapshots/every-copy-comes-late.raft',
      ),
    ).toMatchInlineSnapshot(`
      [
        "passed state/the-leader-sent-no-snapshot state/unnamed-rpc",
        "passed",
        "skipped state/the-leader-sent-no-snapshot test/server-snapshot-rpc",
      ]
    `);
  });
});

test('a follower that confirms a write by itself does not count as forwarding it', async () => {
  const confirms: Edit = [FORWARDS[0], "if (role !== 'leader') return [200, {}];\n$&"];
  expect(await outcomes([confirms], 'clients/no-redirect.raft')).toMatchInlineSnapshot(`
    [
      "uncommitted-write-confirmed",
    ]
  `);
});

test.each<[string, string, Edit[], Edit[], string]>([
  [
    'a late snapshot rewinds the store',
    'snapshots/every-copy-comes-late.raft',
    [],
    [
      ['lastIncludedIndex <= lastApplied', 'lastIncludedIndex <= snapshot.index'],
      ['Map(data), lastIncludedIndex]', 'Map(data), Math.max(lastApplied, lastIncludedIndex)]'],
    ],
    'store-differs',
  ],
  [
    'a leader reads before its first commit',
    'reads/first-commit-comes-late.raft',
    readsByIndex('entryAt(lastApplied).term === term'),
    readsByIndex('true'),
    'read-before-commit-in-term',
  ],
  [
    'a deposed leader never starts its election timer',
    'elections/deposed-leader-campaigns-again.raft',
    [],
    [["if (role === 'leader') restartElectionTimer();", '']],
    'eventually client 9 got ok within 20 timeouts',
  ],
  [
    'a vote of an earlier term counts',
    'elections/late-votes-do-not-count.raft',
    [],
    [['if (term === request.term)', "if (term === request.term || path === '/vote')"]],
    'too-few-votes',
  ],
])(
  'the suite finds the bug that %s, and passes without it',
  async (_, file, right, wrong, rule) => {
    expect(await outcomes(wrong, file)).toContain(rule);
    expect(new Set(await outcomes(right, file))).toEqual(new Set(['passed']));
  },
);

test('a server that never leads alone gets the report of its other bug first', async () => {
  const { out } = await onEditedExample(
    [
      ['count({ voteGranted: true });', 'votes = 1;'],
      ["if (role === 'leader') restartElectionTimer();", ''],
    ],
    'suite',
    'elections/sole-node.raft',
    'elections/deposed-leader-campaigns-again.raft',
    '--no-cause',
  );
  expect(out).toContain('sole-node.raft');
  expect(/[\w-]+\.raft/.exec(out)?.[0]).toBe('deposed-leader-campaigns-again.raft');
});
