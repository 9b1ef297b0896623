import { positionName, requestName } from '../../common/endpoint.ts';
import { isSoleVoter } from '../../common/majority.ts';
import { rule } from '../rule.ts';

export const readBeforeCommitInTerm = rule({
  property: 'confirmed-reads',
  code: 'read-before-commit-in-term',
  headline: 'Read before the leader’s first commit',
  evidence: 'act',
  says: 'A read on a new leader sees all of its entries of earlier terms.',
  source: 'paper 8',
  needs: ['reads'],
  on: {
    readAllowed(
      check,
      { id, name, roleSince, options },
      { log, role, currentTerm, configuration },
      read,
      start,
    ) {
      // A read that began earlier may have got its index from an earlier leader.
      if (role.kind !== 'leader' || start.tick <= roleSince) return;
      const index = read.readIndex + 1;
      const term = log.termAt(index) ?? check.ledger.commitOf(index)?.term;
      if (term === undefined || term >= currentTerm) return;
      // A sole voter knows that, if it stores its commit index before it answers.
      const isAlone = isSoleVoter(configuration, id);
      if (isAlone && index > start.committedIndex) return;
      const isByLease = read.manner === 'lease' && options.leaseReads;
      check.fail(id, {
        facts: [...(isByLease ? ['by-lease'] : []), ...(isAlone ? ['sole-voter'] : [])],
        about: { requests: [read.packet.request], index, term: currentTerm },
        message: `${name}, leader of term ${currentTerm}, allows the read ${requestName(read.packet.request)} without entry ${positionName(index, term)}, which an earlier leader may have committed`,
        expected: 'a read waits until the leader has committed an entry of its own term',
        observed: `it is allowed from index ${read.readIndex} on`,
      });
    },
  },
});
