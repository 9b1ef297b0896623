import { endpointName } from '../../common/endpoint.ts';
import { isBlockedByWrite } from '../design.ts';
import { rule } from '../rule.ts';

export const leaderHeedsCandidate = rule({
  property: 'no-disruption',
  code: 'leader-heeds-candidate',
  headline: 'Leader deposed by a disruptive candidate',
  evidence: 'convention',
  guardsSafety: 'with-leases',
  says: 'A leader with check-quorum ignores unforced campaigns.',
  source: 'thesis 4.2.3',
  reports: ['status', 'messages'],
  needs: ['check-quorum'],
  waivers: ['during-write'],
  on: {
    heedsCandidate(check, server, { currentTerm }, candidate, { leader, term }) {
      const { id, name } = server;
      if (id !== leader) return;
      if (isBlockedByWrite(check.world, server)) return check.waive('during-write');
      check.fail(id, {
        about: { nodes: [candidate, leader], term: currentTerm },
        message: `${name} adopts term ${currentTerm} from the candidate ${endpointName(candidate)}, although it leads term ${term}`,
        expected: `with check-quorum, ${name} ignores candidates while it leads`,
        observed: `${name} adopted the term and no longer leads`,
      });
    },
  },
});

export const followerHeedsCandidate = rule({
  property: 'no-disruption',
  code: 'follower-heeds-candidate',
  headline: 'Follower leaves a live leader for a candidate',
  evidence: 'convention',
  guardsSafety: 'with-leases',
  says: 'A follower with check-quorum ignores unforced campaigns while it hears its leader.',
  source: 'thesis 4.2.3',
  reports: ['status', 'messages'],
  needs: ['check-quorum'],
  waivers: ['during-write'],
  on: {
    heedsCandidate(check, server, { currentTerm, options }, candidate, contacts) {
      const { id, name, ownTicks } = server;
      const { leader } = contacts;
      if (id === leader) return;
      if (isBlockedByWrite(check.world, server)) return check.waive('during-write');
      const ago = ownTicks - (contacts.of(id)?.heardAt ?? 0);
      check.fail(id, {
        about: { nodes: [candidate, leader], term: currentTerm },
        message: `${name} adopts term ${currentTerm} from the candidate ${endpointName(candidate)}, although it ${contacts.text()}`,
        expected: `with check-quorum, ${name} ignores candidates while it is in contact with a leader`,
        observed: `${name} heard from its leader ${ago} of its ticks earlier, less than the shortest election timeout of ${options.electionTimeoutTicksMin}`,
      });
    },
  },
});
