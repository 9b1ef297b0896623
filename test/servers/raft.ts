// A key-value server in several designs, with switches for bugs. kit.ts connects it without a process.

import type { WholeServer } from '../../sim/index.ts';

export interface Design {
  readonly reads?: WholeServer['reads'];
  readonly sessions?: true;
  /** With sessions, a leader confirms a number that is not above the client's highest, without an entry. */
  readonly confirmsRepeatsAtOnce?: true;
  /** It rejects a read that has waited for this many ticks. */
  readonly readTimeout?: number;
  readonly inMemory?: true;
  /** It saves a higher term before it changes its role and its vote. */
  readonly savesMidUpdate?: true;
  /** A reply has the term from before the request. */
  readonly repliesWithOldTerm?: true;
  /** Voters ignore leases, and the winner of an election serves nothing until its predecessor's lease is over. */
  readonly waitsOutLease?: true;
  /** Each heartbeat appends a no-op. */
  readonly logsHeartbeats?: true;
  /** A rejection of a vote leaves before the term that it has adopted is saved. */
  readonly rejectsBeforeSave?: true;
  readonly neverCompacts?: true;
  /** It appends one waiting write in five ticks. While one has waited for 30 ticks, it sends nothing. */
  readonly queuesWrites?: true;
  /** A snapshot travels with the leader's newest voters, which the follower's view then shows. */
  readonly sendsNewestVoters?: true;
  /** A leader steps down after one and a half election timeouts without the replies of a quorum. */
  readonly checksQuorum?: true;
  /** A follower that needs a snapshot also gets empty requests after index 0. */
  readonly sendsHeartbeatsPastSnapshots?: true;
  /** It drops a request that is longer than this, as web frameworks do. */
  readonly requestBytesMax?: number;
  /** Its handlers sleep for so many ticks before they look whether a write is applied. */
  readonly answersAfter?: number;
  /** Its handlers give up on a write after so many ticks. */
  readonly givesUpAfter?: number;
  /** It rejects a value that is longer than this. */
  readonly valueLengthMax?: number;
  readonly bug?: Bug;
}

export type Bug =
  | 'vote not saved'
  | 'ignores write errors'
  | 'unlimited batches'
  | 'cuts values at a space'
  | 'leaves clients waiting'
  | 'grants before the save'
  | 'vote erased'
  | 'stores another term'
  | 'votes twice'
  | 'keeps leading'
  | 'obeys old leaders'
  | 'waits for all'
  | 'needs replies from all'
  | 'heeds removed nodes'
  | 'no no-op'
  | 'late snapshot response counts'
  | 'overwrites in place'
  | 'snapshot saved before the log'
  | 'snapshot with the current term'
  | 'snapshot not loaded'
  | 'old snapshot loaded'
  | 'no InstallSnapshot'
  | 'stores garbage'
  | 'stops at a missing key'
  | 'applies repeats'
  | 'confirms at once'
  | 'misses its first write'
  | 'rejects its first delete'
  | 'read waits for a write'
  | 'rests when idle'
  | 'no read without a log'
  | 'reads at once'
  | 'reads another key';

export interface Entry {
  term: number;
  key?: string;
  value?: string;
  client?: number;
  sequence?: number;
  voters?: number[];
}

interface Machine {
  values: Record<string, string>;
  sequences: Record<number, number>;
}

type Snapshot = Machine & { index: number; term: number; voters: number[] };

export interface Rpc {
  term: number;
  from: number;
  index: number;
  logTerm: number;
  commit?: number;
  entries?: Entry[];
  snapshot?: Snapshot;
  /** With a snapshot: the newest voters in the leader's log. */
  voters?: number[];
  ok?: boolean;
}

export interface Surroundings {
  write(files: string): void;
  call(to: number, name: string, request: Rpc, take: (reply: Rpc) => void): void;
  timeout(): number;
}

type Done = (error?: string) => void;
const THRESHOLD = 6;
const BATCH_ENTRIES = 64;
const LEASE_TICKS = 9;

