// The suite demands what a client sees, whichever defence a server has, and allows what a correct server may do.

import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { inSuite, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { outcomeOf } from '../checks/case.ts';
import { type Shape, viewedServer } from './kit.ts';

const CHANGES: Shape = { declares: { functions: ['change'] } };
const SESSIONS: Shape = { sessions: true, confirmsRepeatsAtOnce: true };

function verdictsOf(shape: Shape, file: string): string[] {
  const tests = suiteTests(new RegExp(file)).map(inSuite);
  return runSuite(viewedServer(shape), tests).map(({ verdict }) => verdict);
}

function outcomeOn(shape: Shape, lines: string): string {
  const text = `cluster of 3; elect 0; ${lines}\n`.replaceAll('; ', '\n');
  const raft = new Adapter(() => connectionTo(viewedServer(shape)));
  return outcomeOf(runTest(parseFile('server.raft', text).tests[0], { raft }));
}

it.each<[Shape, string, string[]]>([
  [{ ...CHANGES, bug: 'heeds removed nodes' }, 'removed-node-keeps-running', ['failed', 'failed']],
  [{ bug: 'no no-op' }, 'after-a-failover-without-a-write', ['failed']],
  [
    { bug: 'late snapshot response counts' },
    'rejection-of-a-late-request',
    ['passed', 'passed', 'failed'],
  ],
])('%j fails %s, and passes without that bug', (shape, file, verdicts) => {
  const { bug: _, ...sound } = shape;
  expect(verdictsOf(shape, file)).toEqual(verdicts);
  expect(verdictsOf(sound, file)).toEqual(verdicts.map(() => 'passed'));
});

it('a server may reject a read after its own timeout when the quorum shrinks', () => {
  const shape = { ...CHANGES, readTimeout: 30 };
  expect(verdictsOf(shape, 'smaller-quorum-answers-reads')).toEqual(['passed']);
});

it('a client repeats no rejected request after its next one', () => {
  const rejected = 'expect error not-leader: client 1 writes x = 1 to 1 without redirects';
  const lines = `tick 9; ${rejected}; client 1 writes x = 2; client 1 retries; tick 30; client 2 reads x expecting 2`;
  expect([SESSIONS, { sessions: true } as const].map((shape) => outcomeOn(shape, lines))).toEqual([
    'passed',
    'passed',
  ]);
});

it('sessions may confirm a late copy of an abandoned request, but no request that is new', () => {
  const abandoned = `set client.timeout to 9; delay next client-request by 40; expect error timed-out: client 1 writes x = 1 to 0 without redirects`;
  const lines = `tick 9; ${abandoned}; client 1 writes x = 2 to 0; tick 50`;
  expect(outcomeOn(SESSIONS, lines)).toBe('passed');
  const next = 'client 1 writes x = 1; tick 9; isolate 0; client 1 writes x = 2 to 0; tick 9';
  expect(outcomeOn({ ...SESSIONS, bug: 'confirms at once' }, next)).toBe(
    'uncommitted-write-confirmed',
  );
});
