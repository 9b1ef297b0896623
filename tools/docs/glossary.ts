// What the words of the language mean, for the pages. The types keep these lists equal to the code.

import type { Outcome } from '../../core/client/index.ts';
import type {
  AppendRefusal,
  AttachOutcome,
  ChangeRefusal,
  DiskVerdict,
  ProposalOutcome,
  ReadStart,
  StepDownReason,
  TransferOutcome,
  VoteRefusal,
} from '../../core/index.ts';
import type { RandomProfile } from '../../dsl/index.ts';
import type { Limits } from '../../dsl/index.ts';
import type { NodeEventKind, PacketKind, World } from '../../sim/index.ts';

type Glossary<Word extends string> = Readonly<Record<Word, string>>;

export const STATES: Glossary<World['nodes'][number]['state']> = {
  follower: 'also a learner, or a node that has not been added yet',
  'pre-candidate': '',
  candidate: '',
  leader: '',
  'read-only': 'a read-only peer',
  down: 'also true in the states that follow',
  wiped: 'restarted without its disk, and not added again',
  corrupt: 'will not start on its corrupt disk',
  fenced: 'stopped by `recover …, fencing`',
  absent: 'never started',
};

export const EVENTS: Glossary<NodeEventKind> = {
  'node-started': 'a node started or restarted',
  'node-crashed': 'a node crashed or shut down',
  'term-raised': 'a node moved to a higher term',
  'campaign-started': 'a node asked for votes or pre-votes',
  'vote-requested': 'a candidate sent a vote request, other than a pre-vote',
  'vote-granted': 'a node sent its vote to a candidate',
  'vote-refused': 'a node rejected a vote or pre-vote request',
  elected: 'a node became the leader',
  'append-refused': 'a follower rejected an append',
  'log-truncated': 'a node removed or replaced its last entries, not by a snapshot',
  'read-requested': 'a node received a read from a client or another node',
  'checksum-mismatch': 'a follower rejected a corrupt entry in a message',
  'stepped-down': 'a leader stopped leading, for any reason but a crash',
  'leader-forgotten': 'a follower obeyed `forget leader`',
  'configuration-adopted': 'a node started to use a configuration from its log or snapshot',
  'configuration-rolled-back': 'a truncation removed the entry of a node’s configuration',
  'configuration-changed': 'a node learned that a configuration in its log is committed',
  'learner-caught-up': 'the leader found that a learner has caught up',
  'snapshot-taken': 'a node took a snapshot',
  'snapshot-sent': 'a node sent a snapshot, or a chunk of one',
  'snapshot-installed': 'a node installed a snapshot from another node',
  'snapshot-refused': 'a node rejected a corrupt snapshot',
  'log-compacted': 'a node compacted its log',
  'transfer-started': 'a leader started a leadership transfer',
  'timeout-now-sent': 'a leader told the target of a transfer to campaign',
  'transfer-aborted': 'a transfer failed, and the old leader continues',
  attached: 'a read-only peer started to copy from a node',
  'source-lost': 'a read-only peer timed out waiting for its source',
  'attach-refused': 'a node rejected a read-only peer, to avoid a loop',
};

/** A change of a node's state: a condition `begins` or `ends`, or a property moves. */
export type StateChange = readonly [
  of: string,
  how: 'begins' | 'ends' | 'rises' | 'falls' | 'changes',
];

const LEADS = 'state is leader';
const UP = 'state is not down';

/**
 * The changes of state that each event stands for. No such change happens without one of its
 * events. An event that `repeats` can also leave the state as it is.
 */
export const EVENT_STATES: Readonly<
  Record<
    NodeEventKind,
    { readonly changes: readonly StateChange[]; readonly repeats?: true } | null
  >
> = {
  'node-started': { changes: [[UP, 'begins']] },
  'node-crashed': { changes: [[UP, 'ends']] },
  'term-raised': { changes: [['term', 'rises']] },
  'campaign-started': {
    changes: [['state in {pre-candidate candidate}', 'begins']],
    repeats: true,
  },
  elected: { changes: [[LEADS, 'begins']] },
  'stepped-down': { changes: [[LEADS, 'ends']] },
  'log-truncated': { changes: [['lastIndex', 'falls']], repeats: true },
  'configuration-adopted': { changes: [['config', 'changes']], repeats: true },
  'configuration-rolled-back': { changes: [['config', 'changes']], repeats: true },
  'configuration-changed': { changes: [['committedConfig', 'changes']], repeats: true },
  'snapshot-taken': { changes: [['snapshotIndex', 'rises']] },
  'log-compacted': { changes: [['firstIndex', 'rises']] },
  'snapshot-installed': {
    changes: [
      ['snapshotIndex', 'rises'],
      ['firstIndex', 'rises'],
      ['lastIndex', 'falls'],
      ['committedConfig', 'changes'],
    ],
  },
  // These are about a message or a request, and no property shows them.
  'vote-requested': null,
  'vote-granted': null,
  'vote-refused': null,
  'append-refused': null,
  'read-requested': null,
  'checksum-mismatch': null,
  'leader-forgotten': null,
  'learner-caught-up': null,
  'snapshot-sent': null,
  'snapshot-refused': null,
  'transfer-started': null,
  'timeout-now-sent': null,
  'transfer-aborted': null,
  attached: null,
  'source-lost': null,
  'attach-refused': null,
};

export const MESSAGES: Glossary<PacketKind> = {
  'pre-vote-request': '',
  'pre-vote-response': '',
  'vote-request': '',
  'vote-response': '',
  'append-request': 'also a heartbeat',
  'append-response': '',
  'snapshot-request': 'one chunk',
  'snapshot-response': '',
  'timeout-now': '',
  'read-request': 'a follower asks for a ReadIndex',
  'read-response': '',
  'fetch-request': 'a read-only peer asks for entries',
  'fetch-response': '',
  'client-request': 'also from an operator',
  'client-response': '',
  other: 'any other message of a library',
};

