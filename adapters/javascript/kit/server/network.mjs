// HTTP between nodes. A request is one message and its response another, so a connection costs nothing.

/** @import { Server } from 'node:http' */
/** @import { Node } from '../node.mjs' */
/** @import { Settings } from '../server.mjs' */

import { Buffer } from 'node:buffer';
import { isIP } from 'node:net';
import { Timer } from '../clock.mjs';
import { ConnectionRefused } from '../host.mjs';
import { respond } from './http-server.mjs';
import { fail, systemError } from './running.mjs';

/**
 * A `body` has one character for each byte. Names of headers are in lower case.
 * @typedef {{ headers: Record<string, string>, body: string }} Content
 * @typedef {Content & { port: number, method: string, path: string }} HttpRequest
 * @typedef {Content & { status: number }} HttpResponse
 * @typedef {HttpResponse | { error: string }} Outcome
 */

/** After so many election timeouts without a sign of the peer, the connection breaks. */
const TIMEOUTS_MAX = 10;
const LOCAL = ['localhost', '127.0.0.1', '0.0.0.0', '::1', '[::1]', '::', '[::]'];
/** Every start of a node needs all addresses. @type {Map<string, { host: string, port: number }>} */
const PARSED = new Map();

export class Network {
  /** By port. @type {Map<number, Server>} */
  servers = new Map();
  /** Each frees what Node holds for an open request. @type {Set<() => void>} */
  cleanUps = new Set();
  #node;
  #settings;
  #addresses;

  /**
   * @param {Node} node
   * @param {number[]} ids
   * @param {Settings} settings
   */
  constructor(node, ids, settings) {
    this.#node = node;
    this.#settings = settings;
    this.#addresses = ids.map((id) => ({ id, ...parsed(settings.address?.(id) ?? `n${id}`) }));
    node.keepAlive = (request, from) => this.#keepAlive(request, from);
  }

  /**
   * Rejects with the error of a real network.
   * @param {string} hostname
   * @param {HttpRequest} request
   * @returns {Promise<HttpResponse>}
   */
  async send(hostname, request) {
    const { host } = this.#node;
    const { port } = request;
    const to = this.#nodeAt(hostOf(hostname), port);
    // Compression would run on other threads.
    delete request.headers['accept-encoding'];
    const outcome = await (to === undefined
      ? { error: isIP(hostname) ? 'EHOSTUNREACH' : 'ENOTFOUND' }
      : to === host.id
        ? this.#deliver(request, to)
        : this.#request(to, request));
    if (!('error' in outcome)) return outcome;
    const { error: code } = outcome;
    if (to === undefined || to === host.id) {
      host.log(`(${code}: no other node has the address ${hostname}:${port})`);
      // A program that retries at once is then reported as a busy loop, and does not hang.
      await new Promise((go) => setImmediate(go));
    }
    if (code === 'ENOTFOUND')
      throw systemError(code, `getaddrinfo ${code} ${hostname}`, {
        syscall: 'getaddrinfo',
        hostname,
      });
    throw systemError(code, `connect ${code} ${hostname}:${port}`, {
      syscall: 'connect',
      address: hostname,
      port,
    });
  }

  /**
   * @param {HttpRequest} request
   * @param {number} from
   */
  async serve(request, from) {
    const body = await this.#deliver(request, from);
    const fields =
      'error' in body || body.status >= 500 ? undefined : this.#describe(request, body);
    const name = `${'error' in body ? body.error : body.status} ${routeOf(request)}`;
    return {
      ...(fields ?? { name }),
      ...('error' in body ? {} : this.#rpcOf(request, body)),
      body,
    };
  }

  /** Call it as a request begins, and its result if the caller gives up. */
  watchPatience() {
    const { clock, host } = this.#node;
    const start = clock.now;
    return () => {
      const [waited, trip] = [clock.now - start, 2 * host.tickMilliseconds].map(Math.round);
      if (waited === 0 || waited > trip) return;
      const setting = `delays: { ${waited}: ${this.#settings.electionMilliseconds} }`;
      process.stderr.write(
        `(a request was given up after ${waited} ms, but a simulated round trip takes ${trip} ms: if that is its timeout, add \`${setting}\` to the adapter)\n`,
      );
    };
  }

  stop() {
    for (const cleanUp of this.cleanUps) cleanUp();
  }

  /**
   * @param {number} to
   * @param {HttpRequest} body
   */
  #request(to, body) {
    const timeout = TIMEOUTS_MAX * this.#settings.electionMilliseconds;
    const fields = this.#describe(body) ?? { name: `${body.method} ${routeOf(body)}` };
    const response = this.#node.host.request(
      { ...fields, ...this.#rpcOf(body), to, body },
      timeout,
    );
    return /** @type {Promise<Outcome>} */ (
      response.catch((error) => ({
        error: error instanceof ConnectionRefused ? 'ECONNREFUSED' : 'ETIMEDOUT',
      }))
    );
  }

  /**
   * Tells the caller of a slow handler that its request is not lost: after 5 election timeouts, after 10
   * more, after 20 more, and so on. Each message says how long to wait for the next.
   * @param {string} pending
   * @param {number} to
   */
  #keepAlive(pending, to) {
    const { clock, host } = this.#node;
    const margin = (TIMEOUTS_MAX / 2) * this.#settings.electionMilliseconds;
    const remind = () => {
      timer.delay *= 2;
      timer.refresh();
      host.post({ to, name: 'keep-alive', body: timer.delay + margin }, { pending });
    };
    const timer = new Timer(clock, remind, margin, false);
    return () => void timer.close();
  }

