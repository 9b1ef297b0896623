// Which nodes have answered each leader, and since when it has checked its quorum (thesis 6.2).

import type { Configuration, CoreEvent, NodeId, Term } from '../../../core/index.ts';
import { quorumOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { waitsForDisk } from '../design.ts';
import type { RuleBook } from '../rule-book.ts';

/** What a leader's quorum check depends on. Any change gives the leader its full time again. */
export interface Leadership {
  readonly term: Term;
  readonly configuration: Configuration;
  readonly timeout: number;
  /** Its own clock when this began. */
  readonly since: number;
  /** Its own clock when it may first have been without a quorum for too long. */
  readonly dueAt: number;
}

export class Leaderships {
  private readonly world: World;
  private readonly rules: RuleBook;
  private leaderships: (Leadership | undefined)[] = [];
  /** By leader and node: the leader's own clock when that node last answered it. */
  private answeredAt: number[][] = [];

  constructor(world: World, rules: RuleBook) {
    this.world = world;
    this.rules = rules;
  }

  /** Undefined unless the node leads with check-quorum, and waits for no write. */
  of(id: NodeId): Leadership | undefined {
    return this.leaderships[id];
  }

  /** Gives a leader its full time again. */
  restart(id: NodeId): void {
    this.leaderships[id] = undefined;
  }

  /** Says of a node whether it is the leader, or has answered it after a tick of the leader's clock. */
  heardBy(leader: NodeId, after: number): (id: NodeId) => boolean {
    const answeredAt = this.answeredAt.at(leader) ?? [];
    return (id) => id === leader || answeredAt[id] > after;
  }

  answered({ id, ownTicks }: Server, core: NodeView, by: NodeId, term: Term): void {
    if (term === core.currentTerm) (this.answeredAt[id] ??= [])[by] = ownTicks;
  }

  /** The quorum check may share its timer with a transfer. */
  coreEvent({ id }: Server, { kind }: CoreEvent): void {
    if (kind === 'transfer-started' && !this.world.raft.about.can.has('steady-quorum-checks'))
      this.restart(id);
  }

  changed(server: Server, core: NodeView, before: Before): void {
    if (before.role !== 'leader' || core.role.kind === 'leader') return;
    if (core.currentTerm === before.term && server.generation === this.world.generation)
      this.rules.leadershipEnded(server, core, this);
  }

  tickEnded(): void {
    for (const server of this.world.nodes) {
      const { core, id } = server;
      if (core?.role.kind === 'leader' && core.options.checkQuorum && server.isLive)
        this.look(server, core);
      else this.leaderships[id] = undefined;
    }
  }

  private look(server: Server, { configuration, currentTerm: term, options }: NodeView): void {
    const { id, ownTicks } = server;
    const timeout = options.electionTimeoutTicksMin;
    const known = this.leaderships[id];
    const isSame =
      known?.term === term && known.configuration === configuration && known.timeout === timeout;
    if (isSame && ownTicks >= known.dueAt) {
      // A quorum that answered within one timeout is good for another.
      if (quorumOf(this.world.raft.about)(configuration, this.heardBy(id, ownTicks - timeout)))
        this.leaderships[id] = {
          term,
          configuration,
          timeout,
          since: known.since,
          dueAt: ownTicks + timeout,
        };
      else this.rules.quorumSilent(server, known, this);
    }
    // While it writes, an implementation may not say that it stepped down.
    if (waitsForDisk(this.world, server)) this.restart(id);
    else if (!isSame)
      this.leaderships[id] = {
        term,
        configuration,
        timeout,
        since: ownTicks,
        dueAt: ownTicks + 2 * timeout,
      };
  }

  copy(world: World, rules: RuleBook): Leaderships {
    const copy = new Leaderships(world, rules);
    copy.leaderships = this.leaderships.slice();
    copy.answeredAt = this.answeredAt.map((answered) => answered.slice());
    return copy;
  }
}

/** Whether there has been no fault since a tick. Links may differ in their latency. */
export function isUndisturbedSince(world: World, tick: number): boolean {
  return (
    world.lastFaultAt <= tick &&
    world.chaos === null &&
    world.network.isReliable &&
    world.nodes.every((server) => server.isHealthySince(tick))
  );
}
