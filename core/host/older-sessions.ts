// The sessions that release 1.2 issues, and its rules for them. An old log must be applied by
// those rules, up to the entry with which a later leader ends them.
//
// They have a fault: sessions expire by the size of their responses, and a restarted durable node
// has lost those. So it can keep a session that has expired on the others. That entry therefore
// keeps only the sessions that are certainly open on all nodes.

import type { LogIndex } from '../index.ts';
import type { OpenSession } from './notes.ts';
import { CHANGE, LOST, REFUSED, type Row, type SessionRows } from './session-rows.ts';

/** Such a number is this plus the index of its entry. */
export const OLDER_BASE = 7_000_000_000_000_000;
const RESPONSES_SIZE_MAX = 16_000_000;
/** The bus must carry the entry that lists them, with about 30 characters for each. */
const LISTED_MAX = 1000;

export class OlderSessions {
  /** The last number that was issued in this way. */
  newest: number;
  private readonly rows: SessionRows;
  /**
   * The sessions that were issued, or had a command applied, after the last lost response and after
   * the snapshot. The node that took that may have lost a response, and replaced it since.
   */
  private readonly certain = new Set<number>();

  constructor(rows: SessionRows, newest: number) {
    this.rows = rows;
    this.newest = newest;
  }

  hasIssued(client: number): boolean {
    return client > OLDER_BASE && client <= this.newest;
  }

  /** The most recently used sessions that are certainly open on all nodes, oldest first. */
  openOnAll(): OpenSession[] {
    const rows = this.rows.all().filter(([client]) => this.certain.has(client));
    return rows.slice(-LISTED_MAX).map(([client, sequence]) => [client, sequence]);
  }

  /** Leaves exactly these sessions, in this order, whichever this node had. */
  keepOnly(open: readonly OpenSession[]): void {
    for (const [client, sequence] of open) {
      const own = this.rows.get(client);
      this.rows.put(own?.[1] === sequence ? own : [client, sequence, LOST]);
    }
    this.rows.endWhile(() => this.rows.size > open.length);
  }

  open(index: LogIndex, capacity: number): number {
    this.newest = OLDER_BASE + index;
    this.certain.add(this.newest);
    this.put([this.newest, 0, ''], () => this.rows.size > capacity);
    return this.newest;
  }

  record(row: Row): void {
    const [client, sequence, response, digest] = row;
    const isRefusal = response.startsWith(REFUSED);
    // A restarted node cannot tell whether the others have skipped an entry, because its session had
    // expired. So neither a lost response nor an entry without a command shows that one is open.
    if (response === LOST) this.certain.clear();
    else if (!isRefusal && digest !== CHANGE) this.certain.add(client);
    // The size must be as in 1.2, which stores a refusal as a mismatch. Without a digest, a retry ends
    // as unknown, and not as that mismatch.
    const stored: Row = isRefusal ? [client, sequence, `!${response.slice(REFUSED.length)}`] : row;
    this.put(stored, () => this.rows.responsesSize > RESPONSES_SIZE_MAX && this.rows.size > 1);
  }

  private put(row: Row, areTooMany: () => boolean): void {
    this.rows.put(row);
    for (const client of this.rows.endWhile(areTooMany)) this.certain.delete(client);
  }
}
