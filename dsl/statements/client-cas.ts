import { commandAsk } from '../../sim/index.ts';
import { submitClientRequest } from '../actions/requests.ts';
import { textOf } from '../scope/scope.ts';
import {
  toNodeClause,
  client,
  redirects,
  statement,
  valueWithPlaceholder,
} from './building-blocks.ts';
import { otherResponderProbes } from '../probes/substitutes/of-requests.ts';
import { TO_NODE_HELP } from './shared-options.ts';

export const clientCas = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'cas',
    { key: valueWithPlaceholder('KEY') },
    'from',
    { expected: valueWithPlaceholder('OLD') },
    'to',
    { value: valueWithPlaceholder('NEW') },
    { to: toNodeClause },
    { redirects },
  ],
  help: 'Compares and sets a key.',
  options: TO_NODE_HELP,
  example: 'client 1 cas x from 5 to 6',
  also: {
    'CLIENT cas ITEM from VALUE to VALUE2 [VIA]': 'CLIENT cas ITEM from VALUE to VALUE2 VIA',

    'CLIENT (cas | compare-and-swap~/compare-and-set~ | compare~ and swap~/set~) [key] ITEM [,/from/:/=] VALUE [to/,/->/=>/with] VALUE2 [VIA]':
      'CLIENT cas ITEM from VALUE to VALUE2 VIA',
  },
  substitutes: otherResponderProbes,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    const from = textOf(fields.expected, run);
    return submitClientRequest(fields, run, commandAsk({ kind: 'cas', key, from, to: value }));
  },
});
