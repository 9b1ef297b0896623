// The guide's examples of membership changes and snapshots, which every library must be able to run.

import { loadEngine } from '../../apps/engine/load.ts';
import { runToEnd } from '../../apps/system/runs/execute.ts';
import { parseFile, type TestCase, type TestResult } from '../../dsl/index.ts';
import { failureLine } from '../designs/suite.ts';
import { blocksOf, read } from '../docs/pages.ts';
import { listOf } from './known.ts';
import type { Program } from './programs.ts';

const GUIDE = 'docs/writing-tests.md';
const SECTIONS = ['## Membership changes', '## Snapshots'];

/** What the guide says comes before an example without a cluster. */
const ABOVE = ['cluster of 5', 'elect 0', 'tick until all follow 0'];

/** The only reasons for which a library may skip an example. */
const FEATURES = [
  'changes',
  'learners',
  'automatic-promotion',
  'read-only-peers',
  'joint-consensus',
  'transfer',
  'snapshots',
];

const SEEDS = ['1', '2', '3', '4', '5'];

/** The examples that neither pass on a library nor meet a bug of its list, with several seeds. */
export async function guideProblems(program: Program): Promise<string[]> {
  using engine = await loadEngine({
    adapter: program.adapter,
    known: listOf(program),
    verifiesLater: true,
  });
  return await exampleProblems(program, engine, SEEDS);
}

/** The same for a library that is running already. */
export async function exampleProblems(
  { id }: Program,
  engine: Awaited<ReturnType<typeof loadEngine>>,
  seeds: readonly string[],
): Promise<string[]> {
  const { signal } = new AbortController();
  const problems: string[] = [];
  for (const test of guideExamples()) {
    for (const seed of seeds) {
      const result = await runToEnd(engine.runner.start(test, { seed, trace: false }), signal, {});
      const isListed =
        result.failure !== undefined && engine.known?.match(result).isAccepted === true;
      const problem = isListed ? undefined : (failureLine(result) ?? needlessSkip(result));
      if (problem !== undefined) problems.push(`on ${id} with seed ${seed}: ${problem}`);
    }
  }
  return problems;
}

/** Each has the line numbers of the guide. Errors: throws for a mistake, and for a section without examples. */
function guideExamples(): TestCase[] {
  const lines = read(GUIDE).split('\n');
  const headingAt = (line: number) => lines.slice(0, line).findLast((one) => one.startsWith('## '));
  const examples = blocksOf(GUIDE).filter(
    ({ language, word }) => language === 'raft' && !['error', 'fails'].includes(word),
  );
  return SECTIONS.flatMap((section) => {
    const blocks = examples.filter(({ line }) => headingAt(line) === section);
    if (blocks.length === 0) throw new Error(`${GUIDE} has no example under "${section}"`);
    return blocks.flatMap(({ text, line }) => {
      const above = /^cluster of/m.test(text) ? [] : ABOVE;
      const source = '\n'.repeat(line - above.length) + [...above, text].join('\n');
      const { tests, diagnostics } = parseFile(GUIDE, source);
      const mistake = diagnostics.at(0);
      if (mistake !== undefined)
        throw new Error(`${GUIDE}:${mistake.span.line}: ${mistake.message}`);
      return tests;
    });
  });
}

/** Undefined if an example has run, or if the library lacks the feature that it shows. */
function needlessSkip({ skipped, gaps = [] }: TestResult): string | undefined {
  const lacksFeature = gaps.some(({ code }) =>
    FEATURES.some((one) => code === `test/needs-${one}`),
  );
  if (skipped === undefined || lacksFeature) return undefined;
  return `${GUIDE}:${skipped.line} is skipped, because ${skipped.reason}`;
}
