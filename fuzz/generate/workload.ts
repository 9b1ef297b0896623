// Replaces the key-value requests of a random run by the user's commands and queries. Each keeps
// its client, its node and its moment, so the sequences that aim requests at a fault still do.
// Workers add requests during the waits. Every request is a plain line, so a recorded run needs no
// workload.

import type { RandomStream, Statement } from '../../dsl/index.ts';
import { drawRequest, type NodeEvent, type World } from '../../sim/index.ts';
import { numberIn } from '../scenario/index.ts';
import { statementOf, tickTo } from './statements.ts';
import type { Workers } from './workers.ts';

/** Whether the requests of this world must come from a workload. */
export function needsWorkload({ setup }: World): boolean {
  return setup.workload !== undefined || setup.service?.needsWorkload === true;
}

/** How many requests may wait in a client's queue. They were drawn before the answers that they follow. */
const QUEUED_MAX = 2;

function isBehindBacklog({ action }: Statement, { clients }: World): boolean {
  if (!('client' in action && 'redirects' in action)) return false;
  return (clients.get(Number(action.client.text))?.queue.length ?? 0) >= QUEUED_MAX;
}

export class WorkloadStream implements RandomStream {
  private readonly inner: RandomStream;
  private readonly seed: string;
  /** How many requests have been drawn. */
  private count = 0;
  private readonly workers: Workers;
  /** The end of the generator's last wait. Until then, it is the workers' turn. */
  private waitsUntil = 0;

  constructor(inner: RandomStream, seed: string, workers: Workers) {
    this.inner = inner;
    this.seed = seed;
    this.workers = workers;
  }

  get isAiming(): boolean {
    return this.inner.isAiming === true;
  }

  get missing(): RandomStream['missing'] {
    return this.inner.missing;
  }

  next(world: World): Statement | null | 'busy' {
    const { now } = world;
    while (now >= this.waitsUntil) {
      const statement = this.inner.next(world);
      if (statement === null || statement === 'busy') return statement;
      if (!this.takesOver(statement, now) && !isBehindBacklog(statement, world))
        return this.own(statement, world);
    }
    const next = this.workers.next(world);
    if (typeof next === 'string') return this.own(statementOf(next), world);
    return tickTo(Math.min(next, this.waitsUntil));
  }

  /** Whether the workers carry out this statement. */
  private takesOver({ action }: Statement, now: number): boolean {
    if (action.kind === 'calm') this.workers.keepBusy(0, now);
    if (action.kind === 'keepBusy') {
      const ticks = numberIn(action.duration) ?? Infinity;
      this.workers.keepBusy(numberIn(action.clients) ?? 0, now + ticks);
      return true;
    }
    if (action.kind === 'tickTo') this.waitsUntil = numberIn(action.time) ?? 0;
    if (action.kind === 'tick') this.waitsUntil = now + (numberIn(action.count) ?? 0);
    return this.waitsUntil > now;
  }

  aimAt(event: NodeEvent, world: World): readonly Statement[] {
    return (this.inner.aimAt?.(event, world) ?? []).map((each) => this.own(each, world));
  }

  copy(): WorkloadStream {
    const copy = new WorkloadStream(this.inner.copy(), this.seed, this.workers.copy());
    copy.count = this.count;
    copy.waitsUntil = this.waitsUntil;
    return copy;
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
      ({ kind: 'string', text: drawRequest(world, kind, key), span }) as const;
    if (action.kind === 'clientReads' && workload?.query !== undefined)
      return { action: { ...action, key: drawn('query') }, span };
    const command = drawn('command');
    return {
      action: { client, command, to, redirects, isDamaged: false, kind: 'clientSends' },
      span,
    };
  }
}
