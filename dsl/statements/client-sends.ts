import { commandAsk } from '../../sim/index.ts';
import { submitClientRequest } from '../actions/requests.ts';
import { textOf } from '../scope/scope.ts';
import {
  toNodeClause,
  client,
  flag,
  redirects,
  statement,
  valueWithPlaceholder,
} from './building-blocks.ts';
import { TO_NODE_HELP } from './shared-options.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { otherResponderProbes } from '../probes/substitutes/of-requests.ts';

export const clientSends = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'sends',
    { command: valueWithPlaceholder('COMMAND') },
    { to: toNodeClause },
    { redirects },
    { isDamaged: flag('as damaged') },
  ],
  help: 'Sends one command.',
  options: {
    ...TO_NODE_HELP,
    'as damaged':
      'for a service: the command may get any answer, and your invariants do not see it',
  },
  example: 'client 1 sends foo',
  also: {
    'CLIENT send~/submit~/propose~ [command] VALUE [VIA]': 'CLIENT sends VALUE VIA',
    'CLIENT send~ VALUE ,/and/then VALUE2': 'CLIENT sends VALUE\nCLIENT sends VALUE2',
    'CLIENT sends WORD WORD2': rejectWithChoices('put a value of several words in double quotes', {
      'CLIENT sends "WORD WORD2"': '',
    }),
    'CLIENT send~/submit~/propose~ NUMBER write~/command~/request~/entry~': rejectWithChoices(
      'a client sends one command per line',
      { 'repeat NUMBER times\nCLIENT sends a\nend': '' },
    ),
  },
  substitutes: otherResponderProbes,
  act: (fields, run) => {
    const value = textOf(fields.command, run);
    if (fields.isDamaged) run.world.setup.service?.damaged.add(value);
    return submitClientRequest(fields, run, commandAsk({ kind: 'value', value }));
  },
});
