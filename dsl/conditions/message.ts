// The predicate on messages that are held or in flight: `message snapshot-request to 2 is on its way`.

import { faults } from '../../sim/index.ts';
import { packetFilter } from '../run/actions/links.ts';
import { filter } from '../syntax/filter.ts';
import { predicate } from './predicate-kind.ts';

export const message = predicate({
  syntax: ['message', { filter }, 'is on its way'],
  holds: ({ filter }, { scope }) => faults.isOnItsWay(scope.world, packetFilter(filter, scope)),
  observe({ filter }, scope) {
    const packets = packetFilter(filter, scope);
    const some = faults.isOnItsWay(scope.world, packets) ? 'a message' : 'nothing';
    return [`${some} that fits is held or in flight`];
  },
  explain: () => ({ facts: [], cause: null }),
});
