// The host's side of client requests: writes, reads, membership changes and leadership transfers. The host
// passes each request to its node, and answers the client once the outcome is known.

import {
  type Answer,
  type Ask,
  isDone,
  type MemberChange,
  membersAfter,
} from '../../core/client/index.ts';
import {
  type Configuration,
  type Entry,
  type LogIndex,
  type Node,
  type ReadOutcome,
  type RequestId,
  type Snapshot,
  staleTicks,
} from '../../core/index.ts';
import { commandText, readCommand } from '../common/command.ts';
import { leasesAllReads } from '../common/declared/implementation.ts';
import { isReported, readsThroughLog } from '../common/declared/model.ts';
import { isProbe } from '../common/endpoint.ts';
import { type ClientRequest, isSameRequest, type Packet } from '../common/packet.ts';
import { UNPLACED } from '../common/raft.ts';
import { markRejectedByHost } from '../common/stand-ins.ts';
import { send } from './send.ts';
import { isFormerMember } from '../checks/facts/active-configurations.ts';
import { learnNewIdentity } from './new-identity.ts';
import { forwardToWholeServer } from './server-answers.ts';
import { isOf, type PendingProposal, type PendingRead } from '../node/pending-requests.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { HostWorld } from './host-world.ts';

/** Passes a client's request on to the node, and answers at once if the node rejects it. */
export function serveRequest(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
): void {
  if (host.shipped !== null) return host.shipped.serve(packet);
  if (world.raft.about.server !== undefined && forwardToWholeServer(world, host, core, packet))
    return;
  const { ask } = packet;
  switch (ask.kind) {
    case 'command':
      if (host.machine.replica !== null && isRejected(world, host, core, packet, ask.command))
        return;
      serveCommand(world, host, core, packet, ask.command);
      return;
    case 'read':
      serveRead(world, host, core, packet, ask);
      return;
    case 'change':
      serveChange(world, host, core, packet, ask.change);
      return;
    case 'transfer': {
      const outcome = world.raft.transferLeadership(core, ask.target, world.out);
      answer(world, host, packet, outcome.ok ? { ok: true, kind: 'transferring' } : outcome);
    }
  }
}

/** Answers a command that the user's state machine `rejects`, as `Host` does, and returns true. */
function isRejected(
  world: HostWorld,
  host: SimulatedHost,
  { role }: Node,
  packet: ClientRequest,
  command: string,
): boolean {
  const { machine } = host;
  if (role.kind !== 'leader' || isProbe(packet.request.client)) return false;
  const value = machine.replica?.rejects(commandText(command));
  if (value === undefined) return false;
  // The command may be a retry, which is rejected only because its first attempt took effect.
  const result = machine.resultFor(packet.request) ?? { outcome: 'mismatch', value };
  if (result.outcome === 'expired')
    answer(world, host, packet, { ok: false, reason: 'session-expired' });
  else answer(world, host, packet, { ok: true, kind: 'applied', result, index: 0, term: 0 });
  return true;
}

function serveCommand(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
  command: string,
): void {
  const outcome = world.raft.propose(core, command, packet.request, world.out);
  world.checks.rules.proposed(host, packet, outcome);
  if (!outcome.ok) return answer(world, host, packet, outcome);
  host.requests.noteAccepted(world.now);
  const { index, term } = outcome;
  const mayShareEntry =
    index === UNPLACED && core.role.kind === 'leader' && world.raft.about.can.has('prompt-answers');
  if (!mayShareEntry) host.requests.addProposal({ packet, index, term });
  else if (!joinsEarlierAttempt(host, core, packet))
    host.requests.addProposal({ packet, index, term, mayShareEntry });
}

/**
 * Lets a retry wait for the leader's unapplied entry of the same request, if there is one. The node
 * may never apply that entry, so the retry must also end if it is overwritten or in a snapshot.
 */
function joinsEarlierAttempt(
  { machine, requests }: SimulatedHost,
  { log, currentTerm: term }: Node,
  packet: ClientRequest,
): boolean {
  const entry = log
    .entriesFrom(Math.max(machine.lastApplied, log.baseIndex) + 1)
    .find((one) => one.term === term && isSameRequest(one.request, packet.request));
  if (entry === undefined) return false;
  requests.insertProposal({ packet, index: entry.index, term });
  return true;
}

