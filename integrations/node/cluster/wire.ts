// What travels between the processes of a cluster: lines of text, in TLS 1.3 with a pre-shared key.
//
// A node greets whoever connects, and answers on the same connection:
//   a message of Raft, as `messageText`   its response, if it has one
//   [REQUEST_ID, ASK, CLUSTER]            [REQUEST_ID, ANSWER, CLUSTER], unless the outcome is unknown
//   [REQUEST_ID, "backup", CLUSTER]       the same, with a backup as the answer's value
//   status, or step-down                  its `HostStatus`
//   seen ID, or here ID CLUSTER           true or false: see roll-call.ts
//   anything else, or too long a line     `error` and the reason, and it closes the connection
// CLUSTER is the id that the sender knows, or null. A node does nothing for a client of another cluster.
// An empty line from a node only shows that it is alive.

import type { SecureContextOptions, TLSSocket } from 'node:tls';
import type { NodeId } from '../../../core/index.ts';

/** A key without a certificate works only with a cipher that has SHA-256. */
export const TLS: SecureContextOptions = {
  minVersion: 'TLSv1.3',
  ciphers: 'TLS_AES_128_GCM_SHA256',
  ecdhCurve: 'X25519',
  ca: [],
};

/** The most characters in a line to a node. */
export const LINE_MAX = 64_000_000;
/** The most that waits for a slow reader. Further lines are lost, and their senders repeat them. */
const UNSENT_MAX = 4_000_000;
/** In milliseconds: the longest that the other side may take for a handshake, or a sign of life. */
export const SILENCE_MS = 5000;

export const ERROR = 'error ';
export const UPGRADE =
  'It runs another release of Whitewater: stop all nodes, upgrade them and their clients, and start them again';

/** It has the version of these lines. */
export function greetingOf(id: NodeId): string {
  return `whitewater 2 n${id}`;
}

/** The lines of one connection. All that are sent in one turn of the event loop share a system call. */
export class Lines {
  private readonly socket: TLSSocket;
  private unsent = '';
  private isHeld: boolean;

  /** With `isHeld`, nothing leaves before `release`. */
  constructor(socket: TLSSocket, isHeld = false) {
    this.socket = socket;
    this.isHeld = isHeld;
  }

  /** Calls `take` with each line, or with null for one that is too long, and then stops. */
  read(lengthMax: number, take: (line: string | null) => void): void {
    const { socket } = this;
    let begun = '';
    let isOver = false;
    socket.setNoDelay(true).setKeepAlive(true, 30_000).setEncoding('utf8');
    socket.on('data', (text: string) => {
      for (let start = 0; start < text.length && !isOver && socket.writable;) {
        const end = text.indexOf('\n', start);
        const part = text.slice(start, end < 0 ? undefined : end);
        isOver = begun.length + part.length > lengthMax;
        const line = isOver ? null : begun + part;
        begun = line !== null && end < 0 ? line : '';
        if (line === null || end >= 0) take(line);
        start = end < 0 ? text.length : end + 1;
      }
    });
  }

  send(line: string): void {
    if (this.unsent.length + this.socket.writableLength > UNSENT_MAX) return;
    if (this.unsent === '' && !this.isHeld) setImmediate(() => this.flush());
    this.unsent += `${line}\n`;
  }

  release(): void {
    this.isHeld = false;
    this.flush();
  }

  /** Closes the connection after a last line. */
  end(line: string): void {
    this.send(line);
    this.flush();
    this.socket.end();
    setTimeout(() => this.socket.destroy(), SILENCE_MS).unref();
  }

  private flush(): void {
    if (this.unsent !== '' && this.socket.writable) this.socket.write(this.unsent);
    this.unsent = '';
  }
}
