// Every kind of fault and operation in random runs, each as one record. They are here because the language names
// them; `fuzz/` has the function that chooses the steps of each.

import {
  type ExcludableFault,
  type Implementation,
  readsThroughLog,
  type Requirement,
  type World,
} from '../../sim/index.ts';

/** Faults and operations of one family are chosen together. */
export type FaultFamily = 'network' | 'nodes' | 'disks' | 'clocks' | 'operators' | 'clients';

export interface FaultRecord {
  readonly help: string;
  readonly family: FaultFamily;
  /** How many runs use it, in percent. */
  readonly likelihood: number;
  /** How often it occurs in these runs, compared with other kinds. */
  readonly weight: number;
  /** Whether it is several faults in a row. */
  readonly isSequence?: boolean;
  /** What an implementation must be able to do for it to have its effect. */
  readonly needs?:
    readonly Requirement[] | ((about: Implementation, edition: World['edition']) => boolean);
  /** What it does that a library's model may exclude. It is not drawn then, unless a test names it. */
  readonly causes?: readonly ExcludableFault[];
  /** Only editions with this switch draw it, unless a test names it. */
  readonly drawnIf?: keyof World['edition'];
  /** Whether the runs of an implementation that lacks its `needs` are as if it did not exist. Other kinds are drawn all the same. */
  readonly isDrawnOnlyIfPossible?: boolean;
}

/** The options that nodes restart with other values of. */
export const VARIED_OPTIONS = [
  'preVote',
  'checkQuorum',
  'noOp',
  'batchEntriesMax',
  'batchSizeMax',
  'inflightMax',
] as const;

