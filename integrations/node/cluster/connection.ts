// A connection to a node. Nothing is sent before the other side has shown the key and the right id.

import { constants } from 'node:buffer';
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls';
import type { NodeId } from '../../../core/index.ts';
import { addressText, type Directory } from './directory.ts';
import { codeOf } from './files.ts';
import { ERROR, greetingOf, Lines, SILENCE_MS, TLS, UPGRADE } from './wire.ts';

/** Why a connection has ended. */
export interface Ending {
  /** `down` needs no mistake of the user's. `key`: one side has no valid key, or another one. */
  readonly kind: 'down' | 'key' | 'mistake';
  readonly problem: string;
  /** If not, no line has left. */
  readonly wasOpen: boolean;
}

export interface Handlers {
  onLine(line: string): void;
  /** Called once, and never before the constructor has returned. */
  onEnd(ending: Ending, connection: Connection): void;
}

/** How versions of OpenSSL say that the keys differ. */
const OTHER_KEY = /ALERT_(ILLEGAL_PARAMETER|DECRYPT_ERROR)$/;

let context: SecureContext | undefined;

/** It does not keep the process alive. */
export class Connection {
  /** Whether lines can have left. It stays true after the end. */
  isOpen = false;
  private readonly handlers: Handlers;
  private socket: TLSSocket | undefined;
  private lines: Lines | undefined;
  private deadline: NodeJS.Timeout | undefined;
  private place = '';
  private hasEnded = false;
  /** When the oldest line was sent that no sign of life has followed. */
  private unansweredAt: number | undefined;

  constructor(directory: Directory, id: NodeId, handlers: Handlers) {
    this.handlers = handlers;
    let kind: Ending['kind'] = 'down';
    try {
      const address = directory.addressOf(id);
      kind = 'key';
      const psk = directory.key();
      this.place = `n${id} at ${addressText(address)}`;
      const socket = connect({
        ...address,
        secureContext: (context ??= createSecureContext(TLS)),
        pskCallback: () => ({ psk, identity: 'whitewater' }),
        // `check` refuses every certificate instead.
        checkServerIdentity: () => undefined,
      });
      this.watch(socket.unref(), id);
    } catch (error) {
      this.end(kind, (error as Error).message);
    }
  }

  /** TCP takes minutes to notice that a machine is gone, and as long to try it again. */
  get isUsable(): boolean {
    const { unansweredAt = Infinity } = this;
    if (this.isOpen && performance.now() - unansweredAt > SILENCE_MS) this.giveUp();
    return !this.hasEnded;
  }

  /** Sends a line, or loses it. */
  send(line: string): void {
    this.unansweredAt ??= performance.now();
    this.lines?.send(line);
  }

  close(): void {
    this.end('down', `the connection to ${this.place} is closed`);
  }

  /** Ends it because the other side has been silent for too long. */
  giveUp(): void {
    this.end('down', `${this.place} does not respond`);
  }

  private watch(socket: TLSSocket, id: NodeId): void {
    const { place } = this;
    this.socket = socket;
    this.lines = new Lines(socket, true);
    this.lines.read(constants.MAX_STRING_LENGTH, (line) => {
      if (line === null) this.end('mistake', `${place} has sent a line that is too long`);
      else if (!this.isOpen) this.check(socket, line, id);
      else if (line.startsWith(ERROR)) this.end('mistake', `${place}: ${line.slice(ERROR.length)}`);
      else if (line !== '') this.handlers.onLine(line);
    });
    this.deadline = setTimeout(() => this.giveUp(), SILENCE_MS).unref();
    socket.on('data', () => (this.unansweredAt = undefined));
    socket.on('close', () => this.end('down', `${place} has closed the connection`));
    socket.on('error', (error: Error) => {
      const code = codeOf(error);
      if (!this.isOpen && OTHER_KEY.test(code))
        this.end(
          'key',
          `${place} has another key. Give all nodes and clients the same cluster.key`,
        );
      else this.end('down', `${place} cannot be reached (${code || error.message})`);
    });
  }

  private check(socket: TLSSocket, greeting: string, id: NodeId): void {
    // A server can ignore the key, and show a certificate.
    if (socket.getPeerX509Certificate() !== undefined)
      return this.end('mistake', `${this.place} is another server; correct its address`);
    if (greeting !== greetingOf(id)) {
      const says = `${this.place} says "${greeting.slice(0, 40)}" instead of "${greetingOf(id)}"`;
      return this.end(
        'mistake',
        `${says}. ${greeting.endsWith(` n${id}`) ? UPGRADE : 'Check its address'}`,
      );
    }
    clearTimeout(this.deadline);
    // Node takes a new handle for each address of a name, and does not repeat `unref`.
    socket.unref();
    this.isOpen = true;
    this.lines?.release();
  }

  private end(kind: Ending['kind'], problem: string): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    clearTimeout(this.deadline);
    this.socket?.destroy();
    process.nextTick(() => this.handlers.onEnd({ kind, problem, wasOpen: this.isOpen }, this));
  }
}

/** Sends one line on a connection of its own. Only with `timeoutMs` does the wait keep the process alive. */
export function askOnce(
  directory: Directory,
  id: NodeId,
  line: string,
  timeoutMs?: number,
): Promise<string | Ending> {
  return new Promise((done) => {
    const connection = new Connection(directory, id, {
      onLine: (answer) => {
        done(answer);
        connection.close();
      },
      onEnd: (ending) => {
        clearTimeout(deadline);
        done(ending);
      },
    });
    const deadline = setTimeout(() => connection.giveUp(), timeoutMs ?? SILENCE_MS);
    if (timeoutMs === undefined) deadline.unref();
    connection.send(line);
  });
}

/** One connection to each node, which is made again for the next line after it has ended. */
export class Connections {
  private readonly open = new Map<NodeId, Connection>();
  private readonly directory: Directory;
  private readonly handlersOf: (id: NodeId) => Handlers;

  constructor(directory: Directory, handlersOf: (id: NodeId) => Handlers) {
    this.directory = directory;
    this.handlersOf = handlersOf;
  }

  get isAnyOpen(): boolean {
    return this.open.values().some(({ isOpen }) => isOpen);
  }

  to(id: NodeId): Connection {
    const last = this.open.get(id);
    if (last?.isUsable === true) return last;
    const connection = new Connection(this.directory, id, this.handlersOf(id));
    this.open.set(id, connection);
    return connection;
  }

  close(): void {
    for (const connection of this.open.values()) connection.close();
    this.open.clear();
  }
}
