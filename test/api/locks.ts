// A correct lock service, which tests break in one way each.

import type { Applied } from '../../core/client/index.ts';
import type { StateMachine } from '../../core/host/index.ts';
import type { Entry } from '../../core/index.ts';
import type { Workload } from '../../index.ts';

export class Locks implements StateMachine {
  owners = new Map<string, string>();
  token = 0;

  apply({ command }: Entry): Applied {
    const [verb, lock = '', who = ''] = command.split(' ');
    const owner = this.owners.get(lock);
    if (verb === 'acquire' && owner === undefined) {
      this.owners.set(lock, who);
      return { outcome: 'done', value: `token ${++this.token}` };
    }
    if (verb === 'release' && owner === who) {
      this.owners.delete(lock);
      return { outcome: 'done', value: '' };
    }
    return { outcome: 'mismatch', value: owner ?? 'free' };
  }

  read(lock: string): string {
    return this.owners.get(lock) ?? 'free';
  }

  snapshot(): string {
    return JSON.stringify({ owners: [...this.owners], token: this.token });
  }

  restore(data: string, _position: Pick<Entry, 'index' | 'term'>): void {
    const { owners, token } = JSON.parse(data) as { owners: [string, string][]; token: number };
    this.owners = new Map(owners);
    this.token = token;
  }
}

const lock = (random: () => number): string => (random() < 0.5 ? 'a' : 'b');

export const workload: Workload = {
  command: (random) =>
    `${random() < 0.5 ? 'acquire' : 'release'} ${lock(random)} ${random() < 0.5 ? 'ann' : 'bob'}`,
  query: lock,
};
