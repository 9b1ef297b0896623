import { commandAsk } from '../../sim/index.ts';
import { ask } from '../run/actions/requests.ts';
import { textOf } from '../run/scope.ts';
import { askedTo, client, redirects, statement, value, valueCalled } from '../syntax/index.ts';
import { TO_NODE } from './shared-options.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { otherNode } from '../warnings/substitutes/of-requests.ts';

export const clientWrites = statement({
  family: 'clients',
  syntax: [
    'client',
    { client },
    'writes',
    { key: valueCalled('KEY') },
    '=',
    { value },
    { to: askedTo },
    { redirects },
  ],
  help: 'Writes a key.',
  options: TO_NODE,
  example: 'client 1 writes x = 5',
  also: {
    'WRITER NUMBER [more] value~/key~/entry~/command~/time~': unclear(
      'a client writes one value per line',
      { 'repeat NUMBER times\nWRITER writes x = 1\nend': '' },
    ),
    'WRITER PAIR NUMBER times': 'repeat NUMBER times\nWRITER writes PAIR\nend',
    'WRITER PAIR twice': 'WRITER writes PAIR\nWRITER writes PAIR',

    'WRITER PAIR [VIA]': 'WRITER writes PAIR VIA',
    'WRITER PAIR ,/and PAIR2': 'WRITER writes PAIR\nWRITER writes PAIR2',
    '(CHECK | eventually) WRITER PAIR [VIA]': 'WRITER writes PAIR VIA\neventually WRITER got ok',
  },
  substitutes: otherNode,
  act: (fields, run) => {
    const key = textOf(fields.key, run);
    const value = textOf(fields.value, run);
    return ask(fields, run, commandAsk({ kind: 'write', key, value }));
  },
});
