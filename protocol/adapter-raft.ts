// Runs the nodes of an adapter behind the interface that the world uses for the core. After every
// call, the answer is written into a `Node`, so that checks, conditions and diagrams work as usual.
// What the protocol does not report, such as the matchIndex of each peer, stays empty.

import {
  type AttachOutcome,
  awaitsAddition,
  type Configuration,
  configurationOf,
  copyNode,
  type DurableState,
  type Entry,
  isJoint,
  isVoter,
  type LogIndex,
  type Members,
  type Message,
  newLeader,
  type Node,
  type NodeId,
  type Options,
  type Output,
  type ReadStart,
  type RequestId,
  restoreNode,
  type Role,
  sameConfiguration,
  type Snapshot,
  takeSnapshot,
  type WritePosition,
} from '../core/index.ts';
import {
  type Ahead,
  type AheadPacket,
  type Boot,
  CAPABILITIES,
  type Capability,
  type Implementation,
  isSameRequest,
  type Raft,
  UNPLACED,
  Unsupported,
} from '../sim/index.ts';
import type { Adapter } from './adapter.ts';
import { AdapterFailure } from './connection.ts';
import type {
  AdapterEntry,
  AdapterMessage,
  AdapterOutput,
  AdapterSnapshot,
  Call,
  Status,
  TickAnswer,
} from './messages.ts';
import { addressed, type NodeCall, RemoteNode, type Turn } from './remote-node.ts';
import { noteAnswer } from './answers.ts';
import {
  type Carried,
  commandData,
  configurationFrom,
  entryFrom,
  entryTo,
  membersOf,
  messageFrom,
  snapshotFrom,
  snapshotTo,
} from './translate.ts';

interface AdapterNode extends Node {
  readonly remote: RemoteNode;
}

/** The nodes of one cluster that an adapter runs. */
export class AdapterRaft implements Raft {
  readonly about: Implementation;
  private readonly adapter: Adapter;
  /** Writes that the adapter has asked for during the present call. */
  private writes = 0;

  constructor(adapter: Adapter) {
    this.adapter = adapter;
    this.about = adapter.about;
  }

  restoreNode(
    id: NodeId,
    options: Options,
    _configuration: Configuration,
    durable: DurableState,
    { members, commitIndex, seed, incarnation }: Boot,
  ): Node {
    const remote = new RemoteNode(this.adapter, `${id}.${incarnation}`);
    const { snapshot, term, votedFor: vote, entries } = durable;
    const covered = snapshot?.index ?? 0;
    const { refused, committed = [] } = remote.ask({
      call: 'start',
      id,
      seed,
      options: settingsOf(options),
      members: membersOf(snapshot?.configuration ?? members),
      term,
      vote,
      commit: Math.max(commitIndex, covered),
      ...(snapshot === null ? {} : { snapshot: snapshotTo(snapshot) }),
      entries: entries.filter(({ index }) => index > covered).map(entryTo),
    });
    if (refused !== undefined) throw new Unsupported(refused);
    const node = Object.assign(restoreNode(id, options, members, durable), { remote });
    // Entries are handed out with the next call, but their members count from the start.
    for (const { index, members: changed } of committed) {
      if (changed !== undefined) adoptMembers(node, index, configurationFrom(changed));
    }
    return node;
  }

  stopNode(node: Node): void {
    (node as AdapterNode).remote.stop();
  }

  copyNode(original: Node): Node {
    const { remote } = original as AdapterNode;
    return Object.assign(copyNode(original), { remote: remote.copy() });
  }

  workAhead(steps: readonly Ahead[], ticking: readonly Node[]): void {
    const work: { remote: RemoteNode; asked: NodeCall; turn: Turn }[] = [];
    for (const { node, packet, isDurable } of steps) {
      const { remote } = node as AdapterNode;
      const turn = packet.kind === 'client-request' ? packet.request : packet;
      work.push({ remote, asked: callFor(remote, packet), turn });
      if (!isDurable || !mayLeadToWrite(node, packet)) continue;
      work.push({ remote, asked: { call: 'written' }, turn: 'written' });
    }
    const remotes = ticking
      .filter((node) => !wouldElectItself(node))
      .map((node) => (node as AdapterNode).remote)
      .filter(({ isAheadOfClock }) => !isAheadOfClock);
    if (work.length + remotes.length === 0) return;
    const answers = this.adapter.ask((connection) => {
      const calls: Call[] = work.map(({ remote, asked }) =>
        addressed(remote.wake(connection), asked),
      );
      if (remotes.length > 0) {
        const nodes = remotes.map((remote) => remote.wake(connection));
        calls.push({ call: 'tick', nodes, count: 1 });
      }
      return connection.callAll(calls);
    });
    for (const [at, { remote, asked, turn }] of work.entries()) {
      remote.guess({ turn, asked, output: answers[at] as AdapterOutput });
    }
    if (remotes.length > 0) takeTicks(remotes, answers[work.length] as TickAnswer);
  }