function serveRead(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
  { query, manner }: Extract<Ask, { kind: 'read' }>,
): void {
  if (manner === 'stale') {
    answerRead(world, host, packet, query, staleTicks(core));
    return;
  }
  if (readsThroughLog(world.raft.about))
    return serveCommand(world, host, core, packet, readCommand(query));
  const isLeased = leasesAllReads(world.raft.about, core.options);
  const read: PendingRead = { packet, query, manner: isLeased ? 'lease' : manner, readIndex: -1 };
  host.requests.addRead(read);
  requestReadIndex(world, host, core, read);
}

/** Requests a ReadIndex from the node, and passes a rejection on to the client. A read may be requested again. */
export function requestReadIndex(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  read: PendingRead,
): void {
  const { packet, manner } = read;
  if (manner === 'lease') for (const listener of world.on.leaseUsed) listener.leaseUsed(host);
  const start = world.raft.readIndex(core, packet.request, manner, world.out);
  if (start.ok) return;
  host.requests.takeReads((other) => other === read);
  answer(world, host, packet, start);
}

function serveChange(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
  change: MemberChange,
): void {
  // In a joint configuration, the change builds on the incoming voters. The built-in Raft rejects it anyway.
  const members = membersAfter(core.configuration, change);
  const hasReturned = (id: number): boolean => isFormerMember(world, core.configuration, id);
  const reusesId =
    !world.raft.about.can.has('reused-ids') &&
    core.role.kind === 'leader' &&
    [...members.voters, ...(members.learners ?? [])].some(hasReturned);
  if (reusesId) {
    const why = 'ids are never reused';
    answer(
      world,
      host,
      packet,
      markRejectedByHost({ ok: false, reason: 'refused', why }, `the adapter declares that ${why}`),
    );
    return;
  }
  // Tell the leader the new identities of wiped nodes. That must wait if the library notifies removed nodes,
  // because the leader may still be talking to an old identity.
  const introduceAll = (): void => {
    for (const id of [...members.voters, ...(members.learners ?? [])])
      learnNewIdentity(world, id, host);
  };
  if (core.role.kind === 'leader' && !world.raft.about.can.has('telling-removed')) introduceAll();
  // If the requested joint configuration is already committed, the host answers without calling the node.
  const isThere =
    members.joint === 'stay' &&
    core.role.kind === 'leader' &&
    core.configuration.staysJoint === true &&
    core.configurationIndex <= core.commitIndex &&
    isDone(core.configuration, change);
  const from = host.applier.isSlow ? core.commitIndex + 1 : 0;
  const outcome = isThere
    ? markRejectedByHost({ ok: false, reason: 'no-change' }, 'that joint configuration is in force')
    : world.raft.changeConfiguration(core, members, packet.request, world.out);
  let { configurationIndex: index } = core;
  if (outcome.ok) {
    ({ index } = outcome);
    // A leader that accepts a change without appending it may be contacting the new nodes first.
    if (index === UNPLACED && core.role.kind === 'leader') introduceAll();
    host.requests.addProposal({ packet, index, term: outcome.term });
    if (members.joint === 'leave' && index !== UNPLACED)
      world.checks.rules.leaveAppended(host, core, index);
  } else if (outcome.reason !== 'no-change') {
    return answer(world, host, packet, outcome);
  } else if (!isPromotionPending(core.configuration, change)) {
    return answerNoChange(world, host, core, packet, outcome);
  }
  host.requests.addChange({ packet, change, from });
  const term = core.log.termAt(index) ?? 0;
  answer(world, host, packet, { ok: true, kind: 'accepted', index, term });
}

/**
 * Answers a membership change that would change nothing. A deposed leader may think so only because it has
 * missed a change, so the answer is really a read. The built-in Raft confirms it by ReadIndex.
 */
function answerNoChange(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
  refusal: { readonly ok: false },
): void {
  const { configuration, log, commitIndex, currentTerm, options } = core;
  if (world.raft.library !== undefined)
    return answer(world, host, packet, { ...refusal, reason: 'no-change', configuration });
  // Without a no-op, the read would wait for the next write.
  if (!options.noOp && log.termAt(commitIndex) !== currentTerm)
    return answer(world, host, packet, { ok: false, reason: 'no-commit-in-term' });
  host.requests.addUnconfirmed({ packet, configuration });
  world.checks.requests.confirming(core, packet);
  world.raft.readIndex(core, packet.request, 'index', world.out);
}

