// The ledger of a run: every leader, vote and log entry, and what was
// committed and applied.

import {
  type Configuration,
  type ConfigurationAt,
  configurationOf,
  type LogIndex,
  NO_CONFIGURATION,
  NOBODY,
  type NodeId,
  type Term,
  type VoteRequest,
} from '../../../core/index.ts';
import { designOf } from '../../common/declared/design.ts';
import { positionName } from '../../common/endpoint.ts';
import { foldNumber } from '../../common/determinism/hash.ts';
import type { HostView } from '../../state/view.ts';
import { DelayedWorkTracker } from './replication/backlog.ts';
import { Causes } from './causes.ts';
import { StatusClaim } from './claim.ts';
import type { DeferredBreach } from './elections/hidden-terms.ts';
import type { EntriesKeptAfterSnapshot } from './replication/kept-entries.ts';
import { CampaignOrders } from './elections/orders.ts';
import { chainedHashAfter, SeenEntries } from './replication/seen-entries.ts';
import type { SentVote } from './elections/votes.ts';
import type { CheckedWorld } from '../checked-world.ts';

/** An entry that was committed. */
export interface Committed {
  readonly term: Term;
  /** The chained hash of the log up to this entry. */
  readonly chain: number;
  /** The leader that committed it first, the term of that leader, and the tick. */
  readonly by: NodeId;
  readonly inTerm: Term;
  readonly tick: number;
}

/**
 * A commit up to `index` that a status claimed, and that the ledger has not accepted. The node's log then
 * ended at `lastIndex`, and it may have used any configuration in `by`.
 */
interface UnacceptedCommitClaim {
  readonly index: LogIndex;
  readonly lastIndex: LogIndex;
  readonly by: readonly Configuration[];
}

/**
 * A term that a disk had before it stored a later one, with the end of its log then. `before` links to the
 * previous such term.
 */
interface PastTermOnDisk {
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly before: PastTermOnDisk | undefined;
}

/**
 * The committed entries by index; index 0 is a placeholder. The five arrays always have the same length. They
 * replace one object for each entry, which the garbage collector would have to visit again and again.
 */
class CommittedLog {
  term = [0];
  chain = [0];
  by = [NOBODY];
  inTerm = [0];
  tick = [0];

  get length(): number {
    return this.chain.length;
  }

  at(index: LogIndex): Committed | undefined {
    return index < this.length ? this.get(index) : undefined;
  }

  get(index: LogIndex): Committed {
    return {
      term: this.term[index],
      chain: this.chain[index],
      by: this.by[index],
      inTerm: this.inTerm[index],
      tick: this.tick[index],
    };
  }

  push({ term, chain, by, inTerm, tick }: Committed): void {
    this.term.push(term);
    this.chain.push(chain);
    this.by.push(by);
    this.inTerm.push(inTerm);
    this.tick.push(tick);
  }

  /** The first `length` entries. */
  slice(length = this.length): CommittedLog {
    return Object.assign(new CommittedLog(), {
      term: this.term.slice(0, length),
      chain: this.chain.slice(0, length),
      by: this.by.slice(0, length),
      inTerm: this.inTerm.slice(0, length),
      tick: this.tick.slice(0, length),
    });
  }
}

const NOT_CONFIGURED: ConfigurationAt = { index: 0, configuration: NO_CONFIGURATION };
export const NO_VOTE = { term: 0, votedFor: NOBODY };
export const NO_SENT_VOTE: SentVote = { term: 0, lastIndex: 0, lastTerm: 0, hasRestarted: false };

/**
 * The global history against which the safety rules compare each node: leaders, votes and committed entries.
 *
 * - The first observation wins. `leaders`, `votes`, `digests` and `effects` keep their first value for a key,
 *   so a node that later disagrees is the one reported.
 * - `committed` has no gaps, and only grows. A log agrees with it up to an index if their chained hashes are
 *   equal there.
 * - A crash erases none of this, because a node's votes and commits still bind it. Only `recovered` rewinds
 *   the history, and `forgetVotes` frees an id for a new member.
 * - `takeOver` must copy every field that changes. Copies share the arrays that are typed `readonly`, so
 *   those are replaced, never changed in place.
 */
