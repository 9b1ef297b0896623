import { positionName } from '../../common/endpoint.ts';
import { isMoreUpToDate } from '../facts/elections/receivers.ts';
import { rule } from '../rule.ts';

export const claimsBetterLog = rule({
  property: 'leader-completeness',
  code: 'claims-better-log',
  headline: 'Candidate claims a log that it does not have',
  evidence: 'act',
  says: 'A candidate does not overstate its log.',
  source: 'paper 5.4.1',
  exemptions: {
    // A legal run:
    //
    // 1. n0 campaigns with a log that ends at 2@3. Its RequestVote waits for the write of the new term.
    // 2. n1 wins that term or a later one, and replaces n0's entry with 2@2.
    // 3. n0's write ends, and the RequestVote leaves. It still advertises 2@3.
    'log-replaced': {
      when: 'the request has waited for a write, and a leader may have replaced entries since',
      still: 'the node has ended its campaign, and another has won that term or a later one',
    },
  },
  on: {
    requestsVote(check, { id, name, core }, { term, lastLogIndex, lastLogTerm }) {
      if (core === null) return;
      const { lastIndex, lastTerm } = core.log;
      if (!isMoreUpToDate(lastLogIndex, lastLogTerm, lastIndex, lastTerm)) return;
      const hasEnded =
        core.currentTerm === term ? core.role.kind !== 'candidate' : core.currentTerm > term;
      const hasLost = [...check.ledger.leaders].some(
        ([led, leader]) => led >= term && leader !== id,
      );
      if (hasEnded && hasLost) return check.exempt('log-replaced');
      check.fail(id, {
        about: { term, index: lastIndex },
        message: `${name} asks for votes in term ${term} with a log that it does not have`,
        expected: `the end of its log, ${positionName(lastIndex, lastTerm)}`,
        observed: positionName(lastLogIndex, lastLogTerm),
      });
    },
  },
});
