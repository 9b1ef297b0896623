#!/usr/bin/env node
// Runs nodes of @coaty/consensus.raft in Whitewater: the part of it that is a port of etcd's raft.

import { format } from 'node:util';
import { discardLogger } from '@coaty/consensus.raft/ported/logger.js';
import { SnapshotStatus } from '@coaty/consensus.raft/ported/node.js';
import {
  CampaignType,
  Raft,
  RaftConfig,
  ReadOnlyOption,
  StateType,
} from '@coaty/consensus.raft/ported/raft.js';
import pb from '@coaty/consensus.raft/ported/raftpb/raft.pb.js';
import { RawNode } from '@coaty/consensus.raft/ported/rawnode.js';
import {
  ErrSnapshotTemporarilyUnavailable,
  MemoryStorage,
} from '@coaty/consensus.raft/ported/storage.js';
import { adapterFor, randomNumbers, serve } from '../javascript/kit/plain.mjs';

/** @type {import('../javascript/kit/messages.mjs').About} */
const ABOUT = {
  protocol: 5,
  failOn: 'convention',
  name: '@coaty/consensus.raft',
  version: '1.0.0',
  can: [
    'campaign',
    'forced-campaigns',
    'timeouts',
    'transfer',
    'exact-leader',
    'changes',
    'joint-consensus',
    'learners',
    'reads',
    'snapshots',
    'progress',
    'explicit-joint',
    'durable-state-machine',
    'unreachable-peers',
    'aborted-transfers',
    'read-errors',
    'start-errors',
    'reported-configuration',
  ],
  added: ['read-errors', 'start-errors'].map((name) => ({ name, edition: '0.9' })),
  options: [
    'electionTimeoutTicksMax',
    'preVote',
    'checkQuorum',
    'batchSizeMax',
    'inflightMax',
    'leaseReads',
  ],
  // Both limits are off at 0.
  settings: ['maxCommittedSizePerReady', 'maxUncommittedEntriesSize'].map((name) => ({
    name,
    min: 0,
    max: 400,
    usual: 0,
  })),
  contract: { removedLeader: 'keeps-leading', ids: 'never-reused' },
};

const ROLES = {
  [StateType.StateFollower]: 'follower',
  [StateType.StatePreCandidate]: 'pre-candidate',
  [StateType.StateCandidate]: 'candidate',
  [StateType.StateLeader]: 'leader',
};

const KINDS = {
  MsgPreVote: 'pre-vote-request',
  MsgPreVoteResp: 'pre-vote-response',
  MsgVote: 'vote-request',
  MsgVoteResp: 'vote-response',
  MsgApp: 'append-request',
  MsgAppResp: 'append-response',
  MsgHeartbeat: 'append-request',
  MsgHeartbeatResp: 'append-response',
  MsgSnap: 'snapshot-request',
  MsgTimeoutNow: 'timeout-now',
  MsgReadIndex: 'read-request',
  MsgReadIndexResp: 'read-response',
};

// The library draws election timeouts from one generator for all nodes. Here, a node draws its own
// after each call in which the library wanted to.
const UNDRAWN = Infinity;
Raft.prototype.resetRandomizedElectionTimeout = function () {
  this.randomizedElectionTimeout = UNDRAWN;
};