  tick(node: Node, _electionTimeout: number, out: Output): void {
    if (wouldElectItself(node)) return;
    const { remote } = node as AdapterNode;
    if (remote.reach('tick') === undefined) {
      this.workAhead([], [node]);
      remote.reach('tick');
    }
    for (const delivery of remote.deliveries) remote.ask({ call: 'delivered', ...delivery });
    remote.deliveries = [];
    this.handOut(node, out);
  }

  step(node: Node, message: Message, out: Output): void {
    const { remote } = node as AdapterNode;
    this.act(node, callFor(remote, message), out, message);
    noteAnswer(node, message, out);
  }

  acknowledgeWrite(node: Node, { term, lastIndex, lastTerm }: WritePosition, out: Output): void {
    node.stableTerm = Math.max(node.stableTerm, term);
    if (node.log.holds(lastIndex, lastTerm)) node.stableIndex = lastIndex;
    const { remote } = node as AdapterNode;
    for (let count = remote.writes.shift() ?? 0; count > 0; count--) {
      if (remote.reach('written') === undefined) remote.ask({ call: 'written' });
    }
    this.handOut(node, out);
  }

  acknowledgeApply(node: Node, index: LogIndex): void {
    node.lastApplied = index;
  }

  propose(node: Node, command: string, request: RequestId, out: Output) {
    const { lastIndex } = node.log;
    const refused = this.act(node, proposalOf(command, request), out, request);
    if (refused !== undefined) return refusalOf(node, refused);
    const index = placeOf(node, lastIndex, (entry) => isSameRequest(entry.request, request));
    return { ok: true, index, term: node.currentTerm } as const;
  }

  changeConfiguration(node: Node, members: Members, _by: RequestId, out: Output) {
    const target = configurationOf(members.voters, members.learners);
    if (node.role.kind === 'leader' && !isChanging(node)) {
      // The library may not check these, because its hosts do.
      if (target.voters.length === 0) return { ok: false, reason: 'no-voters' } as const;
      if (sameConfiguration(node.configuration, target)) {
        return { ok: false, reason: 'no-change' } as const;
      }
    }
    const { lastIndex } = node.log;
    const refused = this.act(node, { call: 'change', members: membersOf(target) }, out);
    if (refused !== undefined) return changeRefusalOf(node, refused);
    const index = placeOf(node, lastIndex, ({ kind }) => kind === 'configuration');
    return { ok: true, index, term: node.currentTerm } as const;
  }

  transferLeadership(node: Node, to: NodeId, out: Output) {
    if (node.role.kind === 'leader') {
      if (to === node.id) return { ok: false, reason: 'leads-already' } as const;
      if (!isVoter(node.configuration, to)) return { ok: false, reason: 'not-a-voter' } as const;
    }
    const refused = this.act(node, { call: 'transfer', to }, out);
    if (refused !== undefined) return refusalOf(node, refused);
    // Until when is not reported. It explains what the node refuses meanwhile.
    if (node.role.kind === 'leader') node.role.transfer = { target: to, isOrdered: true, ticks: 0 };
    out.events.push({ kind: 'transfer-started', target: to });
    return { ok: true } as const;
  }

  readIndex(node: Node, id: RequestId, _manner: unknown, out: Output): ReadStart {
    const { remote } = node as AdapterNode;
    const request = remote.beginRead(id);
    const refused = this.act(node, { call: 'read', request }, out, id);
    if (refused === undefined) return { ok: true };
    remote.reads.delete(request);
    return { ok: false, reason: 'not-leader', leader: node.leaderId };
  }

  campaign(node: Node, _manner: unknown, out: Output): void {
    if (!wouldElectItself(node)) this.act(node, { call: 'campaign' }, out);
  }

