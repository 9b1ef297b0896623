// The kit for a library with timers and promises. Import it before the library.
//
// Only one node runs at a time, and a call is answered once its promises have run as far as they can.
// So whatever happens in between belongs to that node.

/** @import { About, Call, NodeOutput, Output, StartCall, TickAnswer } from './messages.mjs' */
/** @import { Envelope, Sent } from './host.mjs' */

import { endOperation, fitted, isReported, methodOf, refuseLate, Reported } from './answers.mjs';
import { Clock } from './clock.mjs';
import { answerToError, Mistake } from './errors.mjs';
import { idle, switchTo } from './globals.mjs';
import { Held } from './held.mjs';
import { Host, NoResponse } from './host.mjs';
import { OwnValues } from './own.mjs';
import { endLoading, listen, withPrinted } from './printed.mjs';
import { randomFractions } from './random.mjs';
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

/** A library whose timers go on without any time passing would never answer. */
const TIMERS_MAX = 100_000;

/** @type {Node | undefined} */
let running;

/**
 * Makes an adapter: a function that takes a call and resolves to the answer.
 * @param {Declared} about The answer to `hello`. Without `protocol`, that is 2.
 * @param {Start} start Makes a node from its disk. It must not wait for time, the disk or a peer.
 * @param {{ adapterFiles?: (string | URL)[] }} [settings] More files or folders of the adapter.
 * @returns {(call: Call) => Promise<About | Output | TickAnswer>}
 */
export function adapterFor(about, start, { adapterFiles = [] } = {}) {
  /** @type {About} */
  const hello = { protocol: 2, ...about };
  const files = adapterFilesOf(adapterFiles);
  /** @type {Map<number, Node>} */
  const nodes = new Map();
  process.on('uncaughtException', (error) => {
    if (running === undefined) throw error;
    running.fail(error);
  });
  /** @type {(node: number, call: Call) => Promise<Output>} */
  const tell = async (node, call) => (await nodes.get(node)?.answer(call)) ?? {};

  return async (call) => {
    if (call.call === 'hello') {
      endLoading();
      return hello;
    }
    if (call.call === 'start') nodes.set(call.node, new Node(hello, files, start, call));
    if (call.call === 'stop') nodes.delete(call.node);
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

class Node {
  clock = new Clock();
  reported = new Reported();
  own = new OwnValues();
  /** @type {Library | undefined} */
  library;
  /**
   * The call whose answer can still refuse it.
   * @type {Call | undefined}
   */
  call;
  /**
   * As over TCP, a running node serves a request only once.
   * @type {Set<string>}
   */
  served = new Set();
  /** @type {Output | undefined} */
  failure;

  /**
   * @param {About} about
   * @param {string[]} files
   * @param {Start} start
   * @param {StartCall} call
   */
  constructor(about, files, start, call) {
    this.about = about;
    this.files = files;
    this.start = start;
    this.host = new Host(call, files, isReported(about, 'writes'));
    this.held = new Held(about, call);
    this.random = randomFractions(call.seed);
    this.isVerbose = call.verbose;
  }

  /** @param {Call} call */
  async answer(call) {
    if (this.failure !== undefined) return {};
    listen(this.isVerbose);
    const out = await this.held.answer(call, (next) => this.run(next));
    return withPrinted(this.own.addTo(this.reported.news(fitted(out, this.about))));
  }

  /**
   * Makes a call to the library, and returns what follows from it, split after each `storeSync`.
   * @param {Call} call
   * @returns {Promise<Output[]>}
   */
  async run(call) {
    const { host } = this;
    switchTo((running = this));
    this.call = call;
    try {
      if (call.call === 'tick') await this.tick();
      else if (call.call !== 'written') await this.settle(this.take(call));
      else if (host.isWriting) await host.endWrite(() => this.settle());
      if (this.library === undefined) {
        throw new Mistake('`start` waits for time, the disk or a peer: do not await that part');
      }
      if (isReported(this.about, 'status')) methodOf(this.library, 'report')(host.out);
      else this.library.report?.(host.out);
      this.own.collect(this.library);
    } catch (error) {
      this.fail(error);
    }
    switchTo((running = undefined));
    const parts = host.takeParts();
    if (this.failure === undefined) return parts;
    const violations = parts.flatMap((part) => part.violations ?? []);
    return [{ log: parts.flatMap(({ log = [] }) => log), violations, ...this.failure }];
  }

  async tick() {
    await this.runTimers(this.clock.now + this.host.tickMilliseconds);
    if (this.library?.tick !== undefined) await this.settle(Promise.resolve(this.library.tick()));
  }

  /**
   * Only the first error is reported, because later ones may follow from it.
   * @param {unknown} error
   */
  fail(error) {
    this.failure ??= answerToError(error, this.files, this.about.protocol);
  }

  /** @param {Promise<unknown>} [work] It may go on in later calls. */
  async settle(work) {
    work?.catch((error) => this.fail(error));
    await idle();
    await this.runTimers(this.clock.now);
  }

  /** @param {number} end */
  async runTimers(end) {
    for (let count = 0, fire; (fire = this.clock.next(end)); count++) {
      if (count === TIMERS_MAX) throw new Error('it calls `setImmediate` without an end');
      fire();
      await idle();
    }
  }

  /** @param {Call} call */
  async take(call) {
    const { host, library = {} } = this;
    if (call.call === 'start') {
      this.library = await this.start(host, call);
    } else if (call.call === 'step') {
      await this.receive(library, /** @type {Envelope} */ (call.body));
    } else if (call.call === 'lost') {
      const { request = '' } = /** @type {Envelope} */ (call.body);
      host.respond(request, new NoResponse('the connection was lost'));
    } else if (call.call !== 'delivered' || 'delivered' in library) {
      const why = await methodOf(library, call.call)(call);
      if (call.call === 'operate') endOperation(host.out, call, why);
      else if (typeof why === 'string') this.refuse(call, why);
    }
  }

  /**
   * @param {Call} call
   * @param {string} why
   */
  refuse(call, why) {
    if (call === this.call) this.host.out.refused = why;
    else refuseLate(this.host.out, call, why);
  }

  /**
   * @param {Partial<Library>} library
   * @param {Envelope} envelope
   */
  async receive(library, envelope) {
    const { from, body, request, response } = envelope;
    if (response !== undefined) {
      this.host.respond(response, envelope);
    } else if (request === undefined) {
      await methodOf(library, 'receive')(body, from);
    } else if (!this.served.has(request)) {
      this.served.add(request);
      const message = /** @type {Served} */ (await methodOf(library, 'serve')(body, from));
      if (message !== undefined) this.host.post({ ...message, to: from }, { response: request });
    }
  }
}
