// A small host for an adapter. It stores what nodes write and delivers what they send, as the
// simulator does, so that `check-adapter` can ask for one thing at a time.

import {
  HELLO_DEFAULTS,
  isBeyond,
  isReported,
  type Report,
  REPORTS,
  type Stage,
  type StageTopic,
} from '../../index.ts';
import type { Connection } from '../connection.ts';
import { contractOf } from '../hello.ts';
import type {
  AdapterMessage,
  AdapterOutput,
  AdapterSnapshot,
  Call,
  HelloAnswer,
  Members,
  SENT_IF_LISTED,
} from '../messages.ts';
import { undeclaredIn } from '../reports.ts';
import { serverIn } from '../server/hello.ts';
import { ownSettingsOf } from '../start.ts';
import { optionsInSteps, stepsPerTickOf } from '../steps.ts';
import { withLookalike } from './declared/lookalikes.ts';
import { ensure, Mismatch, same, sameMembers, shown } from './mismatch.ts';
import { diskAfter, EMPTY_DISK, ConformanceNode, type StoredState } from './node.ts';
import { mismatchOfPanic } from './panic.ts';
import { BeyondStage, ExcludedRestart, excludesCrashes, topicOfCall } from './stages.ts';

export const OPTIONS = {
  electionTimeoutTicksMin: 10,
  electionTimeoutTicksMax: 20,
  heartbeatTicks: 2,
  preVote: false,
  checkQuorum: false,
  batchSizeMax: 65_536,
  inflightMax: 8,
} as const;

/** Settings that an adapter gets only if it lists them. */
const LISTED_OPTIONS: Required<Pick<Call<'start'>['options'], (typeof SENT_IF_LISTED)[number]>> = {
  noOp: true,
  jointConsensus: true,
  batchEntriesMax: 64,
  snapshotChunkSize: 8,
  leaseReads: false,
  leaseDriftPercent: 10,
};

/** Conformance checks are about the adapter, so they spare the server the harder choices. */
const CHOICES = { interleavesIo: false, splitsStreams: false };

/** Messages that are delivered in a tick. Some nodes answer each other without an end. */
const DELIVERED_MAX = 200;
/** Writes that may follow from one call. */
const WRITES_MAX = 1000;

/** A message that was sent, and after how many ticks of `run`. */
export type SentMessage = AdapterMessage & { readonly from: number; readonly at: number };

type OneNodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'start' | 'tick'
>];

type Starting = Partial<Pick<Call<'start'>, 'seed' | 'joins' | 'verbose' | 'applied'>>;

/** The nodes of a cluster, by their ids. */
export class ConformanceHost {
  readonly hello: HelloAnswer;
  readonly nodes = new Map<number, ConformanceNode>();
  /** The members that the cluster begins with. */
  readonly members: Members;
  /** For the nodes that start from now on. */
  readonly options: Call<'start'>['options'];
  /** The library's own settings for them, where these differ from the usual ones. */
  settings: ReadonlyMap<string, number> = new Map();
  /** What was sent and not delivered, in order. */
  messages: SentMessage[] = [];
  /** Everything that was sent. */
  readonly sent: SentMessage[] = [];
  /** Nodes whose writes take until `finishWrite`. */
  readonly slowDisks = new Set<number>();
  /** Nodes whose clocks stand still in `run`. */
  readonly paused = new Set<number>();
  /** Whether the network loses a message. */
  loses: (message: SentMessage) => boolean = () => false;
  /** Whether its sender gets the call `lost` then. */
  reportsLosses: boolean;
  /**
   * The term whose leader is kept. That stops the clock of each follower that has not heard from the
   * leader for a while. So there is no election, however long the library takes to try a peer again.
   * Followers that pull need their clocks to try again, so these stop only while they are cut off.
   */
  keptTerm: number | undefined;
  /** Whether followers ask the leader for entries. It is found out when it first matters. */
  followersPull: () => boolean = () => false;
  /** Without a status: the node that has last taken a command and applied it. */
  presumedLeader: ConformanceNode | undefined;
  /** Whether a founder is restarted at once. Most conformance checks need a cluster without a leader. */
  deposesFounder: boolean;
  /** The ticks of `run` so far. */
  now = 0;
  private readonly about: { readonly reports: ReadonlySet<Report> };
  /** The steps of all clocks together, so that no clock is ahead of this. */
  private steps = 0;
  private crashes = 0;
  /** The messages in answers to `lost`. */
  private readonly retries = new Set<SentMessage>();
  /** The bodies of lost retries, of which each node hears after its next step. */
  private readonly losses = new Map<ConformanceNode, unknown[]>();
  private isolated: readonly number[] = [];
  private readonly offers: AdapterSnapshot[] = [];
  /** The commands that any node has applied, by their index. */
  private readonly commands = new Map<number, string>();
  private readonly wantingSnapshot = new Set<ConformanceNode>();
  private readonly connection: Pick<Connection, 'call'>;
  private readonly takeNumber: (id: number) => number;
  /** How far the Raft is tested. */
  stage: Stage | undefined;

