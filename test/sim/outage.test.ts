// An outage under load is a time without answers, and not a change of leader.

import { expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { ignores } from '../checks/bugs.ts';
import { type Bug, outcomeOf, runCase } from '../checks/case.ts';
import { BUSY, IMPATIENT_LEADER, LOAD } from '../checks/cases/load.ts';

const NEVER_REPLACED = LOAD['outage-under-load'];

it('leaders may keep changing, if clients get answers', () => {
  const lines = 'tick 600; check 0.term > 5; no convergence';
  let ticksLed = 0;
  const bug: Bug = {
    tick(node, timeout, out) {
      if (node.role.kind === 'leader' && ticksLed++ % 30 === 0) core.stepDown(node, out);
      else core.tick(node, timeout, out);
    },
  };
  expect(outcomeOf(runCase({ ...NEVER_REPLACED, lines, bug }))).toBe('passed');
});

it('a leader that is never replaced is an outage', () => {
  const { failure } = runCase(NEVER_REPLACED);
  expect(failure?.finding).toMatchObject({ rule: 'outage-under-load', facts: ['deposed'] });
});

it('so it is on a library that reports only its status', () => {
  expect(outcomeOf(runCase({ ...NEVER_REPLACED, reports: ['status'] }))).toBe('outage-under-load');
});

it('so are leaders that keep changing, and commit nothing', () => {
  const result = runCase({ ...NEVER_REPLACED, bug: IMPATIENT_LEADER });
  expect(outcomeOf(result)).toBe('outage-under-load');
});

it('so is a leader that stays, and commits nothing', () => {
  const { failure } = runCase({
    given: BUSY.replace('cluster of 3', 'cluster of 3 with checkQuorum off'),
    lines: 'tick 200',
    bug: ignores('append-response'),
    off: ['responsiveness', 'commit-progress'],
  });
  expect(failure?.finding).toMatchObject({ rule: 'outage-under-load', facts: ['silent'] });
});

it.each(['isolate 1', 'set network.latency to 2', 'keep 0 clients busy'])(
  '`%s` ends the wait for a new leader',
  (line) => {
    const lines = `tick 100; ${line}; tick 500; no convergence`;
    expect(outcomeOf(runCase({ ...NEVER_REPLACED, lines }))).toBe('passed');
  },
);
