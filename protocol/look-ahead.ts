// Makes the calls that the world expects next in one round trip. See sim/look-ahead.ts.

import type { Message, Node, RequestId } from '../core/index.ts';
import { type Ahead, type AheadPacket, wouldElectItself } from '../sim/index.ts';
import type { Adapter } from './adapter.ts';
import { AdapterFailure } from './connection.ts';
import type { AdapterOutput, Call, TickAnswer } from './messages.ts';
import type { MirroredNode } from './mirror/mirror.ts';
import type { Carried } from './mirror/packets.ts';
import { addressed, type NodeCall, type RemoteNode, type Turn } from './remote-node.ts';
import { commandData } from './translate.ts';

/** The most ends of writes that are guessed for one packet. */
const GUESSED_WRITES_MAX = 5;

/** See `Raft.workAhead`. */
export function workAhead(
  adapter: Adapter,
  steps: readonly Ahead[],
  ticking: readonly Node[],
): void {
  const work: { remote: RemoteNode; asked: NodeCall; turn: Turn }[] = [];
  for (const { node, packet, isDurable } of steps) {
    const { remote } = node as MirroredNode;
    const turn = packet.kind === 'client-request' ? packet.request : packet;
    work.push({ remote, asked: callFor(node as MirroredNode, packet), turn });
    const writes = isDurable ? writesAfter(node, packet, adapter.writesInRow) : 0;
    for (let count = 0; count < writes; count++)
      work.push({ remote, asked: { call: 'written' }, turn: 'written' });
  }
  const remotes = ticking
    .filter((node) => !wouldElectItself(node))
    .map((node) => (node as MirroredNode).remote)
    .filter(({ isAheadOfClock }) => !isAheadOfClock);
  if (work.length + remotes.length === 0) return;
  const answers = adapter.ask((connection) => {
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

/** How many writes may follow from a packet, one after the other. Guessing too many does no harm. */
function writesAfter({ role, currentTerm, log }: Node, packet: AheadPacket, inRow: number): number {
  if (packet.kind === 'client-request') {
    return packet.ask.kind === 'command' && role.kind === 'leader' ? 1 : 0;
  }
  const most = Math.min(inRow, GUESSED_WRITES_MAX);
  if ('term' in packet && packet.term > currentTerm) return most;
  if (packet.kind !== 'append-request') return HARMLESS.has(packet.kind) ? 0 : most;
  if (packet.entries.length === 0) return 0;
  return packet.prevLogIndex < log.lastIndex ? Math.min(most, 2) : 1;
}

/** Kinds of messages after which a node has nothing to write, unless their term is new to it. */
const HARMLESS: ReadonlySet<Message['kind']> = new Set([
  'append-response',
  'pre-vote-request',
  'read-request',
  'read-response',
  'snapshot-response',
]);

export function callFor(node: MirroredNode, packet: AheadPacket): NodeCall {
  if (packet.kind !== 'client-request') return { call: 'step', body: (packet as Carried).body };
  const { ask, request } = packet;
  if (ask.kind === 'command') return proposalOf(ask.command, request);
  return readOf(
    node,
    node.remote.nameOfRead(request),
    ask.kind === 'read' && ask.manner === 'lease',
  );
}

export function readOf({ mirror }: MirroredNode, request: string, byLease: boolean): NodeCall {
  const lease = byLease && mirror.adapter.about.can.has('reads-beside-leases');
  return lease ? { call: 'read', request, lease } : { call: 'read', request };
}

export function proposalOf(command: string, request: RequestId): NodeCall {
  return { call: 'propose', data: commandData(request, command) };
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
