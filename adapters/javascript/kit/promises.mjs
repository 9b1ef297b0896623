// The kit for a library with timers and promises. Import it before the library.
//
// Only one node runs at a time, and a call is answered once its promises have run as far as they can.
// So whatever happens in between belongs to that node.

/** @import { About, Call, NodeOutput, Output, StartCall, TickAnswer } from './messages.mjs' */
/** @import { Host, Sent } from './host.mjs' */

import { Mistake } from './errors.mjs';
import { runningNode } from './globals.mjs';
import { Node } from './node.mjs';
import { endLoading } from './printed.mjs';
import { adapterFilesOf } from './stacks.mjs';

export { Refusal, StorageError } from './errors.mjs';
export { Host, NoResponse } from './host.mjs';
export { serve } from './lines.mjs';

/** @typedef {string | undefined | void} Refused */
/** @typedef {Omit<Sent, 'to'> | undefined} Served */
/** @typedef {Omit<About, 'protocol'> & Partial<Pick<About, 'protocol'>>} Declared */
/** @typedef {'hello' | 'start' | 'stop' | 'tick' | 'step' | 'written' | 'lost'} ForTheKit */
/**
 * One node of your library. `report` adds the status after every call. `serve` answers a request, and
 * `receive` takes a message without a response. `tick` is for a library that counts ticks. The other
 * methods are named like the calls. They return why the library rejects the call, which then must
 * never take effect, or the error of `operate`. `own` returns values for conditions. All but `report`
 * and `own` may wait.
 * @typedef {{
 *   report?(out: Output): void,
 *   own?(): Record<string, unknown>,
 *   tick?(): unknown,
 *   serve?(body: unknown, from: number): Served | Promise<Served>,
 *   receive?(body: unknown, from: number): unknown,
 * } & {
 *   [One in Call as Exclude<One['call'], ForTheKit>]?: (call: One) => Refused | Promise<Refused>
 * }} Library
 */
/** @typedef {(host: Host, call: StartCall) => Library | Promise<Library>} Start */

/**
 * Makes an adapter: a function that takes a call and resolves to the answer.
 * @param {Declared} about The answer to `hello`. Without `protocol`, that is 5.
 * @param {Start} start Makes a node from its disk. It must not wait for time, the disk or a peer.
 * @param {{ adapterFiles?: (string | URL)[] }} [settings] More files or folders of the adapter.
 * @returns {(call: Call) => Promise<About | Output | TickAnswer>}
 */
export function adapterFor(about, start, { adapterFiles = [] } = {}) {
  /** @type {About} */
  const hello = { protocol: 5, ...about };
  const files = adapterFilesOf(adapterFiles);
  /** @type {Map<number, Node>} */
  const nodes = new Map();
  process.on('uncaughtException', (error, origin) => {
    const running = runningNode();
    if (running === undefined) throw error;
    running.failUnlessHandled(error, origin);
  });
  /** @type {(node: number, call: Call) => Promise<Output>} */
  const tell = async (node, call) => (await nodes.get(node)?.answer(call)) ?? {};

  return async (call) => {
    if (call.call === 'hello') {
      endLoading();
      return hello;
    }
    if (call.call === 'start') nodes.set(call.node, new Node(hello, files, start, call));
    if (call.call === 'stop') {
      nodes.get(call.node)?.program?.stop();
      nodes.delete(call.node);
    }
    if (call.call !== 'tick') return tell(call.node, call);
    /** @type {NodeOutput[]} */
    const outputs = [];
    for (let ticks = 1; ; ticks++) {
      for (const node of call.nodes) {
        const output = await tell(node, call);
        if (Object.keys(output).length > 0) outputs.push({ node, ...output });
      }
      if (outputs.length > 0 || ticks === call.count) return { ticks, outputs };
    }
  };
}

/** The host of the node whose code runs now, for a function that all nodes share. */
export function currentHost() {
  const node = runningNode();
  if (node === undefined) throw new Mistake('`currentHost` was called while no node runs');
  return node.host;
}
