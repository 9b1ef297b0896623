// The sessions that release 1.2 issues, and its rules for them. Until every member has been
// upgraded, a host must follow those rules exactly.
//
// They have a fault: sessions expire by the size of their responses, and a restarted durable node
// has lost those. So it can keep a session that has expired on the others. A leader therefore takes
// a request only in a session that is certainly open on all nodes.

import type { LogIndex } from '../index.ts';
import { LOST, REFUSED, type Row, type SessionRows } from './session-rows.ts';

/** Such a number is this plus the index of its entry. */
export const OLDER_BASE = 7_000_000_000_000_000;
const RESPONSES_SIZE_MAX = 16_000_000;

export class OlderSessions {
  /** The last number that was issued in this way. */
  newest: number;
  private readonly rows: SessionRows;
  /**
   * The sessions that were used after the last lost response, and after the snapshot. The node that
   * took that may have lost a response, and replaced it since.
   */
  private readonly certain = new Set<number>();
  private lastUsed: number | undefined;

  constructor(rows: SessionRows, newest: number) {
    this.rows = rows;
    this.newest = newest;
    this.lastUsed = rows.all().at(-1)?.[0];
  }

  /** How many of the most recently used sessions are open on all nodes. */
  get certainCount(): number {
    return Math.max(this.certain.size, Math.min(1, this.rows.size));
  }

  hasIssued(client: number): boolean {
    return client > OLDER_BASE && client <= this.newest;
  }

  isOpenOnAll(client: number): boolean {
    return client === this.lastUsed || this.certain.has(client);
  }

  open(index: LogIndex, capacity: number): number {
    this.newest = OLDER_BASE + index;
    this.put([this.newest, 0, ''], () => this.rows.size > capacity);
    return this.newest;
  }

  record(row: Row): void {
    const [client, sequence, response] = row;
    // Its size must be as in 1.2, which stores a refusal as a mismatch. Without a digest, a retry ends
    // as unknown, and not as that mismatch.
    const isRefusal = response.startsWith(REFUSED);
    const stored: Row = isRefusal ? [client, sequence, `!${response.slice(REFUSED.length)}`] : row;
    this.put(stored, () => this.rows.responsesSize > RESPONSES_SIZE_MAX && this.rows.size > 1);
  }

  private put(row: Row, areTooMany: () => boolean): void {
    this.rows.put(row);
    this.note(row);
    for (const client of this.rows.endWhile(areTooMany)) this.certain.delete(client);
  }

  private note([client, , response]: Row): void {
    this.lastUsed = client;
    if (response === LOST) this.certain.clear();
    else this.certain.add(client);
  }
}
