// The only node that can win needs the vote of a rival that campaigns, and never asks it for one.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { instead } from '../checks/bugs.ts';
import { type Bug, type Case, outcomeOf, runCase } from '../checks/case.ts';
import { slow } from '../setup/tier.ts';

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

const REJECTS_STRANGERS = instead('vote-request', (node, request, out) => {
  const isKnown = node.configuration.voters.includes(request.from);
  core.step(node, isKnown ? request : { ...request, lastLogIndex: 0, lastLogTerm: 0 }, out);
});

describe('an election in which a rival keeps raising its term ahead of the only possible winner', () => {
  slow.it.each(['1', '2', '3', '4', '5', '6'])(
    'gets enough time to finish, and is not reported as a stall, with seed %s',
    (seed) => {
      expect(outcomeOf(runCase(RACE, 'fast', { seed }))).toBe('passed');
    },
  );

  it('is a stall if the rival rejects a candidate that it does not know', () => {
    expect(outcomeOf(runCase({ ...RACE, bug: REJECTS_STRANGERS }))).toBe('no-leader');
  });
});

describe('a rival with a shorter timeout than the only possible winner', () => {
  const outrun = (timeout: string): Case => ({
    given: [
      'cluster of 3 with preVote off, electionTimeout 10..15, heartbeatTicks 2',
      `set 1.electionTimeout to ${timeout}`,
      'campaign 0; settle; isolate 1; add 3; settle; remove 0; settle',
    ].join('; '),
    lines: 'check {1 3} recover alone',
  });

  slow.it.each(['4', '5..7', '8..11', '9..14'])(
    'is not reported as a stall if its timeout is %s',
    (timeout) => {
      for (const seed of ['1', '2', '3'])
        expect(outcomeOf(runCase(outrun(timeout), 'fast', { seed }))).toBe('passed');
    },
  );

  slow.it(
    'causes a reported stall if it would not vote for that node in a later term either',
    () => {
      expect(outcomeOf(runCase({ ...outrun('5..7'), bug: REJECTS_STRANGERS }))).toBe('no-leader');
    },
  );

  it('causes a reported stall if it ignores that node’s outdated vote requests instead of rejecting them', () => {
    const bug = instead('vote-request', (node, request, out) => {
      if (request.term >= node.currentTerm) core.step(node, request, out);
    });
    expect(outcomeOf(runCase({ ...outrun('5..7'), bug }))).toBe('no-leader');
  });
});

describe('a rival with a shorter timeout that has missed both the commit of its removal and its return', () => {
  const REMOVED: Case = {
    given: [
      'cluster of 2 with preVote off; set 0.electionTimeout to 4; tick 4; settle',
      'reconfigure to {1}; settle; disk 0 fails next sync; tick 20',
      'reconfigure to {0 1 2}; settle',
    ].join('; '),
    lines: 'check {0 2} recover alone',
  };

  it('is not reported as a stall', () => {
    expect(outcomeOf(runCase(REMOVED))).toBe('passed');
  });

  it('causes a reported stall if it would not vote for that node in a later term either', () => {
    expect(outcomeOf(runCase({ ...REMOVED, bug: REJECTS_STRANGERS }))).toBe('no-leader');
  });
});

describe('a leader that is elected just before the deadline of `recover alone`', () => {
  const LATE: Case = {
    given: [
      'edition 0.5; cluster of 3 with preVote off',
      'elect 1; client a; tick until all has applied a; isolate 2',
      'add 3; tick until 3.settledConfig is {0 1 2 3}',
      'remove 0; tick 6; tick 20 timeouts',
    ].join('; '),
    lines: 'check {2 3} recover alone',
  };

  it('gets extra time to commit a write', () => {
    expect(outcomeOf(runCase(LATE, 'fast', { seed: '88' }))).toBe('passed');
  });

  it('fails as `no-write` if it accepts no write in the extra time', () => {
    const bug = {
      propose: (node, ...rest) =>
        node.id === 3
          ? { ok: false, reason: 'not-leader', leader: core.NOBODY }
          : core.propose(node, ...rest),
    } satisfies Bug;
    expect(outcomeOf(runCase({ ...LATE, bug }, 'fast', { seed: '88' }))).toBe('no-write');
  });
});