  constructor(
    connection: Pick<Connection, 'call'>,
    hello: HelloAnswer,
    members: Members,
    takeNumber: (id: number) => number,
  ) {
    const usual = HELLO_DEFAULTS.fixed;
    const { preVote = usual.preVote, checkQuorum = usual.checkQuorum } = hello.fixed ?? {};
    this.connection = connection;
    this.hello = hello;
    this.about = { reports: new Set(hello.reports ?? REPORTS) };
    this.members = members;
    this.takeNumber = takeNumber;
    const listed = Object.entries(LISTED_OPTIONS).filter(([name]) =>
      hello.options.some((one) => one === name),
    );
    this.options = { ...OPTIONS, preVote, checkQuorum, ...Object.fromEntries(listed) };
    this.deposesFounder = contractOf(hello).firstLeader === 'founder' && members.voters.length > 1;
    this.reportsLosses = hello.protocol > 1 && hello.can.includes('lost-messages');
  }

  node(id: number): ConformanceNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  reports(report: Report): boolean {
    return isReported(this.about, report);
  }

  /** Whether the stage and the model have a topic. */
  has(topic: StageTopic): boolean {
    return !isBeyond(this, topic) && !(topic === 'restarts' && excludesCrashes(this.hello));
  }

  /** Errors: `BeyondStage` or `ExcludedRestart`. */
  private require(topic: StageTopic | undefined): void {
    if (topic === undefined || this.has(topic)) return;
    throw isBeyond(this, topic) ? new BeyondStage() : new ExcludedRestart();
  }

  /** The leader of the highest term. */
  get leader(): ConformanceNode | undefined {
    if (!this.reports('status')) return this.presumedLeader;
    return [...this.nodes.values()]
      .filter(({ status }) => status.role === 'leader')
      .sort((one, other) => other.status.term - one.status.term)[0];
  }

  /** The ticks that a leader gets for a task, which may begin with a lost message. */
  get patience(): number {
    // Without messages, nothing can tell an adapter which `rpcTimeout` to declare.
    const least = this.reports('messages') ? 6 : 20;
    return (least + 3 * contractOf(this.hello).rpcTimeout) * this.options.electionTimeoutTicksMin;
  }

  get leavesSnapshotsToLibrary(): boolean {
    return contractOf(this.hello).snapshots === 'library';
  }