function answerConfirmedNoChange(
  world: HostWorld,
  host: SimulatedHost,
  { request, ok }: ReadOutcome,
): void {
  const change = host.requests.takeUnconfirmed(request);
  if (change === undefined) return;
  const { packet, configuration } = change;
  if (ok) answer(world, host, packet, { ok: false, reason: 'no-change', configuration });
  else redirectRead(world, host, packet);
}

/** Whether an `add-then-promote` is half done: its node is already a learner that the leader will promote. */
function isPromotionPending({ staged }: Configuration, change: MemberChange): boolean {
  return change.kind === 'add-then-promote' && staged.includes(change.node);
}

/** Handles the result of a ReadIndex request: the read waits until that index is applied, or is rejected. */
export function takeReadOutcome(world: HostWorld, host: SimulatedHost, outcome: ReadOutcome): void {
  // A read that was asked for again has several outcomes. The first one counts.
  const read = host.requests.reads.find(
    ({ packet, readIndex }) => readIndex < 0 && isSameRequest(packet.request, outcome.request),
  );
  if (read === undefined) return answerConfirmedNoChange(world, host, outcome);
  if (outcome.ok) {
    host.requests.confirmRead(read, outcome.readIndex);
    for (const listener of world.on.readAllowed) listener.readAllowed(host, read);
    answerReads(world, host);
    return;
  }
  host.requests.takeReads((other) => other === read);
  const leader = host.core?.leaderId ?? -1;
  // A library's own rejections go through `handleLateRejection`.
  const because = 'the host ends the pending reads of a node whose leader changes';
  const refusal = { ok: false, reason: outcome.reason, leader } as const;
  answer(
    world,
    host,
    read.packet,
    world.raft.library ? markRejectedByHost(refusal, because) : refusal,
  );
}

/** Handles a library's rejection of a request that it had accepted in an earlier call. */
export function handleLateRejection(
  world: HostWorld,
  host: SimulatedHost,
  { role, leaderId: leader, currentTerm, configuration }: Node,
  { request, why }: { readonly request: RequestId; readonly why: string },
): void {
  world.checks.rules.rejectedLate(host, request, why);
  const packet = host.requests.takeAttempt(request, currentTerm);
  if (packet === undefined) return;
  // Another attempt at the same write may still take effect, so the client must not see a rejection. All
  // attempts at a read share one request in the library, and end together.
  if (host.requests.hasProposal(request)) {
    // The client hears nothing, but the library owes no further answer to this attempt.
    world.checks.requests.sent(responseTo(host, packet, { ok: false, reason: 'refused', why }));
    return;
  }
  host.requests.takeReads(isOf(request));
  host.requests.takeChanges(isOf(request));
  // A library may report `no-change` late, after confirming its leadership. Passing that on as `refused`
  // would make the client retry for ever.
  if (
    why === 'no-change' &&
    packet.ask.kind === 'change' &&
    isDone(configuration, packet.ask.change)
  )
    answer(world, host, packet, { ok: false, reason: why, configuration });
  else if (role.kind === 'leader' || !isReported(world.raft.about, 'status'))
    answer(world, host, packet, { ok: false, reason: 'refused', why });
  else answer(world, host, packet, { ok: false, reason: 'not-leader', leader });
}

/** Answers every read whose index is applied. */
export function answerReads(world: HostWorld, host: SimulatedHost): void {
  if (host.requests.reads.length === 0) return;
  const { lastApplied } = host.machine;
  const ready = host.requests.takeReads(({ readIndex: from }) => from >= 0 && from <= lastApplied);
  for (const read of ready) answerRead(world, host, read.packet, read.query, -1);
}

function answerRead(
  world: HostWorld,
  host: SimulatedHost,
  packet: ClientRequest,
  query: string,
  age: number,
): void {
  const { lastApplied: index, replica } = host.machine;
  const isHidden = replica !== null && isProbe(packet.request.client);
  const value = isHidden ? '' : (host.machine.valueOf(query) ?? '');
  answer(world, host, packet, { ok: true, kind: 'read', value, index, staleTicks: age });
}

/** Answers the clients that wait for an applied entry's index, or for the membership change that it completes. */
export function answerApplied(
  world: HostWorld,
  host: SimulatedHost,
  entry: Entry,
  result: ApplyResult,
): void {
  if (host.requests.unplaced.length > 0 && world.raft.about.server === undefined)
    host.requests.place(entry);
  if (host.requests.proposals.length > 0) answerDecided(world, host, entry, result);
  if (entry.kind === 'configuration') answerConfiguration(world, host, entry);
}

