// The kit for a library that leaves time, messages and storage to its host.

/** @import { About, Call, NodeOutput, Output, StartCall, TickAnswer, TickCall } from './messages.mjs' */

import { endOperation, fitted, methodOf, Reported } from './answers.mjs';
import { answerToError } from './errors.mjs';
import { OwnValues } from './own.mjs';
import { endLoading, listen, withPrinted } from './printed.mjs';
import { adapterFilesOf } from './stacks.mjs';

export { Refusal, StorageError } from './errors.mjs';
export { serve } from './lines.mjs';
export { randomNumbers } from './random.mjs';
export { violation } from './stacks.mjs';

/** @typedef {{ output(): Output, own?(): Record<string, unknown> }} PlainNode */

/**
 * Makes an adapter: a function that takes a call and returns the answer.
 * @param {About} about The answer to `hello`.
 * @param {new (call: StartCall) => PlainNode} Node Runs one node. It has a method for
 * each call, which can return why the library rejects it. `output` returns the library's output, and
 * `own` values for conditions.
 * @param {{ adapterFiles?: (string | URL)[] }} [settings] More files or folders of the adapter.
 * @returns {(call: Call) => About | Output | TickAnswer}
 */
export function adapterFor(about, Node, { adapterFiles = [] } = {}) {
  const files = adapterFilesOf(adapterFiles);
  /** @type {Map<number, { node: PlainNode, reported: Reported, own: OwnValues, isVerbose?: boolean }>} */
  const nodes = new Map();

  /**
   * @param {number} number
   * @param {Call} call
   * @returns {Output}
   */
  function tell(number, call) {
    listen(call.call === 'start' ? call.verbose : nodes.get(number)?.isVerbose);
    return withPrinted(run(number, call));
  }

  /** @type {typeof tell} */
  function run(number, call) {
    try {
      const isNew = call.call === 'start';
      if (isNew) {
        const [node, reported, own] = [new Node(call), new Reported(), new OwnValues()];
        nodes.set(number, { node, reported, own, isVerbose: call.verbose });
      }
      const running = nodes.get(number);
      if (running === undefined) return { refused: 'this node did not start' };
      const refused = isNew ? undefined : methodOf(running.node, call.call)(call);
      if (refused !== undefined && call.call !== 'operate') return { refused: String(refused) };
      const output = running.reported.news(fitted(running.node.output(), about));
      if (call.call === 'operate') endOperation(output, call, refused);
      running.own.collect(running.node);
      return running.own.addTo(output);
    } catch (error) {
      return answerToError(error, files);
    }
  }

  /**
   * Time stops as soon as a node wants something done.
   * @param {TickCall} call
   */
  function tick(call) {
    /** @type {NodeOutput[]} */
    const outputs = [];
    let ticks = 0;
    for (; ticks < call.count && outputs.length === 0; ticks++) {
      for (const node of call.nodes) {
        const output = tell(node, call);
        if (Object.keys(output).length > 0) outputs.push({ node, ...output });
      }
    }
    return { ticks, outputs };
  }

  return (call) => {
    if (call.call === 'hello') {
      endLoading();
      return about;
    }
    if (call.call === 'tick') return tick(call);
    if (call.call !== 'stop') return tell(call.node, call);
    nodes.delete(call.node);
    return {};
  };
}