  start(
    id: number,
    disk: Partial<StoredState> = {},
    {
      seed = this.seedOf(id),
      joins = !this.members.voters.includes(id),
      verbose = false,
      applied,
    }: Starting = {},
  ): ConformanceNode {
    if (Object.keys(disk).length > 0) this.require('restarts');
    const node = new ConformanceNode(
      id,
      this.takeNumber(id),
      { ...EMPTY_DISK, ...disk },
      (snapshot) => this.commandsIn(snapshot),
    );
    const { snapshot, entries, state, ...stored } = node.disk;
    const covered = this.leavesSnapshotsToLibrary ? 0 : (snapshot?.index ?? 0);
    const newer = {
      ...(state !== null && { state }),
      ...(joins && { joins }),
      ...(verbose && { verbose }),
      ...(applied && { applied }),
    };
    const output = this.connection.call({
      call: 'start',
      node: node.number,
      id,
      seed,
      options: optionsInSteps(this.hello, this.options),
      members: snapshot?.members ?? this.members,
      ...(this.reports('writes') ? stored : { term: 0, vote: -1, commit: 0 }),
      ...(snapshot !== null && { snapshot }),
      entries: entries.filter(({ index }) => index > covered),
      ...(this.hello.protocol > 1 && newer),
      ...ownSettingsOf(this.hello, this.settings),
      ...(this.hello.wantsChoices === true && { choices: CHOICES, clock: this.steps }),
    });
    if (output.refused !== undefined) {
      throw new Mismatch(
        `it refused to start n${id}: ${output.refused}`,
        withLookalike(
          'if a setting cannot be chosen, take it out of `options`, and declare its value in `fixed`',
          'the adapter may pass an option in the wrong unit or field',
        ),
      );
    }
    this.nodes.set(id, node);
    this.take(node, output, 'start');
    this.serve(node);
    node.firstLog = node.disk.entries;
    const hasFounded = Object.keys(disk).length === 0 && node.status.role === 'leader';
    return hasFounded && this.deposesFounder ? this.depose(id, { seed, verbose }) : node;
  }

  /** A server names its connections by its seed, so a restart needs a new one. */
  private seedOf(id: number): number {
    return id + 1 + (this.hello.wantsChoices === true ? 100 * this.crashes : 0);
  }

  /** Restarts a founder as if it had crashed before its first entry as a leader. */
  private depose(id: number, starting: Starting): ConformanceNode {
    const { entries, ...disk } = this.stop(id);
    const first = entries.filter(({ kind }) => kind === 'configuration');
    return this.start(id, { ...disk, commit: 0, entries: first }, starting);
  }

  /** A crash. Returns what is left. */
  stop(id: number): StoredState {
    const node = this.node(id);
    this.connection.call({ call: 'stop', node: node.number });
    this.nodes.delete(id);
    this.crashes += 1;
    this.messages = this.messages.filter(({ from, to }) => from !== id && to !== id);
    return node.disk;
  }

  /** Makes a call and does what the node wants done. */
  call(id: number, call: OneNodeCall): AdapterOutput {
    const node = this.node(id);
    this.require(topicOfCall(call));
    if (this.slowDisks.size > 0) this.require('disks');
    const output = this.ask(node, call);
    this.serve(node);
    return output;
  }

  /** Moves the clocks of some nodes. Returns how many ticks passed. */
  tick(ids: readonly number[], count = 1): number {
    const perTick = stepsPerTickOf(this.hello);
    let steps = this.step(ids, count * perTick);
    while (steps % perTick > 0) steps += this.step(ids, 1);
    return steps / perTick;
  }

  private step(ids: readonly number[], count: number): number {
    const nodes = ids.map((id) => this.node(id));
    const numbers = nodes.map(({ number }) => number);
    const { ticks, outputs = [] } = this.connection.call({ call: 'tick', nodes: numbers, count });
    ensure(ticks >= 1 && ticks <= count, `it made ${ticks} ticks for a \`count\` of ${count}`);
    for (const node of nodes) node.silence += ticks / stepsPerTickOf(this.hello);
    this.steps += ticks;
    for (const { node: number, ...output } of outputs) {
      const node = nodes.find((one) => one.number === number);
      ensure(node !== undefined, `it answered \`tick\` for node ${number}, which was not asked`);
      this.take(node, output, 'tick');
      this.serve(node);
    }
    for (const node of nodes) {
      const bodies = this.losses.get(node) ?? [];
      this.losses.delete(node);
      for (const body of bodies) this.tellLoss(node, body);
    }
    return ticks;
  }

