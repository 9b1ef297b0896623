// A Raft that is not finished, behind an adapter that reports only its status. It never stores anything, and has a log
// only if it `replicates`.

import { onTestFinished, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { Adapter, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import type { AdapterOutput, Call } from '../../sim/protocol/messages.ts';

export type YoungBug =
  | 'votes-twice'
  | 'never-steps-down'
  | 'no-heartbeats'
  | 'half-is-enough'
  | 'counts-answers'
  | 'counts-old-votes'
  | 'keeps-its-vote'
  | 'obeys-old-leaders'
  | 'campaigns-once'
  | 'names-no-leader'
  | 'no-no-op'
  | 'no-writes-among-three'
  | 'commits-alone'
  | 'ignores-logs';

export interface Youth {
  readonly replicates?: boolean;
  readonly bug?: YoungBug;
  readonly declares?: Partial<HelloAnswer>;
}

interface Entry {
  readonly term: number;
  readonly data?: string;
}

/** A leader always sends its whole log. */
type Content =
  | { readonly type: 'ask'; readonly lastTerm: number; readonly length: number }
  | { readonly type: 'vote'; readonly isGranted: boolean }
  | { readonly type: 'append'; readonly log: readonly Entry[]; readonly commit: number }
  | { readonly type: 'appended'; readonly length: number };

type Message = Content & { readonly from: number; readonly term: number };

class YoungNode {
  timer = 0;
  private role: 'follower' | 'candidate' | 'leader' = 'follower';
  private term = 0;
  private vote = -1;
  private leader = -1;
  private votes: number[] = [];
  private log: readonly Entry[] = [];
  private matches = new Map<number, number>();
  private commit = 0;
  private applied = 0;
  private random: number;
  private sent: NonNullable<AdapterOutput['messages']> = [];
  private shown = '';
  private readonly start: Call<'start'>;
  private readonly youth: Youth;

  constructor(start: Call<'start'>, youth: Youth) {
    this.start = start;
    this.youth = youth;
    this.random = start.seed + 1;
    this.resetTimer();
  }

  /** What has changed since the last time. */
  output(): AdapterOutput {
    const { role, term, vote, leader } = this;
    const status = { role, term, vote, leader, commit: 0 };
    const hasStatus = this.youth.declares?.reports?.includes('status') ?? true;
    const applied = this.log.slice(this.applied, this.commit).flatMap(({ data }) => data ?? []);
    const output = {
      ...(JSON.stringify(status) !== this.shown && hasStatus && { status }),
      ...(this.sent.length > 0 && { messages: this.sent }),
      ...(applied.length > 0 && { applied }),
    };
    [this.shown, this.sent, this.applied] = [JSON.stringify(status), [], this.commit];
    return output;
  }

  tick(): void {
    if ((this.timer -= 1) > 0) return;
    if (this.role !== 'leader') this.campaign();
    else if (this.youth.bug !== 'no-heartbeats') this.broadcast();
  }

  propose(data: string): AdapterOutput {
    if (this.youth.replicates !== true) return { refused: 'not written yet' };
    if (this.youth.bug === 'no-writes-among-three' && this.start.members.voters.length === 3)
      return { refused: 'busy' };
    if (this.role !== 'leader') return { refused: 'not the leader' };
    this.append({ term: this.term, data });
    return this.output();
  }

  step(message: Message): void {
    const { bug } = this.youth;
    if (bug === 'never-steps-down' && this.role === 'leader' && message.term > this.term) return;
    if (message.term > this.term) {
      if (this.role === 'leader') this.resetTimer();
      [this.role, this.term, this.leader] = ['follower', message.term, -1];
      if (bug !== 'keeps-its-vote') this.vote = -1;
    }
    const isCurrent = message.term === this.term;
    if (message.type === 'ask') this.consider(message);
    else if (message.type === 'append') this.follow(message);
    else if (message.type === 'vote') {
      const counts = message.isGranted && (isCurrent || bug === 'counts-old-votes');
      if (counts && this.role === 'candidate') this.count(message.from);
    } else if (isCurrent && this.role === 'leader') this.match(message.from, message.length);
  }

  private consider({ from, term, lastTerm, length }: Message & { type: 'ask' }): void {
    const { bug } = this.youth;
    const lead = lastTerm - (this.log.at(-1)?.term ?? 0) || length - this.log.length;
    const isFree =
      [-1, from].includes(this.vote) || (bug === 'votes-twice' && this.role === 'follower');
    const isGranted = term === this.term && isFree && (lead >= 0 || bug === 'ignores-logs');
    if (isGranted) {
      this.vote = from;
      this.resetTimer();
    }
    this.send(from, { type: 'vote', isGranted });
  }

  private follow({ from, term, log, commit }: Message & { type: 'append' }): void {
    if (term < this.term && this.youth.bug !== 'obeys-old-leaders')
      return this.send(from, { type: 'appended', length: 0 });
    [this.role, this.leader] = ['follower', this.youth.bug === 'names-no-leader' ? -1 : from];
    this.resetTimer();
    if (log.some((entry, at) => this.log.at(at)?.term !== entry.term)) this.log = log;
    this.commit = Math.max(this.commit, commit);
    this.send(from, { type: 'appended', length: log.length });
  }

  private campaign(): void {
    if (this.youth.bug === 'campaigns-once' && this.role === 'candidate') return;
    [this.role, this.vote, this.leader, this.votes] = ['candidate', this.start.id, -1, []];
    this.term += 1;
    this.resetTimer();
    const lastTerm = this.log.at(-1)?.term ?? 0;
    this.sendAll({ type: 'ask', lastTerm, length: this.log.length });
    this.count(this.start.id);
  }

  private count(voter: number): void {
    if (!this.votes.includes(voter) || this.youth.bug === 'counts-answers') this.votes.push(voter);
    if (!this.isMajority(this.votes.length)) return;
    [this.role, this.leader, this.matches] = ['leader', this.start.id, new Map<number, number>()];
    if (this.youth.replicates === true && this.youth.bug !== 'no-no-op')
      this.append({ term: this.term });
    else this.broadcast();
  }

  private append(entry: Entry): void {
    this.log = [...this.log, entry];
    this.match(this.start.id, this.log.length);
    this.broadcast();
  }

  private match(id: number, length: number): void {
    this.matches.set(id, Math.max(length, this.matches.get(id) ?? 0));
    const copies = [...this.matches.values()].filter((other) => other >= length).length;
    const isSafe = this.isMajority(copies) || this.youth.bug === 'commits-alone';
    if (isSafe && length > this.commit && this.log[length - 1].term === this.term)
      this.commit = length;
  }

  private broadcast(): void {
    this.timer = this.start.options.heartbeatTicks;
    this.sendAll({ type: 'append', log: this.log, commit: this.commit });
  }

  private isMajority(count: number): boolean {
    const { length } = this.start.members.voters;
    return this.youth.bug === 'half-is-enough' ? 2 * count >= length : 2 * count > length;
  }

  private sendAll(content: Content): void {
    for (const to of this.start.members.voters) if (to !== this.start.id) this.send(to, content);
  }

  private send(to: number, content: Content): void {
    const body = { ...content, from: this.start.id, term: this.term };
    this.sent.push({ kind: 'other', term: 0, to, body });
  }

  private resetTimer(): void {
    const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = this.start.options;
    this.random = (this.random * 48_271) % 2_147_483_647;
    this.timer = least + (this.random % (most - least + 1));
  }
}

export function youngAnswerer(youth: Youth = {}): (call: Call) => unknown {
  const nodes = new Map<number, YoungNode>();
  return (call) => {
    if (call.call === 'hello') {
      const fixed = { noOp: youth.replicates === true };
      const about = { protocol: 5, name: 'young', version: '1', reports: ['status'], fixed };
      return { ...about, can: [], options: ['electionTimeoutTicksMax'], ...youth.declares };
    }
    if (call.call === 'tick') return ticked(nodes, call);
    if (call.call === 'start') nodes.set(call.node, new YoungNode(call, youth));
    const node = nodes.get(call.node)!;
    if (call.call === 'propose') return node.propose(call.data);
    if (call.call === 'stop') nodes.delete(call.node);
    if (call.call === 'timeout') node.timer = call.ticks;
    if (call.call === 'step') node.step(call.body as Message);
    return node.output();
  };
}

function ticked(nodes: ReadonlyMap<number, YoungNode>, { nodes: numbers, count }: Call<'tick'>) {
  for (let ticks = 1; ; ticks += 1) {
    const outputs = numbers.flatMap((node) => {
      nodes.get(node)!.tick();
      const output = nodes.get(node)!.output();
      return Object.keys(output).length === 0 ? [] : { node, ...output };
    });
    if (outputs.length > 0 || ticks === count) return { ticks, outputs };
  }
}

export function youngRaft(youth: Youth = {}): Adapter {
  return new Adapter(() => connectionTo(() => youngAnswerer(youth)));
}

/** From now on in this test, every adapter is such a Raft. */
export function useYoungRaft(youth: Youth = {}): void {
  const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => youngRaft(youth));
  onTestFinished(() => spy.mockRestore());
}
