// A client of the cluster. The client library decides which node to ask and when to repeat a
// request. This file provides sockets and the time.

import { setInterval, clearInterval } from 'node:timers';
import { SessionClient } from 'whitewater/client';
import { Machine } from './machine.js';
import { connectTo, nodesIn, OPERATOR, sendLine } from './network.js';
import { readResponse } from './requests.js';
import { MEMBERS } from './settings.js';

/** @import { Ask, MemberChange, Outcome, SessionOutbox } from 'whitewater/client' */
/** @import { Socket } from 'node:net' */
/** @import { Signer } from './signer.js' */

/**
 * In milliseconds: until the client gives up, until it asks another node, and between two attempts.
 */
const PATIENCE = { timeout: 40_000, retry: 500, pause: 50 };

/** One client. It sends one request at a time, in a session that the cluster issues. */
export class RemoteClient {
  #client = new SessionClient();
  #folder;
  #signer;
  #nodes = MEMBERS;
  /** @type {Map<number, Socket>} */
  #sockets = new Map();
  /** By sequence number. @type {Map<number, (outcome: Outcome) => void>} */
  #waiting = new Map();
  #clock;

  /** @param {string} folder @param {Signer} [signer] Only an operator needs it. */
  constructor(folder, signer) {
    this.#folder = folder;
    this.#signer = signer;
    this.#clock = setInterval(() => {
      if (this.#client.isDue(Date.now(), PATIENCE.timeout)) this.#nodes = nodesIn(folder);
      this.#with((out) => this.#client.advance(Date.now(), this.#nodes, PATIENCE, out));
    }, 20);
  }

  /**
   * Appends a value to a list. Returns whether that succeeded, failed, or has an unknown outcome.
   * @param {string} name @param {string} value
   */
  append(name, value) {
    return this.#ask({ kind: 'command', command: Machine.command(name, value) });
  }

  /** Reads a list. It contains every value that was acknowledged before. @param {string} name */
  read(name) {
    return this.#ask({ kind: 'read', query: name, manner: 'index' });
  }

  /**
   * Changes the configuration, and returns when that is committed.
   * @param {MemberChange} change @param {number} [to] The node to ask first.
   */
  change(change, to) {
    return this.#ask({ kind: 'change', change }, to);
  }

  close() {
    clearInterval(this.#clock);
    for (const socket of this.#sockets.values()) socket.destroy();
  }

  /** @param {Ask} ask @param {number | null} to @returns {Promise<Outcome>} */
  #ask(ask, to = null) {
    const sequence = this.#client.submit({ ask, to, redirects: true }, Date.now());
    return new Promise((done) => {
      this.#waiting.set(sequence, done);
      this.#with((out) => this.#client.advance(Date.now(), this.#nodes, PATIENCE, out));
    });
  }

  #receive(/** @type {number} */ from, /** @type {string} */ line) {
    const response = readResponse(line);
    if (response === null) return;
    const { request, answer } = response;
    // Another node has the port that the leader had when this connection began.
    if (!answer.ok && answer.reason === 'not-leader' && answer.leader === from)
      this.#sockets.get(from)?.destroy();
    this.#with((out) => {
      this.#client.receive(from, request, answer, Date.now(), this.#nodes, PATIENCE, out);
    });
  }

  /** Calls the library, then does what it asks for. */
  #with(/** @type {(out: SessionOutbox) => void} */ call) {
    /** @type {SessionOutbox} */
    const out = { requests: [], ended: [] };
    call(out);
    for (const { to, request, ask } of out.requests) {
      const line = JSON.stringify({ kind: 'request', request, ask });
      sendLine(this.#socketTo(to), this.#signer?.sign(OPERATOR + line) ?? line);
    }
    for (const { request, outcome } of out.ended) {
      const done = this.#waiting.get(request.sequence);
      this.#waiting.delete(request.sequence);
      done?.(outcome);
    }
  }

  #socketTo(/** @type {number} */ id) {
    const open = this.#sockets.get(id);
    if (open !== undefined) return open;
    const forget = () => void this.#sockets.delete(id);
    const socket = connectTo(this.#folder, id, (line) => this.#receive(id, line), forget);
    if (socket !== null) this.#sockets.set(id, socket);
    return socket;
  }
}
