// A small host for an adapter. It stores what nodes write and delivers what they send, as the
// simulator does, so that `check-adapter` can ask for one thing at a time.

import {
  HELLO_DEFAULTS,
  isTopicBeyondStage,
  isReported,
  type AdapterReport,
  ADAPTER_REPORTS,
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
  Hello,
  Members,
  OPTIONS_SENT_IF_LISTED,
} from '../messages.ts';
import { missingMembersIn, undeclaredIn } from '../reports.ts';
import { serverDeclarationsOf } from '../server/hello.ts';
import { ownSettingsOf } from '../start.ts';
import { optionsInSteps, stepsPerTickOf } from '../steps.ts';
import { withLookalikeBug } from './declared/lookalikes.ts';
import {
  AdapterCodeFailed,
  ensure,
  Mismatch,
  isSameJson,
  sameMembers,
  toSortedJson,
} from './mismatch.ts';
import { diskAfter, EMPTY_DISK, ConformanceNode, type StoredState } from './node.ts';
import { mismatchOfPanic } from './panic.ts';
import { BeyondStage, ExcludedRestart, excludesCrashes, topicOfCall } from './stages.ts';

export const CONFORMANCE_OPTIONS = {
  electionTimeoutTicksMin: 10,
  electionTimeoutTicksMax: 20,
  heartbeatTicks: 2,
  preVote: false,
  checkQuorum: false,
  batchSizeMax: 65_536,
  inflightMax: 8,
} as const;

/** The values of the options that are sent only if the adapter lists them in `hello`. */
const LISTED_OPTIONS: Required<
  Pick<Call<'start'>['options'], (typeof OPTIONS_SENT_IF_LISTED)[number]>
> = {
  noOp: true,
  jointConsensus: true,
  batchEntriesMax: 64,
  snapshotChunkSize: 8,
  leaseReads: false,
  leaseDriftPercent: 10,
};

/** Conformance checks test the adapter and not the server, so they turn off interleaved I/O and split streams. */
const SIMPLE_KIT_CHOICES = { interleavesIo: false, splitsStreams: false };

/** The most messages that one `settle` delivers, because some nodes answer each other for ever. */
const DELIVERED_MAX = 200;
/** The most consecutive writes that one call may cause. */
const WRITES_MAX = 1000;

/** A sent message with its sender, and the tick (`at`) in which it was sent. */
export type SentMessage = AdapterMessage & { readonly from: number; readonly at: number };

type OneNodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'start' | 'tick'
>];

type StartOverrides = Partial<Pick<Call<'start'>, 'seed' | 'joins' | 'verbose' | 'applied'>>;

/**
 * Drives one cluster for a conformance check. `nodes` has only the running nodes, by id. Unless a node is in
 * `slowDisks`, its writes are durable by the time `call` returns. Messages stay in `messages` until the check
 * delivers them.
 */
export class ConformanceHost {
  readonly hello: Hello;
  readonly nodes = new Map<number, ConformanceNode>();
  /** The initial configuration. */
  readonly members: Members;
  /** The options for the nodes that start from now on. */
  readonly options: Call<'start'>['options'];
  /** The library-specific settings for the nodes that start from now on, where they differ from the defaults. */
  settings: ReadonlyMap<string, number> = new Map();
  /** The messages in flight, oldest first. */
  messages: SentMessage[] = [];
  /** Everything that was sent. */
  readonly sent: SentMessage[] = [];
  /** The nodes whose writes stay pending until `finishWrite`. */
  readonly slowDisks = new Set<number>();
  /** Nodes whose clocks stand still in `run`. */
  readonly paused = new Set<number>();
  /** Whether the network loses a message. */
  loses: (message: SentMessage) => boolean = () => false;
  /** Whether the sender of a lost message gets the call `lost`. */
  reportsLosses: boolean;
  /**
   * The term whose leader is protected from elections. While it is set, the host stops the clock of each
   * follower that has not heard from the leader for a while. So there is no election, however long the
   * library takes to try a peer again. Followers that pull need their clocks to try again, so these stop only
   * while they are cut off.
   */
  keptTerm: number | undefined;
  /** Whether followers pull entries from the leader. An experiment finds that out on first use. */
  followersPull: () => boolean = () => false;
  /**
   * The guessed leader of an adapter that reports no status: the last node that accepted a probe command and
   * applied it.
   */
  presumedLeader: ConformanceNode | undefined;
  /**
   * Whether a node that starts as leader without an election is restarted at once. Most checks need to begin
   * without a leader.
   */
  deposesFounder: boolean;
  /** The ticks of `run` so far. */
  now = 0;
  private readonly about: { readonly reports: ReadonlySet<AdapterReport> };
  /** The steps of all clocks together, so that no clock is ahead of this. */
  private steps = 0;
  private crashes = 0;
  /** The messages that nodes sent in reaction to the call `lost`. */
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
  /** For an unfinished Raft: the stage up to which its features are tested. */
  stage: Stage | undefined;

