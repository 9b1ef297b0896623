// What the words of the language mean, for the pages. The types keep these lists equal to the code.

import type { Outcome } from '../../core/client/index.ts';
import type {
  AppendRefusal,
  AttachOutcome,
  ChangeRefusal,
  CoreEvent,
  DiskVerdict,
  ProposalOutcome,
  ReadStart,
  TransferOutcome,
  VoteRefusal,
} from '../../core/index.ts';
import type { RandomProfile } from '../../dsl/index.ts';
import type { Limits } from '../../dsl/index.ts';
import type { PacketKind, World } from '../../sim/index.ts';
import type { EXIT } from '../../apps/system/exit.ts';

type Glossary<Word extends string> = Readonly<Record<Word, string>>;

export const STATES: Glossary<World['nodes'][number]['state']> = {
  follower: 'accepts entries from a leader; also a learner, and a node that has not been added yet',
  'pre-candidate': 'asks whether it could win an election',
  candidate: 'asks for votes',
  leader: 'accepts requests and replicates them',
  'read-only': 'not a member; copies committed entries from another node',
  down: 'not running; also true of the four states below',
  wiped: 'restarted without its disk; stays out until it is added again',
  corrupt: 'refuses to start because data on its disk is damaged',
  fenced: 'stopped for good by `recover …, fencing`',
  absent: 'never started',
};

export const EVENTS: Glossary<CoreEvent['kind'] | 'vote-granted'> = {
  'vote-granted': 'a node sent its vote to a candidate',
  'vote-refused': 'a node refused a vote or a pre-vote',
  'append-refused': 'a follower refused entries, or rejected a leader of an older term',
  'checksum-mismatch': 'a follower refused an entry because its checksum was wrong',
  'stepped-down': 'a leader stepped down: it lost its quorum, was removed, or was ordered to',
  'leader-forgotten': 'a follower obeyed `forget leader`',
  'campaign-started': 'a node started asking for votes or pre-votes',
  'configuration-adopted': 'a node started using a configuration because it is now in its log',
  'configuration-rolled-back':
    'a node returned to an older configuration because the newer entry was replaced',
  'configuration-changed': 'a node learned that its newest configuration is committed',
  'learner-caught-up': 'the leader found that a learner keeps up',
  'snapshot-taken': 'a node took a snapshot of what it had applied',
  'snapshot-installed': 'a node installed a snapshot from another node',
  'snapshot-refused': 'a node refused a received snapshot because its checksum was wrong',
  'log-compacted': 'a node dropped the start of its log',
  'transfer-started': 'a leader started a leadership transfer',
  'transfer-aborted': 'a leadership transfer failed, and the old leader continues',
  attached: 'a read-only peer started copying from a node',
  'source-lost': 'a read-only peer heard nothing from its source for too long',
  'attach-refused': 'a node refused to feed a peer that feeds it',
};

export const MESSAGES: Glossary<PacketKind> = {
  'pre-vote-request': 'Could I win an election?',
  'pre-vote-response': 'Yes or no. This is not a vote yet.',
  'vote-request': 'Vote for me.',
  'vote-response': 'Yes or no.',
  'append-request': 'New entries, or none in a heartbeat.',
  'append-response': 'The index up to which the logs match, or the reason for refusing.',
  'snapshot-request': 'A piece of a snapshot.',
  'snapshot-response': 'How much has arrived, or that the snapshot is installed.',
  'timeout-now': 'Campaign now (leadership transfer).',
  'read-request': 'From which index may I answer this read?',
  'read-response': 'From this index; or: I am not the leader.',
  'fetch-request': 'Which committed entries follow this index? Sent by read-only peers.',
  'fetch-response': 'These entries, or a piece of a snapshot.',
  'client-request': 'A request from a client or an operator.',
  'client-response': 'Its answer.',
  other: 'A message of another implementation that is none of these.',
};

