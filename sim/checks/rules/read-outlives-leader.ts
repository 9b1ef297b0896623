import type { RequestId } from '../../../core/index.ts';
import { requestName } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';
import type { ReadStart } from '../facts/clients/reads.ts';

/** A read that the host has rejected after a leader change, although the library may still confirm it. */
interface DroppedRead extends ReadStart {
  /** The id under which the library knows the read. */
  readonly name: string;
  readonly request: RequestId;
}

/** How many dropped reads are remembered. Most are never confirmed. */
const DROPPED_READS_MAX = 32;

export const readOutlivesLeader = rule({
  property: 'confirmed-reads',
  code: 'read-outlives-leader',
  headline: 'Outdated read confirmed after a change of leader',
  evidence: 'act',
  says: 'A read confirmed after a leader change sees all writes acknowledged before it began.',
  source: 'thesis 6.4',
  needs: ['adapter', 'reads'],
  exemptions: {
    'broken-lease': {
      when: 'the library reads under leases, and the test broke their assumptions',
      still: 'reads that begin after those leases have ended are checked',
    },
  },
  state: () => ({ dropped: [] as readonly DroppedRead[] }),
  on: {
    readDropped({ state, world }, _host, name, request) {
      const start = world.checks.reads.startOf(request);
      if (start === undefined) return;
      state.dropped = [...state.dropped.slice(1 - DROPPED_READS_MAX), { name, request, ...start }];
    },
    // The simulated host has dropped this read, but a real host might still wait, and serve it at `index`.
    readConfirmedLate(check, host, name, index) {
      const read = check.state.dropped.find((each) => each.name === name);
      if (read === undefined || index >= read.answeredIndex) return;
      if (host.options.leaseReads && check.world.checks.leases.doubtUntil >= read.tick)
        return check.exempt('broken-lease');
      check.fail(host.id, {
        details: host.options.leaseReads ? ['with-leases'] : [],
        about: { requests: [read.request], index: read.answeredIndex },
        message: `${host.name} confirms the read ${requestName(read.request)} after a change of leader, without entry ${read.answeredIndex}, which was answered before the read began`,
        expected: 'a read that still waits when the leader changes is dropped, or gets a new index',
        observed: `it is allowed from index ${index} on`,
      });
    },
  },
});
