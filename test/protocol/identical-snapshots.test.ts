// `snapshot.padding` makes the nodes' snapshots differ, unless the adapter rules that out.
// fixtures/legal/microraft-0.9/chunks-from-several-nodes.raft has the case of a real library.

import { expect, test } from 'vitest';
import { outcomeOf, runCase } from '../checks/case.ts';

test.each([
  [true, 1],
  [false, 3],
])('identicalSnapshots %s gives %i contents', (identical, count) => {
  const contents = new Set<string>();
  const result = runCase({
    given: 'cluster of 3; set snapshot.padding to 20; elect 0; tick 10',
    lines: 'compact {0 1}; set snapshot.padding to 0; compact 2',
    adapter: (answer, call) => {
      if (call.call === 'snapshot') contents.add(call.snapshot.data);
      if (call.call !== 'hello') return answer;
      return { ...answer, failOn: 'act', identicalSnapshots: identical };
    },
  });
  expect([outcomeOf(result), contents.size]).toEqual(['passed', count]);
});
