// Reports a known bug's scenario like any failed test if it now ends in a user-visible failure that
// is not in the list of known bugs.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import { replayOf, type TestTargetOptions } from '../../../command-line/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { executeTest } from '../../../system/runs/execute.ts';
import { displayPathOf } from '../../../system/files/port.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import type { KnownBugList } from '../../../bugs/known/list.ts';
import { bundledScenarioNameOf } from '../../../bugs/known/suite-tests.ts';
import { isFailure, type TestOutcome } from '../report/reporter.ts';
import { loadFile } from './load.ts';

interface KnownBugRerunContext {
  readonly known: KnownBugList;
  readonly engine: Engine;
  readonly host: CommandHost;
  readonly tested: TestTargetOptions;
}

/**
 * Reruns the known bugs' scenarios that now fail in a way that their list does not accept, and
 * returns the outcomes. Tests that are already in `reported` are left out.
 */
export async function newFailuresOfKnownBugs(
  { known, engine, host, tested }: KnownBugRerunContext,
  reported: readonly TestResult[] = [],
): Promise<(TestOutcome & { readonly test: TestCase })[]> {
  const outcomes = [];
  for (const { path, test: name, index, seed, edition, title } of known.failing()) {
    if (reported.some(({ file, test }) => resolve(host.folder, file) === path && test === name))
      continue;
    const read = loadFile(engine, { path, shown: displayPathOf(path, host.folder) }, host.folder);
    const { tests = [], sources } = read.ok ? read.loaded.parsed : {};
    const found = tests.at(index);
    if (found === undefined || sources === undefined) continue;
    const own = { ...found, edition };
    const test = bundledScenarioNameOf(path) === undefined ? own : known.inSuite(own);
    const ran = await executeTest(engine, test, { seed, trace: false }, host.interrupted);
    if (ran.verdict === 'interrupted') break;
    const note = `the list does not have this failure; it names this scenario for: ${title}`;
    const result = { ...ran, notes: [...ran.notes, note] };
    const replay = replayOf(result, test, tests, tested);
    outcomes.push({ test, result, replay, sources, known: known.match(result) });
  }
  return outcomes.filter(isFailure);
}
