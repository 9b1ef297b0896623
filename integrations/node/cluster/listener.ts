// Accepts the connections that have the cluster's key. Others can neither send a line nor crowd those out.

import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import type { AddressInfo, Socket } from 'node:net';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import { type Address, addressText } from './directory.ts';
import { codeOf } from './files.ts';
import { ERROR, LINE_MAX, Lines, SILENCE_MS, TLS, UPGRADE } from './wire.ts';

/** As many as the sessions of a host. */
const CONNECTIONS_MAX = 10_000;
const HANDSHAKES_MAX = 2000;
/** A sender that has got nothing for this many milliseconds gets a sign of life. */
const QUIET_MS = 1000;

export interface ListenerSettings {
  readonly key: Uint8Array;
  readonly greeting: string;
  /** Returns what is wrong with a line, if anything. */
  readonly take: (line: string, respond: (line: string) => void) => string | undefined;
  /** `topic` is the same for problems of one kind. */
  readonly warn: (topic: string, problem: string) => void;
}

export class Listener {
  private readonly settings: ListenerSettings;
  private readonly server: Server;
  /** Those in their handshake, oldest first, by their remote address. */
  private readonly strangers = new Map<string, Socket>();
  /** Each with the time of its last data. */
  private readonly trusted = new Map<TLSSocket, number>();
  /** The store must still be able to open its files. */
  private readonly filesMax = openFilesMax();

  constructor(settings: ListenerSettings) {
    this.settings = settings;
    this.server = createServer({
      ...TLS,
      pskCallback: () => settings.key,
      handshakeTimeout: SILENCE_MS,
    });
    this.server.on('connection', (socket: Socket) => this.meet(socket));
    this.server.on('secureConnection', (socket) => this.admit(socket));
    this.server.on('tlsClientError', (error, socket) => this.refuse(codeOf(error), socket));
  }

  /** Returns the bound address. Errors: rejects if the address is in use, or not this machine's. */
  async listen(address: Address): Promise<Address> {
    const { server } = this;
    // The workers of `node:cluster` would otherwise share one port.
    const options = { ...address, backlog: HANDSHAKES_MAX, exclusive: true };
    await once(server.listen(options), 'listening').catch((cause: unknown) => {
      const advice =
        codeOf(cause) === 'EADDRINUSE'
          ? 'Stop the process that has this port, or choose another'
          : 'Correct the address, or set `listen` to one of this machine';
      const problem = `cannot listen on ${addressText(address)} (${codeOf(cause)})`;
      throw new Error(`${problem}. ${advice}`, { cause });
    });
    server.on('error', (error) =>
      this.settings.warn('accept', `cannot accept a connection (${codeOf(error)})`),
    );
    const { address: host, port } = server.address() as AddressInfo;
    return { host, port };
  }

  async close(): Promise<void> {
    for (const socket of [...this.strangers.values(), ...this.trusted.keys()]) socket.destroy();
    await new Promise((closed) => this.server.close(closed));
  }

  private meet(socket: Socket): void {
    const { strangers } = this;
    if (strangers.size >= Math.min(HANDSHAKES_MAX, this.filesMax / 4)) {
      const [[oldest, its]] = strangers;
      strangers.delete(oldest);
      its.destroy();
    }
    const origin = originOf(socket);
    strangers.set(origin, socket);
    socket.on('close', () => strangers.get(origin) === socket && strangers.delete(origin));
  }

  private refuse(code: string, socket: TLSSocket): void {
    const refuses = `refuses a connection from ${senderOf(socket)}`;
    if (code === 'ERR_SSL_BINDER_DOES_NOT_VERIFY') {
      const advice = 'Give all nodes and clients the same cluster.key';
      this.settings.warn('key', `${refuses} that has another key. ${advice}`);
    } else if (/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/.test(code))
      this.settings.warn('plain', `${refuses} without TLS. ${UPGRADE}`);
    else if (code.startsWith('ERR_SSL_'))
      this.settings.warn('tls', `${refuses} without the cluster's key (${code})`);
    socket.destroy();
  }

  private admit(socket: TLSSocket): void {
    const { trusted, settings } = this;
    this.strangers.delete(originOf(socket));
    this.makeRoom();
    trusted.set(socket, performance.now());
    const lines = new Lines(socket);
    let sentAt = 0;
    const respond = (line: string): void => {
      sentAt = performance.now();
      lines.send(line);
    };
    respond(settings.greeting);
    lines.read(LINE_MAX, (line) => {
      const problem =
        line === null ? `it has over ${LINE_MAX} characters` : settings.take(line, respond);
      if (problem === undefined) return;
      settings.warn('line', `refuses a line from ${senderOf(socket)}: ${problem}`);
      lines.end(`${ERROR}the line is refused: ${problem}`);
    });
    socket.on('data', () => {
      const now = performance.now();
      if (trusted.has(socket)) trusted.set(socket, now);
      if (now - sentAt > QUIET_MS) respond('');
    });
    socket.on('error', () => socket.destroy()).on('close', () => trusted.delete(socket));
  }

  private makeRoom(): void {
    const { trusted } = this;
    if (trusted.size < Math.min(CONNECTIONS_MAX, this.filesMax / 2)) return;
    const [idlest] = [...trusted].reduce((one, other) => (other[1] < one[1] ? other : one));
    this.settings.warn('full', `has ${trusted.size} connections, and closes the least active`);
    trusted.delete(idlest);
    idlest.destroy();
  }
}

function originOf({ remoteAddress, remotePort, localAddress }: Socket): string {
  return [remoteAddress, remotePort, localAddress].join(' ');
}

function senderOf({ remoteAddress }: Socket): string {
  return remoteAddress ?? 'a closed socket';
}

/** On macOS, Node raises its own limit to at least 10,240. */
function openFilesMax(): number {
  const limits = existsSync('/proc/self/limits') ? readFileSync('/proc/self/limits', 'utf8') : '';
  return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? 10_240);
}
