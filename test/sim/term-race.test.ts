// The only node that can win needs the vote of a rival that campaigns, and never asks it for one.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { instead } from '../checks/bugs.ts';
import { type Case, outcomeOf, runCase } from '../checks/case.ts';

const RACE: Case = {
  given: [
    'cluster of 3 with preVote off, electionTimeout 20..23',
    'elect 1; tick until all follow 1; isolate 2',
    'add 3; tick until 3.settledConfig is {0 1 2 3}',
    'remove 0; tick until 3.settledConfig is {1 2 3}',
    'tick 3 timeouts',
  ].join('; '),
  lines: 'check {2 3} recover alone',
};

describe('a race for terms', () => {
  it.each(['1', '2', '3', '4', '5', '6'])('gets the time that it needs with seed %s', (seed) => {
    expect(outcomeOf(runCase(RACE, 'fast', { seed }))).toBe('passed');
  });

  it('is a stall if the rival rejects a candidate that it does not know', () => {
    const bug = instead('vote-request', (node, request, out) => {
      const isKnown = node.configuration.voters.includes(request.from);
      core.step(node, isKnown ? request : { ...request, lastLogIndex: 0, lastLogTerm: 0 }, out);
    });
    expect(outcomeOf(runCase({ ...RACE, bug }))).toBe('no-leader');
  });
});

describe('a leader that is elected just before the deadline', () => {
  const LATE: Case = {
    given: [
      'edition 0.5; cluster of 3 with preVote off',
      'elect 1; client a; tick until all has applied a; isolate 2',
      'add 3; tick until 3.settledConfig is {0 1 2 3}',
      'remove 0; tick 6; tick 20 timeouts',
    ].join('; '),
    lines: 'check {2 3} recover alone',
  };

  it('gets the time for a write', () => {
    expect(outcomeOf(runCase(LATE, 'fast', { seed: '88' }))).toBe('passed');
  });

  it('stalls if it commits nothing in that time', () => {
    const bug = instead('append-response', (node, response, out) => {
      if (node.id !== 3) core.step(node, response, out);
    });
    expect(outcomeOf(runCase({ ...LATE, bug }, 'fast', { seed: '88' }))).not.toBe('passed');
  });
});
