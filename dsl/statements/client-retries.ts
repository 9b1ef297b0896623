import { retryLast } from '../../sim/index.ts';
import { numberOf } from '../scope/scope.ts';
import { client, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const clientRetries = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: ['client', { client }, 'retries'],
  help: 'Repeats the client’s last request, with the same sequence number.',
  example: 'client 1 retries',
  also: {
    'CLIENT retry~ [[its] [last] request/write]': 'CLIENT retries',
    'WHO resend~/repeat~ [its] [last] request/write': 'client WHO retries',
    'WHO retry~/resend~ [write/writing] PAIR': rejectWithChoices(
      'a client can only repeat its last request',
      { 'client WHO retries': '' },
    ),
  },
  act: ({ client }, run) => {
    const number = numberOf(client, run);
    const sequence = retryLast(run.world, number);
    if (sequence > 0) return run.outcome.noteRequest(number, run.place, sequence);
    return {
      message: `c${number} has nothing to retry: no request of it has ended`,
      expected: `a request of c${number} that has ended`,
      observed: 'none',
    };
  },
});