export class Raft {
  role = 'follower';
  term = 0;
  vote: number | null = null;
  log: Entry[] = [];
  snapshot: Snapshot;
  machine: Machine;
  commit: number;
  /** The voters that came with the last snapshot. */
  sentVoters: number[] | undefined;
  private now = 0;
  private deadline: number;
  private transferEnd = 0;
  private heardAt = 0;
  private electedAt = 0;
  private servesFrom = 0;
  private isUnsaved = false;
  private isStuck = false;
  private hasSlipped = false;
  private wroteAt = 0;
  private peers: Record<number, { next: number; match: number; round: number; sentAt: number }> =
    {};
  private backlog: { since: number; append: () => void }[] = [];
  private round = 0;
  private waiting: { isDue: () => boolean; done: Done }[] = [];
  private readonly id: number;
  private readonly design: Design;
  private readonly io: Surroundings;

  constructor(
    id: number,
    voters: number[],
    files: string | undefined,
    design: Design,
    io: Surroundings,
  ) {
    [this.id, this.design, this.io] = [id, design, io];
    this.snapshot = { index: 0, term: 0, voters, values: {}, sequences: {} };
    if (files !== undefined) Object.assign(this, JSON.parse(files));
    this.machine = structuredClone(this.snapshot);
    this.commit = this.snapshot.index;
    this.deadline = io.timeout();
  }

  save(entries = this.log): void {
    const log = this.has('stores another term')
      ? entries.map((entry) => ({ ...entry, term: entry.term + 1 }))
      : entries;
    const { term, vote, snapshot } = this;
    if (this.design.inMemory) return;
    if (this.has('overwrites in place')) this.io.write('');
    this.isUnsaved = false;
    try {
      this.io.write(
        JSON.stringify({ term, vote: this.has('vote not saved') ? null : vote, snapshot, log }),
      );
    } catch (error) {
      if (!this.has('ignores write errors')) throw error;
    }
  }

  tick(): void {
    this.now += 1;
    if (this.isUnsaved) this.save();
    if (this.now % 5 === 0) this.backlog.shift()?.append();
    if (this.role === 'leader') {
      if (this.design.checksQuorum && !this.hearsQuorum()) return this.stepDown();
      if (this.now % 3 !== 0) return;
      if (this.has('rests when idle') && this.now > this.wroteAt + 60) return;
      if (this.design.logsHeartbeats) this.write({}, () => undefined);
      else this.broadcast();
    } else if (this.now >= this.deadline) this.campaign();
  }

  handle(name: string, request: Rpc): Rpc {
    const before = this.term;
    const hasLease = this.design.reads === 'lease' && this.now < this.heardAt + 10 && this.term > 0;
    const isIgnored =
      name === 'vote' && ((hasLease && !this.design.waitsOutLease) || this.isDisruptive(request));
    if (!isIgnored) this.see(request.term, name === 'vote' && this.design.rejectsBeforeSave);
    if (name !== 'vote' && this.isUnsaved) this.save();
    const isObeyed = name === 'append' && this.has('obeys old leaders');
    let ok = (request.term === this.term || isObeyed) && !isIgnored;
    if (ok && name === 'timeoutNow') this.campaign();
    else if (ok) ok = name === 'vote' ? this.grant(request) : this.follow(request);
    const term = this.design.repliesWithOldTerm ? before : this.term;
    return { term, from: this.id, index: this.commit, logTerm: 0, ok };
  }

  write(command: Omit<Entry, 'term'>, done: Done): void {
    if (!this.design.queuesWrites || command.key === undefined) return this.append(command, done);
    this.backlog.push({ since: this.now, append: () => this.append(command, done) });
  }

