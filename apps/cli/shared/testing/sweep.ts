// `run --seeds`: runs a test with each seed of a range in turn, until a seed fails.

import type { TestResult } from '../../../../dsl/index.ts';
import { yieldToEventLoop } from '../../../system/common/host.ts';
import { counted, grouped } from '../../../../sim/view/index.ts';
import { failedOnlyByKnownBug, isFailure, type TestOutcome } from '../report/reporter.ts';
import type { SeedRange } from '../common/run-options.ts';

/** The most distinct notes that are kept for one test. */
const NOTES_PER_TEST_MAX = 20;

/**
 * The notes from a test's runs with several seeds, grouped if they differ only in numbers. Each
 * group has its first note's text and seed, and the number of seeds with such a note.
 */
type NoteGroups = Map<string, { readonly text: string; readonly seed: string; count: number }>;

/**
 * Runs the seeds in order, and returns the first outcome that is a failure or a skip of the whole
 * test. If there is none, it returns the first outcome with a known failure, or else the last pass,
 * with the notes of all seeds. Memory does not grow with the number of seeds. A test of the suite
 * is inconclusive only if it is inconclusive with every seed.
 */
export async function runSeedRange(
  { first, last }: SeedRange,
  runWith: (seed: number) => Promise<TestOutcome>,
): Promise<TestOutcome> {
  const notes: NoteGroups = new Map();
  let accepted: TestOutcome | undefined;
  let lastPass: TestOutcome | undefined;
  let passed = 0;
  for (let seed = first; ; seed += 1) {
    const outcome = await runWith(seed);
    const { result } = outcome;
    if (isFailure(outcome) || wasSkippedBeforeStart(result))
      return { ...outcome, seeds: { first, last: seed, passed } };
    if (failedOnlyByKnownBug(outcome)) accepted ??= outcome;
    else if (result.verdict === 'passed') {
      passed += 1;
      lastPass = outcome;
    }
    addNotes(notes, result);
    if (seed === last) {
      const shown = accepted ?? lastPass ?? outcome;
      const texts = [...notes.values()].map(
        ({ text, seed, count }) =>
          `${text} (${grouped(count)} of ${counted(last - first + 1, 'seed')}, first with --seed ${seed})`,
      );
      return {
        ...shown,
        result: { ...shown.result, output: [], notes: texts },
        seeds: { first, last, passed },
      };
    }
    await yieldToEventLoop();
  }
}

/**
 * Whether a test was skipped before it began. A run that was skipped midway says nothing about
 * other seeds.
 */
export function wasSkippedBeforeStart({ skipped }: TestResult): boolean {
  return skipped !== undefined && skipped.tick === undefined;
}

function addNotes(notes: NoteGroups, { notes: own, seed, skipped }: TestResult): void {
  const texts = skipped ? [`skipped, because ${skipped.reason}`, ...own] : own;
  const kinds = new Map(texts.map((text) => [text.replace(/(?<!line \d*)\d+/g, ''), text]));
  for (const [kind, text] of kinds) {
    const known = notes.get(kind);
    if (known !== undefined) known.count += 1;
    else if (notes.size < NOTES_PER_TEST_MAX) notes.set(kind, { text, seed, count: 1 });
  }
}
