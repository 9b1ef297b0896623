// The core behind the protocol, in this process. What the direct path finds and this one does not
// is what Whitewater would miss in any other library.

import * as cleanCore from '../../core/index.ts';
import type { Entry, LogBase, Message, Node, Snapshot, WritePosition } from '../../core/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import {
  type AdapterMessage,
  type AdapterOutput,
  type AdapterSnapshot,
  ADJUSTABLE_OPTIONS,
  type Call,
  CAPABILITIES,
  type Capability,
  type HelloAnswer,
  type Members,
  type Status,
} from '../../sim/protocol/messages.ts';
import {
  configurationFrom,
  fromAdapterEntry,
  toAdapterEntry,
  toAdapterMembers,
  parseRequestId,
} from '../../sim/protocol/translate.ts';
import { drawBetween, saltOf } from '../../sim/common/determinism/random.ts';

type Core = typeof cleanCore;

const LACKING = [
  'lost-messages',
  'late-write-errors',
  'snapshot-errors',
  'shutdown',
  'start-errors',
];

const HELLO: HelloAnswer = {
  protocol: 5,
  name: 'the core',
  version: '1',
  failOn: 'convention',
  can: (Object.keys(CAPABILITIES) as Capability[]).filter((name) => !LACKING.includes(name)),
  options: [...ADJUSTABLE_OPTIONS],
  writeOrder: 'state-first',
  contract: {
    configuration: 'append',
    applies: 'during-write',
    removedNodes: 'told',
    joiners: 'empty',
    snapshots: 'library',
  },
};

/**
 * The core's own assertions are passed over, so only the checks can find a bug in it. With the `seed`
 * of the run, nodes draw the same election timeouts as on the direct path, until they restart.
 */
export function coreAdapter(core: Core = cleanCore, seed?: string): Adapter {
  return new Adapter(() => connectionTo(() => answerer(core, seed)));
}

export function answerer(
  core: Core = cleanCore,
  seed?: string,
  hasProgress = true,
): (call: Call) => unknown {
  const nodes: (CoreNode | undefined)[] = [];
  const answer = (call: Call): unknown => {
    if (call.call === 'hello') return HELLO;
    if (call.call === 'tick') {
      for (let ticks = 1; ; ticks++) {
        const all = call.nodes.map((node) => ({ node, ...nodes[node]!.tick() }));
        const outputs = all.filter((output) => Object.keys(output).length > 1);
        if (outputs.length > 0 || ticks === call.count) return { ticks, outputs };
      }
    }
    if (call.call === 'start') nodes[call.node] = new CoreNode(core, call, seed, hasProgress);
    if (call.call === 'stop') nodes[call.node] = undefined;
    return nodes[call.node]?.answer(call) ?? {};
  };
  return (call) =>
    core.continueAfterFailures(
      () => undefined,
      () => answer(call),
    );
}

class CoreNode {
  private readonly core: Core;
  private readonly node: Node;
  private readonly out: cleanCore.Output;
  private readonly seed: number;
  private readonly timerSalt: number;
  private readonly writes: WritePosition[] = [];
  /** The names of reads. To the core, a read is its offset here. */
  private readonly reads: string[] = [];
  private readonly hasProgress: boolean;
  /** What was reported last. */
  private status: Status | undefined;
  private members: { readonly of: cleanCore.Configuration; readonly reported: Members } | undefined;
  private progress = '';
  private unapplied: Entry[] = [];
  private base: LogBase;
  private ticks = 0;
  private limit = Infinity;
  private failsWrite = false;

  constructor(core: Core, call: Call<'start'>, seed: string | undefined, hasProgress: boolean) {
    this.hasProgress = hasProgress;
    this.timerSalt = seed === undefined ? call.seed : saltOf(seed, `timer/${call.id}`);
    this.core = core;
    this.out = new core.Output();
    this.seed = call.seed;
    this.base = call.state === undefined ? core.LOG_START : (JSON.parse(call.state) as LogBase);
    const entries: Entry[] = [];
    for (const entry of call.entries)
      entries.push(fromAdapterEntry((entries.at(-1) ?? this.base).checksum, entry, true));
    const members = call.joins === true ? core.NO_CONFIGURATION : configurationFrom(call.members);
    const snapshot = call.snapshot === undefined ? null : snapshotFrom(call.snapshot);
    const last = entries.find(({ index }) => index === call.applied?.index);
    const durable = {
      term: call.term,
      votedFor: call.vote,
      snapshot,
      base: this.base,
      entries,
      ...(last && { applied: last.index, appliedTerm: last.term }),
    };
    this.node = core.restoreNode(call.id, core.completeOptions(call.options), members, durable);
  }

