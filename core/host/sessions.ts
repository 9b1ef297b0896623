// The replicated client sessions, which let a command take effect once (thesis section 6.3).
//
// The cluster issues a session through the log, and its number follows from the entry's index. So
// an issued number that is not in the table has expired, and nothing of it needs to be kept. A
// client may also choose its own number. Then only a list of all forgotten numbers can tell an
// expired session from a new one.

import { type LogIndex, type RequestId, type SessionCheck, SessionTable } from '../index.ts';

/** Not a setting, because nodes with different values would apply different commands. */
const SELF_CHOSEN_MAX = 1000;
/** An issued number is this plus an index. It is part of the stored log, so it can never change. */
const ISSUED_BASE = 7_000_000_000_000_000;
/** Snapshots contain the last response of each session. Beyond this sum, the oldest ones expire. */
const RESPONSES_SIZE_MAX = 16_000_000;

type Row = readonly [client: number, sequence: number, response: string];

/** The sessions in a snapshot. `issued` is missing until the cluster has issued one. */
export interface StoredSessions {
  readonly sessions: readonly Row[];
  readonly issued?: { readonly newest: number; readonly sessions: readonly Row[] };
}

/** Whether an entry up to `index` can have issued this number. */
function isIssuedUpTo(client: number, index: LogIndex): boolean {
  return client > ISSUED_BASE && client <= ISSUED_BASE + index;
}

export class Sessions {
  private readonly selfChosen: SessionTable;
  /** By number. The least recently used session comes first. */
  private readonly issued: Map<number, Row>;
  private newest: number;
  private responsesSize = 0;

  constructor({ sessions, issued }: StoredSessions = { sessions: [] }) {
    this.selfChosen = SessionTable.of(SELF_CHOSEN_MAX, sessions);
    this.issued = new Map(issued?.sessions.map((row) => [row[0], row]));
    this.newest = issued?.newest ?? ISSUED_BASE;
    for (const [, , response] of this.issued.values()) this.responsesSize += response.length;
  }

  /** Issues the session of the entry at `index`, and ends the oldest ones beyond `capacity`. */
  open(index: LogIndex, capacity: number): number {
    this.newest = ISSUED_BASE + index;
    this.issued.set(this.newest, [this.newest, 0, '']);
    this.expireUntil(() => this.issued.size <= capacity);
    return this.newest;
  }

  isOpen(client: number): boolean {
    return this.issued.has(client);
  }

  check(request: RequestId): SessionCheck {
    if (request.sequence === 0 || !isIssuedUpTo(request.client, this.newest - ISSUED_BASE))
      return this.selfChosen.check(request);
    const row = this.issued.get(request.client);
    if (row === undefined || request.sequence < row[1]) return { kind: 'expired' };
    return request.sequence > row[1] ? { kind: 'fresh' } : { kind: 'duplicate', response: row[2] };
  }

  /** Stores the response to a request that `check` has found fresh. */
  record(request: RequestId, response: string): void {
    const { client, sequence } = request;
    if (sequence === 0 || !this.issued.has(client)) {
      this.selfChosen.record(request, response);
      return;
    }
    // Deleting it first moves it to the end, because a map keeps the order of insertion.
    this.delete(client);
    this.issued.set(client, [client, sequence, response]);
    this.responsesSize += response.length;
    this.expireUntil(() => this.responsesSize <= RESPONSES_SIZE_MAX || this.issued.size === 1);
  }

  stored(): StoredSessions {
    const sessions = this.selfChosen.entries();
    if (this.newest === ISSUED_BASE) return { sessions };
    return { sessions, issued: { newest: this.newest, sessions: [...this.issued.values()] } };
  }

  private expireUntil(fits: () => boolean): void {
    if (fits()) return;
    for (const client of this.issued.keys()) {
      this.delete(client);
      if (fits()) return;
    }
  }

  private delete(client: number): void {
    this.responsesSize -= this.issued.get(client)?.[2].length ?? 0;
    this.issued.delete(client);
  }
}
