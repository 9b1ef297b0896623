// An `http.Server` listens on its node, and gets Node's own request and response objects.

/** @import { HttpRequest, Outcome } from './network.mjs' */

import http from 'node:http';
import { chunksOf, feed } from './chunks.mjs';
import { messageIn } from './http-text.mjs';
import { programFor, refuse, systemError } from './running.mjs';
import { ServerSocket } from './sockets.mjs';

const FIRST_FREE_PORT = 49152;

/** @type {WeakMap<http.Server, number>} */
const ports = new WeakMap();
const { prototype } = http.Server;

prototype.listen = function (/** @type {any[]} */ ...values) {
  const { servers } = programFor('`listen`').network;
  const [where] = values.filter((value) => typeof value !== 'function');
  const given = (typeof where === 'object' ? (where?.port ?? where?.path) : where) ?? 0;
  if (typeof given === 'string' && Number.isNaN(Number(given)))
    refuse(`the Unix socket "${given}"`);
  if (!(given >= 0 && given < 65536))
    throw systemError('ERR_SOCKET_BAD_PORT', `the port must be from 0 to 65535, but is ${given}`);
  const port = Number(given) || FIRST_FREE_PORT + servers.size;
  if (servers.has(port)) {
    const error = systemError('EADDRINUSE', `listen EADDRINUSE: address already in use :::${port}`);
    process.nextTick(() => this.emit('error', error));
    return this;
  }
  servers.set(port, this);
  ports.set(this, port);
  // Node's own listener would watch the connections with a real timer, which keeps the node in memory.
  for (const own of new http.Server().listeners('listening'))
    this.off('listening', /** @type {() => void} */ (own));
  if (typeof values.at(-1) === 'function') this.once('listening', values.at(-1));
  process.nextTick(() => this.emit('listening'));
  return this;
};

/** @param {(error?: Error) => void} [listener] */
prototype.close = function (listener) {
  programFor('`close`').network.servers.delete(ports.get(this) ?? -1);
  ports.delete(this);
  if (listener) this.once('close', listener);
  process.nextTick(() => this.emit('close'));
  return this;
};

prototype.address = function () {
  const port = ports.get(this);
  return port === undefined ? null : { address: '127.0.0.1', family: 'IPv4', port };
};

Object.defineProperty(prototype, 'listening', {
  get() {
    return ports.has(this);
  },
});

/**
 * Resolves once the server has ended its response, or has broken the connection.
 * @param {http.Server} server
 * @param {HttpRequest} request
 * @param {string} remoteAddress
 * @returns {Promise<Outcome>}
 */
export function respond(server, { method, path, headers, body }, remoteAddress) {
  const socket = /** @type {ServerSocket & import('node:net').Socket} */ (new ServerSocket());
  Object.assign(socket, { remoteAddress });
  const request = new http.IncomingMessage(socket);
  request.method = method;
  request.url = path;
  request.headers = { ...headers };
  for (const name in headers) request.rawHeaders.push(name, headers[name]);
  request.httpVersion = '1.1';
  request.httpVersionMajor = request.httpVersionMinor = 1;
  request.complete = true;
  feed(request, chunksOf(body));
  const response = new http.ServerResponse(request);
  // Node reads the real clock for this header.
  response.sendDate = false;
  response.shouldKeepAlive = false;
  response.assignSocket(socket);
  return new Promise((resolve) => {
    socket.on('close', () => resolve({ error: 'ECONNRESET' }));
    response.on('finish', () => {
      const { headers, body } = messageIn(socket.written);
      resolve({ status: response.statusCode, headers, body });
      socket.destroy();
    });
    // What a handler throws is uncaught, as on a real server.
    process.nextTick(() => server.emit('request', request, response));
  });
}