  /** What a node sends because of a loss takes time to be lost, or a prompt retry would never end. */
  private lose(message: SentMessage): void {
    const node = this.node(message.from);
    if (!this.retries.has(message)) this.tellLoss(node, message.body);
    else this.losses.set(node, [...(this.losses.get(node) ?? []), message.body]);
  }

  private tellLoss({ id }: ConformanceNode, body: unknown): void {
    const { length } = this.sent;
    this.call(id, { call: 'lost', body });
    for (const message of this.sent.slice(length)) this.retries.add(message);
  }

  /** Delivers what is under way, and what is sent because of it. */
  settle(): void {
    for (let count = 0; count < DELIVERED_MAX; count++) {
      const message = this.messages.shift();
      if (message === undefined) return;
      this.deliver(message);
    }
  }

  deliver(message: SentMessage): void {
    const { from, to, kind, body } = message;
    const arrived = this.nodes.has(to) && !this.loses(message);
    const isOfLeader = this.reports('messages') ? isFromLeader(message) : from === this.leader?.id;
    if (arrived && isOfLeader) this.node(to).silence = 0;
    if (arrived) this.call(to, { call: 'step', body });
    if (!this.nodes.has(from)) return;
    if (kind === 'snapshot-request') this.call(from, { call: 'delivered', to, arrived });
    if (!arrived && this.reportsLosses) this.lose(message);
  }

  /** Loses all messages from and to these nodes, and no others. */
  isolate(...ids: readonly number[]): void {
    this.isolated = ids;
    this.loses = ({ from, to }) => ids.includes(from) || ids.includes(to);
  }

  heal(): void {
    this.isolate();
  }

  /** Lets time pass, and delivers what nodes send. */
  run(ticks: number): void {
    for (let tick = 0; tick < ticks; tick++) {
      const running = [...this.nodes.values()].filter(
        (node) => !this.paused.has(node.id) && !this.isHeldBack(node),
      );
      this.now += 1;
      const ids = running.map(({ id }) => id);
      for (let step = stepsPerTickOf(this.hello); step > 0; step--) {
        if (ids.length > 0) this.step(ids, 1);
        this.settle();
      }
    }
  }

  /** Runs until something is so, but at most so many ticks. Returns whether it is. */
  runUntil(isSo: () => boolean, most = this.patience): boolean {
    for (let tick = 0; tick < most && !isSo(); tick++) this.run(1);
    return isSo();
  }

  /** Makes the oldest write of a node durable. */
  finishWrite(id: number): void {
    const node = this.node(id);
    this.send(id, node.finishWrite());
    this.ask(node, { call: 'written' });
  }

  /** The same for all its writes, and for those that follow from them. */
  finishWrites(id: number): void {
    for (let count = 0; this.node(id).writes.length > 0; count++) {
      ensure(count < WRITES_MAX, `n${id} answers each \`written\` with another \`write\``);
      this.finishWrite(id);
    }
  }

  /** Gives a node a snapshot of all that it has applied. Returns why it was refused. */
  offerSnapshot(node: ConformanceNode): string | undefined {
    const { last, members = this.members, commands } = node;
    const snapshot = { ...last, members, data: JSON.stringify(commands) };
    this.offers.push(snapshot);
    if (!this.leavesSnapshotsToLibrary)
      node.disk = diskAfter(node.disk, { taken: snapshot }, node.disk);
    const { refused } = this.ask(node, { call: 'snapshot', snapshot });
    if (!this.slowDisks.has(node.id)) this.finishWrites(node.id);
    return refused;
  }

  /** Asks a node to remove what its snapshot covers. Returns why it was refused. */
  offerCompaction(node: ConformanceNode): string | undefined {
    const index = node.disk.snapshot?.index;
    if (index === undefined) return undefined;
    if (!this.leavesSnapshotsToLibrary)
      node.disk = diskAfter(node.disk, { compact: index }, node.disk);
    return this.call(node.id, { call: 'compact', index }).refused;
  }

