// Node's own HTTP client runs as it is, but every agent gives it a simulated socket, and pools none.

/** @import { HttpResponse } from './network.mjs' */

import http from 'node:http';
import { messageIn } from './http-text.mjs';
import { programFor, refuse } from './running.mjs';
import { ClientSocket } from './sockets.mjs';

Object.assign(http.Agent.prototype, { addRequest });

/**
 * @this {{ options: http.AgentOptions }}
 * @param {http.ClientRequest} request
 * @param {http.RequestOptions} options
 */
function addRequest(request, options) {
  const { port, socketPath, timeout = this.options.timeout } = options;
  if (request.protocol !== 'http:') refuse('TLS');
  if (socketPath) refuse('a Unix socket');
  if (request.hasHeader('upgrade')) refuse('a WebSocket');
  const { network } = programFor('`http.request`');
  const socket = new ClientSocket().setTimeout(timeout ?? 0);
  const giveUp = network.watchPatience();
  socket.on('close', giveUp);
  socket.onWrite = () => {
    const {
      words: [method, path],
      headers,
      body,
      isWhole,
    } = messageIn(socket.written);
    if (!isWhole) return;
    socket.onWrite = () => {};
    network
      .send(request.host, { port: Number(port), method, path, headers, body })
      .finally(() => socket.off('close', giveUp))
      .then(
        (response) => socket.destroyed || socket.receive(textOf(response)),
        (error) => socket.destroy(error),
      );
  };
  // Node's parser would keep the whole node in memory until its socket closes.
  const cleanUp = () => {
    request.emit = () => true;
    socket.off('close', giveUp).abandon();
  };
  network.cleanUps.add(cleanUp);
  socket.on('close', () => network.cleanUps.delete(cleanUp));
  request.onSocket(/** @type {ClientSocket & import('node:net').Socket} */ (socket));
}

/** @param {HttpResponse} response */
function textOf({ status, headers, body }) {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\n${lines.join('')}connection: close\r\n\r\n${body}`;
}
