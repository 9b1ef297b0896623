// The search for the cause of a failure. In `fixtures/causes/`, the responsible lines are marked.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type Cause,
  runTest,
  type TestCase,
  TestRun,
  finished,
  Runner,
  type RunOptions,
  type CauseBudget,
} from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { BUGS, withoutExpectation, scenarioOf } from '../bugs/planted.ts';
import { parse, run } from './helpers.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const CAUSES = join(import.meta.dirname, '../../fixtures/causes');
const ELECTED = 'cluster of 3\ncampaign 0\nsettle\n';

function causeOf(failing: string | TestCase, options: RunOptions & CauseBudget = {}): Cause {
  const item = typeof failing === 'string' ? parse(failing).tests[0] : failing;
  const cause = finished(new Runner(options).cause(item, runTest(item, options), options)).failure
    ?.cause;
  if (cause === undefined) throw new Error('the test has no cause');
  return cause;
}

slow.describe.each(readdirSync(CAUSES))('%s', (file) => {
  const texts = readFileSync(join(CAUSES, file), 'utf8')
    .split(/^(?=test )/m)
    .slice(1);
  test.each(sampleOf(texts, 1).map((text) => [text.split('\n')[0], text]))(
    'the cause analysis blames the lines marked `# cause`, and its edit makes the test pass: %s',
    (_name, text) => {
      const lines = text.split('\n');
      const marked = lines.flatMap((line, at) => (line.endsWith('# cause') ? at + 1 : []));
      const cause = causeOf(text);
      expect(cause.steps.length).toBeLessThanOrEqual(5);
      expect(cause.untried).toEqual([]);
      if (cause.lines.length > 0) {
        expect(new Set(cause.lines.map(({ line }) => line))).toEqual(new Set(marked));
      }
      for (const { line, text } of cause.lines)
        if (!cause.sentence.includes(text)) expect(cause.sentence).toContain(` ${line}`);

      // Editing the text as the report says must make the test pass.
      const gone = [
        ...cause.lines.slice(0, cause.remove === 'any' ? 1 : undefined),
        ...cause.broken,
      ];
      for (const { line } of gone)
        lines[line - 1] = /^cluster of \d/.exec(lines[line - 1])?.[0] ?? '';
      if (gone.length === 0 && cause.later !== null) lines[marked[0] - 1] = cause.later.line;
      else if (gone.length === 0) return;
      expect(run(lines.join('\n')).verdict).toBe('passed');
    },
  );
});

test('a cause lists the events from the blamed line to the failure, and counts repeated events', () => {
  const { sentence, steps, divergence } = causeOf(`${ELECTED}crash 0 1\neventually one leader`);
  expect(sentence).toMatchInlineSnapshot(
    `"there is no leader (only 1 of 3 voters is running, but 2 are needed): the test passes without \`crash 0 1\` (line 4)"`,
  );
  expect(steps[0].text).toBe('n0 crashes (also n1; line 4)');
  expect(steps[1].text).toMatchInlineSnapshot(
    `"n2 asks for pre-votes for term 2 (66 times until tick 994)"`,
  );
  expect(divergence?.passing).toMatch(/n0/);
});

slow.test('a cause points out that the leader is in an older term than the other nodes', () => {
  const text = `cluster of 3 with checkQuorum off, preVote off\ncampaign 0\nsettle\nisolate 0
    tick until 1.state is leader or 2.state is leader\ncrash leader\nheal\nclient foo\ntick 2\ncheck 0 has committed foo`;
  expect(causeOf(text).sentence).toMatchInlineSnapshot(
    `"n0 has not committed foo (n1 and n2 are in term 2, but the leader n0 is in term 1): line 10 comes true 30 ticks later"`,
  );
});

test('the cause of a rejected membership change names the earlier change that was still in progress', () => {
  expect(
    causeOf(`${ELECTED}tick 5\nadd 3\nallow error timed-out: add 4`).sentence,
  ).toMatchInlineSnapshot(
    `"n0 rejected \`add n4\` with change-in-progress: another change of the members, at entry 2, is not finished; the test passes without \`add 3\` (line 5)"`,
  );
  expect(causeOf(`${ELECTED}transfer leadership to 0`).lines).toEqual([]);
});

slow.test('a search that runs out of budget says what it has not tried, and blames no line', () => {
  const text = `${ELECTED}duplicate 5%\nclient a\nclient b\neventually leader.term is 9`;
  const cause = causeOf(text, { budget: 4_000 });
  expect(cause.sentence).toMatchInlineSnapshot(
    `"n0.term is 1: the test fails in the same way without its faults (line 4)"`,
  );
  expect(cause.untried).toMatchInlineSnapshot(`
    [
      "without any faults",
      "without line 4 or one of 3 others",
      "without each pair of lines",
      "with other seeds",
    ]
  `);
  expect(causeOf(text, { budget: 4_000, trace: true })).toEqual(cause);
});

test('with a budget for one rerun, the cause analysis tries the test without its faults', () => {
  const cause = causeOf(`${ELECTED}crash 1 2\ntick 500\ncheck one leader`, { budget: 600 });
  expect(cause.lines.map(({ line }) => line)).toEqual([4]);
});

test('the cause of a failure in `run random` names the generated statements that are responsible', () => {
  const text = `${ELECTED}never 1.state is down\nrun random 2000 ticks with crashes`;
  const { lines, plan } = causeOf(text, { random: createRandomPort() });
  expect(lines.map(({ line }) => line)).toEqual([5]);
  expect(plan.length).toBeLessThanOrEqual(2);
  expect(plan.join()).toContain('crash');
});

slow.describe('with a planted bug', () => {
  const plantedCause = async (id: string): Promise<Cause | undefined> => {
    const engine = await plantBug(loadBug(join(BUGS, id)));
    const [item] = parse(withoutExpectation(scenarioOf(id))).tests;
    const runner = new engine.Runner({ unplanted: { TestRun } });
    return finished(runner.cause(item, runner.run(item))).failure?.cause;
  };

  test('the cause names the first step that differs from a run without the bug', async () => {
    const divergence = (await plantedCause('up-to-date-uses-wrong-term'))?.reference?.divergence;
    expect(divergence?.failing).toMatchInlineSnapshot(`"n0 votes for n2 in term 2"`);
    expect(divergence?.passing).toMatchInlineSnapshot(
      `"n0 makes term 2 and the log up to 1 durable, then refuses n2 its vote for term 2: its log is newer, 1@1 over 0@0"`,
    );
  });

  test('the timeline of a wrong read result ends with the response to the client', async () => {
    const cause = await plantedCause('uncommitted-visible');
    expect(cause?.steps.at(-1)?.text).toMatchInlineSnapshot(
      `"n0 answers c2.1: the value is 1 as of entry 1"`,
    );
  });
});
