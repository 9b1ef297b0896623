// Measures the bugs that were fixed between the same two versions, with the same searches for all of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../apps/system/exit.ts';
import type { Host } from '../../apps/system/host.ts';
import { buildAdapter } from './build.ts';
import { knownFindingsFor } from './known.ts';
import type { Bug } from './list.ts';
import { editsFor } from './ports.ts';
import { type Failure, type OnOther, search, symptomOf, type Trial } from './search.ts';
import { type Search, Version } from './version.ts';

export interface Measurement {
  /** Without any, only the scenarios are checked. */
  readonly searches: readonly Search[];
  readonly root: string;
  readonly host: Host;
  readonly onOther: OnOther;
}

/**
 * Returns the catches of each search, by id. Errors: a `UsageError` if a version cannot be tested, or a scenario does
 * not show its bug.
 */
export async function measure(
  bugs: readonly Bug[],
  { searches, root, host, onOther }: Measurement,
): Promise<Map<string, Failure>[]> {
  const [{ library, before, planted, fix, waive = [], profile = 'everything' }] = bugs;
  const after = (planted ?? fix) ? before : bugs[0].after;
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-real-bugs-'));
  const known = join(folder, 'known.json');
  const surroundings = { root, known, waive, profile, folder, signal: host.interrupted };
  // Both versions get the same adapter, so that a seed draws the same faults for both.
  const edits = editsFor(library, before);
  const open = async (version: string, planted: Bug['planted'], what: string): Promise<Version> => {
    const name = `${library} ${version}${planted ? ` with ${what}` : ''}`;
    const onStart = (): void => host.err.write(`building ${name} …\n`);
    const adapter = buildAdapter({ library, version, edits, planted }, root, onStart);
    const built = new Version(name, adapter, surroundings);
    await built.checkSanity(version);
    return built;
  };
  try {
    const old = await open(before, planted, 'the planted bug');
    const fixed = after === undefined ? undefined : await open(after, fix, 'the fix');
    const listed = bugs.flatMap(({ symptoms = [] }) => symptoms);
    writeFileSync(known, knownFindingsFor(bugs[0], root, listed));
    const symptoms = new Map<string, string[]>();
    for (const bug of bugs) symptoms.set(bug.id, await symptomsOf(bug, old, fixed));
    const catches = [];
    for (const one of searches) {
      host.err.write(`searching ${old.name} with seed ${one.seed} …\n`);
      const passesWhenFixed = async (trial: Trial): Promise<boolean> =>
        (await fixed?.passes(trial, one)) ?? true;
      const pair = { failures: () => old.failures(one), passesWhenFixed };
      catches.push(await search(pair, symptoms, onOther));
    }
    return catches;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** How the scenario of a bug fails. Errors: a `UsageError` unless each of its tests fails before the fix and passes after it. */
async function symptomsOf(bug: Bug, old: Version, fixed: Version | undefined): Promise<string[]> {
  const hint = `correct ${bug.scenario}, or the versions in the list`;
  const { failures, tests } = await old.run(bug.scenario);
  const shown = failures.flatMap((failure) => symptomOf(failure) ?? []);
  if (tests === 0 || shown.length < tests)
    throw new UsageError(`the scenario of ${bug.id} does not show a bug in ${old.name}`, hint);
  if (fixed !== undefined && (await fixed.run(bug.scenario)).passed < tests)
    throw new UsageError(`the scenario of ${bug.id} does not pass on ${fixed.name}`, hint);
  return [...shown, ...(bug.symptoms ?? [])];
}