  private append(command: Omit<Entry, 'term'>, done: Done): void {
    if (this.role !== 'leader') return done('not the leader');
    if (this.now < this.transferEnd) return done('a transfer is under way');
    const { answersAfter = 0, givesUpAfter = Infinity, valueLengthMax = Infinity } = this.design;
    const { key, value } = command;
    if ((value?.length ?? 0) > valueLengthMax) return done('too long');
    if (key !== undefined && value === undefined && this.slips('rejects its first delete'))
      return done('busy');
    const { client = 0, sequence = 0 } = command;
    const isRepeat = sequence > 0 && sequence <= this.machine.sequences[client];
    if (isRepeat && this.design.confirmsRepeatsAtOnce) return done();
    const index = this.snapshot.index + this.log.push({ ...command, term: this.term });
    this.save();
    const since = (this.wroteAt = this.now);
    const isMissed = value !== undefined && this.slips('misses its first write');
    const isDone = () =>
      this.has('confirms at once') ||
      (!isMissed && this.commit >= index && this.now >= since + answersAfter);
    this.waiting.push({
      isDue: () => isDone() || this.now >= since + givesUpAfter,
      done: (error) => done(error ?? (isDone() ? undefined : 'timeout')),
    });
    this.broadcast();
  }

  read(done: Done): void {
    const { reads = 'quorum' } = this.design;
    if (reads === 'local') return done();
    if (this.role !== 'leader') return done('not the leader');
    if (this.has('no read without a log') && this.log.length === 0)
      return done('no commit in this term');
    if (this.has('reads at once')) return done();
    if (reads === 'log') return this.write({}, done);
    const round = (this.round += 1);
    const confirms = (peer: number) =>
      this.peer(peer).round >= round ||
      (reads === 'lease' && this.peer(peer).sentAt + this.leaseTicks > this.now);
    const isApplied = () =>
      !this.has('read waits for a write') || this.at(this.commit)?.key !== undefined;
    const { readTimeout } = this.design;
    // With a timeout, a read keeps the quorum that it began with.
    const voters = readTimeout === undefined ? undefined : this.votersAt(this.last);
    const end = this.now + (readTimeout ?? Infinity);
    this.waiting.push({
      isDue: () =>
        this.now >= end ||
        (this.at(this.commit)?.term === this.term &&
          this.hasQuorum(confirms, voters) &&
          isApplied()),
      done: (error) => done(this.now >= end ? 'timed out' : error),
    });
    this.broadcast();
  }

  change(voters: number[], done: Done): void {
    const isBusy =
      this.votersAt(this.commit) !== this.votersAt(this.last) ||
      this.at(this.commit)?.term !== this.term;
    if (isBusy || voters.length === 0) done('not now');
    else this.write({ voters }, done);
  }

  transfer(to: number, done: Done): void {
    if (this.role !== 'leader' || to === this.id || !this.votersAt(this.last).includes(to))
      return done('impossible');
    const end = (this.transferEnd = this.now + 10);
    const order = () =>
      this.now < Math.min(end, this.transferEnd) && this.ask(to, 'timeoutNow', {}, () => undefined);
    this.waiting.push({ isDue: () => this.peer(to).match === this.last, done: order });
    this.broadcast();
    done();
  }

  takeSnapshot(): void {
    const { commit: index, machine } = this;
    const term = this.has('snapshot with the current term') ? this.term : this.at(index)!.term;
    this.keep({ ...structuredClone(machine), index, term, voters: this.votersAt(index) }, true);
  }

  private has(bug: Bug): boolean {
    return this.design.bug === bug;
  }

  /** Whether a bug that strikes only once does so now. */
  private slips(bug: Bug): boolean {
    if (!this.has(bug) || this.hasSlipped) return false;
    return (this.hasSlipped = true);
  }

  /** A lease that the next leader waits out may be longer than an election timeout. */
  private get leaseTicks(): number {
    return this.design.waitsOutLease ? 2 * LEASE_TICKS : LEASE_TICKS;
  }

  private get last(): number {
    return this.snapshot.index + this.log.length;
  }

  private at(index: number): Entry | undefined {
    return index === this.snapshot.index
      ? this.snapshot
      : this.log[index - this.snapshot.index - 1];
  }

  votersAt(index: number): number[] {
    const entries = this.log.slice(0, index - this.snapshot.index);
    return entries.findLast(({ voters }) => voters)?.voters ?? this.snapshot.voters;
  }

  private isOnAll(index: number): boolean {
    return this.votersAt(this.last).every((id) => id === this.id || this.peer(id).match >= index);
  }

  private hasQuorum(agrees: (peer: number) => boolean, voters = this.votersAt(this.last)): boolean {
    return 2 * voters.filter((peer) => peer === this.id || agrees(peer)).length > voters.length;
  }

