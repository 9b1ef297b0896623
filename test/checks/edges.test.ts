// A rule that spares a legal design must still fire on the bug that is closest to it.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { designOf } from '../../sim/common/declared/design.ts';
import { CORE } from '../../sim/index.ts';
import { appendVoters, assumes, commitAll, ELECT, LED, onTick } from './bugs.ts';
import { type Case, outcomeOf, runCase } from './case.ts';

const outcome = ({ lines = 'tick', ...one }: Case): string =>
  outcomeOf(runCase({ ...one, lines: `${lines}; no convergence` }));

describe('a follower that grants a vote while it receives AppendEntries requests', () => {
  const withRpcs = { design: { ...designOf(CORE.about), rpcTimeout: 1 } };
  const heeds = (rejects: boolean): Case => ({
    given: `cluster of 3 with preVote off; ${ELECT}`,
    lines: 'cut 0 -> 2; tick 30',
    bug: {
      step(node, message, out) {
        if (node.id !== 1) return core.step(node, message, out);
        if (message.kind === 'vote-request') message = { ...message, force: true };
        if (message.kind === 'append-request' && rejects) message = { ...message, prevLogIndex: 9 };
        core.step(node, message, out);
      },
    },
    off: ['replication-progress'],
  });

  it.each([
    ['accepts them', false, {}, 'follower-heeds-candidate'],
    ['rejects them', true, {}, 'follower-heeds-candidate'],
    ['accepts them as RPCs', false, withRpcs, 'follower-heeds-candidate'],
    ['rejects them as RPCs', true, withRpcs, 'follower-heeds-candidate'],
  ])('violates `follower-heeds-candidate` if it %s', (_, rejects, declares, expected) => {
    expect(outcome({ ...heeds(rejects), declares })).toBe(expected);
  });
});

it('a forced campaign during a blocking write does not exempt later campaigns from PreVote', () => {
  const can = new Set([...CORE.about.can].filter((one) => one !== 'concurrent-writes'));
  const ordered = 'disk 2 slow 5; client a; tick 2; campaign 2 by force; disk 2 slow 0; tick 30';
  const one = {
    given: `${LED}; ${ordered}; campaign 0 by force; tick 30; check 0.state is leader`,
    lines: 'cut 0 -> 2; tick 30',
    declares: { can },
  };
  expect(outcome(one)).toBe('passed');
  expect(outcome({ ...one, bug: assumes({ preVote: false }) })).toBe('campaign-without-pre-votes');
});

describe('a leader that becomes the sole voter, and commits early in the same call', () => {
  const one = {
    given: `cluster of 2 with jointConsensus off; ${ELECT}; disk 0 slow 9`,
    bug: onTick(0, (node, out) => {
      appendVoters(node, out, [0]);
      commitAll(node, out);
    }),
  };

  it('is reported as `own-write-counted-early`, like any other sole voter', () => {
    expect(runCase(one).failure?.finding).toMatchObject({
      rule: 'own-write-counted-early',
      facts: ['sole-voter'],
    });
  });
});
