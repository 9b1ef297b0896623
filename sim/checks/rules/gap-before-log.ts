import { snapshotFact } from '../facts/replication/logs.ts';
import { rule } from '../rule.ts';

export const gapBeforeLog = rule({
  property: 'state-machine-safety',
  code: 'gap-before-log',
  headline: 'Gap between snapshot and log',
  evidence: 'act',
  says: 'A node’s snapshot covers all entries before its log.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  on: {
    logBegins(check, host, { log: { baseIndex } }, covered) {
      if (baseIndex <= covered) return;
      check.fail(host.id, {
        facts: [snapshotFact(host)],
        about: { index: baseIndex },
        message: `${host.name} has neither a snapshot nor entries between ${covered} and ${baseIndex}`,
        expected: `a log that begins at or before entry ${covered + 1}`,
        observed: `a log that begins after entry ${baseIndex}`,
      });
    },
  },
});