class Node {
  /** @param {import('../javascript/kit/messages.mjs').StartCall} call */
  constructor(call) {
    const { id, seed, options, term, vote, snapshot, entries, verbose, settings = [] } = call;
    const { index: applied = 0, members } = call.applied ?? snapshot ?? { members: call.members };
    /** The next answer. */
    this.out = {};
    this.isVerbose = verbose === true;
    this.options = options;
    this.draw = randomNumbers(seed);
    this.members = confStateOf(members);
    this.storage = MemoryStorage.NewMemoryStorage();
    if (snapshot !== undefined) this.storage.ApplySnapshot(snapshotOf(snapshot));
    this.storage.Append(entries.map(entryOf));
    // A new commit index alone is not synced, but what was applied is committed.
    const hard = new pb.HardState({
      term,
      vote: nameOf(vote),
      commit: Math.max(call.commit, applied),
    });
    this.storage.SetHardState(hard);
    // A MemoryStorage knows only the members of its snapshot.
    this.storage.InitialState = () => [hard, this.members, null];
    this.failsNextRead = (call.failing ?? []).length > 0;
    this.storage.Snapshot = () => this.readSnapshot();
    this.raw = RawNode.NewRawNode(
      new RaftConfig({
        id: nameOf(id),
        electionTick: options.electionTimeoutTicksMin,
        heartbeatTick: options.heartbeatTicks,
        storage: this.storage,
        applied,
        ...Object.fromEntries(settings.map(({ name, value }) => [name, value])),
        maxSizePerMsg: options.batchSizeMax,
        maxInflightMsgs: options.inflightMax,
        preVote: options.preVote,
        checkQuorum: options.checkQuorum,
        readOnlyOption: ReadOnlyOption[options.leaseReads ? 'ReadOnlyLeaseBased' : 'ReadOnlySafe'],
        disableProposalForwarding: true,
        logger: verbose ? loggerFor((line) => (this.out.log ??= []).push(line)) : discardLogger,
      }),
    );
    /** The Ready that is being written. The library allows one at a time. */
    this.writing = null;
    this.out.status = this.handedOut = this.status();
  }

  tick() {
    const { raft } = this.raw;
    this.raw.tick();
    // A pre-candidate keeps its timeout. The simulator sets it for one election only.
    if (this.hasSetTimeout && raft.electionElapsed === 0) raft.resetRandomizedElectionTimeout();
  }

  step({ body }) {
    // An error says that the message is of no use any more.
    this.raw.step(new pb.Message(body));
  }

  written() {
    const ready = this.writing;
    this.writing = null;
    if (ready !== null) this.finish(ready);
  }

  propose({ data }) {
    return this.raw.propose(data)?.message;
  }

  campaign({ force }) {
    // The library's only way to force an election is the message of a transfer.
    if (force) this.step({ body: { type: pb.MessageType.MsgTimeoutNow, to: this.raw.raft.id } });
    else this.raw.campaign();
  }

  timeout({ ticks }) {
    this.raw.raft.randomizedElectionTimeout = ticks;
    this.hasSetTimeout = true;
  }

  read({ request }) {
    this.raw.readIndex(request);
    if (!this.raw.raft.hasLeader())
      return 'the node knows no leader, so the library dropped the read';
  }

  transfer({ to }) {
    if (!this.leads()) return 'it is not the leader';
    this.raw.transferLeader(nameOf(to));
    if (this.raw.raft.leadTransferee !== nameOf(to)) return 'the library ignored the transfer';
  }

  change({ members, request, joint }) {
    const { raft } = this.raw;
    const now = { learners: [], ...membersFrom(this.members) };
    const { voters, learners = [] } = members;
    const removed = without([...now.voters, ...now.learners], [...voters, ...learners]);
    const changes = [
      ...changesOf(pb.ConfChangeType.ConfChangeAddNode, without(voters, now.voters)),
      ...changesOf(pb.ConfChangeType.ConfChangeAddLearnerNode, without(learners, now.learners)),
      ...changesOf(pb.ConfChangeType.ConfChangeRemoveNode, removed),
    ];
    if (changes.length === 0 && joint !== 'leave') return 'the configuration would not change';
    const { ConfChangeTransitionAuto, ConfChangeTransitionJointExplicit } = pb.ConfChangeTransition;
    const transition =
      joint === 'stay' ? ConfChangeTransitionJointExplicit : ConfChangeTransitionAuto;
    const change = new pb.ConfChangeV2(joint === 'leave' ? {} : { changes, transition });
    const pending = raft.pendingConfIndex;
    const refusal = this.raw.proposeConfChange(change)?.message;
    if (refusal === undefined && raft.pendingConfIndex === pending) {
      const why = 'the library replaced the membership change with an empty entry';
      this.out.failed = [{ call: 'change', request, why }];
    }
    return refusal;
  }

