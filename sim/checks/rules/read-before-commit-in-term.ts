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
  exemptions: {
    // A legal run:
    //
    // 1. The follower n1 forwards a read to the leader n0. The response, with ReadIndex 1, is delayed.
    // 2. n0 commits entry 2, and then n1 wins term 2.
    // 3. The response arrives, and n1 allows the read at index 1. The read began before entry 2 was
    //    committed.
    'earlier-read': {
      when: 'the read began before the election, so an earlier leader may have given it its index',
      still: 'it sees all that was committed when it began',
    },
    'sole-voter': {
      when: 'the leader is the only voter, and may have stored its commit index',
      still: 'the read sees all that was committed when it began',
    },
  },
  on: {
    readAllowed(
      check,
      { id, name, options, diagnostics },
      { log, role, currentTerm, configuration },
      read,
      start,
    ) {
      if (role.kind !== 'leader') return;
      const index = read.readIndex + 1;
      const term = log.termAt(index) ?? check.ledger.commitOf(index)?.term;
      if (term === undefined || term >= currentTerm) return;
      const isAlone = isSoleVoter(configuration, id);
      if (index > start.committedIndex) {
        if (start.tick <= diagnostics.roleSince) return check.exempt('earlier-read');
        if (isAlone) return check.exempt('sole-voter');
      }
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
