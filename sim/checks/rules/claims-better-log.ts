import { positionName } from '../../common/endpoint.ts';
import { isNewer } from '../facts/receivers.ts';
import { rule } from '../rule.ts';

export const claimsBetterLog = rule({
  property: 'leader-completeness',
  code: 'claims-better-log',
  headline: 'Candidate claims a log that it does not have',
  evidence: 'act',
  says: 'A candidate does not overstate its log.',
  source: 'paper 5.4.1',
  on: {
    requestsVote(check, { id, name, core }, { term, lastLogIndex, lastLogTerm }) {
      if (core?.currentTerm !== term || core.role.kind !== 'candidate') return;
      const { lastIndex, lastTerm } = core.log;
      if (!isNewer(lastLogIndex, lastLogTerm, lastIndex, lastTerm)) return;
      check.fail(id, {
        about: { term, index: lastIndex },
        message: `${name} asks for votes in term ${term} with a log that it does not have`,
        expected: `the end of its log, ${positionName(lastIndex, lastTerm)}`,
        observed: positionName(lastLogIndex, lastLogTerm),
      });
    },
  },
});
