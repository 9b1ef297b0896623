// Under load, a learner never has the whole log, so its promotion must not require that.

import type { Configuration, Leader, LogIndex, Node, Term } from '../../../core/index.ts';
import { endpointName, endpointNames } from '../../common/endpoint.ts';
import { isJoint } from '../../common/majority.ts';
import { internalStateOf } from '../../common/node-view.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { reportNotRecovered, rule } from '../rule.ts';
import { isFaultless, isHeldUp } from '../hold-ups.ts';
import type { CheckedWorld } from '../checked-world.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

/** An unbroken series of ticks in which a leader could have promoted the first learner that waits. */
interface PromotionWindow {
  readonly configuration: Configuration;
  readonly term: Term;
  /** The end of the leader's log in each of these ticks. */
  readonly lastIndexes: readonly LogIndex[];
}

export const noPromotion = rule({
  property: 'convergence',
  code: 'no-promotion',
  headline: 'Learner is not promoted',
  evidence: 'convention',
  says: 'A learner that awaits promotion is promoted once it catches up.',
  source: 'thesis 4.2.1',
  level: 'expectation',
  needs: ['automatic-promotion'],
  exemptions: {
    ...finalCheckExemptions('slow-messages'),
    'cannot-change': {
      when: 'a transfer or another change is under way, or the leader has no commit in its term',
      still: 'the learner is promoted in time afterwards',
    },
    'unsteady-contact': {
      when: 'the network is slow or unreliable, or the leader or the learner has a fault',
      still: 'the learner is promoted once faults have ended',
    },
  },
  // `heldTicks`: for how long an exemption has applied to a learner that has the whole log.
  state: () => ({ chance: null as PromotionWindow | null, heldTicks: 0 }),
  on: {
    faulted({ state }) {
      state.chance = null;
    },
    tickEnded(check) {
      const { world, state } = check;
      const { chance } = state;
      state.chance = null;
      const core = internalStateOf(world.leader()?.core ?? null);
      if (core?.role.kind !== 'leader' || core.configuration.staged.length === 0 || world.halted)
        return;
      const { configuration, currentTerm: term, log, options, role } = core;
      const [learner] = configuration.staged;
      const timeout = options.electionTimeoutTicksMin;
      const canChange = mayChangeMembership(core, role);
      if (!canChange || !isInContact(world, world.nodes[core.id], world.nodes[learner])) {
        state.heldTicks = role.matchIndex[learner] === log.lastIndex ? state.heldTicks + 1 : 0;
        if (state.heldTicks > 2 * timeout)
          check.exempt(canChange ? 'unsteady-contact' : 'cannot-change');
        return;
      }
      state.heldTicks = 0;
      const isSame = chance?.configuration === configuration && chance.term === term;
      const lastIndexes = [...(isSame ? chance.lastIndexes : []), log.lastIndex];
      const lag = timeout >> 1;
      if ((role.matchIndex[learner] ?? 0) < (lastIndexes.at(-1 - lag) ?? 0)) return;
      // Allow two election timeouts: the current catch-up round may be too slow to count, but the next one is
      // not.
      if (lastIndexes.length <= 2 * timeout) {
        state.chance = { configuration, term, lastIndexes };
        return;
      }
      const name = endpointName(learner);
      check.fail(core.id, {
        facts: ['learner-keeps-up'],
        message: `${endpointName(core.id)} does not promote ${name}, although ${name} has kept up for ${2 * timeout} ticks`,
        expected: `a configuration in which ${name} votes`,
        observed: `${name} confirmed every entry within ${lag} ticks, and is still a learner`,
      });
    },
    stalled(check, { unpromoted }) {
      if (unpromoted.length > 0)
        reportNotRecovered(check, `${endpointNames(unpromoted)} did not become a voter`);
    },
  },
});

function mayChangeMembership(core: ReadOnly<Node>, role: ReadOnly<Leader>): boolean {
  const { configuration, commitIndex } = core;
  return (
    role.transfer === null &&
    !isJoint(configuration) &&
    core.configurationIndex <= commitIndex &&
    core.log.termAt(commitIndex) === core.currentTerm
  );
}

/** Whether the leader regularly hears from the learner. */
function isInContact(world: CheckedWorld, leader: HostView, learner: HostView): boolean {
  return (
    world.network.isReliable &&
    !isHeldUp(world, leader, ['slow-messages']) &&
    learner.core?.leaderId === leader.id &&
    learner.identity.generation === leader.identity.generation &&
    [leader, learner].every((one) => isFaultless(world, one, world.now))
  );
}