export class Ledger {
  readonly world: CheckedWorld;
  /**
   * The last index of the bootstrap log that all initial members start with. It counts as committed without a
   * leader.
   */
  readonly givenIndex: LogIndex;
  /**
   * The generation of the cluster that is checked. Each `recover` begins a new one, and older nodes are then
   * ignored.
   */
  generation = 0;
  leaders = new Map<Term, NodeId>();
  /**
   * The last two nodes that were elected, in any generation, newest first.
   * @internal
   */
  lastElected: readonly NodeId[] = [];
  /** The second and later leaders of a term, in a run that has continued after that violation. */
  rivals: readonly { readonly id: NodeId; readonly term: Term }[] = [];
  /** @internal */
  readonly claim: StatusClaim;
  /**
   * By term: the first node that has acted as its leader.
   * @internal
   */
  firstToAct = new Map<Term, NodeId>();
  /**
   * By node: the term in which it last acted as a leader.
   * @internal
   */
  actedInTerm: Term[] = [];
  /**
   * By node: a term that its status claims to have won with its own vote. The vote binds the node once it
   * acts as leader.
   * @internal
   */
  unusedOwnVote: Term[] = [];
  /**
   * By node: its last commit that only its status shows, and that broke a rule.
   * @internal
   */
  doubtedCommit: (UnacceptedCommitClaim | undefined)[] = [];
  /** @internal */
  lastVote: SentVote[] = [];
  /**
   * By node of a library: the highest term of an AppendEntries or InstallSnapshot that has reached it.
   * @internal
   */
  newestLeaderTerm: Term[] = [];
  /** By term: the highest index that its leader has sent while one of its own writes was pending. */
  sentEarly = new Map<Term, LogIndex>();
  /** By candidate: its last RequestVote that advertised a shorter log than its reported writes show. */
  shortClaims = new Map<NodeId, VoteRequest>();
  /**
   * By node of a library, and by term: the highest index that reached the node during a write. Copies share
   * the maps.
   * @internal
   */
  gotWhileWriting: (ReadonlyMap<Term, LogIndex> | undefined)[] = [];
  /** @internal */
  backlog = new DelayedWorkTracker();
  /**
   * The violations that wait for the end of a node's writes, which may show that they are legal.
   * @internal
   */
  deferred: readonly DeferredBreach[] = [];
  /**
   * The conflicting entries that nodes have kept after installing a snapshot, and must still drop.
   * @internal
   */
  keptEntries: readonly EntriesKeptAfterSnapshot[] = [];
  /** @internal */
  orders = new CampaignOrders();
  /** @internal */
  causes = new Causes();
  /**
   * By node and term: the candidate to which the node sent its vote, or the node itself if it won with its
   * own vote.
   */
  votes: Map<Term, NodeId>[] = [];
  /** By node: the newest term and vote that its disk had. */
  durable: {
    readonly term: Term;
    readonly votedFor: NodeId;
    readonly left?: PastTermOnDisk | undefined;
    /** The opaque state that a library stored together with this term and vote. */
    readonly state?: string | undefined;
    /** The last term in which the disk had the node's vote for itself. */
    readonly ownVoteTerm?: Term | undefined;
  }[] = [];
  /** By node: the last term in which it has acknowledged entries, and up to where. */
  promisedTerm: Term[] = [];
  promisedIndex: LogIndex[] = [];
  /** The sets of voters that recent membership requests have asked for. */
  askedVoters: readonly (readonly NodeId[])[] = [];
  committed = new CommittedLog();
  /** The configurations that were committed, oldest first, from the start of the cluster. */
  configurations: ConfigurationAt[] = [];
  /** The configuration with which the last `recover` restarted the cluster; null if there was none. */
  survivor: ConfigurationAt | null = null;
  /** @internal By node: the end of the log on its disk, as of its last write or start. */
  storedIndex: (LogIndex | undefined)[] = [];
  seen = new SeenEntries();
  /** By index: the digest of the state machine that applied the entry first. */
  digests: (number | undefined)[] = [];
  /** By client and sequence number: the index at which a request took effect. */
  effects = new Map<number, (LogIndex | undefined)[]>();

