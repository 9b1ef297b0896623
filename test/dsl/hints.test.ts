// Following a hint in fixtures/errors removes the mistake, causes no new one, and does what was meant.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Diagnostic, parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { parse } from './helpers.ts';
import { type Meaning, MEANINGS } from './meanings.ts';
import { fixed } from './wordings.ts';
import { sampleOf } from '../setup/sweep.ts';

const FOLDER = 'fixtures/errors';
const names = readdirSync(FOLDER).filter((name) => name.endsWith('.raft'));

const textOf = (path: string): string | undefined => {
  const place = `${FOLDER}/${path}`;
  return existsSync(place) ? readFileSync(place, 'utf8') : undefined;
};

/** The errors in a file if the text of one of the files that it reads is replaced. */
function problemsOf(name: string, path = '', changed = ''): readonly Diagnostic[] {
  const read = (wanted: string): string | undefined => (wanted === path ? changed : textOf(wanted));
  return parseFile(name, read(name) ?? '', { read }).diagnostics;
}

const cases = names.flatMap((name) => {
  const problems = problemsOf(name);
  return problems.flatMap((problem) => {
    const { file, span, fixes = [] } = problem;
    const whole = textOf(file) ?? '';
    const lines = whole.split('\n');
    const wrong = lines[span.line - 1] ?? '';
    const rest = problems.filter((other) => other !== problem).map(({ message }) => message);
    return fixes.map((fix, choice) => {
      const text = fixed(whole, [fix]);
      const written = text
        .split('\n')
        .slice(span.line - 1, span.line - lines.length)
        .join('\n');
      const { code } = problem;
      return {
        title: `${name}:${span.line}: ${written}`,
        name,
        file,
        text,
        rest,
        wrong,
        written,
        choice,
        code,
      };
    });
  });
});

/** These hints change the blocks and tests of a file, and not what a line does. */
const OF_STRUCTURE = ['missing-end', 'stray-end', 'lost-header'];

/** How a scenario of `MEANINGS` ends with some lines in the place of its `_`. */
function verdictOf(scenario: string, written: string): string {
  const lines = scenario.replaceAll('; ', '\n').replace('_', () => written);
  const text = /^cluster of/m.test(lines) ? lines : `cluster of 3\ncampaign 0\nsettle\n${lines}`;
  const { tests, diagnostics } = parse(text);
  if (tests.length === 0) return `invalid: ${diagnostics[0].message}`;
  const { verdict, test, output, failure } = runTest(tests[0], { random: createRandomPort() });
  return [
    verdict,
    test,
    failure?.statement,
    failure?.observed,
    ...output.flatMap(({ text }) => text),
  ].join(' | ');
}

describe('following a hint', () => {
  it('is covered by more than 50 suggested fixes in fixtures/errors', () => {
    expect(cases.length).toBeGreaterThan(50);
  });

  it.each(sampleOf(cases, 15))(
    'removes its error and adds no other: $title',
    ({ name, file, text, rest }) => {
      const left = problemsOf(name, file, text).map(({ message }) => message);
      expect(left.toSorted()).toEqual(rest.toSorted());
    },
  );

  it.each(
    sampleOf(
      cases.filter(({ code }) => !OF_STRUCTURE.includes(code)),
      10,
    ),
  )('gives a line with the intended behaviour: $title', ({ wrong, written, choice }) => {
    const meaning = MEANINGS.get(wrong)?.[choice];
    if (meaning === undefined)
      throw new Error(`add what \`${wrong}\` means to meanings.ts; the hint is \`${written}\``);
    expectMeaning(meaning, written);
  });
});

describe('a loosely worded line that is accepted without a hint', () => {
  const forgiven = [...MEANINGS].filter(([line]) => !cases.some(({ wrong }) => wrong === line));

  it.each(sampleOf(forgiven, 10))('has the intended behaviour: %s', (line, [meaning]) =>
    expectMeaning(meaning, line),
  );
});

function expectMeaning(
  { scenario, result = /^passed/, counterexample }: Meaning,
  line: string,
): void {
  expect(verdictOf(scenario, line)).toMatch(result);
  if (counterexample === undefined) expect(verdictOf(scenario, '')).not.toMatch(result);
  else expect(verdictOf(counterexample, line)).toMatch(/^(?:failed|stalled)/);
}

it.each([
  ['check 1.term = $t + 1', undefined],
  ['check 1.term >= $t + 1 and one leader', 'check 1.term > $t and one leader'],
  ['never 1.term <= 0.term - 1', 'never 1.term < 0.term'],
  ['check 1.term is not $t + 1', undefined],
  ['let $u = $t + 1', undefined],
  ['tick 2 * $t', undefined],
])('`%s` is told that there is no arithmetic', (line, fix) => {
  const [{ message, fixes }] = parse(`cluster of 3\nlet $t = 0.term\n${line}`).diagnostics;
  expect([message, fixes?.at(0)?.text]).toEqual([expect.stringContaining('no arithmetic'), fix]);
});

it('a comparison that needs arithmetic gets the nearest line in words only', () => {
  const [{ hint }] = parse('cluster of 3\nlet $t = 0.term\ncheck 1.term = $t + 1').diagnostics;
  expect(hint).toContain('`check 1.term > $t` for any greater number');
});

it.each([
  ['never voters have config {0 1 2}', 'never voters.config is {0 1 2}'],
  ['check all have term >= 2', 'check all.term >= 2'],
  ['check 0 does not have log [1 1]', 'check 0.log is not [1 1]'],
])('`%s` gets the line with a dot', (line, fix) => {
  expect(parse(`cluster of 3\n${line}`).diagnostics).toMatchObject([{ fixes: [{ text: fix }] }]);
});
