import { entryText } from '../../common/text/describe-entry.ts';
import { endpointName, positionName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { LogDivergence } from '../facts/replication/logs.ts';
import { type Breach, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const positionReused = rule({
  property: 'log-matching',
  code: 'position-reused',
  headline: 'Two entries with the same index and term',
  evidence: 'act',
  says: 'An index and term identify one entry, once it is sent, stored or committed.',
  source: 'paper 5.3',
  reports: ['status', 'writes'],
  on: {
    logsDiverge(check, host, node, divergence) {
      if (divergence.own.term === divergence.other.term)
        check.fail(host.id, logMismatchBreach(host, node, divergence));
    },
  },
});

export const earlierEntriesDiffer = rule({
  ...like(positionReused),
  code: 'earlier-entries-differ',
  headline: 'Logs differ below a matching entry',
  says: 'Logs that share an index and term share all earlier entries.',
  on: {
    logsDiverge(check, host, node, divergence) {
      if (divergence.own.term !== divergence.other.term)
        check.fail(host.id, logMismatchBreach(host, node, divergence));
    },
  },
});

function logMismatchBreach(
  { id, name }: HostView,
  { role, configuration }: NodeView,
  { entry, first, own, other }: LogDivergence,
): Breach {
  const position = positionName(entry.index, entry.term);
  const whose = first.by === id ? 'its own earlier log' : `the log of ${endpointName(first.by)}`;
  const has = entryText(own);
  const had = entryText(other);
  return {
    facts: [
      ...(role.kind === 'leader' && first.by === id ? ['own-entry'] : []),
      ...(role.kind === 'leader' && !mayVote(configuration, id) ? ['non-voter-leads'] : []),
    ],
    about: { nodes: [first.by], index: own.index },
    message: `${name}’s log up to ${position} differs from ${whose}${has === had ? '' : `: it has \`${has}\` where that had \`${had}\``}`,
    expected: `the same entries in every log that holds ${position}`,
    observed: `the logs differ at ${has === had ? 'or below ' : ''}index ${own.index}`,
  };
}
