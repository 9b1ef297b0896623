import { commandAsk } from '../../sim/index.ts';
import { ask } from '../run/actions/requests.ts';
import { textOf } from '../run/scope.ts';
import { askedTo, client, redirects, statement, valueCalled } from '../syntax/index.ts';
import { otherNode } from '../warnings/substitutes/of-requests.ts';
import { TO_NODE } from './shared-options.ts';

export const clientCas = statement({
  family: 'clients',
  syntax: [
    'client',
    { client },
    'cas',
    { key: valueCalled('KEY') },
    'from',
    { expected: valueCalled('OLD') },
    'to',
    { value: valueCalled('NEW') },
    { to: askedTo },
    { redirects },
  ],
  help: 'Compares and sets a key.',
  options: TO_NODE,
  example: 'client 1 cas x from 5 to 6',
  also: {
    'CLIENT cas ITEM from VALUE to VALUE2 [VIA]': 'CLIENT cas ITEM from VALUE to VALUE2 VIA',

    'CLIENT (cas | compare-and-swap~/compare-and-set~ | compare~ and swap~/set~) [key] ITEM [,/from/:/=] VALUE [to/,/->/=>/with] VALUE2 [VIA]':
      'CLIENT cas ITEM from VALUE to VALUE2 VIA',
  },
  substitutes: otherNode,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    const from = textOf(fields.expected, run);
    return ask(fields, run, commandAsk({ kind: 'cas', key, from, to: value }));
  },
});