  setElectionTimeout(node: Node, ticks: number): void {
    (node as AdapterNode).remote.ask({ call: 'timeout', ticks });
  }

  takeSnapshot(node: Node, data: string, out: Output): Snapshot | null {
    const snapshot = takeSnapshot(node, data, out);
    if (snapshot === null) return null;
    this.act(node, { call: 'snapshot', snapshot: snapshotTo(snapshot) }, out);
    return snapshot;
  }

  compactLog(node: Node, upTo: LogIndex, out: Output): void {
    const { log } = node;
    const index = Math.min(upTo, node.snapshot?.index ?? 0);
    if (index <= log.baseIndex) return;
    log.compactTo(index);
    out.baseMoved();
    out.events.push({ kind: 'log-compacted', index });
    this.act(node, { call: 'compact', index }, out);
  }

  /** The network lost a snapshot that this node sent, or delivered it. */
  snapshotSent(node: Node, to: NodeId, arrived: boolean): void {
    (node as AdapterNode).remote.deliveries.push({ to, arrived });
  }

  attach(): AttachOutcome {
    throw unable('read-only-peers');
  }

  damageEntry(): void {
    throw unable('damaged-memory');
  }

  forgetLeader(): boolean {
    throw unable('forget-leader');
  }

  setOptions(): void {
    throw unable('changing-options');
  }

  stepDown(): boolean {
    throw unable('step-down');
  }

  /**
   * Makes a call, unless the node has answered it ahead of its `turn`, and hands out what follows.
   * Returns why it was refused.
   */
  private act(node: Node, call: NodeCall, out: Output, turn?: Turn): string | undefined {
    const { remote } = node as AdapterNode;
    const ahead = turn === undefined ? undefined : remote.reach(turn);
    const { refused } = ahead ?? remote.ask(call);
    this.handOut(node, out);
    return refused;
  }

  /** Writes the answers whose turn has come into the node and `out`. */
  private handOut(node: Node, out: Output): void {
    const { remote } = node as AdapterNode;
    this.writes = 0;
    for (const output of remote.take()) this.take(node, output, out);
    if (out.write.needed) remote.writes.push(this.writes);
  }

  /** Writes an answer into the node, and what it asks for into `out`. */
  private take(node: Node, output: AdapterOutput, out: Output): void {
    const { status, write, messages = [], messagesAfterWrite = [], committed = [] } = output;
    if (output.panic !== undefined) {
      throw this.adapter.fail(
        new AdapterFailure('panicked', `n${node.id} panics: ${output.panic}`),
      );
    }
    const next = node.handedOutIndex + 1;
    if (write !== undefined) {
      this.writes += 1;
      out.hardStateChanged();
      if (write.snapshot !== undefined) takeSentSnapshot(node, write.snapshot, out);
      if (write.entries !== undefined) takeEntries(node, write.entries, out);
    }
    if (status !== undefined) {
      if (status.leader !== node.leaderId) refuseReads((node as AdapterNode).remote, out);
      takeStatus(node, status, out);
    }
    send(node, messages, out.messages);
    send(node, messagesAfterWrite, out.messagesAfterWrite);
    const covered = write?.snapshot?.index ?? 0;
    for (const [at, entry] of committed.entries()) {
      // Entries up to the snapshot were to be applied before it, so they are part of it.
      if (entry.index > covered || entry.index !== next + at) takeCommitted(node, entry, out);
    }
    for (const { request: name, index } of output.reads ?? []) {
      const { reads } = (node as AdapterNode).remote;
      const read = reads.get(name);
      // A read that was asked for again may be confirmed more than once.
      if (read === undefined) continue;
      reads.delete(name);
      out.reads.push({ request: read.request, ok: true, readIndex: index });
    }
  }
}

/**
 * Sends messages. A node that was wiped and added again may have voted before. Until it knows that it
 * was added, it must not ask for votes as one of the earlier members. Libraries leave this to their hosts.
 */
function send(node: Node, messages: readonly AdapterMessage[], out: Output['messages']): void {
  const isFormer = awaitsAddition(node);
  for (const each of messages) {
    const message = messageFrom(node.id, node.log, each);
    const asks = message.kind === 'vote-request' || message.kind === 'pre-vote-request';
    if (!isFormer || !asks) out.push(message);
  }
}

/**
 * Whether such a node would win with its own vote, because it was once the only voter. Its time stands
 * still until it knows that it was added.
 */