  tick(): AdapterOutput {
    const { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max } = this.node.options;
    this.ticks += 1;
    this.core.tick(this.node, drawBetween(this.timerSalt, this.ticks, 0, min, max), this.out);
    return this.output();
  }

  answer(call: Call): AdapterOutput {
    const { reason } = (this.carryOut(call) ?? {}) as { reason?: string };
    const output = this.output();
    if (reason !== undefined) output.refused = reason;
    return output;
  }

  private carryOut(call: Call): unknown {
    const { core, node, out } = this;
    switch (call.call) {
      case 'step':
        return core.step(node, call.body as Message, out);
      case 'written':
        return this.writes.length > 0 && core.acknowledgeWrite(node, this.writes.shift()!, out);
      case 'propose':
        return core.propose(
          node,
          call.data.slice(call.data.indexOf(' ') + 1),
          parseRequestId(call.data),
          out,
        );
      case 'read': {
        if (!this.reads.includes(call.request)) this.reads.push(call.request);
        // The seed tells them from the reads of other nodes, and from those before a restart.
        const request = { client: this.seed, sequence: this.reads.indexOf(call.request) };
        return core.readIndex(node, request, call.lease === true ? 'lease' : 'index', out);
      }
      case 'change':
        return core.changeConfiguration(
          node,
          { ...configurationFrom(call.members), ...(call.joint && { joint: call.joint }) },
          core.NO_REQUEST,
          out,
        );
      case 'transfer':
        return core.transferLeadership(node, call.to, out);
      case 'campaign': {
        const { force = false } = call;
        return core.campaign(node, { preVote: node.options.preVote && !force, force }, out);
      }
      case 'stepDown':
        return core.stepDown(node, out);
      case 'forgetLeader':
        return core.forgetLeader(node, out) || { ok: false, reason: 'bound-by-lease' };
      case 'configure':
        node.options = core.completeOptions(call.options);
        return undefined;
      case 'timeout':
        return core.setElectionTimeout(node, call.ticks);
      case 'unreachable':
        return core.reportUnreachable(node, call.to);
      case 'apply':
        this.limit = call.limit < 0 ? Infinity : call.limit;
        return undefined;
      case 'failStorage':
        this.failsWrite ||= call.access === 'write';
        return undefined;
      case 'snapshot':
        return core.takeSnapshot(node, call.snapshot.data, out);
      case 'compact':
        return core.compactLog(node, call.index, out);
      default:
        return undefined;
    }
  }

  private output(): AdapterOutput {
    const { node, out } = this;
    if (this.failsWrite && out.write.needed) return { stopped: 'a write failed' };
    const { role, currentTerm: term, votedFor: vote, leaderId: leader, commitIndex: commit } = node;
    const output: AdapterOutput = {};
    if (node.configuration !== this.members?.of)
      this.members = { of: node.configuration, reported: toAdapterMembers(node.configuration) };
    const members = this.members.reported;
    const status = { role: role.kind as Status['role'], term, vote, leader, commit, members };
    if (!isSameStatus(status, this.status)) output.status = this.status = status;
    const peers = this.hasProgress ? this.ifNew(this.peers()) : undefined;
    if (peers !== undefined && peers.length > 0) output.progress = peers;
    if (out.isEmpty && this.unapplied.length === 0) return output;
    if ([...out.events].some(({ kind }) => kind === 'transfer-aborted'))
      output.transferAborted = true;
    if (out.write.needed) output.write = this.write();
    if (out.messages.count > 0) output.messages = listOf(out.messages).map(messageTo);
    if (out.messagesAfterWrite.count > 0)
      output.messagesAfterWrite = listOf(out.messagesAfterWrite).map(messageTo);
    const committed = this.takeCommitted();
    if (committed.length > 0) output.committed = committed.map(toAdapterEntry);
    for (const read of listOf(out.reads)) {
      if (read.request.client !== this.seed) continue;
      const request = this.reads[read.request.sequence];
      if (read.ok) (output.reads ??= []).push({ request, index: read.readIndex });
      else (output.failed ??= []).push({ call: 'read', request, why: read.reason });
    }
    for (const { index } of committed) this.core.acknowledgeApply(node, index);
    out.clear();
    return output;
  }

