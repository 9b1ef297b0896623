import { commandAsk } from '../../sim/index.ts';
import { submitClientRequest } from '../actions/requests.ts';
import { textOf } from '../scope/scope.ts';
import {
  toNodeClause,
  client,
  redirects,
  statement,
  value,
  valueWithPlaceholder,
} from './building-blocks.ts';
import { otherResponderProbes } from '../probes/substitutes/of-requests.ts';
import { TO_NODE_HELP } from './shared-options.ts';

export const clientAppends = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'appends',
    { value },
    'to',
    { key: valueWithPlaceholder('KEY') },
    { to: toNodeClause },
    { redirects },
  ],
  help: 'Appends an item to the list in a key.',
  options: TO_NODE_HELP,
  example: 'client 1 appends 5 to list',
  also: {
    'CLIENT append~ VALUE to [key] ITEM [VIA]': 'CLIENT appends VALUE to ITEM VIA',
  },
  substitutes: otherResponderProbes,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    return submitClientRequest(fields, run, commandAsk({ kind: 'append', key, value }));
  },
});
