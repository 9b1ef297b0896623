// The eight required reconfiguration tests (`REQUIRED`) must run on every design that supports
// membership changes.

import { expect, test } from 'vitest';
import type { HelloAnswer } from '../../sim/protocol/index.ts';
import { createDesign, DESIGNS } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { edited } from './planted.ts';

/** Each requirement, and the test of it that needs no more than changes of one voter. */
const REQUIRED = {
  'Successful, no problems': 'one voter joins and another leaves',
  'Old dies after starting to use old/new, before committing':
    'the leader crashes with a new voter only in its own log',
  'Old dies right after new config is propagated to majority':
    'the leader crashes when a new voter is known to a majority',
  "Old leader isn't in new configuration": 'the old leader is removed',
  'New leader finishes up the reconfiguration': 'a new leader finishes adding a voter',
  'Multiple cluster reconfigurations at the same time': 'several changes at once',
  "What a raft instance does when it isn't in the new config": 'a removed node serves no client',
  "Read only instances shouldn't try to get votes": 'a node that is not added yet seeks no votes',
};
const DEADLOCK = 'the old leader restarts with a C-new that only it has';

const suite = suiteTests(/reconfiguration/);

function expectToPass(create: () => Answerer, names: readonly string[]): void {
  const tests = names.flatMap((name) => suite.filter((one) => one.name === name));
  const outcomes = runSuite(create, tests).map(
    (result) => failureLine(result) ?? result.skipped?.reason ?? result.verdict,
  );
  expect(outcomes).toEqual(names.map(() => 'passed'));
}

/** The design with only these capabilities, and no options. */
function offering(create: () => Answerer, can: HelloAnswer['can']): () => Answerer {
  return () => {
    const answer = create();
    const offers: Partial<HelloAnswer> = { can: [...can, 'reported-configuration'], options: [] };
    return (call) => (call.call === 'hello' ? { ...answer(call), ...offers } : answer(call));
  };
}

const ALL = [...Object.values(REQUIRED), DEADLOCK];
/** `required-calls` cannot change members. */
const CHANGING = DESIGNS.filter((design) => design !== 'required-calls');
const MANY = sampleOf(CHANGING, Math.ceil(CHANGING.length / 4));

test.each(sweep(MANY, ['like-microraft'], 'long'))(
  'the required reconfiguration scenarios pass on the design %s',
  (design) => {
    expectToPass(() => createDesign(design), ALL);
  },
);

test.each([
  ['never-joint', ['changes']],
  ['always-joint', ['changes', 'joint-consensus']],
] as const)(
  'the required reconfiguration scenarios pass on the design %s without learners, campaigns, timers or options',
  (design, can) => {
    const plain = `${design}+blocking+never-pre-vote+never-check-quorum`;
    expectToPass(
      offering(() => createDesign(plain), [...can]),
      ALL,
    );
  },
);

test('the required reconfiguration scenarios pass if a leader rejects its own removal', async () => {
  const check = "if (target.voters.length === 0) return 'no voter would be left';";
  const stricter = "if (!isVoter(target, node.id)) return 'a leader stays';";
  expectToPass(await edited('paper', [['requests.ts', check, stricter]]), Object.values(REQUIRED));
});

test('a node that campaigns before it is added fails', async () => {
  const create = await edited('paper', [
    [
      'election.ts',
      'if (isVoter(members, id)) return',
      'if (index === 0 || isVoter(members, id)) return',
    ],
  ]);
  const name = REQUIRED["Read only instances shouldn't try to get votes"];
  const [result] = runSuite(
    create,
    suite.filter((one) => one.name === name),
  );
  expect(result.failure?.finding?.rule).toBe('non-member-campaigns');
});

test.each(['always-joint', 'never-joint'])(
  'with the design %s, the suite finds the deadlock if a node does not campaign while its removal is uncommitted',
  async (design) => {
    const create = await edited(design, [
      ['election.ts', 'return index > commit &&', 'return false &&'],
    ]);
    const [result] = runSuite(
      create,
      suite.filter(({ name }) => name === DEADLOCK),
    );
    expect(result.failure?.statement).toBe('eventually one leader');
  },
);