  /** See `keptTerm`. */
  private isHeldBack({ id, status, silence }: ConformanceNode): boolean {
    if (this.keptTerm === undefined || !this.reports('status') || status.role === 'leader')
      return false;
    if (silence < this.options.electionTimeoutTicksMin / 2) return false;
    const { leader, isolated } = this;
    const isCutOff = leader === undefined || isolated.includes(id) || isolated.includes(leader.id);
    return isCutOff || !this.followersPull();
  }

  private ask(node: ConformanceNode, call: OneNodeCall): AdapterOutput {
    // People read the calls, so the number of the node comes before long parameters.
    const parameters = { call: call.call, node: node.number };
    const output = this.connection.call(Object.assign(parameters, this.inSteps(call)));
    this.take(node, output, call.call);
    return output;
  }

  private inSteps(call: OneNodeCall): OneNodeCall {
    if (call.call === 'timeout') return { ...call, ticks: call.ticks * stepsPerTickOf(this.hello) };
    if (call.call !== 'configure') return call;
    return { ...call, options: optionsInSteps(this.hello, call.options) };
  }

  private take(node: ConformanceNode, output: AdapterOutput, call: Call['call']): void {
    const { panic, adapterError, write = {}, wantsSnapshot = false } = output;
    if (adapterError !== undefined) {
      throw new Mismatch(
        `the adapter’s own code failed in \`${call}\`: ${adapterError}`,
        'correct the adapter there; this says nothing about the library',
      );
    }
    if (panic !== undefined)
      throw mismatchOfPanic(panic, output, serverIn(this.hello) !== undefined);
    // The adapter of a server does not choose what is reported.
    const undeclared = serverIn(this.hello)
      ? undefined
      : undeclaredIn(output, this.hello, this.about);
    ensure(undeclared === undefined, `an answer of n${node.id} ${undeclared ?? ''}`);
    for (const snapshot of [write.snapshot, write.taken])
      if (snapshot !== undefined) this.ensureOffered(node, snapshot);
    for (const { index, kind, data = '' } of output.committed ?? [])
      if (kind === undefined) this.commands.set(index, data);
    if (wantsSnapshot) this.wantingSnapshot.add(node);
    this.send(node.id, node.take(output, call));
  }

  private serve(node: ConformanceNode): void {
    if (!this.slowDisks.has(node.id)) this.finishWrites(node.id);
    if (this.wantingSnapshot.delete(node) && node.last.index > 0) this.offerSnapshot(node);
  }

  private send(from: number, messages: readonly AdapterMessage[]): void {
    for (const message of messages) {
      const sent = { ...message, from, at: this.now };
      this.messages.push(sent);
      this.sent.push(sent);
    }
  }

  /** The host has not made a server's snapshots, so only their index says what they contain. */
  private commandsIn({ index, data }: AdapterSnapshot): readonly string[] {
    if (serverIn(this.hello) === undefined) return JSON.parse(data) as string[];
    return [...this.commands].flatMap(([at, command]) => (at <= index ? [command] : []));
  }

  private ensureOffered({ id }: ConformanceNode, written: AdapterSnapshot): void {
    // A server takes its own snapshots.
    if (serverIn(this.hello) !== undefined) return;
    const offer = this.offers.find(({ index }) => index === written.index);
    const wrote = `n${id} wrote the snapshot ${shown(written)}`;
    ensure(offer !== undefined, `${wrote}, but no node was given one up to that index`);
    const isSame =
      same([offer.term, offer.data], [written.term, written.data]) &&
      sameMembers(offer.members, written.members);
    ensure(isSame, `${wrote} instead of ${shown(offer)}`);
  }
}

export function isFromLeader({ kind }: AdapterMessage): boolean {
  return kind === 'append-request' || kind === 'snapshot-request';
}

export function asksForVote({ kind }: AdapterMessage): boolean {
  return kind === 'vote-request' || kind === 'pre-vote-request';
}