  snapshot({ snapshot: { index, members, data } }) {
    return this.storage.CreateSnapshot(index, confStateOf(members), data)[1]?.message;
  }

  compact({ index }) {
    return this.storage.Compact(index)?.message;
  }

  delivered({ to, arrived }) {
    const { SnapshotFinish, SnapshotFailure } = SnapshotStatus;
    this.raw.reportSnapshot(nameOf(to), arrived ? SnapshotFinish : SnapshotFailure);
  }

  unreachable({ to }) {
    this.raw.reportUnreachable(nameOf(to));
  }

  failStorage() {
    this.failsNextRead = true;
  }

  /**
   * This is the only error of a storage after which the library promises to go on.
   * @returns {ReturnType<MemoryStorage['Snapshot']>}
   */
  readSnapshot() {
    if (!this.failsNextRead) return MemoryStorage.prototype.Snapshot.call(this.storage);
    this.failsNextRead = false;
    this.out.raised = [{ access: 'read' }];
    return [new pb.Snapshot(), new ErrSnapshotTemporarilyUnavailable()];
  }

  output() {
    while (this.writing === null && this.raw.hasReady()) this.take(this.raw.ready());
    if (this.raw.raft.randomizedElectionTimeout === UNDRAWN) this.drawTimeout();
    if (this.writing === null) this.reportProgress();
    if (this.isVerbose) this.reportView();
    const isTransferring = this.raw.raft.leadTransferee !== nameOf(-1);
    if (this.wasTransferring && !isTransferring && this.leads()) this.out.transferAborted = true;
    this.wasTransferring = isTransferring;
    const { out } = this;
    this.out = {};
    return out;
  }

  /** Like the host in the library, this one writes first, then sends, and then applies. */
  take(ready) {
    const { out } = this;
    out.status = this.handedOut = this.status();
    this.reportProgress();
    if (ready.messages.length > 0) {
      out.messagesAfterWrite = (out.messagesAfterWrite ?? []).concat(ready.messages.map(describe));
    }
    const hasSnapshot = !ready.snapshot.isEmptySnap();
    if (!ready.mustSync && !hasSnapshot) {
      this.finish(ready);
      return;
    }
    this.writing = ready;
    out.write = { entries: ready.entries.map(entryFrom) };
    if (hasSnapshot) out.write.snapshot = snapshotFrom(ready.snapshot);
  }

  /** Does what has to wait until a Ready is durable. */
  finish(ready) {
    const { out, storage } = this;
    if (!ready.snapshot.isEmptySnap()) {
      storage.ApplySnapshot(ready.snapshot);
      this.members = ready.snapshot.metadata.confState;
    }
    if (!ready.hardState.isEmptyHardState()) storage.SetHardState(ready.hardState);
    storage.Append(ready.entries);
    for (const entry of ready.committedEntries) {
      const committed = entryFrom(entry);
      if (entry.type !== pb.EntryType.EntryNormal) {
        this.members = this.raw.applyConfChange(new pb.ConfChangeV2(entry.data ?? {}));
        committed.members = membersFrom(this.members);
        out.status = { ...this.handedOut, members: this.status().members };
      }
      (out.committed ??= []).push(committed);
    }
    for (const { requestCtx: request, index } of ready.readStates) {
      (out.reads ??= []).push({ request, index });
    }
    this.raw.advance(ready);
  }

  /** @returns {[string, import('@coaty/consensus.raft/ported/tracker/progress.js').Progress][]} */
  peers() {
    const { prs, id } = this.raw.raft;
    return this.leads() ? [...prs.progress].filter(([name]) => name !== id) : [];
  }

  reportProgress() {
    this.out.progress = this.peers().map(([name, { match, next }]) => ({
      id: idOf(name),
      match,
      next,
    }));
  }

  reportView() {
    const peers = this.peers().map(([name, peer]) => `${name}: ${peer}`);
    this.out.view = [StateType[this.raw.raft.state], ...peers].join('; ');
  }

  leads() {
    return this.raw.raft.state === StateType.StateLeader;
  }

