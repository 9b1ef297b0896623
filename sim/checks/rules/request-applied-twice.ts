import type { Entry, LogIndex } from '../../../core/index.ts';
import { requestName } from '../../common/endpoint.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { snapshotFact } from '../facts/replication/logs.ts';
import { type Breach, rule } from '../rule.ts';
import type { ServerView } from '../../state/view.ts';

export const requestAppliedTwice = rule({
  property: 'exactly-once',
  code: 'request-applied-twice',
  headline: 'Request applied twice',
  evidence: 'outcome',
  says: 'A client’s request takes effect at one index.',
  source: 'thesis 6.3',
  reports: [],
  exemptions: finalCheckExemptions('recovery'),
  on: {
    tookEffect(check, server, entry, first) {
      if (entry.index !== first) check.fail(server.id, appliedTwiceBreach(server, entry, first));
    },
  },
});

function appliedTwiceBreach(
  server: ServerView,
  { index, request }: Entry,
  first: LogIndex,
): Breach {
  return {
    facts: [snapshotFact(server)],
    about: { index },
    message: `request ${requestName(request)} takes effect at index ${first} and at index ${index}`,
    expected: 'one effect',
    observed: `${server.name} applies it again`,
  };
}