  constructor(
    connection: Pick<Connection, 'call'>,
    hello: Hello,
    members: Members,
    takeNumber: (id: number) => number,
  ) {
    const usual = HELLO_DEFAULTS.fixed;
    const { preVote = usual.preVote, checkQuorum = usual.checkQuorum } = hello.fixed ?? {};
    this.connection = connection;
    this.hello = hello;
    this.about = { reports: new Set(hello.reports ?? ADAPTER_REPORTS) };
    this.members = members;
    this.takeNumber = takeNumber;
    const listed = Object.entries(LISTED_OPTIONS).filter(([name]) =>
      hello.options.some((one) => one === name),
    );
    this.options = { ...CONFORMANCE_OPTIONS, preVote, checkQuorum, ...Object.fromEntries(listed) };
    this.deposesFounder = contractOf(hello).firstLeader === 'founder' && members.voters.length > 1;
    this.reportsLosses = hello.can.includes('lost-messages');
  }

  node(id: number): ConformanceNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  reports(report: AdapterReport): boolean {
    return isReported(this.about, report);
  }

  /** Whether a feature, such as restarts, is within the tested stage and the library's fault model. */
  has(topic: StageTopic): boolean {
    return (
      !isTopicBeyondStage(this, topic) && !(topic === 'restarts' && excludesCrashes(this.hello))
    );
  }

  /**
   * Skips the current check unless a feature is tested.
   * Errors: throws `BeyondStage` or `ExcludedRestart`.
   */
  private require(topic: StageTopic | undefined): void {
    if (topic === undefined || this.has(topic)) return;
    throw isTopicBeyondStage(this, topic) ? new BeyondStage() : new ExcludedRestart();
  }

  /** The leader of the highest term. */
  get leader(): ConformanceNode | undefined {
    if (!this.reports('status')) return this.presumedLeader;
    return [...this.nodes.values()]
      .filter(({ status }) => status.role === 'leader')
      .sort((one, other) => other.status.term - one.status.term)[0];
  }

