// A listener that records which protocol case each input to a node falls into. It never changes the run.

import type { Snapshot, Term } from '../../../core/index.ts';
import { isClient } from '../../common/endpoint.ts';
import { isMember } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { EventHandlers } from '../../state/listener.ts';
import type { Before } from '../../node/before.ts';
import type { PendingWrite } from '../../node/disk.ts';
import type { Coverage } from '../coverage.ts';
import { acknowledgedIndexIn, isOutdatedCampaign } from './axes.ts';
import { tablesForInput } from './catalogue.ts';
import type { NodeStepInput, NodeHistory, NodeStep } from './step.ts';
import { caseIdOfStep } from './table.ts';
import type { CheckedWorld } from '../../checks/checked-world.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

export class ProtocolCaseListener implements EventHandlers {
  private readonly world: CheckedWorld;
  private readonly coverage: Coverage;
  private readonly pasts: (NodeHistory | undefined)[];
  /**
   * For each response, the term of the request that it answers. Copies of a world share packets, so they share
   * this map.
   */
  private readonly askedIn: WeakMap<NodeStepInput, Term>;
  /** The packet or timer that triggers the next call into a node. */
  private cause: Packet | 'timer' | undefined;

  constructor(world: CheckedWorld, coverage: Coverage, original?: ProtocolCaseListener) {
    this.world = world;
    this.coverage = coverage;
    this.pasts = structuredClone(original?.pasts ?? []);
    this.askedIn = original?.askedIn ?? new WeakMap();
  }

  started(host: HostView, node: NodeView): void {
    this.pasts[node.id] = undefined;
    const past = this.pastOf(node);
    if (host.life.incarnation <= 1) return;
    this.recordCases(host, node, { kind: 'start' });
    past.after = node.snapshot === null ? 'start' : 'restore';
  }

  delivered(packet: Packet): void {
    if (isClient(packet.to) || packet.kind === 'other') return;
    const host = this.world.nodes[packet.to];
    if (host.core === null) return;
    this.cause = packet;
    this.recordCases(host, host.core, packet);
    recordPacketInHistory(this.pastOf(host.core), host.core, packet);
  }

  timerDue(): void {
    this.cause = 'timer';
  }

  called(host: HostView, node: NodeView, before: ReadOnly<Before>): void {
    const { cause } = this;
    this.cause = undefined;
    const past = this.pastOf(node);
    // With blocking storage, a campaign shows only once its term is written.
    const showsLate =
      cause === undefined &&
      past.hasTicked &&
      before.role !== 'pre-candidate' &&
      node.role.kind !== 'follower' &&
      (before.role === 'follower' || before.term !== node.currentTerm);
    past.hasTicked = cause === 'timer';
    if (cause === 'timer' || showsLate) this.tick(host, node, before);
    else if (cause?.kind === 'append-request' || cause?.kind === 'snapshot-request') {
      for (const sent of this.outgoing())
        if (sent.to === cause.from) this.askedIn.set(sent, cause.term);
    }
    if (before.configuration !== node.configuration) {
      const { voters, outgoing, learners } = before.configuration;
      const members = [...voters, ...outgoing, ...learners];
      past.removed.push(...members.filter((id) => !isMember(node.configuration, id)));
    }
    const { lastIndex: index, lastTerm: term } = node.log;
    if (
      node.role.kind === 'leader' &&
      index > before.lastIndex &&
      node.log.entryAt(index)?.kind === 'command'
    )
      past.lastWrite = { index, term };
    if (before.role === node.role.kind && before.term === node.currentTerm) return;
    Object.assign(past, emptyRoleHistory());
    if (node.role.kind !== 'leader') return;
    this.recordCases(host, node, { kind: 'elected' });
    past.wins += 1;
  }

  installed(_host: HostView, node: NodeView): void {
    this.pastOf(node).after = 'install';
  }

  written(host: HostView, node: NodeView, write: ReadOnly<PendingWrite>): void {
    this.recordCases(host, node, { kind: 'written', write });
  }

