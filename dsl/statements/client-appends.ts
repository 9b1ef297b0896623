import { commandAsk } from '../../sim/index.ts';
import { ask } from '../run/actions/requests.ts';
import { textOf } from '../run/scope.ts';
import { askedTo, client, redirects, statement, value, valueCalled } from '../syntax/index.ts';
import { otherNode } from '../warnings/substitutes/of-requests.ts';
import { TO_NODE } from './shared-options.ts';

export const clientAppends = statement({
  family: 'clients',
  syntax: [
    'client',
    { client },
    'appends',
    { value },
    'to',
    { key: valueCalled('KEY') },
    { to: askedTo },
    { redirects },
  ],
  help: 'Appends an item to the list in a key.',
  options: TO_NODE,
  example: 'client 1 appends 5 to list',
  also: {
    'CLIENT append~ VALUE to [key] ITEM [VIA]': 'CLIENT appends VALUE to ITEM VIA',
  },
  substitutes: otherNode,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    return ask(fields, run, commandAsk({ kind: 'append', key, value }));
  },
});
