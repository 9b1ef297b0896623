// What a server kit and an adapter with a view report of raft.ts, within this process.

import seedrandom from 'seedrandom';
import type { Call } from '../../sim/protocol/index.ts';
import type {
  KitOutput,
  KitRpc,
  KitView,
  ServerOperation,
  ServerHello,
} from '../../sim/protocol/schema/server.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { type Design, Raft, type Rpc } from './raft.ts';

export interface Shape extends Design {
  readonly firstIndex?: 0;
  readonly hasSentinel?: true;
  /** The size of a message with a snapshot, at least. */
  readonly snapshotBytes?: number;
  readonly hidesStore?: true;
  /** The view has `members`: those of the log, or by a mistake always those of the snapshot. */
  readonly showsMembers?: 'of the log' | 'of the snapshot';
  /** Each caller has one TCP connection to each peer, which keeps its order. */
  readonly hasStreams?: true;
  readonly contract?: { readonly configuration: 'apply' };
  readonly declares?: Partial<ServerHello>;
}

type Request = ServerOperation & { call: 'request'; node: number; request: string };
interface Body {
  id: string;
  name?: string;
  content: Rpc;
  padding?: string;
  stream?: { id: string; position: number };
}

const address = (id: number) => `localhost:${8000 + id}`;

export const RPCS = {
  vote: { name: 'vote', lastLogIndex: 'index', lastLogTerm: 'log_term', voteGranted: 'ok' },
  append: {
    name: 'append',
    prevLogIndex: 'index',
    prevLogTerm: 'logTerm',
    leaderCommit: 'commit',
    success: 'ok',
  },
  snapshot: { name: 'snapshot', lastIncludedIndex: 'index', lastIncludedTerm: 'snapshot.term' },
  timeoutNow: { name: 'timeoutNow' },
};

export function viewedServer(shape: Shape = {}): () => Answerer {
  return () => {
    const nodes = new Map<number, Node>();
    const answer = (call: Call) => {
      if (call.call === 'hello') return helloOf(shape);
      if (call.call === 'start') nodes.set(call.node, new Node(call, shape));
      if (call.call === 'stop') nodes.delete(call.node);
      if (call.call !== 'tick') return nodes.get(call.node)?.answer(call) ?? {};
      for (let ticks = 1; ; ticks++) {
        const all = call.nodes.map((node) => ({ node, ...nodes.get(node)!.answer(call) }));
        const outputs = all.filter((output) => Object.keys(output).length > 1);
        if (outputs.length > 0 || ticks === call.count) return { ticks, outputs };
      }
    };
    return answer as Answerer;
  };
}

function helloOf(shape: Shape) {
  const { reads = 'quorum', sessions, inMemory, firstIndex, declares, contract } = shape;
  const ids = Array.from({ length: 32 }, (_, id) => [address(id)]);
  const functions = ['delete', 'snapshot', ...(inMemory ? [] : ['save'])];
  return {
    protocol: 5,
    name: 'server',
    version: '1',
    can: shape.showsMembers ? ['reported-configuration'] : [],
    options: [],
    fixed: { noOp: true, ...(shape.checksQuorum && { checkQuorum: true }) },
    contract: { heartbeatsPerTimeout: 3, ...contract },
    model: { electionTimeoutTicksMin: 10, excludes: ['mixed-options'] },
    server: { reads, sessions, inMemory, firstIndex, ids, functions, rpcs: RPCS, ...declares },
  };
}

/** It blocks in each write. So what follows a write is held back, and so are the calls that come meanwhile. */
class Node {
  private raft: Raft | undefined;
  private readonly start: Call<'start'>;
  private readonly shape: Shape;
  private readonly parts: KitOutput[] = [{}];
  private readonly queue: (Call | Request)[] = [];
  private isWriting = false;
  private shown = '';
  private readonly callbacks = new Map<string, (reply: Rpc) => void>();
  private readonly served = new Set<string>();
  private count = 0;
  /** By connection: how many messages this node has written and read, and those that are early. */
  private readonly streams: Record<string, { written: number; read: number; early: Body[] }> = {};
  private failsNextWrite = false;

  constructor(start: Call<'start'>, shape: Shape) {
    [this.start, this.shape] = [start, shape];
  }

  answer(call: Call): KitOutput {
    if (call.call !== 'written') this.queue.push(call);
    if (call.call !== 'written' && this.isWriting) return {};
    try {
      while (this.parts.length === 1 && this.queue.length > 0) this.run(this.queue.shift()!);
    } catch (error) {
      return { panic: String(error) };
    }
    this.isWriting = this.parts.length > 1;
    if (!this.isWriting) this.endPart();
    return this.parts.shift()!;
  }

  private get out(): KitOutput {
    return this.parts.at(-1)!;
  }

  private endPart(): void {
    const view = JSON.stringify(this.view());
    if (view !== this.shown) this.out.raft = JSON.parse(view) as KitView;
    this.shown = view;
    this.parts.push({});
  }