/** The place of a kind decides what a seed draws for it, so new kinds go at the end. */
const RECORDS = {
  losses: {
    help: 'Loses messages, on all links or on one.',
    family: 'network',
    likelihood: 30,
    weight: 2,
  },
  duplicates: {
    help: 'Duplicates messages.',
    causes: ['duplication'],
    family: 'network',
    likelihood: 25,
    weight: 2,
  },
  reorderings: {
    help: 'Reorders messages.',
    causes: ['reordering'],
    family: 'network',
    likelihood: 25,
    weight: 2,
  },
  replays: {
    help: 'Delivers messages again, much later.',
    causes: ['duplication', 'reordering'],
    family: 'network',
    likelihood: 15,
    weight: 2,
  },
  delays: {
    help: 'Adds uniform, long-tailed or bimodal latency.',
    family: 'network',
    likelihood: 20,
    weight: 2,
  },
  'slow-links': {
    help: 'Slows down one link.',
    family: 'network',
    likelihood: 20,
    weight: 2,
  },
  clogs: {
    help: 'Buffers one link for a while.',
    family: 'network',
    likelihood: 15,
    weight: 2,
  },
  'staggered-clogs': {
    help: 'Clogs nodes in one order, and frees them in another.',
    family: 'network',
    likelihood: 12,
    weight: 1,
  },
  queues: {
    help: 'Limits the messages in flight on a link.',
    family: 'network',
    likelihood: 12,
    weight: 1,
  },
  partitions: {
    help: 'Splits the cluster in two.',
    family: 'network',
    likelihood: 35,
    weight: 4,
  },
  isolations: {
    help: 'Isolates one node.',
    family: 'network',
    likelihood: 40,
    weight: 5,
  },
  bridges: {
    help: 'Connects two halves by only one or two nodes.',
    family: 'network',
    likelihood: 12,
    weight: 2,
  },
  rings: {
    help: 'Connects each node only to its two neighbours.',
    family: 'network',
    likelihood: 18,
    weight: 1,
  },
  'one-way-cuts': {
    help: 'Cuts links in one direction.',
    family: 'network',
    likelihood: 25,
    weight: 3,
  },
  drops: {
    help: 'Drops some or all messages of one kind.',
    family: 'network',
    likelihood: 45,
    weight: 7,
  },
  holds: {
    help: 'Holds messages of one kind.',
    family: 'network',
    likelihood: 35,
    weight: 4,
  },
  deliveries: {
    help: 'Delivers held messages one by one.',
    family: 'network',
    likelihood: 50,
    weight: 5,
  },
  shuffles: {
    help: 'Shuffles the events of each tick.',
    family: 'network',
    likelihood: 20,
    weight: 1,
  },
  crashes: {
    help: 'Crashes nodes, often during a write. Most restart soon.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 55,
    weight: 7,
  },
  'unsynced-crashes': {
    help: 'Crashes a node before its next write is durable.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 30,
    weight: 4,
  },
  'torn-crashes': {
    help: 'Crashes a node and tears its write.',
    causes: ['crashes', 'disk-faults'],
    family: 'nodes',
    likelihood: 15,
    weight: 3,
    needs: ['writes'],
  },
  outages: {
    help: 'Crashes a node for a long time.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 15,
    weight: 2,
  },
  pauses: {
    help: 'Pauses a node, which may then read its sockets in any order.',
    causes: ['timing-faults'],
    family: 'nodes',
    likelihood: 20,
    weight: 3,
  },
  'leader-crashes': {
    help: 'Crashes the leader repeatedly.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 12,
    weight: 1,
    needs: ['status'],
  },
  'step-downs': {
    help: 'Makes the leader step down.',
    family: 'nodes',
    likelihood: 20,
    weight: 2,
    needs: ['step-down'],
  },
  campaigns: {
    help: 'Makes one or two nodes campaign.',
    family: 'nodes',
    likelihood: 55,
    weight: 8,
    needs: ['campaign'],
  },
  'forced-campaigns': {
    help: 'Forces campaigns past pre-vote and a live leader.',
    family: 'nodes',
    likelihood: 30,
    weight: 4,
    needs: ['campaign', 'forced-campaigns'],
  },
  'forgotten-leaders': {
    help: 'Makes followers forget their leader.',
    family: 'nodes',
    likelihood: 15,
    weight: 2,
    needs: ['forget-leader'],
  },
  'triggered-faults': {
    help: 'Injects a fault when a node enters a certain state.',
    family: 'nodes',
    likelihood: 15,
    weight: 2,
    needs: ['status'],
  },
  'slow-disks': {
    help: 'Slows down a disk.',
    family: 'disks',
    likelihood: 35,
    weight: 4,
  },
  'failing-syncs': {
    help: 'Fails the next fsync.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
  },
  'full-disks': {
    help: 'Fills up a disk.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
  },
  wipes: {
    help: 'Erases a disk.',
    family: 'disks',
    likelihood: 16,
    weight: 2,
  },
  corruptions: {
    help: 'Corrupts an entry or a snapshot.',
    family: 'disks',
    likelihood: 18,
    weight: 2,
    needs: ['damaged-memory'],
  },
  'lost-entries': {
    help: 'Loses the last durable entries of a disk.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    needs: ['writes'],
  },
  'skewed-clocks': {
    help: 'Makes a clock run fast or slow.',
    family: 'clocks',
    likelihood: 18,
    weight: 2,
  },
  'stopped-clocks': {
    help: 'Stops a clock for a while.',
    family: 'clocks',
    likelihood: 12,
    weight: 2,
  },
  'early-timers': {
    help: 'Makes an election timer expire early.',
    family: 'clocks',
    likelihood: 30,
    weight: 4,
  },
  reconfigurations: {
    help: 'Adds, removes, replaces, promotes or demotes members.',
    family: 'operators',
    likelihood: 40,
    weight: 8,
    needs: ['changes'],
  },
  transfers: {
    help: 'Requests a leadership transfer.',
    family: 'operators',
    likelihood: 25,
    weight: 3,
    needs: ['transfer'],
  },
  snapshots: {
    help: 'Takes a snapshot.',
    family: 'operators',
    likelihood: 25,
    weight: 3,
    needs: ['snapshots'],
  },
  compactions: {
    help: 'Compacts a log.',
    family: 'operators',
    likelihood: 30,
    weight: 4,
    needs: ['snapshots'],
  },
  'read-only-peers': {
    help: 'Attaches a read-only peer to a node.',
    family: 'operators',
    likelihood: 18,
    weight: 2,
    needs: ['read-only-peers'],
  },
  recoveries: {
    help: 'Restarts some nodes as a new cluster, and fences the rest.',
    family: 'operators',
    likelihood: 8,
    weight: 1,
    needs: ['recovery'],
  },
  commands: {
    help: 'Clients send commands.',
    family: 'clients',
    likelihood: 70,
    weight: 8,
  },
  writes: {
    help: 'Clients write keys.',
    family: 'clients',
    likelihood: 60,
    weight: 8,
  },
  reads: {
    help: 'Clients read by ReadIndex, or else through the log.',
    family: 'clients',
    likelihood: 45,
    weight: 6,
    needs: (about: Implementation, edition: World['edition']): boolean =>
      about.can.has('reads') || readsThroughLog(about, edition),
  },
  'lease-reads': {
    help: 'Clients read under a lease.',
    family: 'clients',
    likelihood: 30,
    weight: 4,
    needs: ['reads', 'lease-reads'],
  },
  'stale-reads': {
    help: 'Clients read a node’s local state.',
    family: 'clients',
    likelihood: 12,
    weight: 2,
    needs: ['inner-state'],
  },
  cas: {
    help: 'Clients compare and set.',
    family: 'clients',
    likelihood: 25,
    weight: 4,
  },
  retries: {
    help: 'Clients repeat their last request.',
    family: 'clients',
    likelihood: 25,
    weight: 3,
  },
  'lagging-followers': {
    help: 'Followers fall behind and catch up, often from a snapshot.',
    family: 'nodes',
    likelihood: 35,
    weight: 6,
    isSequence: true,
  },
  'stale-leaders': {
    help: 'An isolated leader is replaced, and then reconnects.',
    family: 'nodes',
    likelihood: 40,
    weight: 6,
    isSequence: true,
  },
  'repeated-crashes': {
    help: 'Nodes crash and restart, some with corrupt disks.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 30,
    weight: 6,
    isSequence: true,
  },
  'late-messages': {
    help: 'Messages of one kind arrive very late.',
    family: 'network',
    likelihood: 35,
    weight: 6,
    isSequence: true,
  },
  'disturbed-transfers': {
    help: 'A fault interrupts a leadership transfer.',
    family: 'operators',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['transfer'],
  },
  'returning-members': {
    help: 'A removed member rejoins, possibly in another role.',
    family: 'operators',
    likelihood: 30,
    weight: 7,
    isSequence: true,
    needs: ['changes', 'reused-ids'],
  },
  'split-reconfigurations': {
    help: 'Two leaders change the configuration concurrently.',
    family: 'operators',
    likelihood: 20,
    weight: 6,
    isSequence: true,
    needs: ['changes'],
  },
  'retried-reads': {
    help: 'Nodes repeat unconfirmed ReadIndex requests.',
    family: 'clients',
    likelihood: 30,
    weight: 3,
    needs: ['reads'],
  },
  'paused-leaders': {
    help: 'A busy leader pauses, and is replaced.',
    causes: ['timing-faults'],
    family: 'nodes',
    likelihood: 35,
    weight: 6,
    isSequence: true,
  },
  'sole-voters': {
    help: 'A cluster shrinks to one voter, which crashes and restarts.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes'],
  },
  'damaged-records': {
    help: 'A node restarts with a corrupt, zeroed or stale record.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['writes'],
  },
  'near-timeouts': {
    help: 'Messages arrive just before their receiver times out.',
    family: 'network',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['messages'],
  },
  'lost-acknowledgements': {
    help: 'A follower compacts, and its acknowledgements are lost.',
    family: 'network',
    likelihood: 20,
    weight: 4,
    isSequence: true,
  },
  'mid-tick-cuts': {
    help: 'Links are cut between two deliveries of one tick.',
    family: 'network',
    likelihood: 20,
    weight: 4,
    isSequence: true,
  },
  'busy-phases': {
    help: 'Transfers, promotions and reads run under load, without faults.',
    family: 'operators',
    likelihood: 6,
    weight: 1,
  },
  'degraded-leaders': {
    help: 'A leader has a bad disk, and often bad links, for several timeouts.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    isSequence: true,
  },
  'lagging-apply': {
    help: 'A node applies entries late, one by one, or after a pause.',
    family: 'disks',
    likelihood: 30,
    weight: 4,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'unapplied-changes': {
    help: 'Nodes campaign, lead and restart before they apply a membership change.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes'],
    drawnIf: 'variesHosts',
  },
  'partial-writes': {
    help: 'A crash leaves a partial write that `writeOrder` allows.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'storage-errors': {
    help: 'A write or read returns an error.',
    family: 'disks',
    likelihood: 15,
    weight: 3,
    needs: ({ can }: Implementation): boolean => can.has('write-errors') || can.has('read-errors'),
    drawnIf: 'variesHosts',
  },
  'unreachable-peers': {
    help: 'A peer is reported unreachable, rightly or not.',
    family: 'network',
    likelihood: 15,
    weight: 3,
    needs: ['unreachable-peers'],
    drawnIf: 'variesHosts',
  },
  'other-options': {
    help: 'A node restarts with other options or settings.',
    causes: ['mixed-options'],
    family: 'nodes',
    likelihood: 12,
    weight: 2,
    needs: ({ options, settings = [] }: Implementation): boolean =>
      settings.some(({ shared }) => shared !== true) ||
      VARIED_OPTIONS.some((name) => options?.has(name) ?? true),
    drawnIf: 'variesHosts',
  },
  'joint-stays': {
    help: 'A cluster stays in a joint configuration until it is told to leave.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes', 'explicit-joint'],
    drawnIf: 'variesHosts',
  },
  'bad-requests': {
    help: 'Operators and clients send requests that must be rejected.',
    family: 'operators',
    likelihood: 15,
    weight: 3,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'overtaken-writes': {
    help: 'A log or snapshot write completes after the term has changed.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    drawnIf: 'variesHosts',
  },
  'second-terms': {
    help: 'A leader steps down with pending requests, and soon leads again.',
    family: 'nodes',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['status'],
    drawnIf: 'variesHosts',
  },
  shutdowns: {
    help: 'A node shuts down cleanly, often with requests or writes pending.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 15,
    weight: 2,
    isSequence: true,
    needs: ['shutdown'],
    drawnIf: 'hasHarshHosts',
  },
  'snapshot-errors': {
    help: 'A state machine cannot save or load a snapshot.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    isSequence: true,
    needs: ['snapshot-errors'],
    drawnIf: 'hasHarshHosts',
  },
  'steady-load': {
    help: 'Clients keep writing and reading through the faults.',
    family: 'clients',
    likelihood: 20,
    weight: 1,
    drawnIf: 'hasHarshHosts',
  },
  'errors-under-load': {
    help: 'A write returns an error while clients keep the leader busy.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['status', 'write-errors'],
    drawnIf: 'hasHarshHosts',
  },
  'long-absences': {
    help: 'Followers stay away while several leaders come and go.',
    family: 'nodes',
    likelihood: 30,
    weight: 6,
    isSequence: true,
    needs: ['status'],
    drawnIf: 'overlapsFaults',
  },
  'interrupted-changes': {
    help: 'Reads, restarts and snapshots meet a membership change that a partition has stopped.',
    family: 'operators',
    likelihood: 30,
    weight: 6,
    isSequence: true,
    needs: ['changes'],
    drawnIf: 'overlapsFaults',
  },
  'aimed-faults': {
    help: 'A fault or a request strikes at an event of any other fault, such as between two writes of log repair.',
    family: 'nodes',
    likelihood: 70,
    weight: 7,
    isSequence: true,
    drawnIf: 'aimsFaults',
  },
  'crossed-operations': {
    help: 'Reads, membership changes and transfers overlap, and meet a fault.',
    family: 'operators',
    likelihood: 70,
    weight: 12,
    isSequence: true,
    needs: ['status'],
    drawnIf: 'aimsFaults',
  },
  'missed-changes': {
    help: 'A node misses several membership changes, and then a majority needs it.',
    family: 'operators',
    likelihood: 35,
    weight: 6,
    isSequence: true,
    needs: ['status', 'changes'],
    drawnIf: 'aimsFaults',
  },
  'overdue-messages': {
    help: 'One message arrives after its timeout, and after later ones.',
    causes: ['reordering'],
    family: 'network',
    likelihood: 30,
    weight: 5,
    isSequence: true,
    drawnIf: 'aimsFaults',
  },
  'long-backlogs': {
    help: 'A node misses several hundred entries, and returns to a quiet cluster.',
    family: 'nodes',
    likelihood: 6,
    weight: 5,
    isSequence: true,
    drawnIf: 'aimsFaults',
  },
  'own-operations': {
    help: 'Nodes get calls of their adapter’s operations, also during writes, shutdowns and each other.',
    family: 'operators',
    likelihood: 65,
    weight: 6,
    isSequence: true,
    needs: ({ operations = [] }: Implementation): boolean =>
      operations.some(({ scripted }) => scripted !== true),
    drawnIf: 'aimsFaults',
    isDrawnOnlyIfPossible: true,
  },
} as const satisfies Record<string, FaultRecord>;

/** A fault or an operation, by name. */
export type RandomFault = keyof typeof RECORDS;

export const FAULT_RECORDS: Readonly<Record<RandomFault, FaultRecord>> = RECORDS;

/** The names of all faults and operations. */
export const RANDOM_FAULTS = Object.keys(RECORDS) as readonly RandomFault[];

/** What each fault and each operation in random runs does. */
export const FAULT_HELP = Object.fromEntries(
  RANDOM_FAULTS.map((name) => [name, RECORDS[name].help]),
) as { readonly [Name in RandomFault]: (typeof RECORDS)[Name]['help'] };