  private hearsQuorum(): boolean {
    const isHeard = (id: number) =>
      id === this.id || this.now < Math.max(this.peer(id).sentAt, this.electedAt) + 15;
    return this.has('needs replies from all')
      ? this.votersAt(this.last).every(isHeard)
      : this.hasQuorum(isHeard);
  }

  /** A vote request of a non-member, while a leader is alive that the sender's log cannot have outlived. */
  private isDisruptive({ from, logTerm }: Rpc): boolean {
    const hasLeader = this.role === 'leader' || this.now < this.heardAt + 10;
    const isOutsider = !this.votersAt(this.last).includes(from) && logTerm <= this.term;
    return hasLeader && isOutsider && !this.has('heeds removed nodes');
  }

  private peer(id: number) {
    return (this.peers[id] ??= { next: this.last, match: 0, round: 0, sentAt: -Infinity });
  }

  private see(term: number, savesLater = false): void {
    if (term <= this.term) return;
    this.term = term;
    if (this.design.savesMidUpdate) this.save();
    this.vote = null;
    if (this.role !== 'leader' || !this.has('keeps leading')) this.stepDown();
    if (savesLater) this.isUnsaved = true;
    else this.save();
  }

  private stepDown(): void {
    if (this.role === 'leader') this.deadline = this.now + this.io.timeout();
    [this.role, this.transferEnd] = ['follower', 0];
    for (const { done } of this.waiting.splice(0))
      if (!this.has('leaves clients waiting')) done('deposed');
  }

  private ask(to: number, name: string, fields: Partial<Rpc>, take: (reply: Rpc) => void): void {
    const { term, role } = this;
    this.io.call(to, name, { term, from: this.id, index: 0, logTerm: 0, ...fields }, (reply) => {
      this.see(reply.term);
      if (this.term === term && this.role === role) take(reply);
      else if (fields.snapshot && this.has('late snapshot response counts'))
        Object.assign(this.peer(to), { match: fields.index, next: fields.snapshot.index + 1 });
    });
  }

  private campaign(): void {
    this.deadline = this.now + this.io.timeout();
    if (![...this.votersAt(this.last), ...this.votersAt(this.commit)].includes(this.id)) return;
    [this.term, this.role, this.vote] = [this.term + 1, 'candidate', this.id];
    this.save();
    const votes: number[] = [];
    const count = ({ ok, from }: Pick<Rpc, 'ok' | 'from'>) => {
      if (ok) votes.push(from);
      if (!this.hasQuorum((peer) => votes.includes(peer))) return;
      [this.role, this.peers, this.electedAt] = ['leader', {}, this.now];
      if (this.design.waitsOutLease && this.term > 1)
        this.servesFrom = this.now + this.leaseTicks + 1;
      if (this.has('no no-op')) this.broadcast();
      else this.write({}, () => undefined);
    };
    for (const peer of this.votersAt(this.last))
      if (peer !== this.id)
        this.ask(peer, 'vote', { index: this.last, logTerm: this.at(this.last)!.term }, count);
    count({ from: this.id });
  }

  private grant({ from, index, logTerm }: Rpc): boolean {
    if ((logTerm - this.at(this.last)!.term || index - this.last) < 0) return false;
    if ((this.vote ?? from) !== from && !this.has('votes twice')) return false;
    this.vote = from;
    if (!this.has('grants before the save')) this.save();
    this.deadline = this.now + this.io.timeout();
    return true;
  }

  private broadcast(): void {
    if (this.backlog.some(({ since }) => this.now > since + 30)) return;
    for (const peer of this.votersAt(this.last)) if (peer !== this.id) this.replicate(peer);
    this.advance();
  }