  private peers(): NonNullable<AdapterOutput['progress']> {
    const { role } = this.node;
    if (role.kind !== 'leader') return [];
    return role.targets.map((id) => ({
      id,
      match: role.matchIndex[id] ?? 0,
      next: Math.max(0, role.nextIndex[id] ?? 0),
    }));
  }

  private takeCommitted(): readonly Entry[] {
    const { node, out } = this;
    // The core applies entries after a snapshot of the same call, but an answer has them before it.
    if (out.install !== null)
      this.unapplied = this.unapplied.filter(({ index }) => index > node.lastApplied);
    this.unapplied.push(...listOf(out.committed));
    const due = this.unapplied.filter(({ index }) => index <= this.limit);
    return out.install === null ? this.unapplied.splice(0, due.length) : [];
  }

  private write(): NonNullable<AdapterOutput['write']> {
    const { log, currentTerm: term } = this.node;
    const { fromIndex, snapshot, movesBase } = this.out.write;
    const { install } = this.out;
    this.writes.push({ term, lastIndex: log.lastIndex, lastTerm: log.lastTerm });
    if (movesBase || install !== null) this.base = log.base;
    return {
      state: JSON.stringify(this.base),
      ...(install === null
        ? {}
        : { snapshot: snapshotTo(install), keepsLog: log.lastIndex > install.index }),
      ...(install === null && snapshot !== null ? { taken: snapshotTo(snapshot) } : {}),
      ...(fromIndex === 0
        ? {}
        : { truncate: fromIndex, entries: log.entriesFrom(fromIndex).map(toAdapterEntry) }),
      ...(movesBase ? { compact: log.baseIndex } : {}),
    };
  }

  private ifNew<Value>(progress: Value): Value | undefined {
    const text = JSON.stringify(progress);
    if (this.progress === text) return undefined;
    this.progress = text;
    return progress;
  }
}

function isSameStatus(one: Status, other: Status | undefined): boolean {
  return (
    one.role === other?.role &&
    one.term === other.term &&
    one.vote === other.vote &&
    one.leader === other.leader &&
    one.commit === other.commit &&
    one.members === other.members
  );
}

function listOf<Item>({ items, count }: cleanCore.Bag<Item>): Item[] {
  return items.slice(0, count);
}

function snapshotTo({ index, term, configuration, data, ...rest }: Snapshot): AdapterSnapshot {
  return {
    index,
    term,
    members: toAdapterMembers(configuration),
    data,
    extra: JSON.stringify(rest),
  };
}

function snapshotFrom({ index, term, members, data, extra }: AdapterSnapshot): Snapshot {
  return {
    ...(JSON.parse(extra!) as Snapshot),
    index,
    term,
    configuration: configurationFrom(members),
    data,
  };
}

function messageTo(body: Message): AdapterMessage {
  const kind = body.kind as AdapterMessage['kind'];
  return { kind, to: body.to, term: 'term' in body ? body.term : 0, ...contentOf(body), body };
}

function contentOf(message: Message): Partial<AdapterMessage> {
  switch (message.kind) {
    case 'pre-vote-request':
      return { index: message.lastLogIndex, logTerm: message.lastLogTerm };
    case 'vote-request':
      return { index: message.lastLogIndex, logTerm: message.lastLogTerm, forced: message.force };
    case 'pre-vote-response':
    case 'vote-response':
      return { refused: !message.granted };
    case 'append-request':
      return {
        index: message.prevLogIndex,
        logTerm: message.prevLogTerm,
        entries: message.entries.length,
        commit: message.leaderCommit,
      };
    case 'append-response':
      return message.success
        ? { index: message.matchIndex }
        : { index: message.rejectedIndex, refused: true };
    case 'snapshot-request':
      return { index: message.index, logTerm: message.indexTerm };
    case 'snapshot-response':
      return { index: message.matchIndex };
    case 'read-response':
      return message.ok ? { index: message.readIndex } : { refused: true };
    default:
      return {};
  }
}
