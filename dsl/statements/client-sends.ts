import { commandAsk } from '../../sim/index.ts';
import { ask } from '../run/actions/requests.ts';
import { textOf } from '../run/scope.ts';
import { askedTo, client, redirects, statement, valueCalled } from '../syntax/index.ts';
import { TO_NODE } from './shared-options.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { otherNode } from '../warnings/substitutes/of-requests.ts';

export const clientSends = statement({
  family: 'clients',
  syntax: [
    'client',
    { client },
    'sends',
    { command: valueCalled('COMMAND') },
    { to: askedTo },
    { redirects },
  ],
  help: 'Sends one command.',
  options: TO_NODE,
  example: 'client 1 sends foo',
  also: {
    'CLIENT send~/submit~/propose~ [command] VALUE [VIA]': 'CLIENT sends VALUE VIA',
    'CLIENT send~ VALUE ,/and/then VALUE2': 'CLIENT sends VALUE\nCLIENT sends VALUE2',
    'CLIENT sends WORD WORD2': unclear('put a value of several words in double quotes', {
      'CLIENT sends "WORD WORD2"': '',
    }),
    'CLIENT send~/submit~/propose~ NUMBER write~/command~/request~/entry~': unclear(
      'a client sends one command per line',
      { 'repeat NUMBER times\nCLIENT sends a\nend': '' },
    ),
  },
  substitutes: otherNode,
  act: (fields, run) =>
    ask(fields, run, commandAsk({ kind: 'value', value: textOf(fields.command, run) })),
});
