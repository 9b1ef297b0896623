// Following a hint in fixtures/errors removes the mistake, causes no new one, and does what was meant.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Diagnostic, parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { parse } from './helpers.ts';
import { MEANINGS } from './meanings.ts';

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

/** What replaces a line after following a hint, for each suggestion in the hint. */
function followed({ span, hint = '' }: Diagnostic, line: string): readonly string[] {
  const results: string[] = [];
  // One or two statements replace the line.
  const [, first, second] = /(?:^|, )write `(.+?)`(?:, then `(.+?)`)?/.exec(hint) ?? [];
  if (first !== undefined) results.push([first, second ?? []].flat().join('\n'));
  const [, other] = /: `(.+?)`$/.exec(hint) ?? [];
  if (other !== undefined) results.push(other);
  // A new line goes above it.
  const [, above] = /^put `(.+?)` above it/.exec(hint) ?? [];
  if (above !== undefined) results.push(`${above}\n${line}`);
  // A suggestion replaces the text marked by the carets.
  const [before, after] = [line.slice(0, span.column - 1), line.slice(span.endColumn - 1)];
  const words =
    /^(?:did you mean|here that is) ([^?]+)/.exec(hint)?.[1]?.matchAll(/`(.+?)`/g) ?? [];
  for (const [, word = ''] of words) results.push(before + word + after);
  return results;
}

const cases = names.flatMap((name) => {
  const problems = problemsOf(name);
  return problems.flatMap((problem) => {
    const { file, span } = problem;
    const lines = (textOf(file) ?? '').split('\n');
    const wrong = lines[span.line - 1] ?? '';
    const rest = problems.filter((other) => other !== problem).map(({ message }) => message);
    return followed(problem, wrong).map((written, choice) => {
      const text = lines.with(span.line - 1, written).join('\n');
      return {
        title: `${name}:${span.line}: ${written}`,
        name,
        file,
        text,
        rest,
        wrong,
        written,
        choice,
      };
    });
  });
});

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
  it('is tested for many mistakes', () => {
    expect(cases.length).toBeGreaterThan(80);
  });

  it.each(cases)('$title', ({ name, file, text, rest }) => {
    const left = problemsOf(name, file, text).map(({ message }) => message);
    expect(left.toSorted()).toEqual(rest.toSorted());
  });

  it.each(cases)('does what was meant: $title', ({ wrong, written, choice }) => {
    const meaning = MEANINGS.get(wrong)?.[choice];
    if (meaning === undefined)
      throw new Error(`add what \`${wrong}\` means to meanings.ts; the hint is \`${written}\``);
    const { scenario, result = /^passed/, counterexample } = meaning;
    expect(verdictOf(scenario, written)).toMatch(result);
    if (counterexample === undefined) expect(verdictOf(scenario, '')).not.toMatch(result);
    else expect(verdictOf(counterexample, written)).toMatch(/^(?:failed|stalled)/);
  });

  it('has no meaning left over', () => {
    expect(
      [...MEANINGS.keys()].filter((line) => !cases.some(({ wrong }) => wrong === line)),
    ).toEqual([]);
  });
});
