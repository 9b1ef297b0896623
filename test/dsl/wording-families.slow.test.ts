// Every wording means what a Raft engineer reads in it, and fails where that is false. Otherwise it is refused.

import { describe, expect, it } from 'vitest';
import { EVENT_VERB_HINTS } from '../../dsl/conditions/event-verbs.ts';
import { parseFile, printStatements, runTest, type TestResult } from '../../dsl/index.ts';
import { IGNORE_DIAGNOSTICS } from '../../dsl/syntax/diagnostics.ts';
import { LineReader } from '../../dsl/parser/line-reader.ts';
import { DEFAULT_LIMITS } from '../../dsl/syntax/limits.ts';
import { linesOf } from '../../dsl/syntax/tokens.ts';
import type { PhraseReading } from '../../dsl/parser/wordings/matcher.ts';
import { allPhrases } from '../../dsl/parser/wordings/readings.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse, problems } from './helpers.ts';
import { FAMILIES, type Family, filled, scenariosOf } from './wording-families.ts';
import { fixed } from './wordings.ts';

/** Each file defines `greet` in its own way. */
const FILES = { read: (path: string): string => `define greet\nclient 1 sends "${path}"\nend` };

describe('alternative wordings of a statement', () => {
  it.each(sampleOf(FAMILIES, 12))(
    'have the same meaning, or are rejected with a fix: $meaning',
    (family) => {
      const scenarios = scenariosOf(family);
      const acceptedIn = (words: string): string[] =>
        scenarios.filter((scenario) => !isRefused(scenario, words));
      for (const words of family.accepted) expectMeaning(family, words, scenarios);
      for (const words of family.refused) expect(acceptedIn(words), words).toEqual([]);
      for (const words of family.partlyRefused) {
        const accepted = acceptedIn(words);
        expect(accepted, words).not.toEqual(scenarios);
        expectMeaning(family, words, accepted);
      }
    },
  );
});

it('every wording pattern of the parser has an example in fixtures/wordings/meanings', () => {
  const used = new Set<string>();
  const visit = (phrase: string, { notation, parts }: PhraseReading): void => {
    if (notation !== undefined) used.add(`${phrase}: ${notation}`);
    for (let part = parts; part !== undefined; part = part.before) visit(part.phrase, part.reading);
  };
  for (const family of FAMILIES)
    for (const words of [...family.accepted, ...family.partlyRefused, ...family.refused])
      for (const reading of readingsIn(scenariosOf(family)[0], words)) visit('LINE', reading);
  const missing = [...allPhrases()].flatMap(([name, { groups = [] }]) =>
    groups
      .flat()
      // The other patterns are canonical syntax, or unclear wordings that never run.
      .filter(({ meaning }) => typeof meaning === 'string' || typeof meaning === 'function')
      .filter(({ notation = '' }) => !(notation in EVENT_VERB_HINTS))
      .map(({ notation = '' }) => `${name}: ${notation}`)
      .filter((pattern) => !used.has(pattern)),
  );
  expect(missing, 'add these to fixtures/wordings/meanings').toEqual([]);
});

function expectMeaning(family: Family, words: string, scenarios: readonly string[]): void {
  const { action, passes } = family;
  if (action !== undefined) {
    const plain = [action.does, action.not].map((lines) => lines.replaceAll('; ', '\n'));
    const [actual, meant, other] = [words, ...plain].map((line) => {
      const { test, verdict, hash, ticks, output, notes } = resultOf(action.scenario, line);
      return { test, verdict, hash, ticks, output, notes: notes.length };
    });
    expect(actual, words).toEqual({ ...meant, verdict: 'passed' });
    expect(actual, words).not.toEqual(other);
    return;
  }
  const outcomes = new Set(scenarios.map((scenario) => passes.includes(scenario)));
  expect(outcomes, `${words} must pass and fail`).toEqual(new Set([true, false]));
  for (const scenario of scenarios) {
    const { text, line } = filled(scenario, words);
    const { verdict, failure } = resultOf(scenario, words);
    if (passes.includes(scenario)) expect(verdict, text).toBe('passed');
    else expect([line, text.split('\n').length], text).toContain(failure?.span.line);
  }
}

/** Results cached by canonical syntax, which most wordings of a family share. */
const results = new Map<string, TestResult>();

function resultOf(scenario: string, words: string): TestResult {
  const { text } = filled(scenario, words);
  const { diagnostics, statements, tests } = parseFile('test.raft', text, FILES);
  expect(diagnostics, text).toEqual([]);
  const key = [scenario, ...printStatements(statements)].join('\n');
  const result = results.get(key) ?? runTest(tests[0], { random: createRandomPort() });
  results.set(key, result);
  return result;
}

/**
 * Whether the parser rejects the wording. If so, asserts that the error is at its line and has
 * valid fixes.
 */
function isRefused(scenario: string, words: string): boolean {
  const { text, line } = filled(scenario, words);
  const { diagnostics } = parse(text);
  if (diagnostics.length === 0) return false;
  expect(diagnostics, text).toMatchObject([{ severity: 'error', span: { line } }]);
  const { fixes = [] } = diagnostics[0];
  expect(fixes, text).not.toEqual([]);
  for (const fix of fixes) expect(problems(fixed(text, [fix])), fix.text).toEqual([]);
  return true;
}

function readingsIn(scenario: string, words: string): PhraseReading[] {
  const { text, line: own } = filled(scenario, words);
  const reader = new LineReader(new Set(), DEFAULT_LIMITS, () => text);
  return [...linesOf(text)]
    .filter(({ line }) => line <= own)
    .map(({ tokens }) => reader.read(tokens, IGNORE_DIAGNOSTICS))
    .slice(-1)
    .flatMap(({ reading }) => reading ?? []);
}
