// The disk and the network of a node whose library uses promises.

/** @import { Entry, Message, Output, Stack, StartCall, Write } from './messages.mjs' */
/** @import { Change, Saved } from './storage.mjs' */

import timers from 'node:timers';
import { Mistake } from './errors.mjs';
import { joined } from './held.mjs';
import { stackAt, violation } from './stacks.mjs';
import { Storage } from './storage.mjs';

/**
 * Without `messages` in `reports`, a message needs only `to` and `body`.
 * @typedef {Pick<Message, 'to' | 'body'> & Partial<Message> & { rpc?: object }} Sent
 */

/**
 * What the kit makes of a `body`. `request` names a request, and is the same in its response.
 * `pending` names one that is still being served.
 * @typedef {{ from: number, body: unknown, request?: string, response?: string, pending?: string }} Envelope
 */

/** Why a request has no response. */
export class NoResponse extends Error {}

/** The peer's process is down, and its machine says so. */
export class ConnectionRefused extends NoResponse {}

export class Host {
  /**
   * The next answer. Add to it at any time.
   * @type {Output}
   */
  out = {};
  /** How far a tick moves the clock. Set it while the node starts, if the library's times are fixed. */
  tickMilliseconds = 100;
  /**
   * The first one is under way.
   * @type {{ begin: () => Write, end: (value: void) => void }[]}
   */
  #writes = [];
  /** @type {Map<string, (response: Envelope | NoResponse) => void>} */
  #waiting = new Map();
  /** @type {Map<string, ReturnType<typeof timers.setTimeout>>} */
  #timeouts = new Map();
  /**
   * What came before each `storeSync` of this call, with its write.
   * @type {Output[]}
   */
  #earlier = [];
  /** @type {'store' | 'storeSync' | undefined} */
  #wayToWrite;
  /** May add to the answer that a `storeSync` ends. @type {((out: Output) => void) | undefined} */
  beforeWrite;
  #requests = 0;
  #start;
  #adapterFiles;
  #storage;

  /**
   * @param {StartCall} start
   * @param {string[]} adapterFiles
   * @param {boolean} reportsWrites
   */
  constructor(start, adapterFiles = [], reportsWrites = true) {
    /** The node's number in the cluster. */
    this.id = start.id;
    this.#start = start;
    this.#adapterFiles = adapterFiles;
    this.#storage = new Storage(start, reportsWrites);
  }

  // Storage. Call each function as the Raft changes its memory, even while earlier writes are under
  // way. Each is one atomic write, and resolves once that and all earlier ones are durable.

  /** What the functions below had made durable when this node started. */
  load() {
    return this.#storage.load();
  }

  /**
   * @param {number} term
   * @param {number} vote -1 for nobody.
   */
  saveState(term, vote) {
    return this.#save(this.#storage.saveState(term, vote));
  }

  /**
   * Replaces the log from the index of the first entry on.
   * @param {readonly Entry[]} entries
   */
  append(entries) {
    return this.#save(this.#storage.append(entries));
  }

  /**
   * Removes the entries from this index on.
   * @param {number} index
   */
  truncate(index) {
    return this.#save(this.#storage.truncate(index));
  }

  /**
   * Replaces the stored snapshot, and removes the entries that it covers. With `writes` in `reports`,
   * one that is ahead of the applied entries also replaces the state machine, at once.
   * @param {Saved} snapshot
   * @param {{ keepsLog?: boolean }} [settings] If false, the later entries are removed too.
   */
  saveSnapshot(snapshot, { keepsLog = true } = {}) {
    return this.#save(...this.#storage.saveSnapshot(snapshot, keepsLog));
  }

