import { endpointNames } from '../../common/endpoint.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { like, reportNotRecovered, rule } from '../rule.ts';
import { excludesFault } from '../../common/declared/stage.ts';

export const staysJoint = rule({
  property: 'convergence',
  code: 'stays-joint',
  headline: 'Stuck in joint consensus',
  evidence: 'outcome',
  says: 'After faults end, a joint configuration ends, unless it is explicit.',
  source: 'paper 6',
  reports: ['status', 'writes'],
  parts: ['recover-alone'],
  exemptions: finalCheckExemptions('slow-messages'),
  on: {
    stalled(check, { isChanging }) {
      if (isChanging) reportNotRecovered(check, 'a membership change stays joint');
    },
  },
});

export const memberBehind = rule({
  ...like(staysJoint),
  code: 'member-behind',
  headline: 'Replica does not catch up',
  says: 'After faults end, every running member follows the leader and applies a new write.',
  source: 'paper 5.6',
  reports: [],
  exemptions: {
    ...finalCheckExemptions('damaged-leader', 'slow-messages', 'slow-disk', 'short-terms'),
    'obeys-as-candidate': {
      when: 'a member stays a candidate, and `candidate-stays` has warned of that',
      still: 'it has the leader’s term, and applies the new write',
    },
  },
  on: {
    // This is the last rule that listens to `stalled`, so it reports every stall that no earlier rule
    // explains.
    stalled(check, { leader, unaware }) {
      if (excludesFault(check.world.raft.about, 'clients'))
        return reportNotRecovered(check, 'not all members follow the leader in its term');
      if (leader !== undefined && unaware.length > 0) {
        return reportNotRecovered(
          check,
          `all members have applied the new write, but \`leader\` in the status of ${endpointNames(unaware)} does not name ${leader.name}`,
        );
      }
      const hasLogs = check.world.checks.reportsLog;
      reportNotRecovered(
        check,
        hasLogs
          ? 'the logs of the members are not equal and committed'
          : 'not all members have applied the new write',
      );
    },
  },
});
