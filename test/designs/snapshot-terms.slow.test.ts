// Many Rafts repeat the rules for terms and timers in each handler, and forget one for InstallSnapshot.
// tools/designs has them in one place, so no mechanical mutant makes these mistakes.

import { expect, test } from 'vitest';
import { runTest } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { suiteTests } from '../../tools/designs/suite.ts';
import { edited } from './planted.ts';

const tests = suiteTests(/terms-of-both-messages|repeated-requests-restart-the-timer/);
const IS_SNAPSHOT = "message.kind === 'snapshot-request'";
const OBEY = ['if (!isCurrent)', `if (!isCurrent && !(${IS_SNAPSHOT}))`];
const FOLLOW = 'follow(node, message.from);';

test.each([
  {
    mistake: 'a snapshot does not raise the term',
    edits: [OBEY, ['&& bringsTerm(', `&& !(${IS_SNAPSHOT}) && bringsTerm(`]],
    name: 'the response to a snapshot has',
  },
  {
    mistake: 'a snapshot restarts no timer',
    edits: [[FOLLOW, `if (!(${IS_SNAPSHOT})) ${FOLLOW}`]],
    name: 'a snapshot restarts',
  },
  {
    mistake: 'a snapshot of an earlier term is obeyed',
    edits: [OBEY],
    name: 'a snapshot of an earlier term',
  },
  {
    mistake: 'the term of a response is ignored',
    edits: [['&& bringsTerm(', "&& message.kind !== 'snapshot-response' && bringsTerm("]],
    name: 'a snapshot of an earlier term',
  },
])('a scenario of the suite fails with `--fail-on act` if $mistake', async ({ edits, name }) => {
  const create = await edited(
    'hobby',
    edits.map(([find, replacement]) => ['inputs.ts', find, replacement]),
  );
  const scenario = tests.find((one) => one.name.startsWith(name))!;
  const raft = new Adapter(() => connectionTo(create));
  const result = runTest({ ...scenario, suite: { knownLines: [] } }, { raft, failOn: 'act' });
  expect(result.verdict).toBe('failed');
});
