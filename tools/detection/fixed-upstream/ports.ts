// Edits that make a copy of our adapter fit an older API. They never touch the library, and only
// drop or replace calls that it did not have yet.

import { UsageError } from '../../../apps/system/common/exit.ts';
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
const COMMIT_INDEX = 'n.stat("commit_index")';

/** Types for code that never runs without pre-vote. */
const NO_PRE_VOTE = `
type (
	preVoteRequest  raft.RequestVoteRequest
	preVoteResponse raft.RequestVoteResponse
)
`;

/** Before a wrapped snapshot could be unwrapped, it had to say its index when it was read. */
const INDEX_OF = `
var lastRead uint64

func (s source) Read(data []byte) (int, error) { lastRead = s.index; return s.Reader.Read(data) }
func indexOf(reader io.Reader) uint64          { reader.Read(nil); return lastRead }
`;

/** A dependency of 0.7 is signed, and Java rejects a signature in a merged jar. */
const UNSIGNED = `<filters><filter>
  <artifact>*:*</artifact><excludes><exclude>META-INF/*.SF</exclude></excludes>
</filter></filters>`;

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
    library: 'hashicorp',
    until: '1.6.0',
    edits: [
      { file: 'hashicorp/node.go', find: 'n.raft.CommitIndex()', replace: COMMIT_INDEX },
      { file: 'hashicorp/calls.go', find: 'n.raft.CommitIndex()', replace: COMMIT_INDEX },
    ],
  },
  {
    library: 'hashicorp',
    until: '1.3.9',
    edits: [
      { file: 'hashicorp/snapshots.go', find: END, replace: INDEX_OF },
      // Not all of these versions can reload their timeouts.
      { file: 'hashicorp/reload.go', find: /(?<=^package main\n).*/gs, replace: '' },
      { file: 'hashicorp/operations.go', find: /^.*reload.*\n/gm, replace: '' },
      {
        file: 'hashicorp/machine.go',
        find: 'reader.(raft.ReadCloserWrapper).WrappedReadCloser().(source).index',
        replace: 'indexOf(reader)',
      },
    ],
  },
  {
    library: 'hashicorp',
    until: '1.3.7',
    edits: [
      // A node's address is its id.
      {
        file: 'hashicorp/node.go',
        find: '_, leader := n.raft.LeaderWithID()',
        replace: 'leader := n.raft.Leader()',
      },
    ],
  },
  {
    library: 'jraft',
    until: '1.4.1',
    edits: [
      // The library reads the array of an `ArrayList` by reflection.
      {
        file: 'jraft/launcher.sh',
        find: ' -jar ',
        replace: ' --add-opens java.base/java.util=ALL-UNNAMED$&',
      },
    ],
  },
  {
    library: 'jraft',
    until: '1.4.0',
    edits: [
      {
        file: 'jraft/src/main/java/adapter/Network.java',
        find: /@Override\s+(?=public boolean isStarted\()/g,
        replace: '',
      },
    ],
  },
  {
    library: 'microraft',
    until: '0.9',
    edits: [
      {
        file: 'microraft/src/main/java/adapter/Server.java',
        find: 'report.getReason() == RaftNodeReport.RaftNodeReportReason.FATAL_FAILURE',
        replace: 'report.getReason().name().equals("FATAL_FAILURE")',
      },
      {
        file: 'microraft/pom.xml',
        find: '</createDependencyReducedPom>',
        replace: `$&${UNSIGNED}`,
      },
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
  {
    library: 'pysyncobj',
    until: '0.3.8',
    edits: [
      // These properties were private fields.
      {
        file: 'pysyncobj/adapter.py',
        find: /\.(otherNodes|raftLastApplied|raftCommitIndex|raftCurrentTerm)\b/g,
        replace: '._SyncObj__$1',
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
    'update the edit in tools/detection/fixed-upstream/ports.ts',
  );
}
