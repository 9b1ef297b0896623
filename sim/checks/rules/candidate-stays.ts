import { rule } from '../rule.ts';

export const candidateStays = rule({
  property: 'no-disruption',
  code: 'candidate-stays',
  headline: 'Candidate does not yield to the leader',
  evidence: 'convention',
  says: 'A candidate that accepts the leader of its term becomes a follower.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  waivers: ['during-write', 'hurried'],
  on: {
    candidateAccepted(check, { id, name, disk }, { currentTerm }, term, mayHurry) {
      if (currentTerm !== term) return;
      if (disk.pending.length > 0) return check.waive('during-write');
      if (mayHurry) return check.waive('hurried');
      check.fail(id, {
        about: { term },
        message: `${name} accepts a request of the leader of term ${term}, but stays a candidate`,
        expected: 'it becomes a follower',
        observed: 'it still campaigns in that term',
      });
    },
  },
});