  /** @param {Change[]} changes */
  #save(...changes) {
    let durable = Promise.resolve();
    for (const { write, memory } of changes) {
      if (memory !== undefined) (this.out.memory ??= []).push(memory);
      durable = this.store(() => write);
    }
    return durable;
  }

  /**
   * Instead of the functions above, for an adapter that builds the protocol's writes itself. Waits
   * until the disk is free, asks `begin` what to write, and resolves once that is durable.
   * @param {() => Write} begin
   * @returns {Promise<void>}
   */
  store(begin) {
    this.#writesWith('store');
    this.#noteStack('store');
    return new Promise((end) => {
      if (this.#writes.push({ begin, end }) === 1) this.out.write = begin();
    });
  }

  /**
   * For a library whose storage is synchronous. It returns at once, and the kit holds back all that
   * follows, and all further calls, until the write is durable. With `writes` in `reports`, a write
   * without `term` or `vote` keeps the one that was stored last.
   * @param {Write} write
   */
  storeSync(write) {
    this.#writesWith('storeSync');
    this.#noteStack('store');
    this.beforeWrite?.(this.out);
    const { refused, ...before } = this.out;
    // `state` can be large, and a string needs no copy.
    const { state, partialState, ...rest } = write;
    this.#earlier.push({
      ...before,
      write: {
        ...JSON.parse(JSON.stringify(rest)),
        ...(state !== undefined && { state }),
        ...(partialState !== undefined && { partialState }),
      },
    });
    this.out = refused === undefined ? {} : { refused };
  }

  /** @param {'store' | 'storeSync'} way */
  #writesWith(way) {
    if ((this.#wayToWrite ??= way) === way) return;
    throw new Mistake('the adapter uses both `store` and `storeSync`: use only one of them');
  }

  /**
   * Sends a message that has no response. The receiver gets its `body` in `receive`.
   * @param {Sent} message
   */
  send(message) {
    this.post(message, {});
  }

  /**
   * Sends a request, which the receiver gets in `serve`. Resolves to the `body` of the response, or
   * rejects with `NoResponse` after the timeout, or if the request is reported as lost.
   * @param {Sent} message
   * @param {number} [timeoutMilliseconds]
   * @returns {Promise<unknown>}
   */
  request(message, timeoutMilliseconds) {
    const request = `${this.id}.${this.#start.seed}.${(this.#requests += 1)}`;
    this.post(message, { request });
    return new Promise((resolve, reject) => {
      this.#waiting.set(request, (response) => {
        if (response instanceof NoResponse) reject(response);
        else resolve(response.body);
      });
      if (timeoutMilliseconds) this.prolong(request, timeoutMilliseconds);
    });
  }

  /**
   * Hands a committed entry to the state machine. Without `writes` in `reports`, its command is enough.
   * @param {Entry | string} entry
   */
  apply(entry) {
    this.#noteStack('apply');
    const whole = typeof entry === 'string' ? { index: 0, term: 0, data: entry } : entry;
    this.#storage.applied = whole.index;
    (this.out.committed ??= []).push(whole);
  }

  /**
   * Without `writes` in `reports`: the library has loaded a snapshot of its own, with these commands.
   * @param {readonly string[]} commands
   */
  restore(commands) {
    this.out.restored = [...commands];
    this.out.committed = [];
  }

  /**
   * The library has served a read. Whitewater answers it from what the node has applied by now.
   * @param {string} request That of the call `read`.
   */
  confirmRead(request) {
    (this.out.reads ??= []).push({ request, index: this.#storage.applied });
  }

  /**
   * Reports a violation of a rule of your own, with the stack. The node goes on.
   * @param {string} rule A name such as `applies-in-order`.
   * @param {string} message
   */
  violate(rule, message) {
    (this.out.violations ??= []).push(violation(rule, message));
  }

  /**
   * Shows a line beside the events, if the run is traced.
   * @param {string} line
   */
  log(line) {
    if (this.#start.verbose) (this.out.log ??= []).push(line);
  }

  // The rest is for the kit.

  /** @param {Stack['at']} at */
  #noteStack(at) {
    const found = this.#start.stacks && stackAt(at, this.#adapterFiles);
    if (found) (this.out.stacks ??= []).push(...found);
  }

  /**
   * @param {Sent} message
   * @param {Omit<Envelope, 'from' | 'body'>} names
   */
  post(message, names) {
    this.#noteStack('send');
    // It is copied now, because the library may change its objects before the answer is written.
    const body = JSON.parse(JSON.stringify({ from: this.id, ...names, body: message.body }));
    const rpc = message.rpc && { rpc: { id: names.request ?? names.response, ...message.rpc } };
    (this.out.messages ??= []).push({ kind: 'other', term: 0, ...message, ...rpc, body });
  }

  /**
   * @param {string} request
   * @param {Envelope | NoResponse} response
   */
  respond(request, response) {
    this.#waiting.get(request)?.(response);
    this.#waiting.delete(request);
    timers.clearTimeout(this.#timeouts.get(request));
    this.#timeouts.delete(request);
  }

  /**
   * Lets an open request time out so long from now.
   * @param {string} request
   * @param {number} milliseconds
   */
  prolong(request, milliseconds) {
    if (!this.#waiting.has(request)) return;
    const giveUp = () => this.respond(request, new NoResponse('the request timed out'));
    timers.clearTimeout(this.#timeouts.get(request));
    this.#timeouts.set(request, timers.setTimeout(giveUp, milliseconds));
  }

  /**
   * Takes back the last writes of `storeSync`, as far as they were made in this call.
   * @param {number} count At least 1.
   */
  withdrawWrites(count) {
    const parts = this.#earlier.splice(-count);
    for (const part of parts) delete part.write;
    this.out = [...parts, this.out].reduce(joined);
  }

  /** What the library has done since this was asked last, split after each `storeSync`. */
  takeParts() {
    const parts = [...this.#earlier.splice(0), this.out];
    this.out = {};
    return parts;
  }

  get isWriting() {
    return this.#writes.length > 0;
  }

  /**
   * Ends a write. The next one begins once the library has done what follows from that.
   * @param {() => Promise<void>} settle
   */
  async endWrite(settle) {
    this.#writes[0].end();
    await settle();
    this.#writes.shift();
    if (this.isWriting) this.out.write = this.#writes[0].begin();
  }
}
