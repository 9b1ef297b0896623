// The network: TCP on this machine, with one line per message. A broken connection is opened again
// for the next message. Messages that cannot be sent are lost, which Raft tolerates.

import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { messageText } from 'whitewater/core';
import { fieldsOf } from './requests.js';
import {
  addressFile,
  CLIENTS_MAX,
  IDLE_MS,
  LINE_MAX,
  readPort,
  REQUEST_LINE_MAX,
  UNSENT_MAX,
} from './settings.js';

/** @import { Message, OnResponse } from 'whitewater/core' */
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

/**
 * Sends one line, and returns the fields of the response. Null if there is none within a second.
 * @param {string} folder @param {number} id @param {string} line
 * @returns {Promise<Record<string, any> | null>}
 */
export function askOnce(folder, id, line) {
  return new Promise((done) => {
    const take = (/** @type {string} */ response) => {
      done(fieldsOf(response));
      socket?.destroy();
    };
    const socket = connectTo(folder, id, take, () => done(null));
    if (socket === null) done(null);
    else
      sendLine(
        socket.setTimeout(1000, () => socket.destroy()),
        line,
      );
  });
}

/** The ids of all nodes that have announced a port, ascending. */
export function nodesIn(/** @type {string} */ folder) {
  try {
    const ids = readdirSync(folder).flatMap((name) => /^n(\d+)\.port$/.exec(name)?.[1] ?? []);
    return ids.map(Number).sort((a, b) => a - b);
  } catch {
    return [];
  }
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
 * `respond` gets all other lines and whether an operator has signed them, and returns a response or null.
 * @param {number} id @param {number} port @param {Signer} signer @param {(text: string) => void} receive
 * @param {(line: string, isOperator: boolean) => Promise<string | null>} respond
 */
export async function listen(id, port, signer, receive, respond) {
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
      if (text === null || text.startsWith(OPERATOR)) {
        if (!clients.has(socket)) break;
        // A client's next line waits until this response has left, and all others have had a turn.
        const response = await respond(text?.slice(OPERATOR.length) ?? line, text !== null);
        if (response !== null) {
          await new Promise((sent) => socket.write(`${response}\n`, sent));
          if (clients.delete(socket)) clients.add(socket);
        }
        await nextTurn();
      } else if (!text.startsWith(GREETING)) {
        receive(text);
      } else if (!text.startsWith(`${GREETING} n${id},`)) {
        // The sender means a node that had this port before. It looks the port up again.
        break;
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
/** Starts the signed text of an operator. */
export const OPERATOR = 'operator ';

/** The host's `MessageBus`. A response travels like any message, with the id of its request. */
export class Peers {
  #folder;
  #signer;
  /** @type {Map<number, Socket>} */
  #sockets = new Map();
  /** By the id of the request. The host cancels those that get no response. @type {Map<number, OnResponse>} */
  #waiting = new Map();
  #lastId = 0;

  constructor(/** @type {string} */ folder, /** @type {Signer} */ signer) {
    this.#folder = folder;
    this.#signer = signer;
  }

  /** @param {number} from @param {number} to @param {Message} message @param {OnResponse} onResponse */
  send(from, to, message, onResponse) {
    const id = ++this.#lastId;
    this.#waiting.set(id, onResponse);
    this.transmit({ ...message, from, to, id });
    return id;
  }

  cancel(/** @type {number} */ id) {
    const onResponse = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (onResponse !== undefined) process.nextTick(onResponse, 'cancelled', null);
  }

  /** Gives a response to the request that waits for it. Returns false for any other message. */
  takeResponse(/** @type {Message} */ message) {
    const onResponse = this.#waiting.get(message.id);
    if (onResponse === undefined || !message.kind.endsWith('-response')) return false;
    this.#waiting.delete(message.id);
    onResponse(null, message);
    return true;
  }

  /** Sends a message, or drops it. */
  transmit(/** @type {Message} */ message) {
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
