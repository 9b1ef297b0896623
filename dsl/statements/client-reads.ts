import { submitClientRequest, locateNextResponse } from '../actions/requests.ts';
import { untilRead } from '../actions/waits.ts';
import { numberOf, textOf } from '../scope/scope.ts';
import {
  after,
  fromNodeClause,
  client,
  either,
  oneOf,
  optional,
  redirects,
  statement,
  value,
  valueWithPlaceholder,
} from './building-blocks.ts';
import { REDIRECTS_HELP } from './shared-options.ts';
import { operandText } from '../syntax/operands.ts';
import { readsThroughLog } from '../../sim/index.ts';
import { otherReadMethodProbe, otherResponderProbes } from '../probes/substitutes/of-requests.ts';

export const clientReads = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'client',
    { client },
    'reads',
    { key: valueWithPlaceholder('KEY') },
    {
      how: optional(either({ by: ['by', { manner: oneOf('index', 'lease') }], stale: ['stale'] })),
    },
    { to: fromNodeClause },
    { redirects },
    { expecting: optional(after('expecting', value)) },
  ],
  help: 'Reads a key by ReadIndex or through the log if the Raft has none.',
  options: {
    'expecting VALUE': 'waits for the result, and fails if it differs',
    'by index': 'insists on ReadIndex',
    'by lease': 'uses the leader’s lease; needs `leaseReads on`',
    stale: 'reads the node’s local state, which is not checked',
    'from NODE': 'asks this node first; a `stale` read asks no other',
    ...REDIRECTS_HELP,
  },
  example: 'client 1 reads x',
  also: {
    '[CHECK] READ RESULT [VIA] | [CHECK] CLIENT read~/see~ ANSWER from/for/at USED': ({
      READ,
      RESULT,
      VIA,
      CLIENT,
      USED,
      ANSWER,
    }) =>
      READ ? `${READ} ${VIA} expecting ${RESULT}` : `${CLIENT} reads ${USED} expecting ${ANSWER}`,
    '(eventually | WAIT until) CLIENT read~/get~/see~ [key] USED RESULT [WITHIN]':
      'eventually stateMachine.USED is RESULT WITHIN\nCLIENT reads USED expecting RESULT',
    READ: 'READ',
  },
  check: ({ client, expecting }, by, { after }) => {
    if (expecting === null || after === null || after.endsWith('Error')) return;
    const message = '`expecting` waits for the answer, and time must not pass after a colon';
    const hint = `leave it out, and wait on a later line with \`eventually client ${client.text} got ${operandText(expecting)}\``;
    by.accept('not-after-colon', expecting.span, message, hint);
  },
  needs: ({ how }, about) => {
    if (how?.kind === 'stale') return [];
    if (how === null && readsThroughLog(about)) return [];
    return how?.manner === 'lease' ? ['reads', 'lease-reads'] : ['reads'];
  },
  substitutes: (fields, run) => [
    ...otherResponderProbes(fields, run),
    ...(fields.how?.kind === 'by' ? [otherReadMethodProbe(fields, fields.how.manner, run)] : []),
  ],
  act: (fields, run) => {
    const manner = fields.how?.kind === 'by' ? fields.how.manner : (fields.how?.kind ?? 'index');
    const answer = locateNextResponse(numberOf(fields.client, run), run.world);
    const isPinned = manner === 'stale' && fields.to !== null;
    const problem = submitClientRequest(
      fields,
      run,
      { kind: 'read', query: textOf(fields.key, run), manner },
      isPinned,
    );
    if (problem !== undefined || fields.expecting === null) return problem;
    const value = textOf(fields.expecting, run);
    return run.wait(untilRead(value, answer));
  },
});
