// A small Raft with timers and promises, which stands in for your library. It knows nothing of
// Whitewater. Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).

export interface LogEntry {
  index: number;
  term: number;
  /** Absent in a new leader's no-op. */
  command?: string;
}

/** `index` and `logTerm` are the end of a candidate's log, or the position before the `entries`. */
export type Request = { term: number; from: number; index: number; logTerm: number } & (
  { type: 'vote' } | { type: 'append'; entries: LogEntry[]; commit: number }
);

export interface Response {
  term: number;
  success: boolean;
  commit: number;
}

export interface Config {
  id: number;
  peers: number[];
  heartbeatMilliseconds: number;
  electionMilliseconds: [least: number, most: number];
  stored: { term: number; vote: number | undefined; log: LogEntry[] };
  saveState: (term: number, vote: number | undefined) => Promise<void>;
  /** The entries overwrite the log, starting at their first index. */
  saveEntries: (entries: LogEntry[]) => Promise<void>;
  /** Resolves to nothing if there is no response. */
  call: (to: number, request: Request) => Promise<Response | undefined>;
  apply: (entry: LogEntry) => void;
}

export class Raft {
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  term: number;
  vote: number | undefined;
  leader: number | undefined;
  commitIndex = 0;
  /** Entry 0 is a sentinel, so that every real entry has a predecessor. */
  private readonly log: LogEntry[];
  private progress = new Map<number, { next: number; match: number }>();
  private electionTimer: NodeJS.Timeout | undefined;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(readonly config: Config) {
    this.term = config.stored.term;
    this.vote = config.stored.vote;
    this.log = [{ index: 0, term: 0 }, ...config.stored.log];
    this.restartElectionTimer();
    setInterval(() => this.replicate(), config.heartbeatMilliseconds);
  }

  /** Resolves to whether this server is the leader, and has stored the command. */
  propose(command: string): Promise<boolean> {
    return this.exclusively(async () => {
      if (this.role !== 'leader') return false;
      await this.append({ command });
      return true;
    });
  }

  handle(request: Request): Promise<Response> {
    return this.exclusively(async () => {
      await this.see(request.term);
      const success =
        request.term === this.term &&
        (await (request.type === 'vote' ? this.grant(request) : this.follow(request)));
      return { term: this.term, success, commit: this.commitIndex };
    });
  }

  /** Updates are serialized, so that nothing builds on state that is not durable yet. */
  private exclusively<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.queue.then(change);
    this.queue = result;
    return result;
  }

  private saveState(): Promise<void> {
    return this.config.saveState(this.term, this.vote);
  }

  private saveEntries(entries: LogEntry[]): Promise<void> {
    this.log.splice(entries[0].index, Infinity, ...entries);
    return this.config.saveEntries(entries);
  }

  /** A server enters a newer term as a follower that has not voted (5.1). */
  private async see(term: number): Promise<void> {
    if (term <= this.term) return;
    if (this.role === 'leader') this.restartElectionTimer();
    [this.term, this.role, this.vote, this.leader] = [term, 'follower', undefined, undefined];
    await this.saveState();
  }

  /** Sends a request, and ignores the response if the term has changed. */
  private async ask(peer: number, request: Request, take: (response: Response) => unknown) {
    const response = await this.config.call(peer, request);
    if (response === undefined) return;
    await this.exclusively(async () => {
      await this.see(response.term);
      if (this.term === request.term) await take(response);
    });
  }

  // Elections (5.2)

  private restartElectionTimer(): void {
    const [least, most] = this.config.electionMilliseconds;
    clearTimeout(this.electionTimer);
    const timer = setTimeout(
      () => void this.exclusively(async () => timer === this.electionTimer && this.campaign()),
      least + Math.random() * (most - least),
    );
    this.electionTimer = timer;
  }

  private async campaign(): Promise<void> {
    if (this.role === 'leader') return;
    const { id, peers } = this.config;
    [this.term, this.role, this.vote, this.leader] = [this.term + 1, 'candidate', id, undefined];
    await this.saveState();
    this.restartElectionTimer();
    const { index, term: logTerm } = this.log[this.log.length - 1];
    let votes = 0;
    const count = async ({ success }: { success: boolean }): Promise<void> => {
      if (success) votes += 1;
      if (this.role !== 'candidate' || 2 * votes <= peers.length + 1) return;
      [this.role, this.leader] = ['leader', id];
      this.progress = new Map([id, ...peers].map((one) => [one, { next: index + 1, match: 0 }]));
      // The no-op commits entries of older terms without waiting for a client (8).
      await this.append({});
    };
    const request = { type: 'vote', term: this.term, from: id, index, logTerm } as const;
    for (const peer of peers) void this.ask(peer, request, count);
    await count({ success: true });
  }

  /** One vote per term, for a log that is at least as up to date (5.4.1). */
  private async grant({ from, index, logTerm }: Request): Promise<boolean> {
    const last = this.log[this.log.length - 1];
    const isBehind = logTerm < last.term || (logTerm === last.term && index < last.index);
    if (isBehind || (this.vote ?? from) !== from) return false;
    this.vote = from;
    await this.saveState();
    this.restartElectionTimer();
    return true;
  }

  // Replication (5.3)

  private async append(content: Pick<LogEntry, 'command'>): Promise<void> {
    const index = this.log.length;
    await this.saveEntries([{ index, term: this.term, ...content }]);
    this.matched(this.config.id, index);
    this.replicate();
  }

  private replicate(peers = this.config.peers): void {
    for (const peer of peers) {
      const progress = this.progress.get(peer);
      if (this.role !== 'leader' || progress === undefined) return;
      const { index, term: logTerm } = this.log[progress.next - 1];
      const entries = this.log.slice(progress.next, progress.next + 64);
      const header = { term: this.term, from: this.config.id, index, logTerm };
      const request = { type: 'append', ...header, entries, commit: this.commitIndex } as const;
      void this.ask(peer, request, ({ success, commit }) => {
        if (success) return this.matched(peer, index + entries.length);
        // What the follower has committed is in every leader's log.
        if (commit + 1 >= progress.next) return;
        progress.next = commit + 1;
        this.replicate([peer]);
      });
    }
  }

  /** Commits the highest index that a majority stores, if it has this term (5.4.2). */
  private matched(id: number, index: number): void {
    const progress = this.progress.get(id);
    if (progress === undefined) return;
    progress.match = Math.max(progress.match, index);
    progress.next = progress.match + 1;
    const stored = [...this.progress.values()].map(({ match }) => match).sort((a, b) => b - a);
    const entry = this.log[stored[Math.floor(stored.length / 2)]];
    if (entry.term === this.term) this.commit(entry.index);
  }

  private async follow(request: Request & { type: 'append' }): Promise<boolean> {
    const { from, index, logTerm, entries, commit } = request;
    [this.role, this.leader] = ['follower', from];
    const fits = this.log[index]?.term === logTerm;
    // Only a conflict removes entries, because the log may have grown since the request was sent.
    const news = entries.filter((entry) => this.log[entry.index]?.term !== entry.term);
    if (fits && news.length > 0) await this.saveEntries(news);
    if (fits) this.commit(Math.min(commit, index + entries.length));
    this.restartElectionTimer();
    return fits;
  }

  private commit(index: number): void {
    while (this.commitIndex < index) this.config.apply(this.log[(this.commitIndex += 1)]);
  }
}
