// The sockets beneath one HTTP request. Each collects what Node's `http` writes.

import { Buffer } from 'node:buffer';
import { EventEmitter } from 'node:events';
import { Duplex } from 'node:stream';
import { chunksOf, feed } from './chunks.mjs';

export class ClientSocket extends Duplex {
  /** One character for each byte. */
  written = '';
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  connecting = false;
  onWrite = () => {};

  _read() {}

  /** @type {NonNullable<Duplex['_writev']>} */
  _writev(chunks, done) {
    for (const { chunk } of chunks) this.written += chunk.toString('latin1');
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

  /** @param {string} text One character for each byte. */
  receive(text) {
    feed(this, chunksOf(text));
  }
}

/** Nothing reads from a server's socket, so it saves the cost of being a stream. */
export class ServerSocket extends EventEmitter {
  /** One character for each byte. */
  written = '';
  remoteAddress = '';
  readable = true;
  writable = true;
  destroyed = false;
  writableLength = 0;
  /** `response.end` assigns a field of it. */
  _writableState = {};

  /**
   * @param {string | Uint8Array} data
   * @param {BufferEncoding} [encoding]
   * @param {() => void} [done]
   */
  write(data, encoding, done) {
    const bytes = typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(data);
    this.written += bytes.toString('latin1');
    if (done) process.nextTick(done);
    return true;
  }

  destroy() {
    if (!this.destroyed) process.nextTick(() => this.emit('close'));
    this.destroyed = true;
    this.readable = this.writable = false;
    return this;
  }

  end() {
    return this.destroy();
  }
}

ignore(ClientSocket, []);
ignore(ServerSocket, ['cork', 'uncork', 'pause', 'resume', 'setTimeout']);

/**
 * Adds the methods of a real socket that have no effect here.
 * @param {Function} kind
 * @param {string[]} more
 */
function ignore({ prototype }, more) {
  prototype.address = () => ({});
  for (const name of ['setNoDelay', 'setKeepAlive', 'ref', 'unref', ...more]) {
    prototype[name] = function () {
      return this;
    };
  }
}
