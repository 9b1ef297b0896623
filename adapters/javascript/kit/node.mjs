// One life of a node whose library uses promises: from its start to its crash.

/** @import { About, Call, Output, StartCall } from './messages.mjs' */
/** @import { Envelope } from './host.mjs' */
/** @import { Library, Served, Start } from './promises.mjs' */

import { endOperation, fitted, isReported, methodOf, refuseLate, Reported } from './answers.mjs';
import { Clock } from './clock.mjs';
import { answerToError, Mistake } from './errors.mjs';
import { idle, switchTo } from './globals.mjs';
import { Held } from './held.mjs';
import { ConnectionRefused, Host, NoResponse } from './host.mjs';
import { OwnValues } from './own.mjs';
import { listen, withPrinted } from './printed.mjs';
import { randomFractions } from './random.mjs';

/**
 * A whole server that runs on the node. `enter` and `leave` surround each call. `uncaught` gives it
 * an error that nothing has caught.
 * @typedef {{
 *   enter(): void, leave(): void, stop(): void, uncaught(error: unknown, origin: string): void
 * }} Guest
 */

/** A library whose timers go on without any time passing would never answer. */
const TIMERS_MAX = 100_000;

const BUSY =
  'it calls `setImmediate` without an end: a Raft that polls in a busy loop cannot be simulated';

export class Node {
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
  /** @type {Guest | undefined} */
  program;
  /** Sees each call before the library does. @type {((call: Call) => void) | undefined} */
  onCall;
  /** May add to what follows from a call. @type {((parts: Output[]) => void) | undefined} */
  onParts;
  /** May change an answer as it leaves. @type {((out: Output) => void) | undefined} */
  onAnswer;
  /**
   * Is called as the library begins to serve a request, and its result once that is done.
   * @type {((request: string, from: number) => () => void) | undefined}
   */
  keepAlive;
  /** The reason of every `AbortSignal.timeout`. @type {Error | undefined} */
  timedOut;
  /**
   * Each is called once the node can do no more without time or a message.
   * @type {((value: void) => void)[]}
   */
  atRest = [];
  /** It grows whenever the library's code runs, or reads the clock or a random number. */
  activity = 0;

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
    /** Only a server has them. */
    this.choices = call.choices;
    const fraction = randomFractions(~call.seed);
    /** Draws an integer below `count` for the kit, and leaves the library's numbers alone. */
    this.draw = (/** @type {number} */ count) => Math.floor(fraction() * count);
    this.isVerbose = call.verbose;
  }

  /** @param {Call} call */
  async answer(call) {
    if (this.failure !== undefined) return {};
    listen(this.isVerbose);
    const out = await this.held.answer(call, (next) => this.run(next));
    this.onAnswer?.(out);
    return withPrinted(this.own.addTo(this.reported.news(fitted(out, this.about))));
  }

  /**
   * Makes a call to the library, and returns what follows from it, split after each `storeSync`.
   * @param {Call} call
   * @returns {Promise<Output[]>}
   */
  async run(call) {
    const { host } = this;
    switchTo(this);
    this.call = call;
    this.onCall?.(call);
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
    switchTo(undefined);
    const parts = host.takeParts();
    this.onParts?.(parts);
    if (this.failure === undefined) return parts;
    const violations = parts.flatMap((part) => part.violations ?? []);
    const raised = parts.flatMap((part) => part.raised ?? []);
    return [{ log: parts.flatMap(({ log = [] }) => log), violations, raised, ...this.failure }];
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
    this.failure ??= answerToError(error, this.files);
  }

  /**
   * @param {unknown} error
   * @param {string} origin
   */
  failUnlessHandled(error, origin = 'uncaughtException') {
    try {
      if (this.program === undefined) this.fail(error);
      else this.program.uncaught(error, origin);
    } catch (ofHandler) {
      this.fail(ofHandler);
    }
  }

  /** @param {Promise<unknown>} [work] It may go on in later calls. */
  async settle(work) {
    this.activity += 1;
    work?.catch((error) => this.fail(error));
    await idle();
    await this.runTimers(this.clock.now);
  }

  /** @param {number} end */
  async runTimers(end) {
    for (let count = 0, fire; (fire = this.next(end)); count++) {
      if (count === TIMERS_MAX) throw new Error(BUSY);
      this.activity += 1;
      try {
        fire();
      } catch (error) {
        this.failUnlessHandled(error);
      }
      await idle();
    }
  }

  /** @param {number} end */
  next(end) {
    return this.failure === undefined ? (this.clock.next(end) ?? this.atRest.shift()) : undefined;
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
      host.respond(
        request,
        call.refused ? new ConnectionRefused() : new NoResponse('the connection was lost'),
      );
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
    const { from, body, request, response, pending } = envelope;
    if (pending !== undefined) {
      this.host.prolong(pending, Number(body));
    } else if (response !== undefined) {
      this.host.respond(response, envelope);
    } else if (request === undefined) {
      await methodOf(library, 'receive')(body, from);
    } else if (!this.served.has(request)) {
      this.served.add(request);
      const endKeepAlive = this.keepAlive?.(request, from);
      const message = /** @type {Served} */ (await methodOf(library, 'serve')(body, from));
      endKeepAlive?.();
      if (message !== undefined) this.host.post({ ...message, to: from }, { response: request });
    }
  }
}