  /** How many ticks a check waits for a leader to finish a task, with time to recover from a lost message. */
  get patience(): number {
    // Wait longer if messages are not reported, because no check can then measure the library's `rpcTimeout`.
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
    }: StartOverrides = {},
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
      ...(state !== null && { state }),
      ...(joins && { joins }),
      ...(verbose && { verbose }),
      ...(applied && { applied }),
      ...ownSettingsOf(this.hello, this.settings),
      ...(this.hello.wantsChoices === true && { choices: SIMPLE_KIT_CHOICES, clock: this.steps }),
    });
    if (output.refused !== undefined) {
      throw new Mismatch(
        `it refused to start n${id}: ${output.refused}`,
        withLookalikeBug(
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

  /**
   * The seed for a node's start. A server kit derives connection ids from it, so each restart needs a new
   * one.
   */
  private seedOf(id: number): number {
    return id + 1 + (this.hello.wantsChoices === true ? 100 * this.crashes : 0);
  }

  /**
   * Restarts a node that began as leader without an election, as if it had crashed before its first entry as
   * a leader.
   */
  private depose(id: number, starting: StartOverrides): ConformanceNode {
    const { entries, ...disk } = this.stop(id);
    const first = entries.filter(({ kind }) => kind === 'configuration');
    return this.start(id, { ...disk, commit: 0, entries: first }, starting);
  }

  /** Crashes a node, and returns its disk. */
  stop(id: number): StoredState {
    const node = this.node(id);
    this.connection.call({ call: 'stop', node: node.number });
    this.nodes.delete(id);
    this.crashes += 1;
    this.messages = this.messages.filter(({ from, to }) => from !== id && to !== id);
    return node.disk;
  }

  /** Calls a node, and carries out its output. */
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

  /**
   * Reports a lost message to its sender. The loss of a retry is reported one step later, or a node that
   * retries at once would loop for ever.
   */
  private lose(message: SentMessage): void {
    const node = this.node(message.from);
    if (!this.retries.has(message)) this.tellLoss(node, message.body);
    else this.losses.getOrInsert(node, []).push(message.body);
  }

  private tellLoss({ id }: ConformanceNode, body: unknown): void {
    const { length } = this.sent;
    this.call(id, { call: 'lost', body });
    for (const message of this.sent.slice(length)) this.retries.add(message);
  }

  /** Delivers the messages in flight, and those that they cause, up to a limit. */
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

  /** Runs until `isSo` holds, for at most `most` ticks. Returns whether it holds. */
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

  /** Makes all pending writes of a node durable, and the writes that those cause. */
  finishWrites(id: number): void {
    for (let count = 0; this.node(id).writes.length > 0; count++) {
      ensure(count < WRITES_MAX, `n${id} answers each \`written\` with another \`write\``);
      this.finishWrite(id);
    }
  }

  /** Gives a node a snapshot of all that it has applied. Returns the reason if the node rejects it. */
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

  /** Asks a node to compact its log up to its snapshot. Returns the reason if the node rejects that. */
  offerCompaction(node: ConformanceNode): string | undefined {
    const index = node.disk.snapshot?.index;
    if (index === undefined) return undefined;
    if (!this.leavesSnapshotsToLibrary)
      node.disk = diskAfter(node.disk, { compact: index }, node.disk);
    return this.call(node.id, { call: 'compact', index }).refused;
  }

  /** Whether a follower's clock is stopped, so that it cannot start an election. See `keptTerm`. */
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
      throw new AdapterCodeFailed(
        `the adapter’s own code failed in \`${call}\`: ${adapterError}`,
        'correct the adapter there; this says nothing about the library',
      );
    }
    if (panic !== undefined)
      throw mismatchOfPanic(panic, output, serverDeclarationsOf(this.hello) !== undefined);
    // Skip this for a whole server, whose reports Whitewater derives itself.
    const undeclared = serverDeclarationsOf(this.hello)
      ? undefined
      : (undeclaredIn(output, this.hello, this.about) ?? missingMembersIn(output, this.hello));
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

  /**
   * The commands in a snapshot. A whole server has its own format, so they are inferred from the snapshot's
   * index.
   */
  private commandsIn({ index, data }: AdapterSnapshot): readonly string[] {
    if (serverDeclarationsOf(this.hello) === undefined) return JSON.parse(data) as string[];
    return [...this.commands].flatMap(([at, command]) => (at <= index ? [command] : []));
  }

  private ensureOffered({ id }: ConformanceNode, written: AdapterSnapshot): void {
    // A whole server takes its own snapshots, so the one that it wrote need not match an offer.
    if (serverDeclarationsOf(this.hello) !== undefined) return;
    const offer = this.offers.find(({ index }) => index === written.index);
    const wrote = `n${id} wrote the snapshot ${toSortedJson(written)}`;
    ensure(offer !== undefined, `${wrote}, but no node was given one up to that index`);
    const isSame =
      isSameJson([offer.term, offer.data], [written.term, written.data]) &&
      sameMembers(offer.members, written.members);
    ensure(isSame, `${wrote} instead of ${toSortedJson(offer)}`);
  }
}

export function isFromLeader({ kind }: AdapterMessage): boolean {
  return kind === 'append-request' || kind === 'snapshot-request';
}

export function asksForVote({ kind }: AdapterMessage): boolean {
  return kind === 'vote-request' || kind === 'pre-vote-request';
}
