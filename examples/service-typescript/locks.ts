// Locks with leases. `acquire LOCK NOW` returns a fencing token, which `release LOCK TOKEN` needs.

const LEASE = 30;

interface Holder {
  token: number;
  until: number;
}

export class Locks {
  /** By lock: the token of its holder, and the end of its lease. */
  holders = new Map<string, Holder>();
  lastToken = 0;

  apply({ command }: { command: string }): { outcome: 'done' | 'mismatch'; value: string } {
    const [verb, lock, number] = command.split(' ') as [string, string, string];
    // Any client can send any text.
    if (!/^\d{1,15}$/.test(number)) return { outcome: 'mismatch', value: 'malformed command' };
    const holder = this.holders.get(lock);
    if (verb === 'acquire') {
      const now = Number(number);
      if (holder !== undefined && now < holder.until) return { outcome: 'mismatch', value: 'held' };
      this.holders.set(lock, { token: ++this.lastToken, until: now + LEASE });
      return { outcome: 'done', value: `${this.lastToken}` };
    }
    if (verb === 'release') {
      if (holder?.token !== Number(number)) return { outcome: 'mismatch', value: 'stale token' };
      this.holders.delete(lock);
      return { outcome: 'done', value: '' };
    }
    return { outcome: 'mismatch', value: 'unknown command' };
  }

  read(lock: string): string {
    return `${this.holders.get(lock)?.token ?? 'free'}`;
  }

  snapshot(): string {
    return JSON.stringify({ holders: [...this.holders], lastToken: this.lastToken });
  }

  restore(data: string): void {
    const { holders, lastToken } = JSON.parse(data) as {
      holders: [string, Holder][];
      lastToken: number;
    };
    this.holders = new Map(holders);
    this.lastToken = lastToken;
  }
}
