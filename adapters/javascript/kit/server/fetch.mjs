// `fetch` on the simulated network. Node's own would share its connections and timers between nodes.

/** @import { HttpResponse, Network } from './network.mjs' */

import { Buffer } from 'node:buffer';
import { STATUS_CODES } from 'node:http';
import { ReadableStream } from 'node:stream/web';
import { inspect } from 'node:util';
import { chunksOf } from './chunks.mjs';
import { programFor, refuse } from './running.mjs';

/** @typedef {{ method: string, headers: Record<string, string>, body: string }} Sent */

const REDIRECTS = [301, 302, 303, 307, 308];
const REDIRECTS_MAX = 20;

// Node loads these classes on first use, which must not happen in a node.
const { Headers, Request, Response } = globalThis;

/**
 * @param {string | URL | Request} input
 * @param {RequestInit} [init]
 */
globalThis.fetch = async function fetch(input, init) {
  const { network } = programFor('`fetch`');
  const given = input instanceof Request ? new Request(input, init) : (init ?? {});
  const url = new URL(input instanceof Request ? input.url : input);
  if (url.protocol === 'https:') refuse('TLS');
  const { signal, redirect = 'follow' } = given;
  signal?.throwIfAborted();
  const isText = typeof (given.body ?? '') === 'string';
  const sent = isText
    ? withText(given)
    : await withBytes(given instanceof Request ? given : new Request(url, given));
  return new Promise((resolve, reject) => {
    const giveUp = network.watchPatience();
    const abort = () => {
      giveUp();
      reject(signal?.reason);
    };
    signal?.addEventListener('abort', abort);
    follow(network, url, sent, { redirect, signal })
      .then(resolve, (cause) => reject(new TypeError('fetch failed', { cause })))
      .then(() => signal?.removeEventListener('abort', abort));
  });
};

/**
 * @param {RequestInit | Request} given
 * @returns {Sent}
 */
function withText({ method = 'GET', headers: named, body: text }) {
  const headers = named ? Object.fromEntries(new Headers(named)) : {};
  if (typeof text !== 'string') return { method: method.toUpperCase(), headers, body: '' };
  if (/^(GET|HEAD)$/i.test(method))
    throw new TypeError('Request with GET/HEAD method cannot have body.');
  headers['content-type'] ??= 'text/plain;charset=UTF-8';
  return { method: method.toUpperCase(), headers, body: Buffer.from(text).toString('latin1') };
}

/** @param {Request} request */
async function withBytes(request) {
  const body = Buffer.from(await request.arrayBuffer()).toString('latin1');
  return { method: request.method, headers: Object.fromEntries(request.headers), body };
}

/**
 * @param {Network} network
 * @param {URL} url
 * @param {Sent} sent
 * @param {RequestInit} settings
 * @returns {Promise<any>}
 */
async function follow(network, url, { method, headers, body }, { redirect, signal }) {
  for (let count = 0; count <= REDIRECTS_MAX; count++) {
    if (url.protocol === 'https:') refuse('TLS');
    if (url.protocol !== 'http:') throw new Error('unknown scheme');
    headers.host = url.host;
    if (body === '') delete headers['content-length'];
    else headers['content-length'] = String(body.length);
    const request = {
      port: Number(url.port || 80),
      method,
      path: url.pathname + url.search,
      headers,
      body,
    };
    const response = await network.send(url.hostname, request);
    const {
      status,
      headers: { location },
    } = response;
    if (!REDIRECTS.includes(status) || !location || redirect === 'manual' || signal?.aborted)
      return new Fetched(response, url.href, count > 0);
    if (redirect === 'error') throw new Error('unexpected redirect');
    url = new URL(location, url);
    if (status === 303 || (status < 303 && method === 'POST')) [method, body] = ['GET', ''];
  }
  throw new Error('redirect count exceeded');
}

/** A `Response` that makes its stream only on demand, because that costs more than a whole request. */
class Fetched {
  #response;
  /** @type {ReadableStream | undefined} */
  #stream;
  // These hide the getters of `Response`.
  url;
  redirected;
  status;
  statusText;
  ok;
  bodyUsed = false;
  type = 'basic';

  /**
   * @param {HttpResponse} response
   * @param {string} url
   * @param {boolean} redirected
   */
  constructor(response, url, redirected) {
    this.#response = response;
    this.url = url;
    this.redirected = redirected;
    this.status = response.status;
    this.statusText = STATUS_CODES[response.status] ?? '';
    this.ok = response.status >= 200 && response.status < 300;
  }

  get headers() {
    return new Headers(this.#response.headers);
  }

  get body() {
    return (this.#stream ??= new ReadableStream({
      type: 'bytes',
      start: (controller) => {
        for (const chunk of chunksOf(this.#response.body))
          controller.enqueue(new Uint8Array(chunk));
        controller.close();
      },
    }));
  }

  async blob() {
    return new Response(this.#take(), { headers: this.headers }).blob();
  }

  async formData() {
    return new Response(this.#take(), { headers: this.headers }).formData();
  }

  /** That of `Response` would read its private fields. */
  [inspect.custom]() {
    return { ...this, headers: this.headers };
  }

  async text() {
    return this.#take().toString();
  }

  async json() {
    return JSON.parse(this.#take().toString());
  }

  async bytes() {
    return new Uint8Array(this.#take());
  }

  async arrayBuffer() {
    return (await this.bytes()).buffer;
  }

  clone() {
    return new Fetched(this.#response, this.url, this.redirected);
  }

  #take() {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.bodyUsed = true;
    return Buffer.from(this.#response.body, 'latin1');
  }
}
Object.setPrototypeOf(Fetched.prototype, Response.prototype);
