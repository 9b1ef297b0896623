// Lists what `lab` could not check, because the student's fields or RPCs could not be read.

import type { BuiltLabAdapter } from './build.ts';

export interface UncheckedRaftData {
  /**
   * What could not be read from the student's Raft: a node's status, its writes to disk, the
   * contents of its messages, or only its `commitIndex`.
   */
  readonly code: 'status' | 'writes' | 'messages' | 'commitIndex';
  readonly what: string;
}

export function listUncheckedRaftData({
  part,
  reports,
  unread = [],
}: BuiltLabAdapter): UncheckedRaftData[] {
  const stored = {
    A: 'votes',
    B: 'votes and the log',
    C: 'votes, the log and what persist() saves',
    D: 'votes, the log, what persist() saves and how snapshots trim the log',
  }[part];
  const all: readonly UncheckedRaftData[] = [
    { code: 'status', what: 'terms and roles' },
    { code: 'writes', what: stored },
    { code: 'messages', what: 'what RPCs and replies say' },
    { code: 'commitIndex', what: 'commitIndex, beyond what is applied or sent' },
  ];
  return all.filter(({ code }) =>
    code === 'commitIndex' ? unread.includes(code) : !reports.includes(code),
  );
}

/** The summary's "Not checked" sentence. Undefined if everything was checked. */
export function notCheckedSummarySentence(
  notChecked: readonly UncheckedRaftData[],
  unread: readonly string[],
): string | undefined {
  if (notChecked.length === 0) return undefined;
  const why =
    unread.length === 0
      ? 'The lines at the top say why'
      : `Whitewater cannot read your ${unread.join(', ')}`;
  return `Not checked: ${notChecked.map(({ what }) => what).join('; ')}. ${why}.`;
}
