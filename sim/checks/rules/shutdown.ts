import { rule } from '../rule.ts';
import { holdUpExemptions, WAITING_HOLD_UPS } from '../hold-ups.ts';

const SHUTDOWN_DEADLINE_TEXT = 'once the node has been free for twice the usual time in total';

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
    ...holdUpExemptions(WAITING_HOLD_UPS, `it returns ${SHUTDOWN_DEADLINE_TEXT}`),
    'by-adapter': {
      when: 'the adapter declares a longer bound',
      still: 'it returns within that bound',
    },
  },
  on: {
    shutdownOverdue(check, { id, name }, ticks, open, takesEntries) {
      if (open !== undefined) return;
      // The shutdown may still end once the load does, so this only warns.
      if (takesEntries) {
        return check.fail(id, {
          evidence: 'convention',
          onlyWarns: true,
          message: `the shutdown of ${name} has not returned after ${ticks} ticks, and ${name} still takes new entries`,
          expected: 'it finishes its writes, and begins no others',
          observed: 'its log grows',
        });
      }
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
  exemptions: holdUpExemptions(WAITING_HOLD_UPS, `no request is open ${SHUTDOWN_DEADLINE_TEXT}`),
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
