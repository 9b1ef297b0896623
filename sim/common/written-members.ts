// If a library's configurations take effect when they are applied, a configuration entry has no `configuration`
// until then. An adapter may still announce the result when the entry is written, which `writtenMembers` holds.

import type { Configuration, Entry } from '../../core/index.ts';

type EntryWithWrittenMembers = Entry & { readonly writtenMembers?: Configuration };

export function withWrittenMembers(
  entry: Entry,
  writtenMembers: Configuration,
): EntryWithWrittenMembers {
  return { ...entry, writtenMembers };
}

export function writtenMembersOf({
  writtenMembers,
}: EntryWithWrittenMembers): Configuration | undefined {
  return writtenMembers;
}
