// One node's copy of the user's state machine, without a cluster around it. It gets the calls that
// the only node of `cluster of 1` makes, and checks nothing itself: `Replica` and `Service` do.

import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { ORDINARY } from './luck.ts';
import { Replica } from './replica.ts';
import type { Service } from './service.ts';

/** A client's request that has reached the node. */
export interface LoneCall {
  readonly kind: 'command' | 'damaged' | 'query';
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
  private copy: Copy;
  private readonly options: LoneOptions;
  private readonly log: Entry[] = [];
  private readonly sequences = new Map<number, number>();
  /** The last entry of the log, which begins with the no-op of the first term. */
  private index = 1;
  private term = 1;

  constructor(service: Service, options: LoneOptions = {}) {
    this.service = service;
    this.options = options;
    this.copy = this.newCopy();
    // One entry opens the session.
    if (options.hasSession === true) this.index += 1;
  }

  /** The length of the present snapshot, if the calls are checked. */
  get size(): number {
    return this.copy instanceof Replica ? this.copy.text.length : 0;
  }

  /** Errors: throws an `OwnCodeFailure` if a check fails. */
  make(call: LoneCall): Applied {
    const { kind, client, text } = call;
    this.calls.push(call);
    if (call.term > this.term) this.restart(call.term);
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
    this.log.push(entry);
    return this.copy.apply(entry);
  }

  private newCopy(): Copy {
    const { service } = this;
    return this.options.isUnchecked === true
      ? service.create(ORDINARY)
      : new Replica(service, ORDINARY);
  }

  /** A new copy applies the log again, and the new leader appends its no-op. */
  private restart(term: number): void {
    this.index += term - this.term;
    this.term = term;
    this.copy = this.newCopy();
    for (const entry of this.log) this.copy.apply(entry);
  }
}