  snapshotTaken(host: HostView, node: NodeView, { index }: Snapshot): void {
    this.recordCases(host, node, { kind: 'own-snapshot', index });
  }

  private tick(host: HostView, node: NodeView, { role, term }: ReadOnly<Before>): void {
    const past = this.pastOf(node);
    past.quietTicks += 1;
    const hasActed =
      node.role.kind !== role ||
      node.currentTerm !== term ||
      this.outgoing().some(({ kind }) => kind === 'pre-vote-request');
    if (!hasActed && past.quietTicks < node.options.electionTimeoutTicksMax) return;
    this.recordCases(host, node, { kind: 'timeout', role });
    past.quietTicks = 0;
    past.heard = [];
    past.after = undefined;
  }

  private outgoing(): Packet[] {
    const { messages, messagesAfterWrite } = this.world.out;
    return [...messages, ...messagesAfterWrite];
  }

  private recordCases(host: HostView, node: NodeView, input: NodeStepInput): void {
    const { world } = this;
    const past = this.pastOf(node);
    const step: NodeStep = { input, node, host, world, past, askedIn: this.askedIn.get(input) };
    // A node that is blocked on a disk write handles the packet later, in a state that is not known yet.
    const isBlocked =
      'from' in input &&
      host.disk.pending.length > 0 &&
      !world.raft.about.can.has('concurrent-writes');
    for (const table of tablesForInput(input.kind)) {
      const id = isBlocked && !table.seesBlocked ? undefined : caseIdOfStep(table, step);
      if (id !== undefined) this.coverage.cases[id] = 1;
    }
  }

  private pastOf({ id, currentTerm }: NodeView): NodeHistory {
    return (this.pasts[id] ??= {
      startTerm: currentTerm,
      after: undefined,
      received: 0,
      offered: 0,
      hasTicked: false,
      wins: 0,
      lastWrite: undefined,
      outdatedCampaigns: 0,
      followedIn: -1,
      ...emptyRoleHistory(),
    });
  }
}

function emptyRoleHistory(): Pick<
  NodeHistory,
  'quietTicks' | 'votes' | 'acknowledged' | 'heard' | 'removed' | 'rejections' | 'wasAskedToRead'
> {
  return {
    quietTicks: 0,
    votes: [],
    acknowledged: [],
    heard: [],
    removed: [],
    rejections: [],
    wasAskedToRead: false,
  };
}

function recordPacketInHistory(past: NodeHistory, node: NodeView, packet: Packet): void {
  if (packet.kind === 'client-request' && packet.ask.kind === 'read') past.wasAskedToRead = true;
  // A pre-vote changes nothing in its receiver, and neither does a packet of an earlier term.
  if (!('term' in packet) || packet.term < node.currentTerm || packet.kind === 'pre-vote-request')
    return;
  const { kind, from, term } = packet;
  const isOutdated = kind === 'vote-request' && isOutdatedCampaign(packet, node);
  past.outdatedCampaigns = isOutdated ? past.outdatedCampaigns + 1 : 0;
  if (kind === 'append-response')
    past.rejections[from] = packet.success ? 0 : (past.rejections[from] ?? 0) + 1;
  if (kind === 'snapshot-request' && !node.log.holds(packet.index, packet.indexTerm))
    past.received = Math.max(past.received, packet.index);
  if (kind === 'append-request')
    past.offered = Math.max(past.offered, packet.prevLogIndex + packet.entries.length);
  past.after = undefined;
  if (kind === 'append-request' || kind === 'snapshot-request') {
    past.followedIn = term;
    past.quietTicks = 0;
  } else if (kind === 'vote-response' && packet.granted) past.votes.push(from);
  else if (kind === 'append-response' || kind === 'snapshot-response') {
    past.acknowledged[from] = Math.max(
      past.acknowledged[from] ?? 0,
      acknowledgedIndexIn(packet, node),
    );
    if (!past.heard.includes(from)) past.heard.push(from);
  }
}