function answerDecided(
  world: HostWorld,
  host: SimulatedHost,
  entry: Entry,
  result: ApplyResult,
): void {
  for (const proposal of host.requests.takeDecided(entry))
    answerProposal(world, host, proposal, entry, result);
}

function answerConfiguration(world: HostWorld, host: SimulatedHost, entry: Entry): void {
  // A library may report the configuration of an entry only when it applies that entry.
  const applied = host.core?.configurations.find(({ index }) => index === entry.index);
  const configuration = entry.configuration ?? applied?.configuration;
  if (configuration !== undefined) answerChanges(world, host, entry.index, configuration);
}

/** Answers the proposals that an installed snapshot decides. Its client sessions show which were applied. */
export function answerInstalled(world: HostWorld, host: SimulatedHost, snapshot: Snapshot): void {
  const { index, term, configuration, configurationIndex } = snapshot;
  for (const { packet } of host.requests.takeDecided(snapshot)) {
    if (packet.ask.kind === 'read') redirectRead(world, host, packet);
    if (packet.ask.kind !== 'command') continue;
    const result = host.machine.resultFor(packet.request);
    if (result !== undefined && result.outcome !== 'expired') {
      answer(world, host, packet, { ok: true, kind: 'applied', result, index, term });
    } else {
      const reason = result === undefined ? 'superseded' : 'session-expired';
      answer(world, host, packet, { ok: false, reason });
    }
  }
  answerChanges(world, host, configurationIndex, configuration);
}

/**
 * Answers the committed membership changes that a lagging state machine will skip by installing a snapshot.
 * The snapshot's own configuration is not enough, because a later change may have undone them.
 */
export function answerSkippedChanges(
  world: HostWorld,
  host: SimulatedHost,
  commitIndex: LogIndex,
): void {
  for (const { index, configuration } of host.observed.configurations) {
    if (index > host.machine.lastApplied && index <= commitIndex)
      answerChanges(world, host, index, configuration);
  }
}

function answerProposal(
  world: HostWorld,
  host: SimulatedHost,
  proposal: PendingProposal,
  entry: Entry,
  result: ApplyResult,
): void {
  const { packet } = proposal;
  const { index, term } = entry;
  // A leader may drop an entry that it could not write, and reuse its index and term. The index and term of a
  // truncated entry can be reused too, which `log-matching` reports. The library has promised nothing, so the
  // outcome is unknown.
  const mayBeReused =
    (host.life.hasStorageError || proposal.wasTruncated) && proposal.term === term;
  if (mayBeReused && !isSameRequest(entry.request, packet.request)) {
    if (packet.ask.kind === 'read') redirectRead(world, host, packet);
    return;
  }
  // The index alone proves nothing: another leader may have filled it with another entry.
  if (proposal.term !== term) {
    if (packet.ask.kind === 'read') return redirectRead(world, host, packet);
    host.requests.takeChanges(isOf(packet.request));
    answer(world, host, packet, { ok: false, reason: 'superseded' });
  } else if (packet.ask.kind === 'read') {
    answerRead(world, host, packet, packet.ask.query, -1);
  } else if (result.outcome === 'expired') {
    answer(world, host, packet, { ok: false, reason: 'session-expired' });
  } else if (entry.kind === 'command') {
    answer(world, host, packet, { ok: true, kind: 'applied', result, index, term });
  }
}

/** Rejects a read with `not-leader`. Unlike a write, a read can always be repeated safely at the new leader. */
function redirectRead(world: HostWorld, host: SimulatedHost, packet: ClientRequest): void {
  const leader = host.core?.leaderId ?? -1;
  answer(world, host, packet, { ok: false, reason: 'not-leader', leader });
}

/** Answers the pending membership changes that a committed configuration fulfils. */
export function answerChanges(
  world: HostWorld,
  host: SimulatedHost,
  index: number,
  configuration: Configuration,
): void {
  if (host.requests.changes.length === 0) return;
  const done = host.requests.takeChanges(
    ({ change, from = 0 }) => index >= from && isDone(configuration, change),
  );
  for (const { packet } of done) answer(world, host, packet, { ok: true, kind: 'changed', index });
}

function answer(
  world: HostWorld,
  host: SimulatedHost,
  packet: ClientRequest,
  response: Answer,
): void {
  send(world, responseTo(host, packet, response));
}

function responseTo(host: SimulatedHost, packet: ClientRequest, response: Answer): Packet {
  const { from: to, id, request } = packet;
  return { kind: 'client-response', from: host.id, to, id, request, answer: response };
}
