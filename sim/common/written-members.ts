// Where a configuration takes effect when it is applied, its entry has none until then. An adapter may
// still say which one it will be.

import type { Configuration, Entry } from '../../core/index.ts';

type WithMembers = Entry & { readonly writtenMembers?: Configuration };

export function withWrittenMembers(entry: Entry, writtenMembers: Configuration): WithMembers {
  return { ...entry, writtenMembers };
}

export function writtenMembersOf({ writtenMembers }: WithMembers): Configuration | undefined {
  return writtenMembers;
}
