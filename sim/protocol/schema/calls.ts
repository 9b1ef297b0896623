// What Whitewater asks of an adapter.

import { type TProperties, Type } from '@sinclair/typebox';
import { EntrySchema, MembersSchema, SnapshotSchema } from './data.ts';
import { choice, flag, natural, nodeId, nodeOrNone, object, text } from './parts.ts';

/** A call, with the name in `call` and these parameters. */
function call<N extends string, P extends TProperties>(
  name: N,
  parameters: P,
  description: string,
) {
  return object({ call: Type.Literal(name), ...parameters }, description);
}

const node = natural('The node, by the number that `start` gave it.');

const OptionsSchema = object(
  {
    electionTimeoutTicksMin: natural('The shortest time without a leader before an election.'),
    electionTimeoutTicksMax: natural('The longest.'),
    heartbeatTicks: natural('The longest silence of a leader.'),
    preVote: Type.Boolean({ description: 'Ask whether it could win before raising the term.' }),
    checkQuorum: Type.Boolean({
      description: 'A leader without a quorum steps down, and its followers ignore candidates.',
    }),
    batchSizeMax: natural('The most bytes of entries in one message.'),
    inflightMax: natural('The most unanswered messages with entries per peer.'),
    noOp: flag('A new leader appends an empty entry.'),
    jointConsensus: flag('Voters change by joint consensus. If off, one at a time.'),
    batchEntriesMax: Type.Optional(natural('The most entries in one message.')),
    snapshotChunkSize: Type.Optional(natural('The most bytes of a snapshot in one message.')),
    leaseReads: flag('A leader keeps a lease for reads.'),
    leaseDriftPercent: Type.Optional(
      natural('How much slower its clock may run than a follower’s.'),
    ),
  },
  'The settings of the test. Times are in ticks. Ignore those that `hello` did not list.',
);

export const CALLS = {
  hello: call(
    'hello',
    { protocol: natural('The newest version of the protocol that Whitewater speaks.') },
    'The first call. The adapter says what it is, what it can do, and which version it speaks.',
  ),
  start: call(
    'start',
    {
      node: natural('The number by which later calls name this node. Always a new one.'),
      id: nodeId('Its number in the cluster, by which members and messages name it.'),
      seed: natural('All random choices of this node must follow from it. Below 2^31.'),
      options: OptionsSchema,
      members: MembersSchema,
      term: natural('The term on its disk; 0 at first.'),
      vote: nodeOrNone('The vote on its disk, or -1.'),
      commit: natural('The commit index that was stored with the last write.'),
      snapshot: Type.Optional(SnapshotSchema),
      entries: Type.Array(EntrySchema),
      state: Type.Optional(text('The last `write.state` that became durable.')),
      applied: Type.Optional(
        object(
          {
            index: natural('The last entry that it has applied. It is in `entries`.'),
            members: MembersSchema,
          },
          'The state machine is durable and ahead of the snapshot. Hand out only later entries.',
        ),
      ),
      settings: Type.Optional(
        Type.Array(object({ name: text('As in `hello`.'), value: natural('Within its range.') }), {
          description: 'A value for each of the `settings` in `hello`.',
        }),
      ),
      joins: flag(
        'It is not one of the nodes that the cluster began with, so it must not bootstrap.',
      ),
      verbose: flag(
        'The run is traced, so `log` and `view` will be shown. It must change nothing else.',
      ),
    },
    'Starts a node with what its disk holds. `members` are those at the end of the snapshot or, without one, those that the cluster started with, to which this node need not belong.',
  ),
  stop: call('stop', { node }, 'Ends a node, as a crash would. Nothing follows for it.'),
  tick: call(
    'tick',
    {
      nodes: Type.Array(Type.Integer({ minimum: 0 })),
      count: natural('How many ticks, at least 1.'),
    },
    'Moves the clocks of these nodes, one tick at a time, in this order. Stop after the first tick in which any of them wants something done.',
  ),
  step: call(
    'step',
    { node, body: Type.Unknown({ description: 'The `body` of a message to this node.' }) },
    'A message arrives. It may be late, arrive twice, or out of order.',
  ),
  written: call('written', { node }, 'The oldest write that was not confirmed yet is durable.'),
  propose: call('propose', { node, data: text('A command.') }, 'A client sends a command.'),
  read: call(
    'read',
    {
      node,
      request: text(
        'Names the read, and comes back in `reads`. The call may be repeated until the read is confirmed.',
      ),
      lease: flag('A leader with a lease may confirm it at once.'),
    },
    'From which index may this node answer a read?',
  ),
  change: call(
    'change',
    {
      node,
      members: MembersSchema,
      request: Type.Optional(text('Names the change, for `failed`.')),
      joint: choice(
        ['stay', 'leave'],
        '`stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and ignore `members`.',
      ),
    },
    'Changes the members to these. `outgoing` is never given.',
  ),
  transfer: call('transfer', { node, to: nodeId('The next leader.') }, 'Hands leadership over.'),
  campaign: call(
    'campaign',
    {
      node,
      force: flag(
        'Without a pre-vote, and as after a transfer: voters that follow a leader answer, too.',
      ),
    },
    'Starts an election now.',
  ),
  stepDown: call('stepDown', { node }, 'Makes a leader a follower in its term.'),
  forgetLeader: call(
    'forgetLeader',
    { node },
    'Makes a follower forget its leader, so that it answers candidates at once.',
  ),
  configure: call(
    'configure',
    { node, options: OptionsSchema },
    'Changes the settings of a node while it runs.',
  ),
  timeout: call(
    'timeout',
    { node, ticks: natural('The length of the present election timeout. 0: expired.') },
    'Sets the election timeout that is running. The implementation chooses the next one again.',
  ),
  snapshot: call(
    'snapshot',
    { node, snapshot: SnapshotSchema },
    'The host took a snapshot of what the node has applied. It is for followers that need it.',
  ),
  compact: call(
    'compact',
    { node, index: natural('The last entry to remove. The snapshot covers it.') },
    'The start of the log is removed.',
  ),
  delivered: call(
    'delivered',
    {
      node,
      to: nodeId('The receiver of the snapshot.'),
      arrived: Type.Boolean({ description: 'Whether the snapshot-request reached it.' }),
    },
    'What became of a snapshot that this node sent. A host learns that from the connection it used.',
  ),
  lost: call(
    'lost',
    { node, body: Type.Unknown({ description: 'The `body` of a message from this node.' }) },
    'The network lost a message that this node sent, as a broken connection would show.',
  ),
  unreachable: call(
    'unreachable',
    { node, to: nodeId('The peer.') },
    'The host could not reach a peer. The report may be wrong or late, and the node may not lead.',
  ),
  apply: call(
    'apply',
    { node, limit: nodeOrNone('The last index that may be applied, or -1 for no limit.') },
    'The state machine lags: later entries wait until another call raises the limit.',
  ),
  failStorage: call(
    'failStorage',
    { node, access: Type.Union([Type.Literal('write'), Type.Literal('read')]) },
    'The library’s next such access to its storage returns an error, and changes nothing.',
  ),
};
