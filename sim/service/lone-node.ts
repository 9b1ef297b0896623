// One node's copy of the user's state machine, without a cluster around it. It gets the calls that
// the only node of `cluster of 1` makes, and checks nothing itself: `Replica` and `Service` do.

import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { ORDINARY } from './luck.ts';
import { Replica } from './replica.ts';
import type { Service } from './service.ts';
import { switchEntry } from './versions.ts';

/**
 * A client's request that has reached the node. The text of a `code` is the node's setting `oldCode` instead: the
 * first call may choose any, and a later one restarts the node with a lower one.
 */
export interface LoneCall {
  readonly kind: 'command' | 'damaged' | 'query' | 'code';
  readonly client: number;
  readonly text: string;
  /** The node restarts before a call whose term is higher than that of the last one. The first term is 1. */
  readonly term: number;
}

type Copy = Pick<Replica, 'apply' | 'read' | 'rejects'>;

export interface LoneOptions {
  /** Whether all calls are of one client, which has a session, as without the setting `plainClients`. */
  readonly hasSession?: boolean;
  /** Whether the calls only ask for the answers, and are not checked. */
  readonly isUnchecked?: boolean;
}

export class LoneNode {
  /** All calls so far, including the one that has failed. */
  readonly calls: LoneCall[] = [];
  readonly service: Service;
  oldCode = 0;
  private copy: Copy;
  private version: number;
  private readonly options: LoneOptions;
  private readonly log: Entry[] = [];
  private readonly sequences = new Map<number, number>();
  /** The last entry of the log, which begins with the no-op of the first term. */
  private index = 1;
  private term = 1;

  constructor(service: Service, options: LoneOptions = {}) {
    this.service = service;
    this.options = options;
    this.version = service.code.newest;
    this.copy = this.newCopy();
    // One entry opens the session.
    if (options.hasSession === true) this.index += 1;
  }

  /** The length of the present snapshot, if the calls are checked. */
  get size(): number {
    return this.copy instanceof Replica ? this.copy.text.length : 0;
  }

  /** Whether no command has followed a switch to a new version. */
  get hasJustSwitched(): boolean {
    return this.log.at(-1)?.kind === 'no-op';
  }

  /** Errors: throws an `OwnCodeFailure` if a check fails. */
  make(call: LoneCall): Applied {
    const { kind, client, text } = call;
    const last = this.calls.at(-1);
    this.calls.push(call);
    const oldCode = kind === 'code' ? Number(text) : this.oldCode;
    if (last === undefined && oldCode > 0) this.begin(oldCode);
    else if (call.term > (last?.term ?? 1) || oldCode < this.oldCode)
      this.restart(Math.min(oldCode, this.oldCode));
    if (kind === 'code') return { outcome: 'done', value: '' };
    const sequence = (this.sequences.get(client) ?? 0) + 1;
    this.sequences.set(client, sequence);
    if (kind === 'query') return { outcome: 'done', value: this.copy.read(text) };
    if (kind === 'damaged') this.service.damaged.add(text);
    const value = this.copy.rejects(text);
    if (value !== undefined) return { outcome: 'mismatch', value };
    const entry: Entry = {
      index: ++this.index,
      term: this.term,
      kind: 'command',
      command: text,
      request: { client, sequence },
      configuration: null,
      checksum: 0,
    };
    return this.append(entry);
  }

  private append(entry: Entry): Applied {
    this.log.push(entry);
    return this.copy.apply(entry);
  }

  private newCopy(): Copy {
    const { service } = this;
    if (this.options.isUnchecked === true) return service.create(ORDINARY);
    return Object.assign(new Replica(service, ORDINARY), { oldCode: this.oldCode });
  }

  private begin(oldCode: number): void {
    this.oldCode = oldCode;
    this.copy = this.newCopy();
    this.useNewestVersion(() => ({ index: 0, term: 0 }));
  }

  private useNewestVersion(position: () => Pick<Entry, 'index' | 'term'>): void {
    const version = this.service.versionOf(this.oldCode);
    if (version === this.version) return;
    this.version = version;
    this.append(switchEntry(version, position()));
  }

  /** A new copy applies the log again, and the new leader appends its no-op. */
  private restart(oldCode: number): void {
    this.index += 1;
    this.term += 1;
    this.oldCode = oldCode;
    this.copy = this.newCopy();
    for (const entry of this.log) this.copy.apply(entry);
    this.useNewestVersion(() => ({ index: ++this.index, term: this.term }));
  }
}
