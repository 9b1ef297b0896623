import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import { rule } from '../rule.ts';

export const twoLeaders = rule({
  property: 'election-safety',
  code: 'two-leaders',
  headline: 'Two leaders in one term',
  evidence: 'act',
  says: 'At most one leader is elected per term.',
  source: 'paper 5.2',
  reports: ['status'],
  on: {
    elected(check, { id, name, core }, term, first) {
      if (first === id) return;
      const isOutside = core !== null && !mayVote(core.configuration, id);
      check.fail(id, {
        facts: isOutside ? ['non-voter-leads'] : [],
        about: { nodes: [first], term },
        message: `${endpointName(first)} and ${name} both became leader of term ${term}`,
        expected: `one leader of term ${term}`,
        observed: `${endpointName(first)} first, then ${name}`,
      });
    },
  },
});
