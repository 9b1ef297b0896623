// Faults that are aimed at a protocol event: a step of a vote, log repair, membership change, snapshot,
// transfer, read or start. The run watches for these events during all its other faults. Any fault can follow
// any event, on the event's node or on a peer.

import { NOBODY, type NodeId } from '../../core/index.ts';
import { type NodeEvent, type NodeEventKind, presumedLeader } from '../../sim/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  leaderAndOthers,
  everStartedNodes,
} from './context.ts';
import type { GeneratorStep } from './context.ts';
import { drawMembershipChange, drawOperation } from './fault-sequences/crossed-operations.ts';
import { failBetweenWrites, leaderAndVoters } from './fault-sequences/interruptions.ts';
import {
  writeBurst,
  writeBurstTo,
  election,
  exposeDamage,
  leadNewTerm,
  compactPastNode,
  readFrom,
  checkRecoveryRelyingOn,
  checkMajorityRecovers,
  requestsToLeader,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './fault-sequences/parts.ts';
import { partialWritesOf } from './host-faults.ts';
import { nonMembersOf, reconfigurations } from './operations.ts';
import { maybeCustomCall } from './own-operations.ts';

/**
 * The chance that an event triggers a fault, in percent. Rare events have a higher one, to get a similar
 * share.
 */
const FAULT_PERCENT_BY_EVENT: Partial<Record<NodeEventKind, number>> = {
  'campaign-started': 1,
  'term-raised': 1,
  'vote-requested': 3,
  'vote-granted': 3,
  'vote-refused': 1,
  elected: 8,
  'stepped-down': 8,
  'append-refused': 10,
  'log-truncated': 40,
  'configuration-adopted': 6,
  'configuration-changed': 6,
  'configuration-rolled-back': 50,
  'learner-caught-up': 30,
  'snapshot-taken': 3,
  'log-compacted': 3,
  'snapshot-sent': 30,
  'snapshot-installed': 30,
  'transfer-started': 10,
  'timeout-now-sent': 20,
  'transfer-aborted': 20,
  'read-requested': 3,
  'node-crashed': 15,
  'node-started': 6,
};

/** The kind of message that is in flight right after each event. */
const MESSAGE_SENT_AT_EVENT: Partial<Record<NodeEventKind, string>> = {
  'vote-requested': 'vote-request',
  'vote-granted': 'vote-response',
  'snapshot-sent': 'snapshot-request',
  'timeout-now-sent': 'timeout-now',
};

/** Multiplies the chance of a fault while the node has a disk write pending, because that window is short. */
const PENDING_WRITE_FAULT_FACTOR = 2;

/** The reaction to an event: `lines` run at once, and later steps try to expose any damage. */
export interface AimedFault {
  readonly lines: readonly string[];
  /** Runs right after the current statement. */
  readonly next?: GeneratorStep;
  /** Runs after the current fault sequence. */
  readonly sequel: GeneratorStep;
}

/** Draws a fault or request to inject at this event. Returns null for most events. */
export function drawAimedFault(context: GeneratorContext, event: NodeEvent): AimedFault | null {
  const { dice, world } = context;
  const { kind, node } = event;
  const factor = world.node(node).disk.pending.length > 0 ? PENDING_WRITE_FAULT_FACTOR : 1;
  const percent = FAULT_PERCENT_BY_EVENT[kind] ?? 0;
  const call = kind === 'node-crashed' ? null : maybeCustomCall(context, node, factor * percent);
  if (call !== null) return { lines: [call], sequel: null };
  if (!dice.chance(factor * percent)) {
    // No fault this time, but perhaps a read. Reads do not disturb the run, so they can be far more frequent.
    const mayRead = kind !== 'read-requested' && kind !== 'node-crashed';
    const isLeader = world.node(node).state === 'leader';
    return mayRead && dice.chance(isLeader ? 4 * percent : percent)
      ? { lines: [readFrom(context, node)], sequel: null }
      : null;
  }
  if (kind === 'node-crashed') {
    const lines = world.raft.about.can.has('start-errors') ? storageError(context, node) : [];
    return { lines, sequel: null };
  }
  const peer = peerOf(context, event);
  // If the event sent a message, prefer the receiver, whose first write for that message can still fail.
  const isOnPeer = dice.chance(event.peer === NOBODY ? 25 : 55);
  const [id, other] = isOnPeer ? [peer, node] : [node, peer];
  const request = dice.chance(35) ? [drawOperation(context, node, peer)] : [];
  const fault = request.length > 0 && dice.chance(40) ? [] : faultOn(context, event, id, other);
  return {
    lines: [...request, ...fault],
    // The recovery check runs on a copy of the cluster, so the fault stays active in the real run.
    next: dice.chance(12) && [writeBurst(1), 'tick 4', checkRecoveryRelyingOn(id)],
    sequel: dice.chance(40) && exposeDamage(dice.pick([id, node])),
  };
}

/** The other node that an event involves: the receiver of its message, the leader, or else any node. */
function peerOf(context: GeneratorContext, { node, peer }: NodeEvent): NodeId {
  const { dice, world } = context;
  const leader = presumedLeader(world)?.id ?? node;
  const hasPeer = peer !== NOBODY && peer < world.nodes.length;
  if (hasPeer && (leader === node || dice.chance(50))) return peer;
  const others = ids(everStartedNodes(context)).filter((id) => id !== node);
  return leader !== node || others.length === 0 ? leader : dice.pick(others);
}

/**
 * Draws the lines of a fault on node `id`. Each fault ends by itself, so the interrupted sequence can
 * continue.
 */
function faultOn(
  context: GeneratorContext,
  event: NodeEvent,
  id: NodeId,
  other: NodeId,
): readonly string[] {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const timeout = minElectionTimeoutOf(context);
  const duration = `for ${dice.pick([2, timeout, 2 * timeout, 4 * timeout])}`;
  const isWriting = world.node(id).disk.pending.length > 0;
  // One request may take several disk writes. Let up to two of them complete before the fault.
  const writes = Array<string>(isWriting ? dice.pick([0, 0, 1, 1, 2]) : 0).fill(
    `disk ${id} completes 1 write`,
  );
  const stored = can.has('late-write-errors') && dice.chance(40) ? ' after storing it' : '';
  const rest = ids(everStartedNodes(context)).filter((one) => one !== id);
  const links = id === other ? 0 : 1;
  const link = dice.pick([`from ${id} to ${other}`, `from ${other} to ${id}`]);
  const parts = partialWritesOf(context, world.node(id));
  const message = MESSAGE_SENT_AT_EVENT[event.kind] ?? '';
  // Favour storage errors that fit the event: of snapshots during a snapshot, and of the log during log
  // repair.
  const isOfSnapshot = event.kind.startsWith('snapshot');
  const isOfRepair = ['append-refused', 'log-truncated', 'snapshot-sent'].includes(event.kind);
  const writeErrorWeight = isOfRepair ? 16 : 6;
  const readErrorWeight = isOfRepair ? 8 : 2;
  return dice.weighted<readonly string[]>([
    [
      [
        `hold ${message} from ${event.node} to ${event.peer} for ${dice.between(timeout, 5 * timeout)}`,
      ],
      message === '' ? 0 : 7,
    ],
    [
      [...writes, `crash ${id} for ${dice.pick([1, 1, 3, timeout, 4 * timeout])}`],
      isWriting ? 8 : 4,
    ],
    [
      [`crash ${id} keeping ${dice.pick(parts)} for ${dice.pick([1, 3, timeout])}`],
      parts.length > 0 ? 4 : 0,
    ],
    [[`crash ${id} before next sync for ${dice.pick([1, 3, timeout])}`], 1],
    [
      [...writes.slice(1), `disk ${id} fails next write${stored}`],
      can.has('write-errors') ? writeErrorWeight : 0,
    ],
    [[`disk ${id} fails next read`], can.has('read-errors') ? readErrorWeight : 0],
    [
      [`disk ${id} fails next snapshot ${dice.pick(['save', 'load', 'load'])}`],
      can.has('snapshot-errors') && isOfSnapshot ? 8 : 0,
    ],
    // On a slow disk, each of the following writes becomes a separate step that a fault can hit.
    [[`disk ${id} slow ${dice.pick([1, 2, 4, timeout])} for ${2 * timeout}`], 2],
    [[`disk ${id} full ${duration}`], 2],
    [[`pause apply on ${id} ${duration}`], 1],
    [[`pause ${id} ${duration}`], 3],
    [[`isolate ${id} ${duration}`], 5 * links],
    [
      [`cut ${id} ${dice.pick(['->', '<->'])} ${nodeSetText(dice.some(rest))} ${duration}`],
      2 * links,
    ],
    [[`drop next ${link}`], 2 * links],
    [[`delay next ${link} by ${dice.between(timeout, 5 * timeout)}`], 2 * links],
  ]);
}

/** Makes the node's next read, write or snapshot load fail, among those that the adapter supports. */
function storageError({ dice, world }: GeneratorContext, id: NodeId): readonly string[] {
  const { can } = world.raft.about;
  const own = world.node(id).disk;
  const leaders = world.leader()?.disk;
  const mayLoad =
    world.node(id).core === null
      ? own.snapshot !== null
      : (leaders?.base.index ?? 0) > own.lastIndex;
  const accesses = [
    can.has('read-errors') && 'read',
    can.has('write-errors') && 'write',
    ...Array<string>(can.has('snapshot-errors') && mayLoad ? 2 : 0).fill('snapshot load'),
  ].filter((access) => access !== false);
  return accesses.length > 0 ? [`disk ${id} fails next ${dice.pick(accesses)}`] : [];
}

/**
 * Provokes a log repair, a snapshot installation or a failed write, so that aimed faults have these rare
 * events to hit.
 */
export function provokeRareEvents(context: GeneratorContext): GeneratorStep {
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const { length: voters } = leaderAndVoters(context)?.voters ?? [];
  // With small batches, a log repair has more steps, so it gets a higher weight.
  const repairs = leader.options.batchEntriesMax <= 3 ? 9 : 4;
  const steps = context.dice.weighted([
    [provokeLogRepair, voters > 1 ? repairs : 0],
    [snapshotInstallation, others.length > 1 ? 5 : 1],
    [failLeaderWrite, 2],
  ]);
  return steps(context, leader.id, others);
}

const commitSomeWrites: GeneratorStep = ({ dice }) => [
  writeBurst(dice.between(1, 4)),
  'settle',
  'tick 1',
];

function provokeLogRepair(
  context: GeneratorContext,
  id: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const heal = `heal ${id}`;
  const timeout = minElectionTimeoutOf(context);
  const afterTruncation = [
    `disk ${id} slow 2 for ${4 * timeout}`,
    heal,
    untilEvent('log-truncated', id, 3 * timeout),
    can.has('write-errors') && dice.chance(75)
      ? `disk ${id} fails next write`
      : [`disk ${id} completes 1 write`, `crash ${id} for 1`],
    'tick 4',
  ];
  return [
    `isolate ${id}`,
    dice.chance(30) && drawOperation(context, id, dice.pick(others)),
    writeBurstTo(id, dice.pick([1, 2, 4, 10])),
    'settle',
    election(others, 85),
    dice.chance(75) ? commitSomeWrites : compactPastNode(id),
    // Sometimes elect yet another leader, which knows nothing about the isolated node's log.
    dice.chance(20) && election(others, 85),
    dice.weighted<GeneratorStep>([
      [[slowDisk(context, id), heal], 2],
      // The node reads its storage before it raises any event to aim at, so inject the error in advance.
      [[`disk ${id} fails next read`, heal], can.has('read-errors') ? 8 : 0],
      [afterTruncation, 3],
      [failBetweenWrites(id, heal), 1],
    ]),
    catchUp(context, id),
    dice.chance(30) && exposeDamage(id),
  ];
}

function snapshotInstallation(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice } = context;
  // Prefer a voter. A learner neither votes nor leads, so less of its damage would show.
  const id = dice.pick((dice.chance(80) && leaderAndVoters(context)?.voters) || others);
  const timeout = minElectionTimeoutOf(context);
  const heal = `heal ${id}`;
  const afterAbsence = [
    `isolate ${id}`,
    dice.chance(40) && [commitSomeWrites, reconfigurations, 'settle', 'tick 2'],
    compactPastNode(id),
    dice.chance(50) && requestsToLeader,
    dice.chance(15)
      ? failBetweenWrites(id, heal)
      : [
          slowDisk(context, id),
          (later: GeneratorContext) => later.dice.chance(45) && storageError(later, id),
          heal,
        ],
  ];
  const arrival = [untilEvent('snapshot-sent', leader, 4 * timeout), 'tick 2'];
  // The leader's snapshot waits behind a stalled write, together with the node's own snapshot, a
  // later one of the leader, or another operation.
  const afterStall = [
    `disk ${id} full`,
    compactPastNode(id),
    writeBurst(1),
    arrival,
    // Often wait long enough for the leader to time out and resend the snapshot.
    drawWait(context, [0, timeout, timeout, 2 * timeout]),
    dice.weighted<GeneratorStep>([
      [`snapshot ${id}`, 5],
      [[`isolate ${id}`, commitSomeWrites, `compact ${leader}`, heal, arrival], 4],
      [drawOperation(context, id, leader), 1],
    ]),
    'tick 1',
    `disk ${id} works`,
    slowDisk(context, id),
  ];
  const isStalled = dice.chance(50);
  return [
    [commitSomeWrites, 'tick 3'],
    isStalled ? afterStall : afterAbsence,
    catchUp(context, id),
    dice.chance(isStalled ? 75 : 40) ? leadAndAddMember(id) : dice.chance(40) && exposeDamage(id),
  ];
}

