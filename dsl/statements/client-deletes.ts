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

export const clientDeletes = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'deletes',
    { key: valueWithPlaceholder('KEY') },
    { to: toNodeClause },
    { redirects },
  ],
  help: 'Deletes a key.',
  options: TO_NODE_HELP,
  example: 'client 1 deletes x',
  also: {
    'CLIENT delete~ [key] USED [VIA] | WHO remove~ [key] USED [VIA]': ({
      CLIENT,
      WHO,
      USED,
      VIA,
    }) => `${CLIENT || `client ${WHO}`} deletes ${USED} ${VIA}`,
  },
  substitutes: otherResponderProbes,
  act: (fields, run) =>
    submitClientRequest(fields, run, commandAsk({ kind: 'delete', key: textOf(fields.key, run) })),
});
