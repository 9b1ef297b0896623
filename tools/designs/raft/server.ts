// Takes the calls for one node. While its storage blocks, they wait in a queue.

import type { AdapterOutput, Call } from '../../../sim/protocol/index.ts';
import { compact, takeSnapshot } from './apply.ts';
import { campaign } from './election.ts';
import { advance, checkTimers, receive, start } from './inputs.ts';
import type { Message } from './messages.ts';
import { Node } from './node.ts';
import { takeLoss } from './replication.ts';
import { isRequest, takeRequest } from './requests.ts';
import type { Switches } from './switches.ts';

type Input = Exclude<Call, Call<'hello' | 'stop'>>;

export class Server {
  private readonly node: Node;
  private readonly queue: Input[] = [];
  /** With `late-refusals`: requests that the node looks at in its next tick. */
  private readonly inbox: Input[] = [];
  private reportedProgress = '';

  constructor(on: Switches, call: Call<'start'>) {
    this.node = new Node(on, call);
  }

  answer(input: Input): AdapterOutput {
    const { node, queue, inbox } = this;
    const { outbox } = node;
    if (input.call === 'written') {
      if (!outbox.isWriting) return {};
      outbox.written();
    }
    if (input.call === 'tick') {
      node.now += 1;
      queue.push(...inbox.splice(0));
    }
    if (node.on.has('late-refusals') && failureOf(input, '') !== undefined) inbox.push(input);
    else if (outbox.isBlocked || queue.length > 0) this.enqueue(input);
    else {
      const refused = this.carryOut(input);
      if (refused !== undefined) return { refused };
    }
    while (!outbox.isBlocked && queue.length > 0) {
      const [next] = queue.splice(0, 1);
      const why = this.carryOut(next);
      const failure = why === undefined ? undefined : failureOf(next, why);
      if (failure !== undefined) (outbox.open.failed ??= []).push(failure);
    }
    if (!node.on.has('blocking')) this.reportProgress();
    return outbox.take();
  }

  /** Timers are checked once, behind the messages that have arrived in time. */
  private enqueue(input: Input): void {
    const earlier =
      input.call === 'tick' ? this.queue.findIndex(({ call }) => call === 'tick') : -1;
    if (earlier >= 0) this.queue.splice(earlier, 1);
    this.queue.push(input);
  }

  private carryOut(input: Input): string | undefined {
    const refused = dispatch(this.node, input);
    if (refused === undefined) advance(this.node);
    return refused;
  }

  private reportProgress(): void {
    const { role, outbox } = this.node;
    const peers = role.kind === 'leader' ? [...role.peers.values()] : [];
    const text = peers.map(({ id, match, next }) => `${id} ${match} ${next}`).join();
    if (text !== this.reportedProgress && role.kind === 'leader') {
      outbox.open.progress = peers.map(({ id, match, next }) => ({ id, match, next }));
    }
    this.reportedProgress = text;
  }
}

/** Returns why the call is refused. */
function dispatch(node: Node, input: Input): string | undefined {
  if (input.call === 'start') start(node, input);
  else if (input.call === 'tick') checkTimers(node);
  else if (input.call === 'step') receive(node, input.body as Message);
  else if (input.call === 'lost') takeLoss(node, input.body as Message);
  else if (input.call === 'campaign') campaign(node);
  else if (input.call === 'timeout') node.electionTimeout = input.ticks;
  else if (input.call === 'snapshot') return takeSnapshot(node, input.snapshot);
  else if (input.call === 'compact') return compact(node, input.index);
  else if (isRequest(input)) return takeRequest(node, input);
  return undefined;
}

/** How a call is refused after its own answer, if the protocol has a way. */
function failureOf(input: Input, why: string) {
  const { call } = input;
  if (call === 'propose') return { call, request: input.data, why };
  if (call === 'read' || call === 'change') return { call, request: input.request ?? '', why };
  return undefined;
}
