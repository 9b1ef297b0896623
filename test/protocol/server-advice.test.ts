// What reports say about the adapter of a whole server, and about its code.

import { expect, test } from 'vitest';
import { notCheckedForSummary } from '../../apps/cli/shared/report/account.ts';
import { CAPABILITIES, type Capability } from '../../sim/common/declared/implementation.ts';
import {
  firstUnmetRequirement,
  suggestNextReport,
  ownFramesFirst,
  ADAPTER_REPORTS,
  serverGaps,
  withDeclarationHint,
} from '../../sim/index.ts';
import { implementationOf } from '../../sim/protocol/hello.ts';
import type { HelloAnswer } from '../../sim/protocol/index.ts';
import type { ServerHello } from '../../sim/protocol/schema/server.ts';
import { derivedHello } from '../../sim/protocol/server/hello.ts';

const LIBRARY: HelloAnswer = {
  protocol: 5,
  name: 'a',
  version: '1',
  reports: ['status'],
  can: [],
  options: [],
};
/** As the Go kit of 1.0 answers with power cuts. */
const SERVER = {
  ...LIBRARY,
  contract: { heartbeatsPerTimeout: 3 },
  model: { electionTimeoutTicksMin: 10 },
};

function viewed(declared: Partial<ServerHello> = {}) {
  const server: ServerHello = { reads: 'log', functions: [], ids: [], ...declared };
  const hello = { ...SERVER, server };
  return implementationOf(derivedHello(hello, server));
}

test.each([
  ['of 1.0', implementationOf(SERVER)],
  ['with a view', viewed()],
])('a server’s adapter %s gets no advice that only a library’s adapter can follow', (_, about) => {
  expect(suggestNextReport(about)).toBeUndefined();
  for (const need of [...ADAPTER_REPORTS, ...(Object.keys(CAPABILITIES) as Capability[])]) {
    const { reason = '', code = '' } = firstUnmetRequirement([need], about) ?? {};
    expect(withDeclarationHint(reason, code)).not.toMatch(/to declare it|`reports`|`hello`/);
  }
});

test('a skip reason names the function that a server’s adapter lacks', () => {
  expect(firstUnmetRequirement(['changes'], viewed())?.reason).toBe(
    'its adapter has no function `change`',
  );
});

const WHOLE: Partial<ServerHello> = {
  anyValues: true,
  functions: ['delete', 'snapshot'],
  rpcs: { vote: { name: 'vote' }, append: { name: 'append' } },
};

test.each([
  ['a library', implementationOf(LIBRARY), []],
  ['an adapter of 1.0', implementationOf(SERVER), ['no-view']],
  ['a whole view', viewed(WHOLE), []],
  ['a bare view', viewed(), ['no-rpcs', 'tidy-values', 'no-deletes', 'no-snapshot-function']],
  [
    'a server on a system without power cuts',
    { ...viewed(WHOLE), unseenSyncs: 'its files', cannotCutPower: true },
    ['cannot-cut-power'],
  ],
  ['a toy', viewed({ ...WHOLE, reads: 'local', inMemory: true }), ['in-memory', 'local-reads']],
])(
  'the server features reported as not checked match the declarations of %s',
  (_, about, names) => {
    expect(serverGaps(about, true).map(({ code }) => code)).toEqual(
      names.map((name) => `server/${name}`),
    );
  },
);

test('a summary lists snapshots as not checked only if no run took one', () => {
  const [gap] = serverGaps(viewed(WHOLE), false);
  const linesFor = (runs: number) =>
    notCheckedForSummary([
      { ...gap, code: 'other', runs: 5 },
      { ...gap, runs },
    ])
      .filter(({ code }) => code !== 'other')
      .map(({ text }) => text);
  expect(linesFor(4)).toEqual([]);
  expect(linesFor(5).join()).toContain('no node took one');
});

test.each([
  'C:\\app\\node_modules\\axios\\index.js',
  '/app/.venv/lib/python3.11/site-packages/requests/api.py',
  '/usr/lib/python3/dist-packages/flask/app.py',
  'github.com/gin-gonic/gin@v1.9.1/context.go',
])('a server’s own stack frames are listed before those in %s', (framework) => {
  const frames = [framework, '/app/rpc', '/app/raft'].map((file) => ({
    function: 'f',
    file,
    line: 1,
  }));
  expect(ownFramesFirst(frames).map(({ file }) => file)).toEqual([
    '/app/rpc',
    '/app/raft',
    framework,
  ]);
});