  constructor(world: CheckedWorld) {
    this.world = world;
    this.claim = new StatusClaim(world);
    this.givenIndex = designOf(world.raft.about).firstEntry === 'none' ? 0 : 1;
    const configuration = world.nodes.at(0)?.identity.initialConfiguration;
    if (configuration !== undefined) this.configurations.push({ index: 0, configuration });
    for (const { id } of world.nodes) this.forgetVotes(id);
  }

  /** Clears the votes and acknowledgements of an id, because a new node takes it. */
  forgetVotes(id: NodeId): void {
    this.votes[id] = new Map();
    this.durable[id] = NO_VOTE;
    this.lastVote[id] = NO_SENT_VOTE;
    this.promisedTerm[id] = this.promisedIndex[id] = this.newestLeaderTerm[id] = 0;
    this.actedInTerm[id] = this.unusedOwnVote[id] = -1;
  }

  /** How many terms had a leader. */
  get elections(): number {
    return this.leaders.size;
  }

  wasElected(id: NodeId, term: Term): boolean {
    return (
      this.leaders.get(term) === id ||
      this.rivals.some((rival) => rival.id === id && rival.term === term)
    );
  }

  /** Whether a node was elected in a term in (after, upTo]. */
  hasLed(id: NodeId, after: Term, upTo: Term): boolean {
    return this.leaders
      .keys()
      .some((term) => term > after && term <= upTo && this.wasElected(id, term));
  }

  /** The highest index that any leader committed. */
  get committedIndex(): LogIndex {
    return this.committed.length - 1;
  }

  /** The entry that was committed at `index`, and when; undefined when none was. */
  commitOf(index: LogIndex): Committed | undefined {
    return index < 1 ? undefined : this.committed.at(index);
  }

  /** The committed entry at an index, for reports: `3@2`, or `at index 3` if nothing is committed there. */
  committedText(index: LogIndex): string {
    const known = this.committed.at(index);
    return known === undefined ? `at index ${index}` : positionName(index, known.term);
  }

  /** @internal */
  noteLastElected(id: NodeId): void {
    if (this.lastElected[0] !== id) this.lastElected = [id, ...this.lastElected.slice(0, 1)];
  }

  /** The chained hashes of the committed log up to `index`. */
  chainsUpTo(index: LogIndex): number[] {
    return this.committed.chain.slice(0, index + 1);
  }

  /** The newest committed configuration at or before `index`. */
  configurationAt(index: LogIndex): ConfigurationAt | undefined {
    return this.configurations.findLast((known) => known.index <= index);
  }

  /** The newest configuration that any leader committed. */
  get committedConfiguration(): ConfigurationAt {
    const newest = this.configurationAt(this.committedIndex) ?? NOT_CONFIGURED;
    const { survivor } = this;
    return survivor !== null && newest.index < survivor.index ? survivor : newest;
  }

  /**
   * The last index up to which a node's disk holds the committed log. Undefined when that is
   * unknown, because the start of its log was compacted and its older generation was not checked.
   */
  heldBy({ disk, identity }: HostView): LogIndex | undefined {
    if (disk.base.index > 0 && identity.generation !== this.generation) return undefined;
    let { index } = disk.base;
    let chain = this.committed.chain.at(index) ?? 0;
    for (; index < this.committedIndex; index++) {
      const entry = disk.entryAt(index + 1);
      if (entry === undefined) break;
      chain = chainedHashAfter(chain, entry);
      if (chain !== this.committed.chain[index + 1]) break;
    }
    return index;
  }

