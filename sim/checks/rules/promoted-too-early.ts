// A leader promotes a learner after a round of replication that took less than an election timeout, and
// ended less than one ago.

import type { LogIndex, NodeId } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

/** The end of a leader's log at a tick of its own clock. */
interface LogEndAtTick {
  readonly tick: number;
  readonly lastIndex: LogIndex;
}

interface CatchUpRounds {
  /**
   * By leader: its log's ends over the last two election timeouts, oldest first. A learner must reach the
   * oldest.
   */
  readonly marks: LogEndAtTick[][];
  /**
   * By leader: its election timeout. Until `mixedUntil`, a catch-up round may have been timed with the
   * previous value.
   */
  readonly timeouts: ({ readonly ticks: number; readonly mixedUntil: number } | undefined)[];
}

export const promotedTooEarly = rule({
  property: 'learner-catch-up',
  code: 'promoted-too-early',
  headline: 'Learner promoted before it has caught up',
  evidence: 'convention',
  says: 'A learner is promoted only if it has what its leader had two election timeouts before.',
  source: 'thesis 4.2.1',
  exemptions: {
    'changed-timeout': {
      when: 'the test has changed the leader’s election timeout within the last two timeouts',
      still: 'the learner has the entry that made it a learner',
    },
  },
  state: (): CatchUpRounds => ({ marks: [], timeouts: [] }),
  on: {
    leaderAppended(check, host, node, before, changedFrom) {
      const { id } = host;
      const { ownTicks: tick } = host.clock;
      if (before.role !== 'leader') {
        check.state.marks[id] = [{ tick, lastIndex: before.lastIndex }];
        check.state.timeouts[id] = { ticks: node.options.electionTimeoutTicksMin, mixedUntil: -1 };
      }
      if (changedFrom === 0 || before.configuration.learners.length === 0) return;
      const marks = (check.state.marks[id] ??= [{ tick, lastIndex: 0 }]);
      marks.push({ tick, lastIndex: node.log.lastIndex });
      while (marks[1].tick < tick - 2 * node.options.electionTimeoutTicksMin) marks.shift();
      const newest = host.observed.configurations.at(-1);
      if (newest === undefined || newest.index < changedFrom) return;
      for (const learner of before.configuration.learners) {
        if (!mayVote(before.configuration, learner) && mayVote(newest.configuration, learner))
          checkLearner(check, node, learner, newest.index);
      }
    },
    optionsChanged({ state }, { id, options: { electionTimeoutTicksMin: ticks }, clock }) {
      const old = state.timeouts[id];
      if (old === undefined || old.ticks === ticks) return;
      const mixedUntil = Math.max(old.mixedUntil, clock.ownTicks + 2 * Math.max(old.ticks, ticks));
      state.timeouts[id] = { ticks, mixedUntil };
    },
  },
});

function checkLearner(
  check: Check<CatchUpRounds, 'changed-timeout'>,
  leader: NodeView,
  learner: NodeId,
  index: LogIndex,
): void {
  const host = check.world.nodes[leader.id];
  const since = learnerSince(host, learner);
  const needed = Math.max(check.state.marks[host.id][0].lastIndex, since);
  const has = check.world.evidence.acknowledged(leader, learner);
  if (has >= needed) return;
  if (has >= since && host.clock.ownTicks <= (check.state.timeouts[host.id]?.mixedUntil ?? -1))
    return check.exempt('changed-timeout');
  const name = endpointName(learner);
  check.fail(host.id, {
    about: { nodes: [learner], index },
    message: `${host.name} makes the learner ${name} a voter in entry ${index}, although ${name} has not caught up`,
    expected: `${name} has confirmed the log at least up to entry ${needed}`,
    observed: has === 0 ? 'it has confirmed nothing' : `it has confirmed it up to entry ${has}`,
  });
}

/** The index of the entry that made a node a learner. Every catch-up round includes at least that entry. */
function learnerSince({ observed: { configurations } }: HostView, id: NodeId): LogIndex {
  const earlier = configurations.slice(0, -1);
  const last = earlier.findLastIndex(({ configuration }) => !configuration.learners.includes(id));
  return earlier.at(last + 1)?.index ?? 0;
}
