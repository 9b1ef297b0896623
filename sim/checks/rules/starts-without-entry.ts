import { rule } from '../rule.ts';

export const startsWithoutEntry = rule({
  property: 'durable-promises',
  code: 'starts-without-entry',
  headline: 'Node starts with a damaged log',
  evidence: 'act',
  says: 'A node does not start if a durable entry is corrupt or missing.',
  source: 'thesis 3.8',
  needs: ['own-host'],
  on: {
    startsDamaged(check, { id, name }, index) {
      check.fail(id, {
        message: `${name} starts although entry ${index}, which it had made durable, is damaged or missing`,
        expected: `${name} refuses to start`,
        observed: 'its disk passes the check',
      });
    },
  },
});