/** Waits for the node's next event of this kind, for at most `ticks` ticks. Stops early if there is no leader. */
function untilEvent(kind: NodeEventKind, id: NodeId, ticks: number): GeneratorStep {
  const count = ({ world }: GeneratorContext): number => {
    const counts: ReadonlyMap<NodeEventKind, number> = world.node(id).events.counts;
    return counts.get(kind) ?? 0;
  };
  return (context) => {
    const before = count(context);
    return waitUntil((later) => count(later) > before || later.world.leader() === undefined, ticks);
  };
}

/** Fails the leader's write of a request. The node may still have the entry in memory when it leads again. */
function failLeaderWrite(
  context: GeneratorContext,
  id: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const isChange = world.raft.about.can.has('changes') && dice.chance(65);
  const request = isChange
    ? drawMembershipChange(context, id, dice.pick(others))
    : writeBurstTo(id, 2);
  return [
    failBetweenWrites(id, request, [0, 0, 0, 0, 1]),
    'tick 2',
    dice.chance(75) ? leadNewTerm(id) : exposeDamage(id),
  ];
}

function slowDisk(context: GeneratorContext, id: NodeId): GeneratorStep {
  return context.dice.chance(70) && `disk ${id} slow 1 for ${3 * minElectionTimeoutOf(context)}`;
}

