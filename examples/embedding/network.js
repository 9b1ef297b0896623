// The network: TCP on this machine, with one line per message. A broken connection is opened again
// for the next message. Messages that cannot be sent are lost, which Raft tolerates.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { messageText } from 'whitewater/core';
import {
  addressFile,
  CLIENTS_MAX,
  IDLE_MS,
  LINE_MAX,
  readPort,
  REQUEST_LINE_MAX,
  UNSENT_MAX,
} from './settings.js';

/** @import { Message } from 'whitewater/core' */
/** @import { AddressInfo, Socket } from 'node:net' */
/** @import { Signer } from './signer.js' */

/**
 * The lines that arrive, without their line breaks. Nothing more is read while the caller is busy,
 * so TCP slows the sender down. A line that is too long closes the connection.
 * @param {Socket} socket @param {() => number} lengthMax
 */
async function* linesOf(socket, lengthMax) {
  socket.setNoDelay(true).setEncoding('utf8');
  socket.on('error', () => undefined);
  let line = '';
  try {
    for await (const text of socket) {
      for (let start = 0; start < text.length;) {
        const end = text.indexOf('\n', start);
        line += text.slice(start, end < 0 ? undefined : end);
        if (line.length > lengthMax() || socket.destroyed) return;
        if (end < 0) break;
        yield line;
        line = '';
        start = end + 1;
      }
    }
  } catch {
    // A broken connection is like a closed one.
  }
}

/** Sends a line, or drops it if the other side is too far behind. */
export function sendLine(/** @type {Socket | null} */ socket, /** @type {string} */ line) {
  if (socket !== null && socket.writableLength < UNSENT_MAX) socket.write(`${line}\n`);
}

/**
 * Connects to a node; null if its port is unknown. `ended` is called once, when the connection ends or
 * cannot be made.
 * @param {string} folder @param {number} id @param {(line: string) => void} take @param {() => void} ended
 */
export function connectTo(folder, id, take, ended) {
  const port = portOf(folder, id);
  if (port === null) return null;
  const socket = connect(port, '127.0.0.1').on('close', ended);
  void (async () => {
    for await (const line of linesOf(socket, () => LINE_MAX)) {
      take(line);
      await nextTurn();
    }
  })();
  return socket;
}

/** @param {string} folder @param {number} id */
function portOf(folder, id) {
  try {
    return readPort(readFileSync(addressFile(folder, id), 'utf8'));
  } catch {
    return null;
  }
}

/**
 * Accepts connections, and returns the port. `receive` gets the texts that members have signed.
 * `respond` gets all other lines, and returns a response or null.
 * @param {number} port @param {Signer} signer @param {(text: string) => void} receive
 * @param {(line: string) => Promise<string | null>} respond
 */
export async function listen(port, signer, receive, respond) {
  /** The one that has gone longest without a response comes first. @type {Set<Socket>} */
  const clients = new Set();
  /** By their greeting. Clients cannot crowd them out. @type {Map<string, Socket>} */
  const members = new Map();
  const server = createServer({ allowHalfOpen: true }, async (socket) => {
    if (clients.size >= CLIENTS_MAX) {
      const [oldest] = clients;
      clients.delete(oldest);
      oldest.destroy();
    }
    clients.add(socket);
    socket.setTimeout(IDLE_MS, () => socket.destroy());
    for await (const line of linesOf(socket, () =>
      clients.has(socket) ? REQUEST_LINE_MAX : LINE_MAX,
    )) {
      const text = signer.verify(line);
      if (text === null) {
        if (!clients.has(socket)) break;
        // A client's next line waits until this response has left, and all others have had a turn.
        const response = await respond(line);
        if (response !== null) {
          await new Promise((sent) => socket.write(`${response}\n`, sent));
          if (clients.delete(socket)) clients.add(socket);
        }
        await nextTurn();
      } else if (!text.startsWith(GREETING)) {
        receive(text);
      } else if (clients.delete(socket)) {
        members.get(text)?.destroy();
        members.set(text, socket);
      }
    }
    clients.delete(socket);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  // A connection that cannot be accepted is lost.
  server.on('error', () => undefined);
  return /** @type {AddressInfo} */ (server.address()).port;
}

/** Starts the first line of a member. */
const GREETING = 'hello';

/** The connections to the other members. */
export class Peers {
  #folder;
  #signer;
  /** @type {Map<number, Socket>} */
  #sockets = new Map();

  constructor(/** @type {string} */ folder, /** @type {Signer} */ signer) {
    this.#folder = folder;
    this.#signer = signer;
  }

  /** Sends a message, or drops it. */
  send(/** @type {Message} */ message) {
    const socket = this.#sockets.get(message.to) ?? this.#open(message);
    sendLine(socket, this.#signer.sign(messageText(message)));
  }

  #open(/** @type {Message} */ { from, to }) {
    const forget = () => void this.#sockets.delete(to);
    const socket = connectTo(this.#folder, to, () => undefined, forget);
    if (socket !== null) this.#sockets.set(to, socket);
    sendLine(socket, this.#signer.sign(`${GREETING} n${to}, this is n${from}`));
    return socket;
  }
}
