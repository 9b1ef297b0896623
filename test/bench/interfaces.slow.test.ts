import { expect, test } from 'vitest';
import { runScenario } from '../../api/index.ts';
import { createProgram } from '../../apps/cli/program.ts';
import {
  failingTest,
  largeStateTest,
  longTest,
  wideTest,
} from '../../tools/bench/interfaces/inputs.ts';
import { LEFT_OUT, ROWS } from '../../tools/bench/interfaces/rows.ts';
import { tableRow } from '../../tools/bench/interfaces/table.ts';
import { hostIn } from '../cli/surroundings.ts';

test('each command has a row, or a reason why it has none', () => {
  const named = [...ROWS.map(({ name }) => name), ...Object.keys(LEFT_OUT)];
  const { commands } = createProgram(hostIn('.'), () => undefined);
  expect(named).toEqual(expect.arrayContaining(commands.map((command) => command.name())));
});

test('the generated tests end as their rows require', () => {
  const verdicts = [longTest, wideTest, largeStateTest, failingTest].map(
    (textOf) => runScenario(textOf(10, '1')).tests[0]?.verdict,
  );
  expect(verdicts).toEqual(['passed', 'passed', 'passed', 'failed']);
});

test.each([
  [1, '| 5.5 | 10.0 |'],
  [1.95, '| 5.5 | - |'],
])('with a start-up of %d s, the growth from 2 s to 11 s is %s', (start, ending) => {
  const [least, small, large] = [start, 2, 11].map((cpu) => ({ wall: 20, cpu }));
  const row = tableRow({ name: 'run', input: 'N', small, grown: { size: 100, least, large } });
  expect(row).toBe(`| \`run\` | N | 100, 1,000 | 20.00 s | 2.00 s | 20.00 s | 11.00 s ${ending}`);
});
