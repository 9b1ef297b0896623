import { grouped } from '../../common/text/grouped.ts';
import { SPARE_EVENTS } from '../../common/spare-events.ts';
import { rule } from '../rule.ts';

/** Entries that each tick, election and request may add to a log. A request may arrive several times. */
const ENTRIES_PER_CAUSE = 10;

export const endlessLog = rule({
  property: 'assertion',
  code: 'endless-log',
  headline: 'Log grows without end',
  evidence: 'outcome',
  says: 'A log grows only as fast as requests, elections and ticks explain.',
  source: 'the bounds of a run',
  reports: ['status', 'writes'],
  on: {
    logsDue(check) {
      const {
        now,
        nodes,
        counts: { entriesAsked },
      } = check.world;
      const most = SPARE_EVENTS + ENTRIES_PER_CAUSE * (now + check.ledger.elections + entriesAsked);
      for (const host of nodes) {
        if (host.core === null || host.core.log.lastIndex <= most) continue;
        const count = grouped(host.core.log.lastIndex);
        return check.fail(host.id, {
          message: `a log grows without end: ${host.name} has ${count} entries after tick ${now}`,
          expected: `at most ${grouped(most)} entries, which the requests and elections so far can explain`,
          observed: `${count} entries`,
        });
      }
    },
  },
});
