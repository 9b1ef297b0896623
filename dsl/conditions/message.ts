// The predicate on messages that are held or in flight: `message snapshot-request to 2 is on its way`.

import { faults, whyNoSnapshot } from '../../sim/index.ts';
import { singleMessageFilter } from '../scope/links.ts';
import { filter } from '../syntax/filter.ts';
import { predicate } from './predicate-kind.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { EXPLAINED_NODES_MAX } from './paths.ts';

export const message = predicate({
  syntax: ['message', { filter }, 'is on its way'],
  also: {
    'no message FILTER is on its way': rejectWithChoices('deny this with `not`', {
      'not message FILTER is on its way': '',
    }),
  },
  holds: ({ filter }, { scope }) =>
    faults.isOnItsWay(scope.world, singleMessageFilter(filter, scope)),
  observe({ filter }, scope) {
    const packets = singleMessageFilter(filter, scope);
    const some = faults.isOnItsWay(scope.world, packets) ? 'a message' : 'nothing';
    return [`${some} that fits is held or in flight`];
  },
  explain({ filter }, scope, value) {
    const { world } = scope;
    const { kind, to } = singleMessageFilter(filter, scope);
    if (value || kind !== 'snapshot-request') return { facts: [], cause: null };
    const receivers = world.nodes.filter(({ id, state }) => to?.includes(id) ?? state !== 'leader');
    const facts = receivers
      .slice(0, EXPLAINED_NODES_MAX)
      .flatMap(({ id }) => whyNoSnapshot(world, id));
    return { facts, cause: null };
  },
});
