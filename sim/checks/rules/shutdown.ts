import type { WaitWaiver } from '../hold-ups.ts';
import { rule } from '../rule.ts';
import type { Exemption } from '../waivers.ts';

function holdUps(owed: string): Record<WaitWaiver, Exemption> {
  const still = `${owed} once the node has been free for twice the usual time in total`;
  return {
    'during-write': { when: 'a write of the node is pending', still },
    'slow-apply': {
      when: 'the test slows the node’s state machine, and entries wait for it',
      still,
    },
    'paused-goroutine': { when: 'a goroutine of that node is paused', still },
  };
}

export const shutdownHangs = rule({
  property: 'responsiveness',
  code: 'shutdown-hangs',
  headline: 'Shutdown does not end',
  evidence: 'outcome',
  says: 'A clean shutdown returns once it waits for no disk, state machine or peer.',
  source: 'common practice',
  needs: ['shutdown'],
  reports: [],
  exemptions: {
    ...holdUps('it returns'),
    'by-adapter': {
      when: 'the adapter declares a longer bound',
      still: 'it returns within that bound',
    },
  },
  on: {
    shutdownOverdue(check, { id, name }, ticks, open) {
      if (open !== undefined) return;
      check.fail(id, {
        message: `the shutdown of ${name} does not return`,
        expected: `it returns within ${ticks} ticks in which nothing holds it up`,
        observed: `${name} has had no write under way for that long`,
      });
    },
  },
});

export const openAfterShutdown = rule({
  property: 'responsiveness',
  code: 'open-after-shutdown',
  headline: 'Shutdown leaves a request open',
  evidence: 'convention',
  says: 'A clean shutdown answers or rejects all requests. This only warns.',
  source: 'common practice',
  needs: ['shutdown'],
  reports: [],
  exemptions: holdUps('no request is open'),
  on: {
    shutdownOverdue(check, { id, name }, ticks, open) {
      if (open === undefined) return;
      check.fail(id, {
        onlyWarns: true,
        message: `the shutdown of ${name} has returned, but ${open === 1 ? 'a request still waits' : `${open} requests still wait`} for the library`,
        expected: 'a result or an error for each request, so that its caller goes on',
        observed: `none after ${ticks} ticks`,
      });
    },
  },
});
