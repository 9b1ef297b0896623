// What the results of a command say about its options.

import { ADAPTER_RULE_PATTERN, type Implementation } from '../../../sim/index.ts';
import { shellQuoted, type UsedWaiver } from '../../../sim/view/index.ts';
import { shownPath } from '../../system/files/port.ts';
import { shippedListFor } from '../../system/known/shipped-lists.ts';

/** An adapter declares no rules, so only the end of a command can show that a name may be misspelt. */
export function idleWaiverNotes(waive: readonly string[], used: readonly UsedWaiver[]): string[] {
  return waive
    .filter(
      (rule) => ADAPTER_RULE_PATTERN.test(rule) && used.every((waiver) => waiver.rule !== rule),
    )
    .map(
      (rule) =>
        `the waiver of ${rule} was never used; check its spelling, because only a failure shows the names of an adapter’s rules`,
    );
}

/** For a command that has failed without a list. `folder` is where it was typed. */
export function shippedListNotes(about: Implementation | undefined, folder: string): string[] {
  const path = about && shippedListFor(about);
  if (about === undefined || path === undefined) return [];
  const option = `--known ${shellQuoted(shownPath(path, folder))}`;
  return [
    `Whitewater ships a list of the known bugs of ${about.name} ${about.version}; to fail only on other bugs, add ${option}`,
  ];
}

export function isShippedListNote(note: string): boolean {
  return note.startsWith('Whitewater ships a list');
}

/** For files that were named, but have no test of the suite. */
export function leftOutNotes(files: readonly string[]): string[] {
  if (files.length === 0) return [];
  return [`the suite leaves out what is only for the built-in Raft: ${files.join(', ')}`];
}
