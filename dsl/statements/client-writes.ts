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
import { TO_NODE_HELP } from './shared-options.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { otherResponderProbes } from '../probes/substitutes/of-requests.ts';

export const clientWrites = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'writes',
    { key: valueWithPlaceholder('KEY') },
    '=',
    { value },
    { to: toNodeClause },
    { redirects },
  ],
  help: 'Writes a key.',
  options: TO_NODE_HELP,
  example: 'client 1 writes x = 5',
  also: {
    'WRITER NUMBER [more] value~/key~/entry~/command~/time~': rejectWithChoices(
      'a client writes one value per line',
      { 'repeat NUMBER times\nWRITER writes x = 1\nend': '' },
    ),
    'WRITER PAIR NUMBER times': 'repeat NUMBER times\nWRITER writes PAIR\nend',
    'WRITER PAIR twice': 'WRITER writes PAIR\nWRITER writes PAIR',

    'WRITER PAIR [VIA]': 'WRITER writes PAIR VIA',
    'WRITER PAIR ,/and PAIR2': 'WRITER writes PAIR\nWRITER writes PAIR2',
    '(CHECK | eventually) WRITER PAIR [VIA]': 'WRITER writes PAIR VIA\neventually WRITER got ok',
  },
  substitutes: otherResponderProbes,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    return submitClientRequest(fields, run, commandAsk({ kind: 'write', key, value }));
  },
});
