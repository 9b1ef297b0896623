// Replaces the key-value requests of a random run by the user's commands and queries. Each keeps
// its client, its node and its moment, so the sequences that aim requests at a fault still do.

import type { RandomStream, Statement } from '../../dsl/index.ts';
import { drawRequest, type NodeEvent, type World } from '../../sim/index.ts';

/** Whether the requests of this world must come from a workload. */
export function needsWorkload({ setup }: World): boolean {
  return setup.workload !== undefined || setup.service !== undefined;
}

export class WorkloadStream implements RandomStream {
  private readonly inner: RandomStream;
  private readonly seed: string;
  /** How many requests have been drawn. */
  private count: number;

  constructor(inner: RandomStream, seed: string, count = 0) {
    this.inner = inner;
    this.seed = seed;
    this.count = count;
  }

  get isAiming(): boolean {
    return this.inner.isAiming === true;
  }

  next(world: World): Statement | null | 'busy' {
    const statement = this.inner.next(world);
    return statement === null || statement === 'busy' ? statement : this.own(statement, world);
  }

  aimAt(event: NodeEvent, world: World): readonly Statement[] {
    return (this.inner.aimAt?.(event, world) ?? []).map((each) => this.own(each, world));
  }

  copy(): WorkloadStream {
    return new WorkloadStream(this.inner.copy(), this.seed, this.count);
  }

  private own(statement: Statement, world: World): Statement {
    const { action, span } = statement;
    if ('statement' in action)
      return { action: { ...action, statement: this.own(action.statement, world) }, span };
    if (!('client' in action && 'redirects' in action)) return statement;
    const { workload } = world.setup;
    const { client, to, redirects } = action;
    const key = { seed: this.seed, client: Number(client.text), ordinal: ++this.count };
    const drawn = (kind: 'command' | 'query') =>
      ({ kind: 'string', text: drawRequest(workload, kind, key), span }) as const;
    if (action.kind === 'clientReads' && workload?.query !== undefined)
      return { action: { ...action, key: drawn('query') }, span };
    const command = drawn('command');
    return { action: { client, command, to, redirects, kind: 'clientSends' }, span };
  }
}
