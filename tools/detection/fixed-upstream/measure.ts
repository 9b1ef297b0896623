// Measures the bugs that were fixed between the same two versions, with the same searches for all of them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { buildAdapter, OUTPUTS } from './build.ts';
import { knownFindingsFor } from './known.ts';
import type { Bug } from './list.ts';
import { editsFor } from './ports.ts';
import { symptomsOf } from './scenario.ts';
import { type Failure, type OnOther, search, type Trial } from './search.ts';
import { type Search, Version } from './version.ts';

export interface Measurement {
  /** Without any, only the scenarios are checked. */
  readonly searches: readonly Search[];
  readonly root: string;
  readonly host: CommandHost;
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
  // It stays, because the command that shows a lost catch needs it.
  const known = `${OUTPUTS}/${bugs[0].id}.known.json`;
  const surroundings = { root, known, waive, profile, signal: host.interrupted };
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
  const old = await open(before, planted, 'the planted bug');
  const fixed = after === undefined ? undefined : await open(after, fix, 'the fix');
  const listed = bugs.flatMap(({ symptoms = [] }) => symptoms);
  writeFileSync(join(root, known), knownFindingsFor(bugs[0], root, listed));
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
}
