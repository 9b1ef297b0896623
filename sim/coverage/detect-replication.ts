// Detects the coverage points of replication and commitment.
// Source: paper sections 5.3 and 5.4; thesis sections 3.10 and 10.2.

import {
  type AppendRequest,
  type AppendResponse,
  type Configuration,
  type Leader,
  type LogIndex,
  type NodeId,
  quorumIndex,
} from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isJoint } from '../common/majority.ts';
import type { ObservedCall, DetectorContext } from './call.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** The multiplier that packs two node ids into one key. It must exceed every id: see `NODES_MAX`. */
const NODE_PAIR_STRIDE = 8192;

/**
 * Detects duplicate and late AppendEntries responses, before the node handles them. Also saves the leader's
 * progress for that peer, to compare it after the call.
 */
export function coverLateAppendResponse(
  { memory, reach }: DetectorContext,
  core: NodeView,
  message: AppendResponse,
): void {
  memory.flow = null;
  if (core.role.kind !== 'leader') {
    if (memory.led.has(core.id)) reach('answer-to-former-leader');
    return;
  }
  memory.flow = leaderStateOf(core)?.peers[message.from]?.flow ?? null;
  memory.nextIndex = core.role.nextIndex[message.from] ?? 0;
  if (!message.success || message.term !== core.currentTerm) return;
  const pair = core.id * NODE_PAIR_STRIDE + message.from;
  const newest = memory.acknowledged.get(pair) ?? -1;
  if (message.id === newest) reach('duplicate-answer-ignored');
  else if (message.id < newest) reach('overtaken-answer-ignored');
  else memory.acknowledged.set(pair, message.id);
}

/** Detects the coverage points of replication and commitment, after a call into a node. */
export function coverReplication(call: ObservedCall): void {
  const { core, message, request } = call;
  if (message?.kind === 'append-request') coverAppendRequest(call, message);
  if (core.role.kind !== 'leader') return;
  const leader = leaderStateOf(core);
  if (message?.kind === 'append-response') {
    if (leader !== undefined) coverHandledAppendResponse(call, leader, message);
    if (message.term === core.currentTerm && message.matchIndex > core.commitIndex)
      coverUncommittedOnQuorum(call);
  } else if (request !== null && leader !== undefined) {
    for (const peer of leader.targets) coverPipelining(call, leader, peer);
  }
  if (core.commitIndex > call.before.commitIndex) coverCommit(call);
}

/** A leader's internal replication state. Undefined for other roles, and for an external library. */
function leaderStateOf(node: NodeView): ReadOnly<Leader> | undefined {
  const role = internalStateOf(node)?.role;
  return role?.kind === 'leader' ? role : undefined;
}

function coverAppendRequest(call: ObservedCall, message: AppendRequest): void {
  const { host, core, before, out, memory, reach } = call;
  const { fromIndex } = out.write;
  const { entries, prevLogIndex, leaderCommit } = message;
  if (fromIndex > 0 && fromIndex <= before.lastIndex) {
    reach('conflicting-suffix-overwritten');
    if (memory.leaderOf.get(before.lastTerm) === host.id) reach('deposed-leader-drops-entries');
  }
  if (out.events.count > 0 && coverAppendRejection(call)) return;
  const matched = prevLogIndex + entries.length;
  if (entries.length > 0 && fromIndex === 0 && matched <= before.lastIndex) {
    reach('entries-repeated');
    if (matched < before.lastIndex) reach('late-append-cuts-nothing');
  }
  if (entries.length > 1 && entries.length === core.options.batchEntriesMax) reach('batch-full');
  if (leaderCommit <= matched) return;
  reach('commit-ahead-of-entries');
  // The follower has an entry at a committed index, but cannot tell yet whether it is the committed entry.
  if (core.commitIndex < Math.min(leaderCommit, core.log.lastIndex)) {
    reach('unproven-tail-not-committed');
  }
}

/** Returns whether the node rejected the AppendEntries, and records the coverage point for the reason. */
function coverAppendRejection({ out, reach }: ObservedCall): boolean {
  for (const event of out.events) {
    if (event.kind !== 'append-refused') continue;
    if (event.reason === 'log-mismatch') reach('log-mismatch-refused');
    else if (event.reason === 'stale-term') reach('old-leader-refused');
    else if (event.reason === 'checksum-mismatch') reach('damaged-entry-not-taken');
    return true;
  }
  return false;
}

function coverHandledAppendResponse(
  call: ObservedCall,
  leader: ReadOnly<Leader>,
  message: AppendResponse,
): void {
  const { core, before, memory, reach } = call;
  const { from } = message;
  if (message.term !== core.currentTerm || before.role !== 'leader') return;
  coverPipelining(call, leader, from);
  if (message.refusal === 'log-mismatch') {
    const next = leader.nextIndex[from] ?? 0;
    const flow = leader.peers[from]?.flow ?? null;
    if (memory.flow === 'replicate' && flow === 'probe') reach('pipeline-falls-back');
    else if (memory.flow === flow && next === memory.nextIndex) reach('late-refusal-ignored');
    else if (memory.flow === 'probe' && next < memory.nextIndex - 1)
      reach('index-falls-by-several');
  }
}

/** Detects an entry that stays uncommitted although a quorum, or one half of a joint configuration, has it. */
function coverUncommittedOnQuorum({ world, core, reach }: ObservedCall): void {
  const matchIndex = world.nodes.map(({ id }) =>
    id === core.id ? core.stableIndex : world.evidence.acknowledged(core, id),
  );
  const { configuration, commitIndex, log, currentTerm } = core;
  const held = quorumIndex(configuration, matchIndex);
  if (held > commitIndex && (log.termAt(held) ?? 0) < currentTerm) reach('older-entry-waits');
  if (!isJoint(configuration)) return;
  const { voters, outgoing } = configuration;
  const byNew = quorumIndex(configurationOfVoters(voters), matchIndex);
  const byOld = quorumIndex(configurationOfVoters(outgoing), matchIndex);
  if (Math.max(byNew, byOld) > Math.max(commitIndex, held)) reach('one-half-is-not-enough');
}

/** A simple configuration with only these voters, for counting one half of a joint configuration. */
export function configurationOfVoters(voters: readonly NodeId[]): Configuration {
  return { voters, outgoing: [], learners: [], staged: [] };
}

/** Detects several AppendEntries in flight to a peer, and a full window. */
function coverPipelining(
  { core, reach }: ObservedCall,
  leader: ReadOnly<Leader>,
  peer: NodeId,
): void {
  const progress = leader.peers[peer];
  if (progress?.flow !== 'replicate' || progress.inflight.length < 2) return;
  reach('pipelined');
  const isWaiting = (leader.nextIndex[peer] ?? 1) <= core.log.lastIndex;
  if (progress.inflight.length >= core.options.inflightMax && isWaiting) reach('window-full');
}

function coverCommit(call: ObservedCall): void {
  const { world, core, before, message, request, reach } = call;
  const { commitIndex, log, currentTerm, stableIndex, configuration } = core;
  const first: LogIndex = before.commitIndex + 1;
  if ((log.termAt(first) ?? currentTerm) < currentTerm) reach('older-entry-committed-indirectly');
  if (commitIndex > first) reach('several-entries-commit-at-once');
  if (stableIndex < commitIndex) reach('commit-before-own-disk');
  const hasPeers = configuration.voters.length > 1;
  if (hasPeers && message === null && request === null) reach('commit-by-own-disk');
  if (configuration.voters.some((id) => world.nodes[id]?.core === null)) {
    reach('commit-without-a-voter');
  }
}
