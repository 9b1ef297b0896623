// Measures the bugs that were fixed between the same two versions, with one search for all of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../apps/system/exit.ts';
import type { Host } from '../../apps/system/host.ts';
import { buildAdapter } from './build.ts';
import { knownFindingsFor } from './known.ts';
import type { Bug } from './list.ts';
import { editsFor } from './ports.ts';
import { type Failure, type OnOther, search, symptomOf } from './search.ts';
import { Version } from './version.ts';

export interface Measurement {
  /** How many random runs follow the suite. Without it, only the scenarios are checked. */
  readonly runs: number | undefined;
  readonly root: string;
  readonly host: Host;
  readonly onOther: OnOther;
}

/** Returns the catches by id. Errors: a `UsageError` if a version cannot be tested, or a scenario does not show its bug. */
export async function measure(
  bugs: readonly Bug[],
  { runs, root, host, onOther }: Measurement,
): Promise<Map<string, Failure>> {
  const [{ library, before, after }] = bugs;
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-real-bugs-'));
  const known = join(folder, 'known.json');
  const surroundings = { root, known, out: join(folder, 'out'), signal: host.interrupted };
  // Both versions get the same adapter, so that a seed draws the same faults for both.
  const edits = editsFor(library, before);
  const open = async (version: string): Promise<Version> => {
    const name = `${library} ${version}`;
    const onStart = (): void => host.err.write(`building ${name} …\n`);
    const adapter = buildAdapter({ library, version, edits }, root, onStart);
    const built = new Version(name, adapter, surroundings);
    await built.checkSanity(version);
    return built;
  };
  try {
    const [old, fixed] = [await open(before), await open(after)];
    writeFileSync(known, knownFindingsFor(bugs[0], root));
    const symptoms = new Map<string, string[]>();
    for (const bug of bugs) symptoms.set(bug.id, await symptomsOf(bug, old, fixed));
    if (runs === undefined) return new Map();
    host.err.write(`searching ${old.name} …\n`);
    const pair = { failures: () => old.failures(runs), passesWhenFixed: fixed.passes.bind(fixed) };
    return await search(pair, symptoms, onOther);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** How the scenario of a bug fails. Errors: a `UsageError` unless each of its tests fails before the fix and passes after it. */
async function symptomsOf(bug: Bug, old: Version, fixed: Version): Promise<string[]> {
  const hint = `correct ${bug.scenario}, or the versions in the list`;
  const { failures, tests } = await old.run(bug.scenario);
  const shown = failures.flatMap((failure) => symptomOf(failure) ?? []);
  if (tests === 0 || shown.length < tests)
    throw new UsageError(`the scenario of ${bug.id} does not show a bug in ${old.name}`, hint);
  if ((await fixed.run(bug.scenario)).passed < tests)
    throw new UsageError(`the scenario of ${bug.id} does not pass on ${fixed.name}`, hint);
  return [...shown, ...(bug.symptoms ?? [])];
}
