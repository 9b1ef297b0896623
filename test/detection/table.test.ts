import { expect, test } from 'vitest';
import { CatchTable } from '../../tools/detection/shared/table.ts';

test('the table tells a catch from a miss, and from a search that was not made', () => {
  const table = new CatchTable(['a', 'b', 'c']);
  table.missed('b', 'suite', 0);
  table.found('a', 'suite', 'scenarios/x.raft:1');
  table.missed('a', 'runs', 3);
  table.missed('b', 'runs');
  expect(table.lines()).toEqual([
    'bug  suite                runs',
    'a    x.raft:1             missed in 3',
    'b    missed: not reached  missed',
    'c    -                    -',
  ]);
  expect(['a', 'b', 'c'].filter((bug) => table.isFound(bug))).toEqual(['a']);
});
