import { faults, filterText } from '../../sim/index.ts';
import { messageCountOf, countedFilter } from '../scope/links.ts';
import { amount, filter, optional, statement } from './building-blocks.ts';
import { MESSAGE_FILTER_HELP } from './shared-options.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

/**
 * The most messages that one `deliver` delivers. Replies cause further messages, so `deliver all` might never
 * end.
 */
const DELIVERIES_MAX = 10_000;

export const deliver = statement({
  family: 'network',
  syntax: ['deliver', { amount: optional(amount) }, { filter }],
  help: 'Delivers the next message now, held ones first.',
  options: {
    'next N': 'delivers N messages',
    all: 'delivers all messages',
    ...MESSAGE_FILTER_HELP,
  },
  example: 'hold vote-request\ncampaign 1\ndeliver all vote-request',
  also: {
    'deliver all FILTER': 'deliver all FILTER',
    'deliver (next [NUMBER] | NUMBER) FILTER': 'deliver next NUMBER FILTER',
    'deliver FILTER': ({ FILTER }) =>
      rejectWithChoices('say how many messages to deliver', {
        [`deliver all ${FILTER}`]: 'for every one',
        [`deliver next ${FILTER}`]: 'for just one',
      }),
  },
  effect: 'no-fault',
  act: ({ amount, filter }, run) => {
    const { world } = run;
    const packets = countedFilter(amount, filter, run);
    const wanted = messageCountOf(amount, run);
    const most = Math.min(wanted, DELIVERIES_MAX);
    let delivered = 0;
    while (delivered < most && !world.halted && faults.deliverByHand(world, packets))
      delivered += 1;
    const isAll = wanted === Infinity && delivered > 0;
    if (world.halted || delivered === most || isAll) return undefined;
    const what = filterText(packets, wanted);
    const many = delivered === 1 ? 'only 1 was' : `only ${delivered} were`;
    const observed =
      delivered === 0 ? 'nothing that fits is held or in flight' : `${many} held or in flight`;
    return { message: `cannot deliver ${what}: ${observed}`, expected: what, observed };
  },
});