export const PROFILES: Glossary<RandomProfile> = {
  clients: 'clients only',
  network: 'clients, network',
  crash: 'clients, nodes',
  disk: 'clients, disks, nodes',
  reconfiguration: 'clients, operators, nodes',
  clock: 'clients, clocks, nodes',
  everything: 'all of them',
};

export const WORLD_DEFAULTS: Readonly<Record<string, string>> = {
  'network.latency': '1',
  'network.queue': '0',
  'disk.latency': '0',
  'client.timeout': '500',
  'client.retry': '20',
  'snapshot.every': '0',
  'snapshot.keep': '0',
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

export const EXITS: Glossary<keyof typeof EXIT> = {
  ok: 'Everything passed.',
  failed:
    'A test failed, a history is not linearizable, or `fmt --check` found an unformatted file.',
  usage:
    'A mistake in the command line or in a file, a file that cannot be read or written, a missing shard, a queue that does not work, or only skipped tests.',
  internal: 'A bug in Whitewater, or a run that differs when it is repeated.',
  interrupted: 'Stopped by Ctrl-C, or the output was closed, as in `… \\| head -1`.',
};

/** The reasons in a union of outcomes. */
type ReasonOf<T> = T extends { readonly reason: infer R extends string } ? R : never;

export interface Refusal {
  readonly meaning: string;
  readonly next: string;
  /** Scenarios that provoke it. */
  readonly scenarios: readonly string[];
}

type Refusals<Reason extends string> = Readonly<Record<Reason, Refusal>>;

/** Why a node refuses a request of a client or an operator, and how a request can end without success. */
export const REQUEST_REFUSALS: Refusals<
  Exclude<
    ReasonOf<ProposalOutcome | ReadStart | ChangeRefusal | TransferOutcome | Outcome>,
    // Only other implementations have reasons of their own.
    'refused'
  >
> = {
  'not-leader': {
    meaning: 'The node is not the leader. The answer names the leader if the node knows it.',
    next: 'Ask the leader. If it is unknown, try another node a little later.',
    scenarios: ['clients/no-redirect', 'errors/change-sent-to-a-follower'],
  },
  'transfer-in-progress': {
    meaning: 'The leader is transferring leadership and accepts no requests until that ends.',
    next: 'Ask again after a few ticks.',
    scenarios: ['errors/a-refused-transfer'],
  },
  'change-in-progress': {
    meaning: 'Another membership change is not committed yet. That change continues.',
    next: 'Wait until it is committed, check the members, and ask again if necessary.',
    scenarios: ['errors/one-change-at-a-time'],
  },
  'not-caught-up': {
    meaning: 'The learner to be promoted is too far behind. It stays a learner.',
    next: 'Wait for the event `learner-caught-up`, or use `add … then promote`.',
    scenarios: ['errors/a-learner-that-lags'],
  },
  'no-voters': {
    meaning: 'The change would leave no voters.',
    next: 'Add a voter first.',
    scenarios: ['errors/a-change-must-change-something'],
  },
  'no-change': {
    meaning: 'The cluster already has these members.',
    next: 'Nothing. A repeated request that was carried out the first time also ends like this.',
    scenarios: ['errors/a-change-must-change-something', 'errors/a-new-leader-ends-the-change'],
  },
  'more-than-one': {
    meaning: 'Without joint consensus, only one voter can change at a time.',
    next: 'Change one voter after the other, or turn joint consensus on.',
    scenarios: ['errors/single-changes-only'],
  },
  'no-commit-in-term': {
    meaning: 'Without joint consensus, the leader must first commit an entry of its own term.',
    next: 'Ask again soon. If no-ops are off, a client has to write something first.',
    scenarios: ['errors/single-changes-only'],
  },
  'not-a-voter': {
    meaning: 'Only a voter can become leader.',
    next: 'Promote the node first, or name a voter.',
    scenarios: ['errors/a-refused-transfer'],
  },
  'leads-already': {
    meaning: 'The node is already the leader.',
    next: 'Nothing.',
    scenarios: ['errors/a-refused-transfer'],
  },
  superseded: {
    meaning: 'Committed entries have replaced that of the request, so this attempt had no effect.',
    next: 'Repeat the request under the same number.',
    scenarios: ['clients/superseded', 'errors/a-change-is-superseded'],
  },
  'cas-mismatch': {
    meaning: 'The request was applied, but the key held another value, which is in the answer.',
    next: 'Decide again with that value.',
    scenarios: ['clients/cas'],
  },
  'timed-out': {
    meaning: '**Unknown.** No answer arrived in time. The request may still take effect.',
    next: 'Repeat the request under the same number. It takes effect at most once.',
    scenarios: ['errors/an-answer-that-never-came', 'errors/a-change-nobody-answers'],
  },
  'session-expired': {
    meaning:
      '**Unknown.** The nodes have forgotten this client. This attempt had no effect, but an earlier one may have.',
    next: 'Read the state and continue as a new client.',
    scenarios: ['errors/a-forgotten-session'],
  },
};

/** Why a node does not start, or does not attach to another. */
export const NODE_REFUSALS: Refusals<ReasonOf<AttachOutcome | DiskVerdict>> = {
  itself: {
    meaning: 'A node cannot attach to itself.',
    next: 'Name another source.',
    scenarios: [],
  },
  'is-a-member': {
    meaning: 'The node is a member, or may still be one, so the leader feeds it.',
    next: 'Remove it first, and wait until that is committed.',
    scenarios: [],
  },
  'entry-corrupt': {
    meaning:
      'An entry that was reported durable does not match its checksum. The node does not start.',
    next: 'Wipe the node and add it again.',
    scenarios: ['replication/corrupt-log-refuses-to-serve'],
  },
  'snapshot-corrupt': {
    meaning: 'The snapshot does not match its checksum. The node does not start.',
    next: 'Wipe the node and add it again.',
    scenarios: ['errors/a-damaged-snapshot'],
  },
  'term-or-vote-corrupt': {
    meaning: 'The term and vote do not match their checksum. The node does not start.',
    next: 'Wipe the node and add it again.',
    scenarios: ['storage/damaged-term-or-vote'],
  },
  'entries-missing': {
    meaning: 'Entries that were reported durable are missing. The node does not start.',
    next: 'Wipe the node and add it again.',
    scenarios: ['storage/durable-entries-lost'],
  },
};

/** Why nodes refuse each other's requests. That is part of the protocol. */
export const PEER_REFUSALS: Refusals<Exclude<VoteRefusal | AppendRefusal, 'none' | 'unknown'>> = {
  'stale-term': {
    meaning: 'The sender’s term is over.',
    next: 'The sender learns the newer term from the answer and becomes a follower.',
    scenarios: ['replication/append-of-an-old-leader'],
  },
  'hears-leader': {
    meaning: 'The voter is in contact with a leader that did not ask for a successor.',
    next: 'The candidate finds no quorum, and the term does not change.',
    scenarios: ['elections/leader-stickiness'],
  },
  voted: {
    meaning: 'The voter has already voted for another candidate in this term.',
    next: 'The candidate tries again after another timeout.',
    scenarios: ['elections/one-vote-per-term'],
  },
  'log-behind': {
    meaning: 'The candidate’s log may lack a committed entry.',
    next: 'A node with a newer log must campaign.',
    scenarios: ['elections/shorter-log-cannot-win'],
  },
  'log-mismatch': {
    meaning: 'The log does not have the entry that precedes the new ones.',
    next: 'The leader goes back to an index where the logs can match.',
    scenarios: ['replication/hints-skip-terms'],
  },
  'checksum-mismatch': {
    meaning: 'A new entry does not match its checksum.',
    next: 'The entry is not accepted. The leader keeps trying, and the report names it.',
    scenarios: ['replication/corrupt-entry-is-not-spread'],
  },
};
