// The socket beneath one HTTP request or response. It collects what Node's `http` writes.

import { Buffer } from 'node:buffer';
import { Duplex } from 'node:stream';

export class Socket extends Duplex {
  /** One character for each byte. */
  #written = '';
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  connecting = false;
  remoteAddress = '';
  onWrite = () => {};

  _read() {}

  /** @type {NonNullable<Duplex['_writev']>} */
  _writev(chunks, done) {
    for (const { chunk } of chunks) this.#written += chunk.toString('latin1');
    this.onWrite();
    done();
  }

  /** @type {Duplex['_destroy']} */
  _destroy(error, done) {
    clearTimeout(this.#timer);
    done(error);
  }

  /**
   * @param {number} milliseconds
   * @param {() => void} [listener]
   */
  setTimeout(milliseconds, listener) {
    clearTimeout(this.#timer);
    if (!milliseconds || this.destroyed) return this;
    this.#timer = setTimeout(() => this.emit('timeout'), milliseconds);
    return listener ? this.once('timeout', listener) : this;
  }

  /** Ends the socket of a stopped node, without telling the node's code. */
  abandon() {
    this.#timer = undefined;
    this.destroy();
  }

  /** The HTTP message that has been written, with the words of its first line, and without chunks. */
  message() {
    const end = this.#written.indexOf('\r\n\r\n');
    const [first, ...lines] = this.#written.slice(0, end).split('\r\n');
    /** @type {Record<string, string>} */
    const all = {};
    for (const line of lines) {
      const colon = line.indexOf(':');
      const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 2)];
      if (name !== 'connection') all[name] = name in all ? `${all[name]}, ${value}` : value;
    }
    const { 'transfer-encoding': isChunked, ...headers } = all;
    const rest = this.#written.slice(end + 4);
    const { body, isWhole } = isChunked ? joined(rest) : cut(rest, headers['content-length']);
    if (body !== '') headers['content-length'] ??= String(body.length);
    return { words: first.split(' '), headers, body, isWhole: isWhole && end >= 0 };
  }

  /** @param {string} text One character for each byte. */
  receive(text) {
    this.push(Buffer.from(text, 'latin1'));
    this.push(null);
  }

  address() {
    return {};
  }
}

for (const name of ['setNoDelay', 'setKeepAlive', 'ref', 'unref']) {
  Reflect.set(
    Socket.prototype,
    name,
    /** @this {Socket} */ function () {
      return this;
    },
  );
}

/**
 * @param {string} text
 * @param {string | undefined} length
 */
function cut(text, length) {
  const size = Number(length ?? text.length);
  return { body: text.slice(0, size), isWhole: text.length >= size };
}

/** @param {string} chunks */
function joined(chunks) {
  let body = '';
  for (let at = 0, end; (end = chunks.indexOf('\r\n', at)) >= 0;) {
    const size = parseInt(chunks.slice(at, end), 16);
    if (!(size > 0)) return { body, isWhole: true };
    body += chunks.slice(end + 2, end + 2 + size);
    at = end + size + 4;
  }
  return { body, isWhole: false };
}