function wouldElectItself(node: Node): boolean {
  const { voters, outgoing } = node.configuration;
  return awaitsAddition(node) && [...voters, ...outgoing].every((id) => id === node.id);
}

/** Whether a node may write something because of a packet, so that the end of the write can follow. */
function mayLeadToWrite({ role, currentTerm }: Node, packet: AheadPacket): boolean {
  if (packet.kind === 'client-request') {
    return packet.ask.kind === 'command' && role.kind === 'leader';
  }
  if ('term' in packet && packet.term > currentTerm) return true;
  if (packet.kind === 'append-request') return packet.entries.length > 0;
  return !HARMLESS.has(packet.kind);
}

/** Kinds of messages after which a node has nothing to write, unless their term is new to it. */
const HARMLESS: ReadonlySet<Message['kind']> = new Set([
  'append-response',
  'pre-vote-request',
  'read-request',
  'read-response',
  'snapshot-response',
]);

function callFor(remote: RemoteNode, packet: AheadPacket): NodeCall {
  if (packet.kind !== 'client-request') return { call: 'step', body: (packet as Carried).body };
  const { ask, request } = packet;
  if (ask.kind === 'command') return proposalOf(ask.command, request);
  return { call: 'read', request: remote.nameOfRead(request) };
}

function proposalOf(command: string, request: RequestId): NodeCall {
  return { call: 'propose', data: commandData(request, command) };
}

/** The reads that a node has begun are lost with its leader. Only the host knows who waits for them. */
function refuseReads(remote: RemoteNode, out: Output): void {
  for (const [name, { request, hasBegun }] of remote.reads) {
    if (!hasBegun) continue;
    remote.reads.delete(name);
    out.reads.push({ request, ok: false, reason: 'not-leader' });
  }
}

function unable(capability: Capability): Unsupported {
  return new Unsupported(`it cannot ${CAPABILITIES[capability]}`);
}

function takeTicks(remotes: readonly RemoteNode[], { ticks, outputs = [] }: TickAnswer): void {
  const stranger = outputs.find(({ node }) => remotes.every(({ number }) => number !== node));
  if (stranger !== undefined) {
    const message = `the adapter answered \`tick\` for node ${stranger.node}, which was not asked`;
    throw new AdapterFailure('unclear', message);
  }
  if (ticks !== 1) {
    throw new AdapterFailure('unclear', `the adapter made ${ticks} ticks instead of 1`);
  }
  for (const remote of remotes) {
    const output = outputs.find(({ node }) => node === remote.number);
    remote.guess({ turn: 'tick', asked: 1, output });
  }
}

function settingsOf(options: Options): Call<'start'>['options'] {
  return {
    electionTimeoutTicksMin: options.electionTimeoutTicksMin,
    electionTimeoutTicksMax: options.electionTimeoutTicksMax,
    heartbeatTicks: options.heartbeatTicks,
    preVote: options.preVote,
    checkQuorum: options.checkQuorum,
    batchSizeMax: options.batchSizeMax,
    inflightMax: options.inflightMax,
  };
}

/** A refusal in the words of the core, as far as the reason can be seen from outside. */
function refusalOf({ role, leaderId }: Node, why: string) {
  if (role.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: leaderId } as const;
  if (role.transfer === null) return { ok: false, reason: 'refused', why } as const;
  return { ok: false, reason: 'transfer-in-progress', target: role.transfer.target } as const;
}

function changeRefusalOf(node: Node, why: string) {
  const { log, commitIndex, currentTerm, configurationIndex: index } = node;
  const refusal = refusalOf(node, why);
  if (refusal.reason === 'not-leader') return refusal;
  if (isChanging(node)) return { ok: false, reason: 'change-in-progress', index } as const;
  if (refusal.reason !== 'refused' || log.termAt(commitIndex) === currentTerm) return refusal;
  return { ok: false, reason: 'no-commit-in-term' } as const;
}

/** Whether the members are joint, or an entry that changes them is not applied yet. */
function isChanging({ configuration, log, handedOutIndex }: Node): boolean {
  if (isJoint(configuration)) return true;
  return log.entriesFrom(handedOutIndex + 1).some(({ kind }) => kind === 'configuration');
}

