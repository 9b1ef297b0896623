// A fault that was set long before it delays a message is still a fault when it does.

import { expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { runTrial } from './exemptions/trial.ts';

const transferAfter = (line: string) =>
  `cluster of 3; elect 0; ${line}; tick 60; allow error timed-out, not-leader, refused: transfer leadership to 1; tick 60`;

it('does not blame a Raft for a transfer whose TimeoutNow is delayed', async () => {
  const lines = transferAfter('delay next timeout-now from 0 to 1 by 75');
  for (const result of await runTrial({ design: 'paper', lines }))
    expect(outcomeOf(result)).toBe('passed');
});

it('still fails a target that ignores a TimeoutNow, long after another message was delayed', async () => {
  const results = await runTrial({
    design: 'paper',
    lines: transferAfter('delay next append-request from 0 to 2 by 3'),
    edits: [['inputs.ts', 'if (isCurrent) campaign', 'if (false) campaign']],
  });
  expect(results.map(outcomeOf).join()).toMatch(/transfer-fails|order/);
});
