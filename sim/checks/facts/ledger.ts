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
import type { Edition } from '../../common/edition.ts';
import { positionName } from '../../common/endpoint.ts';
import { foldNumber } from '../../common/determinism/hash.ts';
import type { Evidence } from './evidence.ts';
import type { WorldView } from '../../listener.ts';
import type { Server } from '../../server/server.ts';
import type { EvidenceKind } from '../../common/findings/strictness.ts';
import { Backlog } from './replication/backlog.ts';
import { Causes } from './causes.ts';
import { Claim } from './claim.ts';
import type { DeferredBreach } from './elections/hidden-terms.ts';
import type { KeptEntries } from './replication/kept-entries.ts';
import { Orders } from './elections/orders.ts';
import { chainAfter, SeenEntries } from './replication/seen-entries.ts';
import type { SentVote } from './elections/votes.ts';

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

/** A commit up to `index`, by one of these configurations, in a log that ended at `lastIndex`. */
interface DoubtedCommit {
  readonly index: LogIndex;
  readonly lastIndex: LogIndex;
  readonly by: readonly Configuration[];
}

/** A term that a disk has left, with the end of its log then, and the term that it left before. */
interface LeftTerm {
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly before: LeftTerm | undefined;
}

/**
 * The committed entries by index, from 0, where nothing is. They are columns of numbers, because the
 * garbage collector would have to visit an object for each entry again and again.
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

/** What the rules read of a world. One that a program has made itself may keep no evidence. */
export type CheckedWorld = WorldView & {
  readonly edition?: Edition;
  readonly evidence?: Evidence;
  readonly failOn?: EvidenceKind;
};

/** The facts that the safety rules share. Plain data; copied with the world. */
export class Ledger {
  readonly world: CheckedWorld;
  /** The end of the log that all first members begin with. It needs no leader to be committed. */
  readonly givenIndex: LogIndex;
  /** Only nodes of this generation are checked, because a recovery leaves out the others. */
  generation = 0;
  leaders = new Map<Term, NodeId>();
  /** @internal The last two nodes that were elected, in any generation, newest first. Replaced, never changed. */
  lastElected: readonly NodeId[] = [];
  /** Further leaders of a term, in a run that has gone on after that. Replaced, never changed. */
  rivals: readonly { readonly id: NodeId; readonly term: Term }[] = [];
  /** @internal */
  readonly claim: Claim;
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
   * By node: a term that it has won with its own vote, which binds it once it acts.
   * @internal
   */
  unusedOwnVote: Term[] = [];
  /**
   * By node: its last commit that only its status shows, and that broke a rule.
   * @internal
   */
  doubtedCommit: (DoubtedCommit | undefined)[] = [];
  /** @internal */
  lastVote: SentVote[] = [];
  /**
   * By node of a library: the highest term of an AppendEntries or InstallSnapshot that has reached it.
   * @internal
   */
  newestLeaderTerm: Term[] = [];
  /** By term: the last entry that its leader has sent while it was writing. */
  sentEarly = new Map<Term, LogIndex>();
  /** By candidate: its last request that named a shorter log than its writes show. */
  shortClaims = new Map<NodeId, VoteRequest>();
  /**
   * By node and term: the last entry that reached its library during a write. Its maps are never changed.
   * @internal
   */
  gotWhileWriting: (ReadonlyMap<Term, LogIndex> | undefined)[] = [];
  /** @internal */
  backlog = new Backlog();
  /**
   * Replaced, never changed.
   * @internal
   */
  deferred: readonly DeferredBreach[] = [];
  /**
   * Replaced, never changed.
   * @internal
   */
  keptEntries: readonly KeptEntries[] = [];
  /** @internal */
  orders = new Orders();
  /** @internal */
  causes = new Causes();
  /** By node and term: the candidate that it sent its vote, or itself if that vote has counted. */
  votes: Map<Term, NodeId>[] = [];
  /** By node: the newest term and vote that its disk had. */
  durable: {
    readonly term: Term;
    readonly votedFor: NodeId;
    readonly left?: LeftTerm | undefined;
    /** What a library stored with them. */
    readonly state?: string | undefined;
    /** The last term in which it had the node's own vote. */
    readonly ownVoteTerm?: Term | undefined;
  }[] = [];
  /** By node: the last term in which it has acknowledged entries, and up to where. */
  promisedTerm: Term[] = [];
  promisedIndex: LogIndex[] = [];
  /** The voters that the last requests for a change have asked for. Replaced, never changed. */
  askedVoters: readonly (readonly NodeId[])[] = [];
  /** By index. */
  committed = new CommittedLog();
  /** The configurations that were committed, oldest first, from the start of the cluster. */
  configurations: ConfigurationAt[] = [];
  /** The configuration that the last recovery began with; null before. */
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
    this.claim = new Claim(world);
    this.givenIndex = designOf(world.raft.about).firstEntry === 'none' ? 0 : 1;
    const configuration = world.nodes.at(0)?.initialConfiguration;
    if (configuration !== undefined) this.configurations.push({ index: 0, configuration });
    for (const { id } of world.nodes) this.forgetVotes(id);
  }

  /** Votes of an earlier node with this id no longer count. */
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
    return [...this.leaders.keys()].some(
      (term) => term > after && term <= upTo && this.wasElected(id, term),
    );
  }

  /** The highest index that any leader committed. */
  get committedIndex(): LogIndex {
    return this.committed.length - 1;
  }

  /** The entry that was committed at `index`, and when; undefined when none was. */
  commitOf(index: LogIndex): Committed | undefined {
    return index < 1 ? undefined : this.committed.at(index);
  }

  /** `3@2`, or `at index 3` when nothing is committed there. */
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
  heldBy({ disk, generation }: Server): LogIndex | undefined {
    if (disk.base.index > 0 && generation !== this.generation) return undefined;
    let { index } = disk.base;
    let chain = this.committed.chain.at(index) ?? 0;
    for (; index < this.committedIndex; index++) {
      const entry = disk.entryAt(index + 1);
      if (entry === undefined) break;
      chain = chainAfter(chain, entry);
      if (chain !== this.committed.chain[index + 1]) break;
    }
    return index;
  }

  /** After a recovery, only the committed entries on the recovered disk count. */
  recovered(server: Server, voters: readonly NodeId[]): void {
    const { id, disk } = server;
    const { base, snapshot, term: inTerm } = disk;
    const held = this.heldBy(server);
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
      commit(chainAfter(this.committed.chain[index - 1], entry), entry.term);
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

  /** Takes over the state of another ledger. */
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
