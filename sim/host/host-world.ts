// What the hosts of the nodes and the clients may use of a world. They cannot advance it, or copy it.

import type { Node, NodeId, Output } from '../../core/index.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { RollingHash } from '../common/determinism/hash.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Fault } from '../common/fault.ts';
import type { Raft } from '../common/raft.ts';
import type { ListenersByEvent } from '../state/listener.ts';
import type { Network } from '../network/network.ts';
import type { WorldSetup } from '../state/setup.ts';
import type { Clients } from '../state/clients.ts';
import type { Counts } from '../state/counts.ts';
import type { Hooks } from '../state/hooks.ts';
import type { Notes } from '../state/notes.ts';
import type { Part } from '../state/part.ts';
import type { Tracer } from '../trace/tracer.ts';
import type { Before } from '../node/before.ts';
import type { RunningHost, SimulatedHost } from '../node/simulated-host.ts';

/** `World` describes each member. */
export interface HostWorld extends CheckedWorld {
  readonly setup: WorldSetup;
  readonly raft: Raft;
  readonly seed: string;
  readonly hash: RollingHash;
  readonly nodes: readonly SimulatedHost[];
  readonly network: Network;
  readonly out: Output;
  readonly before: Before;
  readonly clients: Readonly<Clients>;
  readonly counts: Readonly<Counts>;
  readonly notes: Readonly<Notes>;
  readonly hooks: Readonly<Hooks>;
  readonly trace: Tracer | null;
  readonly on: ListenersByEvent;
  readonly isFast: boolean;
  readonly breakOff: Error | null;
  node(id: NodeId): SimulatedHost;
  leader(): RunningHost | undefined;
  currentLeader(): RunningHost | undefined;
  part<Instance extends Part>(kind: new () => Instance): Readonly<Instance>;
  call<Result>(host: SimulatedHost, core: Node, call: (out: Output) => Result): Result;
  guarded<Result>(run: () => Result): Result | undefined;
  abort(error: Error): never;
  setCause(cause: number): void;
  noteFault(endpoint: Endpoint, code: string, text: string, fault?: Fault): void;
  noteDisturbance(): void;
  remark(kind: 'note' | 'phase', text: string): void;
}
