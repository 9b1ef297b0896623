import type { Entry, LogIndex } from '../../../core/index.ts';
import { requestName } from '../../common/endpoint.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { snapshotFact } from '../facts/replication/logs.ts';
import { type Breach, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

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
    tookEffect(check, host, entry, first) {
      if (entry.index !== first) check.fail(host.id, appliedTwiceBreach(host, entry, first));
    },
  },
});

function appliedTwiceBreach(host: HostView, { index, request }: Entry, first: LogIndex): Breach {
  return {
    facts: [snapshotFact(host)],
    about: { index },
    message: `request ${requestName(request)} takes effect at index ${first} and at index ${index}`,
    expected: 'one effect',
    observed: `${host.name} applies it again`,
  };
}
