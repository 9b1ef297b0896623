// A leader checks its quorum once per shortest election timeout, and steps down at the first check that
// fails. So it leads for at most two timeouts after the last answers.

import type { Term } from '../../../core/index.ts';
import { endpointNames } from '../../common/endpoint.ts';
import { mayVote, commitQuorumTestOf } from '../../common/majority.ts';
import { rule } from '../rule.ts';
import { RESPONSE_BLOCKING_HOLD_UPS } from '../facts/leadership/leaderships.ts';
import { blocksOnWrites } from '../design.ts';
import { freeTicksAgo, holdUpExemptions } from '../hold-ups.ts';

const CODE = 'leads-without-quorum';

export const leadsWithoutQuorum = rule({
  property: 'convergence',
  code: CODE,
  headline: 'Leader without a quorum does not step down',
  evidence: 'convention',
  says: 'With check-quorum, a leader steps down after two election timeouts without a quorum.',
  source: 'thesis 6.2',
  reports: ['status', 'messages'],
  level: 'expectation',
  needs: ['check-quorum'],
  exemptions: {
    // A legal run, with an election timeout of 10 ticks:
    //
    // 1. The leader n0 is cut off from its peers.
    // 2. After 12 ticks, n0 appends a membership change, and restarts its quorum check for the new voters.
    // 3. n0 steps down less than 20 ticks after the change, but more than 20 after the last response.
    'new-configuration': {
      when: 'the leader has got other members, which may restart its quorum check',
      still: 'it steps down two election timeouts after that',
    },
    'not-promised': {
      when: 'without `steady-quorum-checks`, a transfer may restart the quorum check',
      still: 'it steps down two election timeouts after that transfer began',
    },
    'by-adapter': {
      when: 'the adapter declares a longer bound',
      still: 'it steps down within that bound',
    },
    'during-write': {
      when: 'the library was blocked by a write, or by a state machine that the test holds up',
      still: 'all other ticks count',
    },
    ...holdUpExemptions(['pause'], 'all other ticks count'),
  },
  state: () => ({
    /** By node: its term and its own clock when it last broke this rule. */
    last: [] as ({ readonly term: Term; readonly at: number } | undefined)[],
  }),
  on: {
    quorumSilent(check, host, leadership, leaderships) {
      const { world, state } = check;
      const { id, name } = host;
      const { ownTicks } = host.clock;
      const { term, configuration, timeout, configuredAt, transferAt } = leadership;
      const hadQuorum = (after: number): boolean =>
        commitQuorumTestOf(world.raft.about)(configuration, leaderships.heardBy(id, after));
      const hasTime = (after: number): boolean =>
        Math.max(configuredAt, transferAt) > after || hadQuorum(after);
      const usual = ownTicks - 2 * timeout;
      if (hadQuorum(usual)) return;
      if (configuredAt > usual) return check.exempt('new-configuration');
      if (transferAt > usual) return check.exempt('not-promised');
      const bound = world.raft.about.waivers?.find((one) => one.rule === CODE)?.timeouts;
      const span = (bound ?? 2) * timeout;
      if (hasTime(ownTicks - span)) return check.exempt('by-adapter');
      if (blocksOnWrites(world) && hasTime(freeTicksAgo(host, RESPONSE_BLOCKING_HOLD_UPS, span)))
        return check.exempt('during-write');
      const blocking = blocksOnWrites(world) ? RESPONSE_BLOCKING_HOLD_UPS : [];
      if (hasTime(freeTicksAgo(host, [...blocking, 'pause'], span)))
        return check.exempt('paused-goroutine');
      const isRecent = leaderships.heardBy(id, ownTicks - span);
      leaderships.restart(id);
      const others = [...world.nodes.keys()].filter((other) => other !== id && isRecent(other));
      const answers = others.some((other) => !mayVote(configuration, other))
        ? 'non-voter-answers'
        : 'minority-answers';
      // The detail `just-overdue` keeps the known bug "steps down late" from accepting a leader that never
      // steps down.
      const last = state.last.at(id);
      const isRepeated = last?.term === term && ownTicks - last.at < span + timeout;
      state.last[id] = { term, at: ownTicks };
      check.fail(id, {
        facts: [
          others.length === 0 ? 'no-answers' : answers,
          ...(mayVote(configuration, id) ? [] : ['non-voter-leads']),
        ],
        details: [
          ...(isRepeated ? [] : ['just-overdue']),
          ...check.ledger.causes.ofLeader(id, term),
        ],
        message: `${name} still leads term ${term}, although no quorum answered it for ${span} ticks`,
        expected: 'a leader that no quorum answers steps down',
        observed: `${others.length === 0 ? 'no node' : endpointNames(others)} answered it`,
      });
    },
  },
});
