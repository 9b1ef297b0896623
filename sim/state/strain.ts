// Two faults that the hosts and the checks must know of: a steady load, and slow disks.

import { type Salt, saltOf } from '../common/determinism/random.ts';
import type { Part } from './part.ts';

/** A number that `calm` resets to 0. */
abstract class Amount implements Part {
  amount = 0;

  set(amount: number): void {
    this.amount = amount;
  }

  calm(): void {
    this.amount = 0;
  }

  abstract copy(): Amount;
}

/** How many clients send one request after another. */
export class BusyClients extends Amount {
  private drawn: { readonly seed: string; readonly salt: Salt } | null = null;

  /** The salt of the clients' draws. It is kept, because deriving it takes longer than a tick. */
  saltFor(seed: string): Salt {
    if (this.drawn?.seed !== seed) this.drawn = { seed, salt: saltOf(seed, 'busy clients') };
    return this.drawn.salt;
  }

  copy(): BusyClients {
    return Object.assign(new BusyClients(), this);
  }
}

/** The characters that each disk writes per tick; 0 if sizes cost nothing. */
export class DiskBandwidth extends Amount {
  copy(): DiskBandwidth {
    return Object.assign(new DiskBandwidth(), this);
  }
}

/** A world, for those who ask only for these two parts. */
export interface MayBeStrained {
  findPart(kind: new () => Amount): { readonly amount: number } | undefined;
}

export function busyClientsOf(world: MayBeStrained): number {
  return world.findPart(BusyClients)?.amount ?? 0;
}

export function diskBandwidthOf(world: MayBeStrained): number {
  return world.findPart(DiskBandwidth)?.amount ?? 0;
}