/**
 * Gives a node time to catch up, allowing for the leader's back-off. If the node is still behind, checks that
 * a majority which includes it can recover.
 */
function catchUp(context: GeneratorContext, id: NodeId): GeneratorStep {
  // A newcomer does not exist if its `add` was left out, as at a stage without membership changes.
  const hasCaughtUp = ({ world }: GeneratorContext): boolean =>
    id >= world.nodes.length ||
    (world.node(id).disk.lastIndex === world.leader()?.disk.lastIndex &&
      world.node(id).core?.log.lastTerm === world.leader()?.core.log.lastTerm);
  return [
    waitUntil(hasCaughtUp, 3 * minElectionTimeoutOf(context)),
    (later) =>
      later.world.leader() !== undefined &&
      !hasCaughtUp(later) &&
      checkMajorityRecovers((some) => some.includes(id)),
    drawWait(context),
  ];
}

/** Elects node `id` and adds a new member, so that the node must replicate everything that it has stored. */
function leadAndAddMember(id: NodeId): GeneratorStep {
  return (context) => {
    const newcomer = nonMembersOf(context).at(0);
    if (newcomer === undefined || !context.world.raft.about.can.has('changes'))
      return exposeDamage(id);
    const addition = ['tick 2', `add ${newcomer}`, 'tick 2', catchUp(context, newcomer)];
    return [election([id], 100), ({ world }) => world.leader()?.id === id && addition];
  };
}
