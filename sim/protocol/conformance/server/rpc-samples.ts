// Recognises RPCs by their effect, whatever the adapter calls them. A request after which its receiver has
// voted for the sender is a RequestVote, and one after which the receiver's log is longer is an
// AppendEntries. The views of both nodes then say what the fields of that request must have been.

import type { TickAnswer } from '../../messages.ts';
import type { KitOutput, KitRpc, KitView } from '../../schema/server.ts';
import { type StreamPlace, StreamRpcs } from '../../server/streams.ts';
import { type ServerCluster, wholeView } from './cluster.ts';

export type SampledKind = 'vote' | 'append' | 'snapshot';

interface SentRequest {
  readonly request: KitRpc;
  readonly sender: KitView;
  readonly from: number;
}

/** A delivered RPC request, with its receiver's views `before` and `after` it. */
export interface RpcSample extends SentRequest {
  readonly before: KitView;
  after: KitView;
  response?: KitRpc;
  /** The first message that the receiver then sent to the sender, whatever the adapter takes it for. */
  next?: KitRpc;
}

/**
 * All RPC requests that were delivered. A request's effect is all that its receiver does until the next call
 * other than `written`.
 */
export function samplesOf({ exchanges, server }: ServerCluster): RpcSample[] {
  const samples: RpcSample[] = [];
  const views = new Map<number, KitView>();
  const byBody = new Map<unknown, SentRequest>();
  const handling = new Map<number, RpcSample>();
  const nodes = new Map<number, { id: number; streams: StreamRpcs }>();
  const places = new Map<unknown, { from: number; place: StreamPlace }>();
  const take = (node: number, { raft, messages = [], messagesAfterWrite = [] }: KitOutput) => {
    const view = raft === undefined ? views.get(node) : wholeView(views.get(node), raft);
    const own = nodes.get(node);
    if (view === undefined || own === undefined) return;
    views.set(node, view);
    const sample = handling.get(node);
    if (sample !== undefined) sample.after = view;
    for (const { rpc: given, to, body } of [...messages, ...messagesAfterWrite]) {
      if (given === undefined) continue;
      const { rpc, place } = own.streams.identify(given, to);
      if (place !== undefined) places.set(body, { from: own.id, place });
      if (sample?.from === to) sample.next ??= rpc;
      if (rpc.response !== true) byBody.set(body, { request: rpc, sender: view, from: own.id });
      else if (sample?.request.id === rpc.id) sample.response = rpc;
    }
  };
  for (const { call, answer } of exchanges) {
    if (call.call === 'hello') continue;
    if (call.call === 'tick') {
      handling.clear();
      for (const output of (answer as TickAnswer).outputs ?? []) take(output.node, output);
      continue;
    }
    if (call.call !== 'written') handling.delete(call.node);
    if (call.call === 'start')
      nodes.set(call.node, { id: call.id, streams: new StreamRpcs(server) });
    const placed = call.call === 'step' ? places.get(call.body) : undefined;
    if (placed !== undefined) nodes.get(call.node)?.streams.receive(placed.from, placed.place);
    const sent = call.call === 'step' ? byBody.get(call.body) : undefined;
    const before = views.get(call.node);
    if (sent !== undefined && before !== undefined) {
      const sample = { ...sent, before, after: before };
      samples.push(sample);
      handling.set(call.node, sample);
    }
    take(call.node, answer as KitOutput);
  }
  return samples;
}

/** Classifies an RPC by its effect on the receiver; undefined if the effect does not tell. */
export function kindOf(cluster: ServerCluster, sample: RpcSample): SampledKind | undefined {
  const [sender, before, after] = [sample.sender, sample.before, sample.after].map((view) => ({
    ...view,
    ...cluster.read(view),
  }));
  const isSupporter = ({ term, vote }: KitView) => term === sender.term && vote === sender.vote;
  if (sender.role === 'candidate' && isSupporter(after) && !isSupporter(before)) return 'vote';
  if (sender.role !== 'leader' || after.lastIndex <= before.lastIndex) return undefined;
  if (sender.snapshotIndex <= before.lastIndex) return 'append';
  const isInstalled = sender.logStart > before.lastIndex + 1 && after.hasSnapshot;
  return isInstalled ? 'snapshot' : undefined;
}
