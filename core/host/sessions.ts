// The replicated client sessions, which let a command take effect once (thesis section 6.3). Which
// sessions are open follows from the log alone.
//
// The cluster issues a session through the log, with a number from a range of its own. So such a
// number that is not in the table has expired, and nothing of it needs to be kept. A client may also
// choose its own number. Then only a list of all forgotten numbers can tell an expired session from
// a new one.

import type { LogIndex, RequestId } from '../index.ts';
import type { Rules, SessionNote } from './notes.ts';
import { OLDER_BASE, OlderSessions } from './older-sessions.ts';
import { LOST, type Row, SessionRows } from './session-rows.ts';

/** Until the log sets another limit. Every release has this one. */
export const CHOSEN_SESSIONS_MAX = 1000;

/** In place of a response: the id belongs to another request. */
export const TAKEN = 'taken';

/** The first numbers of two ranges of `SPAN` numbers. Stored logs depend on all three. */
const ISSUED = Number.MIN_SAFE_INTEGER;
export const SPAN = 2 ** 51;
const LENT = ISSUED + SPAN;

/** The sessions in a snapshot. A sequence of 0 in `sessions` marks a forgotten client. */
export interface StoredSessions {
  readonly sessions: readonly Row[];
  readonly issued?: { readonly newest: number; readonly sessions: readonly Row[] };
  /** Missing under the rules of 1.2. */
  readonly chosenMax?: number;
}

export class Sessions {
  /** Whether the log has ended the rules of 1.2. */
  isUpgraded: boolean;
  chosenMax: number;
  readonly older: OlderSessions;
  private readonly issued = new SessionRows();
  private readonly chosen = new SessionRows();
  private readonly forgotten = new Set<number>();
  private readonly responsesSizeMax: number;

  constructor(responsesSizeMax: number, stored: StoredSessions = { sessions: [] }) {
    this.responsesSizeMax = responsesSizeMax;
    this.isUpgraded = stored.chosenMax !== undefined;
    this.chosenMax = stored.chosenMax ?? CHOSEN_SESSIONS_MAX;
    for (const row of stored.sessions) {
      if (row[1] === 0) this.forgotten.add(row[0]);
      else this.chosen.put(row);
    }
    for (const row of stored.issued?.sessions ?? []) this.issued.put(row);
    this.older = new OlderSessions(this.issued, stored.issued?.newest ?? OLDER_BASE);
  }

  adopt({ chosenMax, open }: Rules): void {
    if (!this.isUpgraded && open === undefined && this.older.newest > OLDER_BASE) return;
    if (!this.isUpgraded) this.older.keepOnly(open ?? []);
    this.isUpgraded = true;
    this.chosenMax = chosenMax;
    this.forgetOldest();
  }

  /** No client of the cluster that a backup is from may go on in the new one. */
  endAll(): void {
    this.issued.endWhile(() => this.issued.size > 0);
    for (const client of this.chosen.endWhile(() => this.chosen.size > 0))
      this.forgotten.add(client);
  }

  /**
   * Issues the session of the entry at `index`, and ends the oldest ones beyond `capacity`. Under
   * the rules of 1.2, a log of 2.0 only lends a number, which counts as one that a client has chosen.
   */
  open(index: LogIndex, { capacity, drawn }: SessionNote): number {
    // Another cluster, or a restored backup, has the same indexes. Within one log, they keep the
    // numbers apart even if `random` repeats itself.
    const client = (this.isUpgraded ? ISSUED : LENT) + ((drawn + index) % SPAN);
    if (!this.isUpgraded) return client;
    this.issued.put([client, 0, '']);
    this.issued.endWhile(() => this.issued.size > capacity);
    return client;
  }

  /** Whether an idle client should go on with this number, and needs no new one. */
  isGood(client: number): boolean {
    return client < LENT && this.issued.has(client);
  }

  /** The response to a request, or `LOST`, or `TAKEN`. Undefined if it is yet to be applied. */
  responseTo({ client, sequence }: RequestId, digest: number): string | undefined {
    if (sequence === 0) return undefined;
    const isIssued = this.isIssued(client);
    const row = (isIssued ? this.issued : this.chosen).get(client);
    if (row === undefined) return isIssued || this.forgotten.has(client) ? LOST : undefined;
    const [, last, response, lastDigest] = row;
    if (sequence !== last) return sequence > last ? undefined : LOST;
    if (lastDigest === undefined) return LOST;
    return lastDigest === digest ? response : TAKEN;
  }

  /** Stores the response to a request that had none. */
  record({ client, sequence }: RequestId, digest: number, response: string): void {
    if (sequence === 0) return;
    const row: Row = [client, sequence, response, digest];
    const isIssued = this.isIssued(client);
    if (isIssued && !this.isUpgraded) return this.older.record(row);
    const rows = isIssued ? this.issued : this.chosen;
    rows.put(row);
    rows.dropResponsesBeyond(this.responsesSizeMax);
    if (!isIssued) this.forgetOldest();
  }

  stored(): StoredSessions {
    const { newest } = this.older;
    const gone = [...this.forgotten].map((client): Row => [client, 0, '']);
    const sessions = [...this.chosen.all(), ...gone];
    const issued = { newest, sessions: this.issued.all() };
    if (this.isUpgraded) return { sessions, issued, chosenMax: this.chosenMax };
    return newest === OLDER_BASE ? { sessions } : { sessions, issued };
  }

  private isIssued(client: number): boolean {
    return (this.isUpgraded && client < LENT) || this.older.hasIssued(client);
  }

  private forgetOldest(): void {
    for (const client of this.chosen.endWhile(() => this.chosen.size > this.chosenMax))
      this.forgotten.add(client);
  }
}
