import { holdUpExemptions, isHeldUp, wasHeldUp } from '../hold-ups.ts';
import { rule } from '../rule.ts';

export const candidateStays = rule({
  property: 'no-disruption',
  code: 'candidate-stays',
  headline: 'Candidate does not yield to the leader',
  evidence: 'convention',
  says: 'A candidate that accepts the leader of its term becomes a follower.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  exemptions: {
    ...holdUpExemptions(
      ['blocking-write'],
      'it follows after any request that it accepts between writes',
    ),
    hurried: {
      when: 'the node was just told to campaign, and may show its role before its new term',
      still: 'an order explains one campaign, within one election timeout',
    },
    ...holdUpExemptions(['pause'], 'the rule applies again one election timeout after the pause'),
  },
  on: {
    candidateAccepted(check, host, { currentTerm: term }) {
      const { id, name } = host;
      if (isHeldUp(check.world, host, ['blocking-write'])) return check.exempt('during-write');
      if (check.ledger.orders.openTo(id).length > 0) return check.exempt('hurried');
      if (wasHeldUp(host, ['pause'])) return check.exempt('paused-goroutine');
      check.fail(id, {
        about: { term },
        message: `${name} accepts a request of the leader of term ${term}, but stays a candidate`,
        expected: 'it becomes a follower',
        observed: 'it still campaigns in that term',
      });
    },
  },
});
