// The predicate `the operator is done`: every requested membership change and transfer has ended.

import { askText, explainMembership, unfinishedRequests } from '../../sim/index.ts';
import { flag } from '../syntax/parts.ts';
import { predicate } from './predicate-kind.ts';

export const operator = predicate({
  syntax: ['operator is', { not: flag('not') }, 'done'],
  holds: ({ not }, { scope }) => (unfinishedRequests(scope.world).length === 0) !== not,
  observe(_, { world }) {
    const texts = unfinishedRequests(world).map((ask) =>
      ask === null ? 'a request that names a role' : `\`${askText(ask)}\``,
    );
    if (texts.length === 0) return ['the operator has no request left'];
    return [`the operator has not finished ${[...new Set(texts)].join(', ')}`];
  },
  explain: ({ not }, { world }, value) =>
    value === not
      ? { facts: explainMembership(world), cause: 'replication' }
      : { facts: [], cause: null },
});
