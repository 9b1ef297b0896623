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
  readonly needs?: readonly Requirement[] | ((about: Implementation) => boolean);
  /** What it does that a library's model may exclude. It is not drawn then, unless a test names it. */
  readonly causes?: readonly ExcludableFault[];
  /** Only editions with this switch draw it, unless a test names it. */
  readonly drawnIf?: keyof World['edition'];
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
    help: 'Loses some of the messages, on all links or on one.',
    family: 'network',
    likelihood: 30,
    weight: 2,
  },
  duplicates: {
    help: 'Delivers some of the messages twice.',
    causes: ['duplication'],
    family: 'network',
    likelihood: 25,
    weight: 2,
  },
  reorderings: {
    help: 'Lets later messages overtake some of the messages.',
    causes: ['reordering'],
    family: 'network',
    likelihood: 25,
    weight: 2,
  },
  replays: {
    help: 'Delivers some of the messages again, much later.',
    causes: ['duplication', 'reordering'],
    family: 'network',
    likelihood: 15,
    weight: 2,
  },
  delays: {
    help: 'Delays all messages: evenly, with a long tail, or in two groups.',
    family: 'network',
    likelihood: 20,
    weight: 2,
  },
  'slow-links': {
    help: 'Makes one link slower than the others.',
    family: 'network',
    likelihood: 20,
    weight: 2,
  },
  clogs: {
    help: 'Holds everything on one link for a while, then delivers it.',
    family: 'network',
    likelihood: 15,
    weight: 2,
  },
  'staggered-clogs': {
    help: 'Clogs nodes one after another and frees them in another order.',
    family: 'network',
    likelihood: 12,
    weight: 1,
  },
  queues: {
    help: 'Limits how many messages a link carries at a time.',
    family: 'network',
    likelihood: 12,
    weight: 1,
  },
  partitions: {
    help: 'Splits the cluster into two groups that cannot reach each other.',
    family: 'network',
    likelihood: 35,
    weight: 4,
  },
  isolations: {
    help: 'Cuts one node off from all others.',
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
    help: 'Drops the next messages of one kind, or all of them.',
    family: 'network',
    likelihood: 45,
    weight: 7,
  },
  holds: {
    help: 'Holds back messages of one kind until they are released.',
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
    help: 'Processes the events of each tick in random order.',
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
    help: 'Crashes a node in the middle of a write.',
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
    help: 'Pauses a node. It may then read its connections in any order.',
    causes: ['timing-faults'],
    family: 'nodes',
    likelihood: 20,
    weight: 3,
  },
  'leader-crashes': {
    help: 'Crashes the leader again and again.',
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
    help: 'The same without pre-vote, even if there is a leader.',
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
    help: 'Injects a fault as soon as a node enters a certain state.',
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
    help: 'Makes the next write to a disk fail.',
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
    help: 'Damages an entry or a snapshot on a disk.',
    family: 'disks',
    likelihood: 18,
    weight: 2,
    needs: ['damaged-memory'],
  },
  'lost-entries': {
    help: 'Removes the last entries from a disk, although they were durable.',
    family: 'disks',
    likelihood: 12,
    weight: 2,
    needs: ['writes'],
  },
  'skewed-clocks': {
    help: 'Makes a clock run too fast or too slow.',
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
    help: 'Restarts some nodes as a new cluster, and fences the others.',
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
    help: 'Clients read, confirmed by a quorum.',
    family: 'clients',
    likelihood: 45,
    weight: 6,
    needs: (about: Implementation): boolean => about.can.has('reads') || readsThroughLog(about),
  },
  'lease-reads': {
    help: 'Clients read from a leader that relies on its lease.',
    family: 'clients',
    likelihood: 30,
    weight: 4,
    needs: ['reads', 'lease-reads'],
  },
  'stale-reads': {
    help: 'Clients read whatever one node knows.',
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
    help: 'Nodes miss what the others do, then catch up, often from a snapshot.',
    family: 'nodes',
    likelihood: 35,
    weight: 6,
    isSequence: true,
  },
  'stale-leaders': {
    help: 'A leader is cut off while the others elect a new one, then they meet.',
    family: 'nodes',
    likelihood: 40,
    weight: 6,
    isSequence: true,
  },
  'repeated-crashes': {
    help: 'Nodes crash and restart, some with damaged disks.',
    causes: ['crashes'],
    family: 'nodes',
    likelihood: 30,
    weight: 6,
    isSequence: true,
  },
  'late-messages': {
    help: 'Messages of one kind arrive long after they were sent.',
    family: 'network',
    likelihood: 35,
    weight: 6,
    isSequence: true,
  },
  'disturbed-transfers': {
    help: 'A leadership transfer meets an obstacle.',
    family: 'operators',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['transfer'],
  },
  'returning-members': {
    help: 'A member is removed and joins again, possibly in another role.',
    family: 'operators',
    likelihood: 30,
    weight: 7,
    isSequence: true,
    needs: ['changes', 'reused-ids'],
  },
  'split-reconfigurations': {
    help: 'Two leaders change the configuration at the same time.',
    family: 'operators',
    likelihood: 20,
    weight: 6,
    isSequence: true,
    needs: ['changes'],
  },
  'retried-reads': {
    help: 'Nodes ask again for reads that are not confirmed yet.',
    family: 'clients',
    likelihood: 30,
    weight: 3,
    needs: ['reads'],
  },
  'paused-leaders': {
    help: 'A leader pauses in the middle of its work while the others elect a new one.',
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
    help: 'A node restarts with a changed, zeroed or stale entry, snapshot, term or vote.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['writes'],
  },
  'near-timeouts': {
    help: 'Messages are held back until just before their receiver times out.',
    family: 'network',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    needs: ['messages'],
  },
  'lost-acknowledgements': {
    help: 'A follower compacts its log while its acknowledgements are lost.',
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
    help: 'Transfers, promotions and reads under load, with unequal latencies and no faults.',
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
    help: 'A node applies entries late, one by one, or not at all for a while.',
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
    help: 'A crash leaves a part of a write, as far as the implementation allows that.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'storage-errors': {
    help: 'The next write or read of a node returns an error.',
    family: 'disks',
    likelihood: 15,
    weight: 3,
    needs: ({ can }: Implementation): boolean => can.has('write-errors') || can.has('read-errors'),
    drawnIf: 'variesHosts',
  },
  'unreachable-peers': {
    help: 'A node is told that a peer is unreachable, which may be untrue.',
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
    help: 'A cluster stays in a joint configuration, and later leaves it by order.',
    family: 'operators',
    likelihood: 15,
    weight: 4,
    isSequence: true,
    needs: ['changes', 'explicit-joint'],
    drawnIf: 'variesHosts',
  },
  'bad-requests': {
    help: 'Operators and clients ask for what a correct implementation must reject.',
    family: 'operators',
    likelihood: 15,
    weight: 3,
    needs: ['writes'],
    drawnIf: 'variesHosts',
  },
  'overtaken-writes': {
    help: 'A write of entries or of a snapshot ends only after the term has changed.',
    family: 'disks',
    likelihood: 20,
    weight: 4,
    isSequence: true,
    drawnIf: 'variesHosts',
  },
  'second-terms': {
    help: 'A leader steps down with requests open, and soon leads again.',
    family: 'nodes',
    likelihood: 25,
    weight: 5,
    isSequence: true,
    needs: ['status'],
    drawnIf: 'variesHosts',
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