export const PROFILES: Glossary<RandomProfile> = {
  clients: 'clients',
  network: 'clients, network',
  crash: 'clients, nodes',
  disk: 'clients, disks, nodes',
  reconfiguration: 'clients, operators, nodes',
  clock: 'clients, clocks, nodes',
  everything: 'all families',
};

export const WORLD_DEFAULTS: Readonly<Record<string, string>> = {
  'network.latency': '1',
  'network.queue': '0',
  'network.bandwidth': '0',
  'disk.bandwidth': '0',
  'disk.latency': '0',
  'client.timeout': '500',
  'client.retry': '20',
  'snapshot.every': '0',
  'snapshot.keep': '0',
  'snapshot.padding': '0',
};

export const LIMITS: Glossary<keyof Limits> = {
  statements: 'statements executed by a test',
  ticks: 'ticks in a test',
  eventsPerTick: 'events in a tick',
  nesting: 'levels of blocks, parentheses and definitions',
  nodes: 'nodes in a cluster',
  fileSize: 'characters in a file',
  lineLength: 'characters in a line',
  combinations: 'tests made by the `for` lines of one test',
  tests: 'tests in a file',
  diagnostics: 'errors reported for a file',
};

/** The reasons in a union of outcomes. */
type ReasonOf<T> = T extends { readonly reason: infer R extends string } ? R : never;

interface Refusal {
  readonly meaning: string;
  /** Scenarios that provoke it. */
  readonly scenarios: readonly string[];
}

/** Why a node rejects a request of a client or an operator, and how a request can end without success. */
export const REQUEST_REFUSALS: Readonly<
  Record<
    Exclude<
      ReasonOf<ProposalOutcome | ReadStart | ChangeRefusal | TransferOutcome | Outcome>,
      // Only other implementations have reasons of their own.
      'refused'
    >,
    Refusal
  >
> = {
  'not-leader': {
    meaning: 'The node is not the leader. It names the leader if it knows one.',
    scenarios: ['clients/no-redirect'],
  },
  'transfer-in-progress': {
    meaning: 'A leadership transfer is in progress. Retry soon.',
    scenarios: ['errors/a-refused-transfer'],
  },
  'change-in-progress': {
    meaning: 'Another membership change is not committed yet.',
    scenarios: ['errors/one-change-at-a-time'],
  },
  'not-caught-up': {
    meaning: 'The learner is too far behind. Wait, or use `add … then promote`.',
    scenarios: ['errors/a-learner-that-lags'],
  },
  'no-voters': {
    meaning: 'The change would leave no voters.',
    scenarios: ['errors/a-change-must-change-something'],
  },
  'no-change': {
    meaning:
      'The cluster already has this configuration, as after a retry of a change that succeeded.',
    scenarios: ['errors/a-new-leader-ends-the-change'],
  },
  'more-than-one': {
    meaning: 'Without joint consensus, only one voter can change at a time.',
    scenarios: ['errors/single-changes-only'],
  },
  'no-commit-in-term': {
    meaning:
      'The leader must first commit an entry of its term: to add a voter, or without joint consensus.',
    scenarios: ['errors/single-changes-only'],
  },
  'not-a-voter': {
    meaning: 'Only a voter can become leader.',
    scenarios: ['errors/a-refused-transfer'],
  },
  'leads-already': {
    meaning: 'The node is already the leader.',
    scenarios: ['errors/a-refused-transfer'],
  },
  superseded: {
    meaning: 'Another entry was committed in its place. Retry with the same sequence number.',
    scenarios: ['clients/superseded'],
  },
  'cas-mismatch': {
    meaning:
      'The key held another value, which is in the response. If [your service](../testing-your-service.md) refuses a command, the error is `mismatch`.',
    scenarios: ['clients/cas'],
  },
  'timed-out': {
    meaning:
      '**Outcome unknown.** A retry with the same sequence number takes effect at most once.',
    scenarios: ['errors/an-answer-that-never-came'],
  },
  'session-expired': {
    meaning:
      '**Outcome unknown:** an earlier attempt may have taken effect. Continue as a new client.',
    scenarios: ['errors/a-forgotten-session'],
  },
};

/** Why a node does not start, or does not attach to another. */
export const NODE_REFUSALS: Glossary<ReasonOf<AttachOutcome | DiskVerdict>> = {
  'entry-corrupt': '',
  'snapshot-corrupt': '',
  'term-or-vote-corrupt': '',
  'entries-missing': '',
  itself: 'for `attach`',
  'is-a-member': 'for `attach`, until its removal is committed',
};

/** Why nodes reject each other's requests, and why a leader steps down. */
export const REASONS: Glossary<
  Exclude<VoteRefusal | AppendRefusal | StepDownReason, 'none' | 'unknown'> | 'higher-term'
> = {
  'stale-term': 'the request is of an earlier term',
  'hears-leader': 'leader stickiness, or the promise of a lease',
  voted: 'already voted for another candidate',
  'log-behind': 'the candidate’s log is not up to date',
  'log-mismatch': 'no matching entry at prevLogIndex',
  'checksum-mismatch': 'an entry does not fit its checksum',
  'higher-term': 'it saw a higher term',
  'lost-quorum': 'check-quorum found no majority',
  'stalled-disk': 'its own write did not complete',
  requested: 'it obeyed `step down`',
  removed: 'it is no longer a voter',
};
