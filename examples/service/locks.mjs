// Locks with leases. `acquire LOCK NOW` returns a fencing token, which `release LOCK TOKEN` needs.

const LEASE = 30;

export class Locks {
  /** By lock: the token of its holder, and the end of its lease. */
  holders = new Map();
  lastToken = 0;

  apply({ command }) {
    const [verb, lock, number] = command.split(' ');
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

  read(lock) {
    return `${this.holders.get(lock)?.token ?? 'free'}`;
  }

  snapshot() {
    return JSON.stringify({ holders: [...this.holders], lastToken: this.lastToken });
  }

  restore(data) {
    const { holders, lastToken } = JSON.parse(data);
    this.holders = new Map(holders);
    this.lastToken = lastToken;
  }
}
