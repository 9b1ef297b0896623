// The generator of random runs, as the language sees it. `fuzz/` implements it, because the language cannot import `fuzz/`.

import type { World } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';

/** Sets of faults and operations that a random run may draw from. */
export const RANDOM_PROFILES = [
  'clients',
  'network',
  'crash',
  'disk',
  'reconfiguration',
  'clock',
  'everything',
] as const;

/** The name of such a set. */
export type RandomProfile = (typeof RANDOM_PROFILES)[number];

/** What each fault and each operation in random runs does. */
export const FAULT_HELP = {
  losses: 'Loses some of the messages, on all links or on one.',
  duplicates: 'Delivers some of the messages twice.',
  reorderings: 'Lets later messages overtake some of the messages.',
  replays: 'Delivers some of the messages again, much later.',
  delays: 'Delays all messages: evenly, with a long tail, or in two groups.',
  'slow-links': 'Makes one link slower than the others.',
  clogs: 'Holds everything on one link for a while, then delivers it.',
  'staggered-clogs': 'Clogs nodes one after another and frees them in another order.',
  queues: 'Limits how many messages a link carries at a time.',
  partitions: 'Splits the cluster into two groups that cannot reach each other.',
  isolations: 'Cuts one node off from all others.',
  bridges: 'Connects two halves by only one or two nodes.',
  rings: 'Connects each node only to its two neighbours.',
  'one-way-cuts': 'Cuts links in one direction.',
  drops: 'Drops the next messages of one kind, or all of them.',
  holds: 'Holds back messages of one kind until they are released.',
  deliveries: 'Delivers held messages one by one.',
  shuffles: 'Processes the events of each tick in random order.',
  crashes: 'Crashes nodes, often during a write. Most restart soon.',
  'unsynced-crashes': 'Crashes a node before its next write is durable.',
  'torn-crashes': 'Crashes a node in the middle of a write.',
  outages: 'Crashes a node for a long time.',
  pauses: 'Pauses a node. It may then read its connections in any order.',
  'leader-crashes': 'Crashes the leader again and again.',
  'step-downs': 'Makes the leader step down.',
  campaigns: 'Makes one or two nodes campaign.',
  'forced-campaigns': 'The same without pre-vote, even if there is a leader.',
  'forgotten-leaders': 'Makes followers forget their leader.',
  'triggered-faults': 'Injects a fault as soon as a node enters a certain state.',
  'slow-disks': 'Slows down a disk.',
  'failing-syncs': 'Makes the next write to a disk fail.',
  'full-disks': 'Fills up a disk.',
  wipes: 'Erases a disk.',
  corruptions: 'Damages an entry or a snapshot on a disk.',
  'lost-entries': 'Removes the last entries from a disk, although they were durable.',
  'skewed-clocks': 'Makes a clock run too fast or too slow.',
  'stopped-clocks': 'Stops a clock for a while.',
  'early-timers': 'Makes an election timer expire early.',
  reconfigurations: 'Adds, removes, replaces, promotes or demotes members.',
  transfers: 'Requests a leadership transfer.',
  snapshots: 'Takes a snapshot.',
  compactions: 'Compacts a log.',
  'read-only-peers': 'Attaches a read-only peer to a node.',
  recoveries: 'Restarts some nodes as a new cluster, and fences the others.',
  commands: 'Clients send commands.',
  writes: 'Clients write keys.',
  reads: 'Clients read, confirmed by a quorum.',
  'lease-reads': 'Clients read from a leader that relies on its lease.',
  'stale-reads': 'Clients read whatever one node knows.',
  cas: 'Clients compare and set.',
  retries: 'Clients repeat their last request.',
  'lagging-followers': 'Nodes miss what the others do, then catch up, often from a snapshot.',
  'stale-leaders': 'A leader is cut off while the others elect a new one, then they meet.',
  'repeated-crashes': 'Nodes crash and restart, some with damaged disks.',
  'late-messages': 'Messages of one kind arrive long after they were sent.',
  'disturbed-transfers': 'A leadership transfer meets an obstacle.',
  'returning-members': 'A member is removed and joins again, possibly in another role.',
  'split-reconfigurations': 'Two leaders change the configuration at the same time.',
  'retried-reads': 'Nodes ask again for reads that are not confirmed yet.',
  'paused-leaders': 'A leader pauses in the middle of its work while the others elect a new one.',
  'sole-voters': 'A cluster shrinks to one voter, which crashes and restarts.',
  'damaged-records':
    'A node restarts with a changed, zeroed or stale entry, snapshot, term or vote.',
  'near-timeouts': 'Messages are held back until just before their receiver times out.',
  'lost-acknowledgements': 'A follower compacts its log while its acknowledgements are lost.',
  'mid-tick-cuts': 'Links are cut between two deliveries of one tick.',
  'busy-phases':
    'Transfers, promotions and reads under load, with unequal latencies and no faults.',
  'degraded-leaders': 'A leader has a bad disk, and often bad links, for several timeouts.',
  'lagging-apply': 'A node applies entries late, one by one, or not at all for a while.',
  'unapplied-changes':
    'Nodes campaign, lead and restart before they apply a change of the members.',
  'partial-writes': 'A crash leaves a part of a write, as far as the implementation allows that.',
  'storage-errors': 'The next write or read of a node returns an error.',
  'unreachable-peers': 'A node is told that a peer is unreachable, which may be untrue.',
  'other-options': 'A node restarts with other options or settings.',
  'joint-stays': 'A cluster stays in a joint configuration, and later leaves it by order.',
  'bad-requests': 'Operators and clients ask for what a correct implementation must refuse.',
  'overtaken-writes': 'A write of entries or of a snapshot ends only after the term has changed.',
  'second-terms': 'A leader loses its office with requests open, and soon leads again.',
} as const;

/** A fault or an operation, by name. */
export type RandomFault = keyof typeof FAULT_HELP;

/** The names of all faults and operations. */
export const RANDOM_FAULTS = Object.keys(FAULT_HELP) as readonly RandomFault[];

/** What one `run random` line asks for. */
export interface RandomOrder {
  /** The seed that draws follow at this moment. */
  readonly seed: string;
  /** Random runs of this test before this one. */
  readonly ordinal: number;
  /** Tick in which it begins. */
  readonly from: number;
  /** Tick in which it ends; null when it ends as soon as everything is covered. */
  readonly until: number | null;
  /** Profiles and faults, in lower case, each known; empty for `everything`. */
  readonly words: readonly string[];
}

/** A stream of statements that depends on the order and on the world alone. */
export interface RandomStream {
  /** The next statement, in view of the world; null when the random run is over, `busy` if it needs another call. */
  next(world: World): Statement | null | 'busy';
  /** A stream that goes on the same way. */
  copy(): RandomStream;
}

/** A generator of random runs. */
export interface RandomPort {
  begin(order: RandomOrder, world: World): RandomStream;
}