/** The index of a new entry, if the node has already written it into its log. */
function placeOf({ log }: Node, after: LogIndex, isIt: (entry: Entry) => boolean): LogIndex {
  for (let index = after + 1; index <= log.lastIndex; index++) {
    const entry = log.entryAt(index);
    if (entry !== undefined && isIt(entry)) return index;
  }
  return UNPLACED;
}

function takeStatus(node: Node, status: Status, out: Output): void {
  const { role, term, vote, leader, commit } = status;
  if (role !== node.role.kind || term !== node.currentTerm) noteRole(node, status, out);
  if (role !== node.role.kind || (role === 'leader' && term !== node.currentTerm)) {
    node.role = roleOf(role);
  }
  node.currentTerm = term;
  node.votedFor = vote;
  node.leaderId = leader;
  // A node may know that entries are committed before it hands them out to be written.
  node.commitIndex = Math.min(commit, node.log.lastIndex);
}

/** Tells what a change of role or term means, as the core does itself. */
function noteRole({ role, currentTerm }: Node, next: Status, out: Output): void {
  const { term } = next;
  if (next.role === 'pre-candidate') {
    out.events.push({ kind: 'campaign-started', pre: true, term: term + 1 });
  } else if (next.role === 'candidate') {
    out.events.push({ kind: 'campaign-started', pre: false, term });
  } else if (role.kind === 'leader' && next.role === 'follower' && term === currentTerm) {
    out.events.push({ kind: 'stepped-down', reason: 'lost-quorum', term });
  }
}

function roleOf(kind: Status['role']): Role {
  switch (kind) {
    case 'follower':
      return { kind };
    case 'pre-candidate':
      return { kind, ballots: [], round: 0 };
    case 'candidate':
      return { kind, ballots: [], force: false };
    case 'leader':
      return newLeader();
  }
}

function takeSentSnapshot(node: Node, sent: AdapterSnapshot, out: Output): void {
  const snapshot = snapshotFrom(sent);
  const { index, configuration, configurationIndex } = snapshot;
  // What was to be applied before is part of the snapshot.
  out.committed.clear();
  node.snapshot = snapshot;
  node.log.resetTo(snapshot);
  node.stableIndex = Math.min(node.stableIndex, index);
  node.commitIndex = index;
  node.handedOutIndex = index;
  node.lastApplied = index;
  adoptMembers(node, configurationIndex, configuration);
  out.events.push({ kind: 'snapshot-installed', index });
  out.snapshotChanged(snapshot);
  out.baseMoved();
  out.install = snapshot;
}

/** Entries replace the end of the log from the first of them on. */
function takeEntries(node: Node, entries: readonly AdapterEntry[], out: Output): void {
  const { id, log } = node;
  const [first] = entries;
  if (first === undefined) return;
  const { index } = first;
  if (index <= log.baseIndex || index > log.lastIndex + 1) {
    const range = `${log.baseIndex + 1} to ${log.lastIndex + 1}`;
    throw new AdapterFailure(
      'unclear',
      `n${id} writes entries from index ${index} on, but its log can continue only at ${range}`,
    );
  }
  if (index <= log.lastIndex) log.truncateFrom(index);
  node.stableIndex = Math.min(node.stableIndex, index - 1);
  for (const entry of entries) log.append(entryFrom(log.lastChecksum, entry));
  out.logChangedFrom(index);
}

/** An entry is to be applied: the one in the log, unless the implementation hands out another. */
function takeCommitted(node: Node, committed: AdapterEntry, out: Output): void {
  const { index, members } = committed;
  const own = node.log.entryAt(index);
  const previous = node.log.checksumAt(index - 1) ?? 0;
  const entry = entryFrom(previous, committed);
  out.committed.push(own?.checksum === entry.checksum ? own : entry);
  node.handedOutIndex = index;
  node.commitIndex = Math.max(node.commitIndex, Math.min(index, node.log.lastIndex));
  if (members === undefined) return;
  const configuration = configurationFrom(members);
  adoptMembers(node, index, configuration);
  out.events.push({ kind: 'configuration-adopted', configuration, index });
  out.events.push({ kind: 'configuration-changed', configuration, index });
}

function adoptMembers(node: Node, index: LogIndex, configuration: Configuration): void {
  node.configuration = configuration;
  node.configurationIndex = index;
  // After a restart, an entry is handed out again.
  const { index: last = -1 } = node.configurations.at(-1) ?? {};
  if (index > last) node.configurations.push({ index, configuration });
}