  private own(index: number): number {
    return index - 1 + (this.shape.firstIndex ?? 1);
  }

  private view() {
    const { role, term, vote, log, commit, snapshot, machine } = this.raft!;
    const items = log.map(({ key, value, voters, ...entry }) => ({
      term: entry.term,
      value: value && `SET ${key ?? ''} ${value}`,
      deletes: value === undefined ? key : undefined,
      members: voters?.map(address),
    }));
    const index = snapshot.index + (this.shape.showsMembers === 'of the log' ? log.length : 0);
    const sentinel = {
      log: [{ term: snapshot.term }, ...items],
      logStart: this.own(snapshot.index),
    };
    return {
      role,
      term,
      vote: vote === null ? '' : address(vote),
      commit: this.own(commit),
      applied: this.own(commit),
      snapshotIndex: this.own(snapshot.index),
      snapshotTerm: snapshot.term,
      members:
        this.shape.showsMembers &&
        (this.raft!.sentVoters ?? this.raft!.votersAt(index)).map(address),
      kept: 0,
      ...(this.shape.hasSentinel ? sentinel : { log: items }),
      store: this.shape.hidesStore ? undefined : machine.values,
    };
  }

  private send(to: number, name: string, body: Body): void {
    const { index, commit = 0, snapshot } = body.content;
    if (snapshot && this.shape.snapshotBytes) body.padding = ' '.repeat(this.shape.snapshotBytes);
    const fields = JSON.stringify({
      ...body.content,
      index: name === 'vote' ? Math.max(0, this.own(index)) : this.own(index),
      commit: this.own(commit),
    });
    const response = body.name === undefined;
    let rpc: KitRpc = { id: body.id, name, fields, response };
    if (this.shape.hasStreams) {
      const id = response ? `${to} ${this.start.id}` : `${this.start.id} ${to}`;
      body.stream = { id, position: this.stream(id).written++ };
      rpc = {
        ...body.stream,
        name: '',
        response,
        fields: response ? fields : `{"type":"${name}",${fields.slice(1)}`,
      };
    }
    (this.out.messages ??= []).push({ kind: 'other', to, term: 0, body, rpc });
  }

  private stream(id: string) {
    return (this.streams[id] ??= { written: 0, read: 0, early: [] });
  }

  private run(call: Call | Request): void {
    if (call.call === 'start') this.begin();
    if (call.call === 'tick') this.raft!.tick();
    if (call.call === 'request') this.request(this.raft!, call);
    if (call.call === 'failStorage') this.failsNextWrite = true;
    if (call.call !== 'step') return;
    const body = call.body as Body;
    if (body.stream === undefined) return this.read(body);
    const stream = this.stream(body.stream.id);
    stream.early[body.stream.position] = body;
    while (stream.read in stream.early) this.read(stream.early[stream.read++]);
  }

  private read({ id, name, content }: Body): void {
    if (this.served.has(id)) return;
    this.served.add(id);
    const { requestBytesMax } = this.shape;
    if (requestBytesMax && JSON.stringify(content).length > requestBytesMax) return;
    if (name === undefined) this.callbacks.get(id)?.(content);
    else this.send(content.from, name, { id, content: this.raft!.handle(name, content) });
  }

  private begin(): void {
    const { id, seed, members, state, options } = this.start;
    const random = seedrandom.alea(String(seed));
    this.raft = new Raft(id, members.voters, state, this.shape, {
      timeout: () => Math.floor(options.electionTimeoutTicksMin * (1 + random())),
      write: (files) => {
        if (this.failsNextWrite) {
          this.failsNextWrite = false;
          throw new Error('no space left on device');
        }
        this.out.write = { state: files };
        this.endPart();
      },
      call: (to, name, content, take) => {
        const body = { id: `${id}.${seed}.${(this.count += 1)}`, name, content };
        this.callbacks.set(body.id, take);
        this.send(to, name, body);
      },
    });
  }

  private request(raft: Raft, call: Request): void {
    const done = (error?: string) => {
      const key = this.shape.bug === 'reads another key' ? 'y' : call.op === 'get' && call.key;
      const value = key && raft.machine.values[key];
      (this.out.answers ??= []).push({
        request: call.request,
        ...(error ? { error } : value && { value }),
      });
    };
    if (call.op === 'put' || call.op === 'delete') {
      const { key, client, sequence } = call;
      return raft.write(
        { key, client, sequence, ...('value' in call && { value: call.value }) },
        done,
      );
    }
    if (call.op === 'get') return raft.read(done);
    if (call.op === 'change') return raft.change(call.voters, done);
    if (call.op === 'transfer') return raft.transfer(call.id, done);
    if (call.op === 'snapshot') raft.takeSnapshot();
    else Object.assign(raft, { term: call.term, log: call.log }).save();
    done();
  }
}
