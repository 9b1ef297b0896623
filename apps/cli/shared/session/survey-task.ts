// The first step of `fuzz FILE…`, called the survey: a thread runs a test unchanged, to find the
// points at which a fault can be injected.

import { parseFile, isAdapterTimeout } from '../../../../dsl/index.ts';
import type { FaultSurvey } from '../../../../fuzz/index.ts';
import {
  type EditionName,
  type Finding,
  findingsOf,
  matchKnownBugs,
} from '../../../../sim/index.ts';
import { knownBugsApplyingTo, type Engine } from '../../../engine/load.ts';
import { testToMatchAt } from '../../../bugs/known/suite-tests.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';
import { advanceToEnd } from './finish.ts';

/** Asks a thread to run one test unchanged, and to find where faults can be injected. */
export interface InjectionPointSearchRequest {
  /** The file as reports name it, and its absolute path. */
  readonly file: string;
  readonly path: string;
  /** The text of the file and of every file that it imports with `use`, by name. */
  readonly sources: ReadonlyMap<string, string>;
  /** The test's index in the file. */
  readonly index: number;
  /** The seed for a test without a `seed` line. */
  readonly seed: string;
  /** The edition for a test without an `edition` line, instead of the default. */
  readonly edition: EditionName | undefined;
  readonly isOfSuite: boolean;
}

export interface InjectionPointSearchResult {
  readonly survey: FaultSurvey;
  /** The violations in the test's run, whether or not they are known bugs. */
  readonly findings: readonly Finding[];
  /** Whether the adapter did not answer. */
  readonly isSilent: boolean;
}

export function findInjectionPointsTask(
  engine: Engine,
  { file, path, sources, index, seed, edition, isOfSuite }: InjectionPointSearchRequest,
  heartbeat: ThreadHeartbeat,
): InjectionPointSearchResult | null {
  const testBy = (parse: typeof parseFile) =>
    parse(file, sources.get(file) ?? '', { read: (name) => sources.get(name) }).tests[index];
  const test = testBy(engine.parseFile);
  const isChosen = edition !== undefined && testBy(parseFile).edition === undefined;
  const { patterns = [] } = engine;
  // A list of known bugs never names a test with an added fault, so accept only the known bugs that
  // apply in a random run.
  const known = engine.patterns && knownBugsApplyingTo(patterns, '.');
  const options = { seed, known, staysInModel: isOfSuite };
  const run = engine.runner.startSurvey(isChosen ? { ...test, edition } : test, options);
  if (!advanceToEnd(run, heartbeat)) return null;
  const [made, result] = [run.survey(), run.result()];
  const isKnown = [undefined, testToMatchAt(path, result.test)].some(
    (place) => matchKnownBugs(patterns, result, place).isAccepted,
  );
  const reason = 'it ends in a known bug';
  return {
    survey: made.outcome === 'failed' && isKnown ? { outcome: 'skipped', reason } : made,
    findings: findingsOf(result),
    isSilent: isAdapterTimeout(result),
  };
}
