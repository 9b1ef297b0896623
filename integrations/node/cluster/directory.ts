// Where the nodes of a cluster are, and its key. Without addresses, the nodes share a folder on one
// machine, and each writes its port on loopback into FOLDER/nID.port.

import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isNodeId } from '../../../core/host/index.ts';
import type { NodeId } from '../../../core/index.ts';
import { PRIVATE_FILE } from './files.ts';
import { checkedKey, provideKey, readKey } from './key.ts';

/** Each node's `host:port`, by its id. An IPv6 address is in brackets. */
export type Addresses = Readonly<Record<NodeId, string>>;

/** How nodes and clients find a cluster. They need `folder`, or `addresses` and `key`. */
export interface ClusterSettings {
  /** Has the file `cluster.key`, and without `addresses` also the port of each node. */
  readonly folder?: string | undefined;
  /** Default: loopback, on free ports. A function is asked again for each new connection. */
  readonly addresses?: Addresses | (() => Addresses) | undefined;
  /** 32 random bytes, in place of the file `cluster.key`. */
  readonly key?: Uint8Array | undefined;
}

export interface Address {
  readonly host: string;
  readonly port: number;
}

const LOOPBACK = '127.0.0.1';

export class Directory {
  private readonly folder: string;
  private readonly addresses: (() => Addresses) | undefined;
  private knownKey: Uint8Array | undefined;

  /** Errors: throws for invalid settings. */
  constructor({ folder, addresses, key }: ClusterSettings) {
    if (addresses === undefined || key === undefined) checkFolder(folder);
    this.folder = resolve(folder ?? '');
    this.addresses =
      typeof addresses === 'function' || addresses === undefined ? addresses : () => addresses;
    this.knownKey = key === undefined ? undefined : checkedKey(key);
    if (addresses === undefined) return;
    if (this.ids().map((id) => this.addressOf(id)).length === 0)
      throw new TypeError("addresses must name a node, as in { 0: '10.0.0.1:7000' }");
    this.key();
  }

  /** On one machine, the key is there only once a node has started. */
  key(): Uint8Array {
    return (this.knownKey ??= readKey(this.folder));
  }

  /** Ascending. */
  ids(): NodeId[] {
    if (this.addresses !== undefined) {
      return Object.keys(this.addresses()).map((id) => {
        if (/^\d+$/.test(id) && isNodeId(Number(id))) return Number(id);
        throw new TypeError(
          `addresses must be by node id, as in { 0: '10.0.0.1:7000' } (got ${id})`,
        );
      });
    }
    const names = existsSync(this.folder) ? readdirSync(this.folder) : [];
    const ids = names.flatMap((name) => /^n(\d+)\.port$/.exec(name)?.[1] ?? []);
    return ids.map(Number).sort((a, b) => a - b);
  }

  /** Errors: throws if the node has no valid address. */
  addressOf(id: NodeId): Address {
    if (this.addresses === undefined) {
      const path = this.portFile(id);
      if (!existsSync(path)) throw new Error(`n${id} has not started in ${this.folder}`);
      return addressIn(`${LOOPBACK}:${readFileSync(path, 'utf8')}`, `the address in ${path}`);
    }
    const text = this.addresses()[id] as string | undefined;
    if (text === undefined) throw new Error(`n${id} has no address; add it to \`addresses\``);
    return addressIn(text, `the address of n${id}`);
  }

  /** Where a node must listen. On one machine, the first node also makes the key. */
  prepare(id: NodeId, listen: string | undefined): Address {
    const own = listen === undefined ? undefined : addressIn(listen, 'listen');
    if (this.addresses !== undefined) return own ?? this.addressOf(id);
    if (own !== undefined && own.host !== LOOPBACK)
      throw new TypeError(
        `without addresses, a node listens only on ${LOOPBACK} (got ${own.host})`,
      );
    if (this.knownKey === undefined) provideKey(this.folder);
    return own ?? { host: LOOPBACK, port: 0 };
  }

  announce(id: NodeId, port: number): void {
    if (this.addresses !== undefined) return;
    // Renaming a complete file ensures that no other process reads half a number.
    writeFileSync(`${this.portFile(id)}.new`, `${port}`, { mode: PRIVATE_FILE });
    renameSync(`${this.portFile(id)}.new`, this.portFile(id));
  }

  private portFile(id: NodeId): string {
    return join(this.folder, `n${id}.port`);
  }
}

function addressIn(text: unknown, what: string): Address {
  const parts = typeof text === 'string' ? /^(?:\[(.+)\]|([^:/\s]+)):(\d{1,5})$/.exec(text) : null;
  if (parts !== null && Number(parts[3]) <= 65_535)
    return { host: parts.at(1) ?? parts[2], port: Number(parts[3]) };
  throw new TypeError(`${what} must be like 10.0.0.1:7000 (got ${JSON.stringify(text)})`);
}

export function addressText({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

export function checkId(id: unknown): void {
  if (isNodeId(id)) return;
  const got = typeof id === 'string' ? `"${id}"` : String(id);
  throw new TypeError(`id must be a whole number from 0 to 65535 (got ${got})`);
}

export function checkFolder(folder: unknown): void {
  if (typeof folder === 'string' && folder !== '') return;
  throw new TypeError(
    `folder must be the path of the cluster's folder (got ${JSON.stringify(folder)})`,
  );
}
