import { rule } from '../rule.ts';

export const noLeaderCommitted = rule({
  property: 'commit-durability',
  code: 'no-leader-committed',
  headline: 'Commit that no leader made',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'The first node to commit an entry is a leader.',
  source: 'paper 5.3',
  exemptions: {
    'first-entries': {
      when: 'the library begins its log with entries of its own, before any election',
      still: 'they are the declared first entry, or configurations that only add first members',
    },
    // A legal run, in a library that raises commitIndex only on a tick:
    //
    // 1. A quorum's acknowledgements of entry 2 reach the leader n0.
    // 2. n1's RequestVote makes n0 a follower in term 2.
    // 3. On its next tick, n0 raises its commitIndex to 2.
    'former-leader': {
      when: 'the node led the entry’s term, and shows the commit only after it has stepped down',
      still: 'a quorum has stored the entry, and acknowledged it to that node',
    },
  },
  on: {
    committing(check, host, { role, commitIndex }, { index }, asLeader) {
      const leads = role.kind === 'leader' || check.world.before.role === 'leader';
      if (asLeader) return leads ? undefined : check.exempt('former-leader');
      check.fail(host.id, {
        about: { index },
        message: `${host.name}, a ${role.kind}, commits entries up to ${commitIndex}, which no leader has committed`,
        expected: `a commitIndex of at most ${check.ledger.committedIndex}`,
        observed: `commitIndex ${commitIndex}`,
      });
    },
  },
});
