// What a thread does for each test of `fuzz FILE…` before the first fault is added.

import { parseFile } from '../../../../dsl/index.ts';
import type { FaultSurvey } from '../../../../fuzz/index.ts';
import {
  type EditionName,
  type Finding,
  findingsOf,
  matchKnownBugs,
} from '../../../../sim/index.ts';
import { knownIn, type Modules } from '../../../system/engine-loader.ts';
import { isSilent } from '../../../system/execute.ts';
import { testAt } from '../../../system/known/suite-tests.ts';
import type { Heartbeat } from '../../../system/workers/index.ts';
import { finish } from '../threads/finish.ts';

/** A test of a file. Plain data. */
export interface SurveyOrder {
  /** The file as reports name it, and its absolute path. */
  readonly file: string;
  readonly path: string;
  /** The file's text and that of everything it uses, by name. */
  readonly sources: ReadonlyMap<string, string>;
  /** Which of the file's tests. */
  readonly index: number;
  /** For a test without a `seed` line. */
  readonly seed: string;
  /** For a test without an `edition` line, in place of the usual one. */
  readonly edition: EditionName | undefined;
  readonly isOfSuite: boolean;
}

export interface Surveyed {
  readonly survey: FaultSurvey;
  /** What its run has found, known or not. */
  readonly findings: readonly Finding[];
  /** Whether the adapter did not answer. */
  readonly isSilent: boolean;
}

export function survey(
  modules: Modules,
  { file, path, sources, index, seed, edition, isOfSuite }: SurveyOrder,
  heartbeat: Heartbeat,
): Surveyed | null {
  const testBy = (parse: typeof parseFile) =>
    parse(file, sources.get(file) ?? '', { read: (name) => sources.get(name) }).tests[index];
  const test = testBy(modules.parseFile);
  const isChosen = edition !== undefined && testBy(parseFile).edition === undefined;
  const { raft, patterns = [] } = modules;
  // A variant is not a test that a list of known bugs names, so only the known bugs that count in a
  // random run are tolerated.
  const known = modules.patterns && knownIn(patterns, '.');
  const options = { seed, raft, known, staysInModel: isOfSuite };
  const run = new modules.FaultSurveyRun(modules, isChosen ? { ...test, edition } : test, options);
  if (!finish(run, heartbeat)) return null;
  const [made, result] = [run.survey(), run.result()];
  const isKnown = [undefined, testAt(path, result.test)].some(
    (place) => matchKnownBugs(patterns, result, place).isAccepted,
  );
  const reason = 'it ends in a known bug';
  return {
    survey: made.outcome === 'failed' && isKnown ? { outcome: 'skipped', reason } : made,
    findings: findingsOf(result),
    isSilent: isSilent(result),
  };
}