  /**
   * @param {HttpRequest} request
   * @param {number} from
   * @returns {Promise<Outcome>}
   */
  async #deliver(request, from) {
    const server = this.servers.get(request.port);
    if (server === undefined) return { error: 'ECONNREFUSED' };
    const { host = `n${from}` } = this.#addresses.find(({ id }) => id === from) ?? {};
    return respond(server, request, host === 'localhost' ? '127.0.0.1' : host);
  }

  /**
   * @param {string} host
   * @param {number} port
   */
  #nodeAt(host, port) {
    const there = this.#addresses.filter((one) => one.host === host || `n${one.id}` === host);
    const exact = there.find((one) => one.port === port);
    return exact?.id ?? (host === 'localhost' ? this.#node.host.id : there.at(0)?.id);
  }

  /**
   * What Whitewater needs to read a request or its response as one of Raft's messages.
   * @param {HttpRequest} request
   * @param {HttpResponse} [response]
   */
  #rpcOf(request, response) {
    if (!this.#settings.hasView) return {};
    const [name, query = ''] = request.path.split('?');
    if (response !== undefined)
      return {
        rpc: { name, fields: response.body, response: true, failed: response.status >= 400 },
      };
    if (/^\s*[{[]/.test(request.body)) return { rpc: { name, fields: request.body } };
    return {
      rpc: {
        name,
        fields: JSON.stringify(Object.fromEntries(new URLSearchParams(request.body || query))),
      },
    };
  }

  /**
   * @param {HttpRequest} request
   * @param {HttpResponse} [response]
   */
  #describe(request, response) {
    try {
      return this.#settings.describe?.(request.path, jsonOf(request), response && jsonOf(response));
    } catch (error) {
      // The program would take the adapter's error for one of the network.
      return void this.#node.fail(error);
    }
  }
}

/** For a message's name in traces. @param {HttpRequest} request */
const routeOf = ({ path }) => path.split('?')[0].slice(0, 31);

/** @param {string} hostname */
const hostOf = (hostname) => (LOCAL.includes(hostname) ? 'localhost' : hostname.toLowerCase());

/** @param {string} address */
function parsed(address) {
  const known = PARSED.get(address);
  if (known !== undefined) return known;
  const url = `http://${String(address).replace(/^http:\/\//, '')}`;
  if (typeof address !== 'string' || !URL.canParse(url)) {
    fail(
      `\`address\` must return a text such as "localhost:8001", but got ${JSON.stringify(address)}`,
    );
  }
  const { hostname, port } = new URL(url);
  const parts = { host: hostOf(hostname), port: Number(port || 80) };
  PARSED.set(address, parts);
  return parts;
}

/** @param {Content} content */
function jsonOf({ body }) {
  const text = Buffer.from(body, 'latin1').toString();
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
