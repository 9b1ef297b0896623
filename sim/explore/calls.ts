// Memoizes calls into the built-in Raft for the exhaustive search. Millions of cluster states are combinations
// of the same few thousand node states, so nearly every call has been made before.

import { membersAfter } from '../../core/client/index.ts';
import {
  restoreNode,
  type Entry,
  type LogIndex,
  type Node,
  type NodeId,
  type Snapshot,
} from '../../core/index.ts';
import {
  Before,
  CORE,
  type Disk,
  firstChange,
  type Packet,
  positionOf,
  type SimulatedHost,
  StateMachine,
  type World,
} from '../index.ts';
import { Label } from './fingerprint.ts';
import type { MoveEffect, MoveNodeState } from './moves.ts';

/**
 * The state of one node and its disk. Many cluster states share the object, so `core` and `disk` must never
 * change: a call works on copies. `calls` caches the result of each input in this state.
 */
export interface InternedNodeState extends MoveNodeState {
  readonly disk: Disk;
  readonly label: Label;
  readonly calls: Map<CachedCallInput, CachedCall>;
  /** The safety checker's data about this node's log; null until the checker has seen this state. */
  checked: Pick<SimulatedHost['observed'], 'chain' | 'configurations'> | null;
}

/** An interned packet: equal packets are the same object, so that they can be keys of the call cache. */
export interface InternedPacket {
  readonly kind: 'packet';
  readonly from: number;
  readonly to: NodeId;
  readonly packet: Packet;
  readonly label: Label;
}

/** The input that tells a node that its write is durable. */
export const WRITE_DURABLE_INPUT = { kind: 'written' } as const;
export type CachedCallInput = MoveEffect | InternedPacket | typeof WRITE_DURABLE_INPUT;

/**
 * The cached result of a call into a node: the next state, and the output that the network and the checker
 * need.
 */
export interface CachedCall {
  readonly next: InternedNodeState;
  readonly before: Before;
  readonly peer: NodeId;
  readonly changedFrom: LogIndex;
  readonly writes: boolean;
  /** Whether the call may have granted a vote, begun a campaign or won an election. */
  readonly votes: boolean;
  readonly install: Snapshot | null;
  readonly sent: readonly InternedPacket[];
  readonly committed: readonly Entry[];
}

/** The measured memory of one cached call and, below, of one node state without its log entries. */
const CALL_BYTES = 450;
const NODE_STATE_BYTES = 1_600;

/** The cache of node states, packets and calls for one search. */
export class CallCache {
  /** The estimated memory of the cached calls and node states. */
  bytes = 0;
  private readonly locals = new Map<string, InternedNodeState>();
  private readonly packets = new Map<string, InternedPacket>();
  private readonly world: World;
  private readonly bytesMax: number;

  /** `world` supplies the nodes' options. The cache is cleared whenever it exceeds `bytesMax`. */
  constructor(world: World, bytesMax: number) {
    this.world = world;
    this.bytesMax = bytesMax;
  }

  localOf(id: NodeId, { core, condition }: MoveNodeState, disk: Disk): InternedNodeState {
    const label = Label.ofNode({ core, condition }, disk, this.world.nodes.length);
    const local = {
      core,
      condition,
      disk,
      label,
      calls: new Map<CachedCallInput, CachedCall>(),
      checked: null,
    };
    const first = interned(this.locals, `${id} ${label.key}`, local);
    if (first === local) this.bytes += NODE_STATE_BYTES + 24 * disk.lastIndex;
    return first;
  }

  sentOf(packet: Packet): InternedPacket {
    const label = Label.ofPacket(packet, this.world.nodes.length);
    return interned(this.packets, label.key, {
      kind: 'packet',
      from: packet.from,
      to: packet.to,
      packet,
      label,
    });
  }

  /** Makes and caches a call that `local.calls` does not have yet. Throws whatever the built-in Raft throws. */
  make(id: NodeId, local: InternedNodeState, input: CachedCallInput): CachedCall {
    const { out, nodes } = this.world;
    const before = new Before();
    const peer = input.kind === 'packet' && 'matchIndex' in input.packet ? input.from : -1;
    let { disk } = local;
    let core = local.core && CORE.copyNode(local.core);
    out.clear();
    if (core === null) core = restartFromDisk(nodes[id], disk);
    else if (input.kind === 'crash') {
      core = null;
      disk = disk.copy();
      disk.losePending(false);
    } else {
      before.capture(core, peer);
      this.call(core, input);
      if (out.install !== null) before.skipTo(out.install);
      if (out.write.needed) {
        disk = disk.copy();
        disk.syncNow(core, out.write);
      }
      for (const { index } of out.committed) CORE.acknowledgeApply(core, index);
    }
    this.bytes += CALL_BYTES;
    if (this.bytes > this.bytesMax) this.forget();
    const sent = [...out.messages, ...out.messagesAfterWrite];
    const call = {
      next: this.localOf(id, { core, condition: core === null ? 'down' : 'up' }, disk),
      before,
      peer,
      changedFrom: core === null ? 0 : firstChange(before, core, out.write.fromIndex),
      writes: out.write.needed,
      install: out.install,
      votes:
        sent.some((one) => one.kind === 'vote-response') ||
        (core !== null && core.role.kind !== 'follower' && !before.hasSameRole(core)),
      sent: sent.map((message) => this.sentOf(message)),
      committed: out.committed.items.slice(0, out.committed.count),
    };
    local.calls.set(input, call);
    return call;
  }

  private call(core: Node, input: CachedCallInput): void {
    const { out, setup } = this.world;
    if (input.kind === 'written') CORE.acknowledgeWrite(core, positionOf(core), out);
    else if (input.kind === 'heartbeat') CORE.tick(core, core.options.electionTimeoutTicksMax, out);
    else if (input.kind === 'campaign') {
      CORE.campaign(
        core,
        { preVote: core.options.preVote && !input.force, force: input.force },
        out,
      );
    } else if (input.kind === 'compact') {
      const { snapshot, log, lastApplied } = core;
      const machine =
        snapshot === null
          ? new StateMachine(setup.sessionsMax)
          : StateMachine.ofText(snapshot.data);
      for (const entry of log.entriesFrom(machine.lastApplied + 1))
        if (entry.index <= lastApplied) machine.apply(entry);
      CORE.takeSnapshot(core, machine.toText(), out);
      CORE.compactLog(core, lastApplied, out);
    } else if (input.kind === 'packet') {
      const { packet } = input;
      if (packet.kind === 'client-request') {
        const { ask, request } = packet;
        if (ask.kind === 'command') CORE.propose(core, ask.command, request, out);
        if (ask.kind === 'change')
          CORE.changeConfiguration(
            core,
            membersAfter(core.configuration, ask.change),
            request,
            out,
          );
      } else if (packet.kind !== 'client-response' && packet.kind !== 'other') {
        CORE.step(core, packet, out);
      }
    }
  }

  private forget(): void {
    for (const { calls } of this.locals.values()) calls.clear();
    this.locals.clear();
    this.bytes = 0;
  }
}

function restartFromDisk({ id, options, identity }: SimulatedHost, disk: Disk): Node {
  const verdict = disk.inspect();
  if (!verdict.ok) throw new Error('a node cannot read what it wrote');
  return restoreNode(id, options, identity.initialConfiguration, verdict.state);
}

function interned<Value>(known: Map<string, Value>, key: string, value: Value): Value {
  const first = known.get(key);
  if (first === undefined) known.set(key, value);
  return first ?? value;
}
