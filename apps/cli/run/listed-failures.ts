// The scenario of a known bug that now ends in an unlisted, user-visible failure is reported like any failed test.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { replayOf, type TestTargetOptions } from '../../../sim/view/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { executeTest } from '../../system/execute.ts';
import { shownPath } from '../../system/files/port.ts';
import type { Host } from '../../system/host.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import { shippedNameOf } from '../../system/known/suite-tests.ts';
import { isFailure, type TestOutcome } from '../report/reporter.ts';
import { loadFile } from './load.ts';

interface Tools {
  readonly known: KnownFindings;
  readonly engine: Engine;
  readonly host: Host;
  readonly tested: TestTargetOptions;
}

/** Leaves out the tests whose failure the command has `reported`. */
export async function listedFailures(
  { known, engine, host, tested }: Tools,
  reported: readonly TestResult[] = [],
): Promise<(TestOutcome & { readonly test: TestCase })[]> {
  const outcomes = [];
  for (const { path, test: name, index, seed, edition, title } of known.failing()) {
    if (reported.some(({ file, test }) => resolve(host.folder, file) === path && test === name))
      continue;
    const read = loadFile(engine, { path, shown: shownPath(path, host.folder) }, host.folder);
    const { tests = [], sources } = read.ok ? read.loaded.parsed : {};
    const found = tests.at(index);
    if (found === undefined || sources === undefined) continue;
    const own = { ...found, edition };
    const test = shippedNameOf(path) === undefined ? own : known.inSuite(own);
    const ran = await executeTest(engine, test, { seed, trace: false }, host.interrupted);
    if (ran.verdict === 'interrupted') break;
    const note = `the list does not have this failure; it names this scenario for: ${title}`;
    const result = { ...ran, notes: [...ran.notes, note] };
    const replay = replayOf(result, test, tests, tested);
    outcomes.push({ test, result, replay, sources, known: known.match(result) });
  }
  return outcomes.filter(isFailure);
}