  status() {
    const { state, term, vote, lead, raftLog, prs } = this.raw.raft;
    const members = membersFrom(prs.confState());
    const commit = raftLog.committed;
    return { role: ROLES[state], term, vote: idOf(vote), leader: idOf(lead), commit, members };
  }

  drawTimeout() {
    const { electionTimeoutTicksMin, electionTimeoutTicksMax } = this.options;
    this.raw.raft.randomizedElectionTimeout = this.draw(
      electionTimeoutTicksMin,
      electionTimeoutTicksMax,
    );
    this.hasSetTimeout = false;
  }
}

/**
 * A logger that panics like the silent one.
 * @param {(line: string) => void} write
 * @returns {import('@coaty/consensus.raft/ported/logger.js').Logger}
 */
function loggerFor(write) {
  /** @type {(text: string, ...values: unknown[]) => void} */
  const log = (text, ...values) => write(format(text, ...values));
  return Object.assign(Object.create(discardLogger), { infof: log, warningf: log, errorf: log });
}

/** The library names nodes by text, and none by an empty one. */
const nameOf = (id) => (id < 0 ? '' : String(id));
const idOf = (name) => (name === '' ? -1 : Number(name));
const changesOf = (type, ids) =>
  ids.map((id) => new pb.ConfChangeSingle({ type, nodeId: nameOf(id) }));
const without = (ids, others) => ids.filter((id) => !others.includes(id));

/** Voters that become learners at the end of a joint change are in a list of their own. */
function confStateOf({ voters, outgoing = [], learners = [], staysJoint = false }) {
  return new pb.ConfState({
    voters: voters.map(nameOf),
    votersOutgoing: outgoing.map(nameOf),
    learners: without(learners, outgoing).map(nameOf),
    learnersNext: learners.filter((id) => outgoing.includes(id)).map(nameOf),
    autoLeave: outgoing.length > 0 && !staysJoint,
  });
}

function membersFrom({ voters, votersOutgoing, learners, learnersNext, autoLeave }) {
  const members = { voters: voters.map(idOf) };
  if (votersOutgoing.length > 0) members.outgoing = votersOutgoing.map(idOf);
  if (votersOutgoing.length > 0 && !autoLeave) members.staysJoint = true;
  const allLearners = [...learners, ...learnersNext];
  if (allLearners.length > 0) members.learners = allLearners.map(idOf);
  return members;
}

function entryOf({ index, term, kind, data }) {
  if (kind !== 'configuration') return new pb.Entry({ index, term, data });
  return new pb.Entry({
    index,
    term,
    type: pb.EntryType.EntryConfChangeV2,
    data: JSON.parse(data),
  });
}

function entryFrom({ index, term, type, data }) {
  if (type !== pb.EntryType.EntryNormal) {
    return { index, term, kind: 'configuration', data: JSON.stringify(data) };
  }
  return data === null ? { index, term, kind: 'no-op' } : { index, term, data };
}

function snapshotOf({ index, term, members, data }) {
  return new pb.Snapshot({ data, metadata: { index, term, confState: confStateOf(members) } });
}

function snapshotFrom({ data, metadata: { index, term, confState } }) {
  return { index, term, members: membersFrom(confState), data };
}

/** Adds what the checks and diagrams need to know. Only `body` is delivered. */
function describe(message) {
  const { type, to, term, entries, commit, reject, context } = message;
  const { snapshot, ...rest } = message;
  const isSnapshot = type === pb.MessageType.MsgSnap;
  return {
    kind: KINDS[pb.MessageType[type]],
    to: idOf(to),
    term,
    index: isSnapshot ? snapshot.metadata.index : message.index,
    logTerm: isSnapshot ? snapshot.metadata.term : message.logTerm,
    entries: entries.length,
    commit,
    refused: reject,
    forced: context === CampaignType.campaignTransfer,
    // The others have an empty snapshot, which would make up half of their text.
    body: isSnapshot ? message : rest,
  };
}

serve(adapterFor(ABOUT, Node));
