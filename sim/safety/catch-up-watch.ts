// Checks "learner catch-up". A leader promotes a learner after a round of replication that took less
// than an election timeout, and ended less than one ago. So the learner has at least what the leader
// had two timeouts before. Source: thesis section 4.2.1.

import type { LogIndex, NodeId } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Listener } from '../listener.ts';
import type { Before } from '../server/before.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

/** The end of a leader's log at a tick of its own clock. */
interface Mark {
  readonly tick: number;
  readonly lastIndex: LogIndex;
}

/** Remembers how the logs of leaders with learners grew. */
export class CatchUpWatch implements Listener {
  private readonly world: World;
  /** By leader, oldest first. A learner needs the first to be promoted. */
  private marks: Mark[][] = [];

  constructor(world: World) {
    this.world = world;
  }

  changed(server: Server, core: NodeView, before: Before, changedFrom: LogIndex): void {
    if (core.role.kind !== 'leader') return;
    const { id, ownTicks: tick } = server;
    if (before.role !== 'leader') this.marks[id] = [{ tick, lastIndex: before.lastIndex }];
    if (changedFrom === 0 || before.configuration.learners.length === 0) return;
    const marks = (this.marks[id] ??= [{ tick, lastIndex: 0 }]);
    marks.push({ tick, lastIndex: core.log.lastIndex });
    while (marks[1].tick < tick - 2 * core.options.electionTimeoutTicksMin) marks.shift();
    const newest = server.configurations.at(-1);
    if (newest === undefined || newest.index < changedFrom) return;
    if (server.generation !== this.world.generation) return;
    for (const learner of before.configuration.learners) {
      if (mayVote(before.configuration, learner) || !mayVote(newest.configuration, learner))
        continue;
      const needed = Math.max(marks[0].lastIndex, learnerSince(server, learner));
      const has = this.world.evidence.acknowledged(core, learner);
      if (has >= needed) continue;
      const name = endpointName(learner);
      this.world.reportViolation({
        property: 'learner-catch-up',
        node: id,
        rule: 'promoted-too-early',
        about: { nodes: [learner], index: newest.index },
        message: `${server.name} makes the learner ${name} a voter in entry ${newest.index}, although ${name} has not caught up`,
        expected: `${name} has confirmed the log at least up to entry ${needed}`,
        observed: has === 0 ? 'it has confirmed nothing' : `it has confirmed it up to entry ${has}`,
      });
    }
  }

  /** Earlier rounds were measured against another timeout. */
  optionsChanged({ id }: Server): void {
    this.marks[id] = [{ tick: 0, lastIndex: 0 }];
  }

  copy(world: World): CatchUpWatch {
    const copy = new CatchUpWatch(world);
    copy.marks = this.marks.map((marks) => marks.slice());
    return copy;
  }
}

/** The index of the entry that made a node a learner. No round begins before it. */
function learnerSince({ configurations }: Server, id: NodeId): LogIndex {
  const earlier = configurations.slice(0, -1);
  const last = earlier.findLastIndex(({ configuration }) => !configuration.learners.includes(id));
  return earlier.at(last + 1)?.index ?? 0;
}
