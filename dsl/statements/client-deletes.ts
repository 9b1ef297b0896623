import { commandAsk } from '../../sim/index.ts';
import { ask } from '../run/actions/requests.ts';
import { textOf } from '../run/scope.ts';
import { askedTo, client, redirects, statement, valueCalled } from '../syntax/index.ts';
import { otherNode } from '../warnings/substitutes/of-requests.ts';
import { TO_NODE } from './shared-options.ts';

export const clientDeletes = statement({
  family: 'clients',
  syntax: [
    'client',
    { client },
    'deletes',
    { key: valueCalled('KEY') },
    { to: askedTo },
    { redirects },
  ],
  help: 'Deletes a key.',
  options: TO_NODE,
  example: 'client 1 deletes x',
  also: {
    'CLIENT delete~ [key] USED [VIA] | WHO remove~ [key] USED [VIA]': ({
      CLIENT,
      WHO,
      USED,
      VIA,
    }) => `${CLIENT || `client ${WHO}`} deletes ${USED} ${VIA}`,
  },
  substitutes: otherNode,
  act: (fields, run) =>
    ask(fields, run, commandAsk({ kind: 'delete', key: textOf(fields.key, run) })),
});