  /**
   * Rewinds the ledger after `recover`: only the committed entries on the surviving disk still count as
   * committed.
   */
  recovered(host: HostView, voters: readonly NodeId[]): void {
    const { id, disk } = host;
    const { base, snapshot, term: inTerm } = disk;
    const held = this.heldBy(host);
    const last = held ?? 0;
    const commit = (chain: number, term: Term): void => {
      this.committed.push({ term, chain, by: id, inTerm, tick: this.world.now });
    };
    this.committed = this.committed.slice(last + 1);
    this.configurations = this.configurations.filter(({ index }) => index <= last);
    this.digests = this.digests.slice(0, last + 1);
    for (const [client, places] of this.effects) {
      const kept = places.map((index = 0) => (index > last ? undefined : index));
      this.effects.set(client, kept);
    }
    if (held === undefined) {
      this.configurations = [];
      // Of the compacted entries only the end is known, so their hashes are made up.
      for (let index = 1; index <= base.index; index++) {
        commit(foldNumber(base.checksum, index), base.term);
      }
    }
    // A snapshot covers only committed entries, although no check may have seen their commit.
    for (let index = this.committed.length; index <= (snapshot?.index ?? 0); index++) {
      const entry = disk.entryAt(index);
      if (entry === undefined) break;
      commit(chainedHashAfter(this.committed.chain[index - 1], entry), entry.term);
    }
    const newest = this.configurations.at(-1)?.index ?? -1;
    if (snapshot !== null && snapshot.configurationIndex > newest) {
      const { configuration, configurationIndex: index } = snapshot;
      this.configurations.push({ index, configuration });
    }
    // Each voter's log ends in the new configuration, and the logs may differ.
    const ends = voters.map((voter) => this.world.nodes[voter].disk.lastIndex);
    const index = Math.min(disk.lastIndex, ...ends.filter((end) => end > last));
    this.survivor = { index, configuration: configurationOf(voters) };
    this.generation = this.world.generation;
    this.leaders = new Map();
    this.rivals = [];
    this.firstToAct = new Map();
    this.doubtedCommit = [];
    this.sentEarly = new Map();
    this.seen = new SeenEntries();
    for (const node of this.world.nodes) this.forgetVotes(node.id);
  }

  /** Copies the state of another ledger into this one. */
  takeOver(other: Ledger): void {
    this.generation = other.generation;
    this.leaders = new Map(other.leaders);
    this.lastElected = other.lastElected;
    this.rivals = other.rivals;
    this.firstToAct = new Map(other.firstToAct);
    this.actedInTerm = other.actedInTerm.slice();
    this.unusedOwnVote = other.unusedOwnVote.slice();
    this.doubtedCommit = other.doubtedCommit.slice();
    this.lastVote = other.lastVote.slice();
    this.newestLeaderTerm = other.newestLeaderTerm.slice();
    this.sentEarly = new Map(other.sentEarly);
    this.shortClaims = new Map(other.shortClaims);
    this.gotWhileWriting = other.gotWhileWriting.slice();
    this.backlog = other.backlog.copy();
    this.deferred = other.deferred;
    this.keptEntries = other.keptEntries;
    this.orders = other.orders.copy();
    this.causes = other.causes.copy();
    this.votes = other.votes.map((votes) => new Map(votes));
    this.durable = other.durable.slice();
    this.promisedTerm = other.promisedTerm.slice();
    this.promisedIndex = other.promisedIndex.slice();
    this.askedVoters = other.askedVoters;
    this.committed = other.committed.slice();
    this.configurations = other.configurations.slice();
    this.survivor = other.survivor;
    this.storedIndex = other.storedIndex.slice();
    this.seen = other.seen.copy();
    this.digests = other.digests.slice();
    this.effects = new Map([...other.effects].map(([client, places]) => [client, places.slice()]));
  }
}
