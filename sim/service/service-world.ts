// What a service's workload and tally need of a world.

import type { Client } from '../../core/client/index.ts';
import type { Service } from './service.ts';
import type { Workload } from './workload.ts';

export interface ServiceWorld {
  readonly now: number;
  readonly setup: { readonly service?: Service; readonly workload?: Workload };
  readonly clients: Pick<ReadonlyMap<number, Client>, 'get'> & {
    keys(): Iterable<number>;
    values(): Iterable<Client>;
  };
}