  private replicate(to: number): void {
    const { snapshot, round, now } = this;
    const peer = this.peer(to);
    const isCompacted = peer.next <= snapshot.index && !this.has('no InstallSnapshot');
    if (isCompacted && this.design.sendsHeartbeatsPastSnapshots)
      this.ask(to, 'append', { entries: [], commit: 0 }, () => undefined);
    const index = Math.max(peer.next - 1, snapshot.index);
    const batch = this.has('unlimited batches') ? Infinity : BATCH_ENTRIES;
    const entries = isCompacted ? [] : this.log.slice(index - snapshot.index).slice(0, batch);
    const request = {
      index,
      logTerm: this.at(index)!.term,
      entries,
      commit: this.commit,
      ...(isCompacted && { snapshot }),
      ...(isCompacted && this.design.sendsNewestVoters && { voters: this.votersAt(this.last) }),
    };
    this.ask(to, isCompacted ? 'snapshot' : 'append', request, (reply) => {
      [peer.round, peer.sentAt] = [Math.max(peer.round, round), Math.max(peer.sentAt, now)];
      if (reply.ok) peer.match = Math.max(peer.match, index + entries.length);
      const earlier = peer.next;
      peer.next = Math.min(this.last, reply.ok ? peer.match : reply.index) + 1;
      if (this.has('late snapshot response counts'))
        peer.next = Math.max(peer.next, peer.match + 1);
      if (!reply.ok && peer.next < earlier) this.replicate(to);
      this.advance();
    });
  }

  private advance(): void {
    if (this.now < this.servesFrom) return;
    for (let index = this.last; index > this.commit && this.at(index)!.term === this.term; index--)
      if (
        this.has('waits for all')
          ? this.isOnAll(index)
          : this.hasQuorum((peer) => this.peer(peer).match >= index)
      )
        this.apply(index);
    for (const one of this.waiting.filter(({ isDue }) => isDue())) {
      this.waiting = this.waiting.filter((other) => other !== one);
      one.done();
    }
    if (![...this.votersAt(this.commit), ...this.votersAt(this.last)].includes(this.id))
      this.stepDown();
  }

  private follow({ index, logTerm, entries = [], commit = 0, snapshot, voters }: Rpc): boolean {
    if (this.role === 'candidate') this.role = 'follower';
    if (this.has('vote erased')) this.vote = null;
    [this.heardAt, this.deadline] = [this.now, this.now + this.io.timeout()];
    const holds = (at: number, term: number) =>
      at < this.snapshot.index || this.at(at)?.term === term;
    if (snapshot && this.has('old snapshot loaded')) this.machine = structuredClone(snapshot);
    if (snapshot !== undefined && index > this.commit) {
      if (!this.has('snapshot not loaded')) this.machine = structuredClone(snapshot);
      this.commit = index;
      this.sentVoters = voters;
      this.keep(snapshot, holds(index, logTerm));
    }
    if (!holds(index, logTerm)) return false;
    const offset = entries.findIndex(({ term }, at) => !holds(index + 1 + at, term));
    if (offset >= 0) {
      this.log = [
        ...this.log.slice(0, index + offset - this.snapshot.index),
        ...entries.slice(offset),
      ];
      this.save();
    }
    this.apply(Math.min(commit, index + entries.length));
    return true;
  }

  private apply(index: number): void {
    const { values, sequences } = this.machine;
    while (this.commit < index) {
      const { key, value, client = 0, sequence = 0 } = this.at((this.commit += 1))!;
      if (key === undefined || this.isStuck) continue;
      if (this.design.sessions && !this.has('applies repeats') && sequence > 0) {
        if (sequence <= sequences[client]) continue;
        sequences[client] = sequence;
      }
      this.isStuck = this.has('stops at a missing key') && value === undefined && !(key in values);
      if (value === undefined) Reflect.deleteProperty(values, key);
      else if (this.has('cuts values at a space')) values[key] = value.split(' ')[0];
      else values[key] = this.has('stores garbage') ? 'garbage' : value;
    }
    if (this.commit - this.snapshot.index >= THRESHOLD && !this.design.neverCompacts)
      this.takeSnapshot();
  }

  /** It saves between the two steps, so its view then has the old log after the new snapshot. */
  private keep(snapshot: Snapshot, keepsLog: boolean): void {
    const log = keepsLog ? this.log.slice(snapshot.index - this.snapshot.index) : [];
    this.snapshot = snapshot;
    if (this.has('snapshot saved before the log')) this.save();
    if (!this.design.savesMidUpdate) this.log = log;
    this.save(log);
    this.log = log;
  }
}
