// Notes for a command's summary about options that had no effect, or that may help.

import { ADAPTER_RULE_PATTERN } from '../../../../sim/index.ts';
import type { UsedWaiver } from '../../../../sim/view/index.ts';
import { shellQuoted } from '../../../command-line/index.ts';
import { displayPathOf } from '../../../system/files/port.ts';
import { bundledKnownBugListFor } from '../../../bugs/known/shipped-lists.ts';

/**
 * A note for each `--waive` of an adapter's own rule that was never used. Adapters do not declare
 * their rules, so a misspelt name can be noticed only at the end of the command.
 */
export function unusedWaiverNotes(waive: readonly string[], used: readonly UsedWaiver[]): string[] {
  return waive
    .filter(
      (rule) => ADAPTER_RULE_PATTERN.test(rule) && used.every((waiver) => waiver.rule !== rule),
    )
    .map(
      (rule) =>
        `the waiver of ${rule} was never used; check its spelling, because only a failure shows the names of an adapter’s rules`,
    );
}

/**
 * For a command that failed without `--known`, suggests the list of this library's known bugs that
 * ships with Whitewater. `library` is its name and version, and absent for the built-in Raft. The
 * suggested path is relative to `folder`.
 */
export function bundledKnownBugsNotes(
  library: string | undefined,
  folder: string,
  isMerged = false,
): string[] {
  const path = library && bundledKnownBugListFor(library);
  if (!path) return [];
  const option = `--known ${shellQuoted(displayPathOf(path, folder))}`;
  return [
    `Whitewater ships a list of the known bugs of ${library}; to fail only on other bugs, ${isMerged ? 'give each shard and `merge`' : 'add'} ${option}`,
  ];
}

export function isBundledKnownBugsNote(note: string): boolean {
  return note.startsWith('Whitewater ships a list');
}

/** A note that names the files given to `suite` whose tests are all only for the built-in Raft. */
export function nonSuiteFileNotes(files: readonly string[]): string[] {
  if (files.length === 0) return [];
  return [`the suite leaves out what is only for the built-in Raft: ${files.join(', ')}`];
}
