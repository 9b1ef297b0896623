// Classifies a scenario written from the README alone: it runs at once, after following hints, or
// never.

import { parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { fixed } from './wordings.ts';

function errorsIn(text: string) {
  return parseFile('guess.raft', text).diagnostics.filter(({ severity }) => severity === 'error');
}

/** The text after following the first fix of every error, once. */
export function afterHints(text: string): string {
  return fixed(
    text,
    errorsIn(text).flatMap(({ fixes = [] }) => fixes.slice(0, 1)),
  );
}

/** `at once`, `after hints` or `never`, and the verdicts of its tests. */
export function fateOf(text: string): string {
  const mended = afterHints(text);
  if (errorsIn(mended).length > 0) return 'never';
  const { tests } = parseFile('guess.raft', mended);
  const verdicts = tests.map((test) => runTest(test, { random: createRandomPort() }).verdict);
  return `${mended === text ? 'at once' : 'after hints'}, ${verdicts.join(' ')}`;
}
