// Edits that make a copy of our adapter fit an older API. They never touch the library, and only
// drop or replace calls that it did not have yet.

import { UsageError } from '../../apps/system/exit.ts';
import type { LibraryName } from './libraries.ts';

export interface Edit {
  /** In `adapters/`. */
  readonly file: string;
  /** Every occurrence is replaced. */
  readonly find: string | RegExp;
  readonly replace: string;
}

interface Port {
  readonly library: LibraryName;
  /** The first version that does not need these edits. */
  readonly until: string;
  readonly edits: readonly Edit[];
}

/** Before a getter was added, `Stats` had its value. */
const STAT = `
func (n *node) stat(name string) uint64 { return must(strconv.ParseUint(n.raft.Stats()[name], 10, 64)) }
`;

/** Types for code that never runs without pre-vote. */
const NO_PRE_VOTE = `
type (
	preVoteRequest  raft.RequestVoteRequest
	preVoteResponse raft.RequestVoteResponse
)
`;

const END = /$/g;

export const PORTS: readonly Port[] = [
  {
    library: 'hashicorp',
    until: '1.8.0',
    edits: [{ file: 'hashicorp/main.go', find: /^.*"restoreCommittedLogs".*\n/gm, replace: '' }],
  },
  {
    library: 'hashicorp',
    until: '1.7.2',
    edits: [
      { file: 'hashicorp/translate.go', find: END, replace: STAT },
      { file: 'hashicorp/node.go', find: 'n.raft.CurrentTerm()', replace: 'n.stat("term")' },
      { file: 'hashicorp/calls.go', find: 'n.raft.CurrentTerm()', replace: 'n.stat("term")' },
    ],
  },
  {
    library: 'hashicorp',
    until: '1.7.0',
    edits: [
      { file: 'hashicorp/main.go', find: /^.*PreVoteDisabled.*\n/gm, replace: '' },
      { file: 'hashicorp/main.go', find: '"preVote", ', replace: '' },
      { file: 'hashicorp/main.go', find: '"checkQuorum": true', replace: '$&, "preVote": false' },
      { file: 'hashicorp/transport.go', find: 'raft.RequestPreVote', replace: 'preVote' },
      { file: 'hashicorp/transport.go', find: END, replace: NO_PRE_VOTE },
    ],
  },
  {
    library: 'pysyncobj',
    until: '0.3.16',
    edits: [
      { file: 'pysyncobj/adapter.py', find: '"transfer", ', replace: '' },
      {
        file: 'pysyncobj/adapter.py',
        find: 'self.disk.journal.getVotedForNodeId()',
        replace: 'self.raft._SyncObj__votedForNodeId',
      },
    ],
  },
];

/** The edits that a version needs. */
export function editsFor(library: LibraryName, version: string): Edit[] {
  const isOlder = (until: string): boolean =>
    version.localeCompare(until, 'en', { numeric: true }) < 0;
  return PORTS.filter((port) => port.library === library && isOlder(port.until)).flatMap(
    ({ edits }) => edits,
  );
}

/** Errors: a `UsageError` if the adapter has changed, so that the edit finds nothing. */
export function edited(text: string, { file, find, replace }: Edit): string {
  const result = text.replaceAll(find, replace);
  if (result !== text) return result;
  throw new UsageError(
    `adapters/${file} no longer contains ${String(find)}`,
    'update the edit in tools/real-bugs/ports.ts',
  );
}
