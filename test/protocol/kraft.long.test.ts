// Kafka's KRaft on its own log classes, once `npm run adapters` has built it.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { openAdapter } from '../../apps/system/adapter/command.ts';

const PROGRAM = 'adapters/bin/kraft-4.4.0';
const SPLIT_BRAIN = 'adapters/kraft/findings/voters-missed-after-truncation.raft';

describe.skipIf(!existsSync(PROGRAM))('KRaft', () => {
  test('a voter change that is missed after log truncation ends in a split brain, deterministically', () => {
    const [plain, traced] = [false, true].map((trace) => {
      const raft = openAdapter({ adapter: PROGRAM });
      const [scenario] = parseFile(SPLIT_BRAIN, readFileSync(SPLIT_BRAIN, 'utf8')).tests;
      const run = new TestRun(scenario, { raft, trace, failOn: 'outcome' });
      while (!run.advance(1000)) continue;
      raft.end();
      return run.result();
    });
    expect(plain.failure?.evidence).toBe('outcome');
    expect(plain.failure?.finding?.rule).toBe('states-differ');
    expect(plain.warnings?.map(({ rule }) => rule)).toContain('too-few-votes');
    expect(traced.hash).toBe(plain.hash);
  });
});
