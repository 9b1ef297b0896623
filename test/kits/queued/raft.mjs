// A Raft as many people write their first one: it changes its memory at once, never locks, and waits
// for its latest write before it answers. test/kits/storage.slow.test.ts plants bugs in it.

import { clearTimeout, setInterval, setTimeout } from 'node:timers';

export class Raft {
  role = 'follower';
  leader = -1;
  commit = 0;
  snapshot = { index: 0, term: 0 };
  /** The latest write. */
  flushed = Promise.resolve();

  /** `outside` has the storage, `call`, `apply`, and the times in milliseconds. */
  constructor(id, peers, { term, vote, entries, snapshot }, outside) {
    Object.assign(this, { id, peers, term, vote, log: entries, outside });
    if (snapshot !== undefined) [this.snapshot, this.commit] = [snapshot, snapshot.index];
    this.restartTimer();
    setInterval(() => this.replicate(), outside.heartbeat);
  }

  get lastIndex() {
    return this.snapshot.index + this.log.length;
  }

  after(index) {
    return this.log.slice(index - this.snapshot.index);
  }

  termAt(index) {
    const { snapshot, log } = this;
    return (index === snapshot.index ? snapshot : log[index - snapshot.index - 1])?.term;
  }

  saveState() {
    this.flushed = this.outside.saveState(this.term, this.vote);
  }

  see(term) {
    if (term <= this.term) return;
    if (this.role === 'leader') this.restartTimer();
    [this.term, this.role, this.vote, this.leader] = [term, 'follower', -1, -1];
    this.saveState();
  }

  async ask(peer, request, take) {
    const { term, id } = this;
    const response = await this.outside.call(peer, { ...request, term, from: id });
    this.see(response?.term ?? 0);
    if (response !== undefined && this.term === term) take(response);
  }

  async handle(request) {
    this.see(request.term);
    const { term } = this;
    const success = request.term === term && this[request.type](request);
    await this.flushed;
    return { term, success, commit: this.commit };
  }

  restartTimer() {
    const { shortest, longest } = this.outside;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.campaign(), shortest + Math.random() * (longest - shortest));
  }

  async campaign() {
    if (this.role === 'leader') return;
    const term = this.term + 1;
    [this.term, this.role, this.vote, this.leader] = [term, 'candidate', this.id, -1];
    this.saveState();
    clearTimeout(this.timer);
    await this.flushed;
    this.restartTimer();
    if (this.term !== term || this.role !== 'candidate') return;
    let votes = 0;
    const count = ({ success }) => {
      if (success) votes += 1;
      if (this.role === 'candidate' && 2 * votes > this.peers.length + 1) this.lead();
    };
    const request = { type: 'grant', index: this.lastIndex, logTerm: this.termAt(this.lastIndex) };
    for (const peer of this.peers) void this.ask(peer, request, count);
    count({ success: true });
  }

  grant({ from, index, logTerm }) {
    const lastTerm = this.termAt(this.lastIndex);
    const isBehind = logTerm < lastTerm || (logTerm === lastTerm && index < this.lastIndex);
    if (isBehind || ![-1, from].includes(this.vote)) return false;
    this.vote = from;
    this.saveState(); // the vote
    this.restartTimer();
    return true;
  }

  lead() {
    [this.role, this.leader] = ['leader', this.id];
    const next = this.lastIndex + 1;
    this.progress = new Map([this.id, ...this.peers].map((id) => [id, { next, match: 0 }]));
    void this.append({ kind: 'no-op' });
  }

  async append(content) {
    const entry = { index: this.lastIndex + 1, term: this.term, ...content };
    this.log.push(entry);
    this.replicate();
    await (this.flushed = this.outside.append([entry]));
    if (this.term === entry.term) this.matched(this.id, entry.index);
  }

  replicate(peers = this.peers) {
    for (const peer of this.role === 'leader' ? peers : []) {
      const { snapshot, commit } = this;
      const progress = this.progress.get(peer);
      const index = Math.max(progress.next - 1, snapshot.index);
      const position = { index, logTerm: this.termAt(index) };
      const isBehind = progress.next <= snapshot.index;
      const entries = isBehind ? [] : this.after(index).slice(0, 64);
      const content = isBehind ? { type: 'install', snapshot } : { type: 'follow', commit };
      void this.ask(peer, { ...position, entries, ...content }, (response) => {
        if (response.success) return this.matched(peer, index + entries.length);
        if (response.commit + 1 >= progress.next) return;
        progress.next = response.commit + 1;
        this.replicate([peer]);
      });
    }
  }

  matched(id, index) {
    const progress = this.progress.get(id);
    progress.match = Math.max(progress.match, index);
    progress.next = progress.match + 1;
    const stored = [...this.progress.values()].map(({ match }) => match).sort((a, b) => b - a);
    const majority = stored[Math.floor(stored.length / 2)];
    if (this.termAt(majority) === this.term) this.commitTo(majority);
  }

  hear(from) {
    [this.role, this.leader] = ['follower', from];
    this.restartTimer();
  }

  follow({ from, index, logTerm, entries, commit }) {
    this.hear(from);
    if (index >= this.snapshot.index && this.termAt(index) !== logTerm) return false;
    const news = entries.filter(
      (one) => one.index > this.commit && this.termAt(one.index) !== one.term,
    );
    if (news.length > 0 && news[0].index <= this.lastIndex) {
      this.log.length = news[0].index - this.snapshot.index - 1;
      this.flushed = this.outside.truncate(news[0].index);
    }
    this.log.push(...news);
    if (news.length > 0) this.flushed = this.outside.append(news);
    this.commitTo(Math.min(commit, index + entries.length));
    return true;
  }

  install({ from, snapshot }) {
    this.hear(from);
    if (snapshot.index > this.commit) this.keep(snapshot);
    return true;
  }

  /** Takes its own snapshot, or a leader's. */
  keep(snapshot) {
    if (snapshot.index <= this.snapshot.index) return;
    const keepsLog = this.termAt(snapshot.index) === snapshot.term;
    this.log = keepsLog ? this.after(snapshot.index) : [];
    [this.snapshot, this.commit] = [snapshot, Math.max(this.commit, snapshot.index)];
    this.flushed = this.outside.saveSnapshot(snapshot, { keepsLog });
  }

  commitTo(index) {
    for (; this.commit < index; this.commit++) this.outside.apply(this.after(this.commit)[0]);
  }
}
