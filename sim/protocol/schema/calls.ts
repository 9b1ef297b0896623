// The schemas of the calls that Whitewater sends to an adapter.

import { type TProperties, Type } from '@sinclair/typebox';
import { GOROUTINE_PAUSE_MODES, STORAGE_ACCESSES } from '../../index.ts';
import { EntrySchema, MembersSchema, SnapshotSchema } from './data.ts';
import { choice, flag, natural, nodeId, nodeOrNone, object, text } from './parts.ts';

/** The schema of a call, with the name in `call` and these parameters. */
function call<N extends string, P extends TProperties>(
  name: N,
  parameters: P,
  description: string,
) {
  return object({ call: Type.Literal(name), ...parameters }, description);
}

const node = natural('The handle of the node, from `start`.');

const pause = {
  place: text('One of `places` in `hello`.'),
  goroutines: Type.Union(
    GOROUTINE_PAUSE_MODES.map((which) => Type.Literal(which)),
    { description: 'Which of them wait there. With `none`, those that wait go on.' },
  ),
};

const failing = {
  access: Type.Union(STORAGE_ACCESSES.map((access) => Type.Literal(access))),
  when: choice(
    ['late', 'stored'],
    'Delays the error of a `write`: report a write, and give the library the error at its `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the library’s write, so it is stored despite the error.',
  ),
};

const OptionsSchema = object(
  {
    electionTimeoutTicksMin: natural('The minimum election timeout.'),
    electionTimeoutTicksMax: natural('The maximum election timeout.'),
    heartbeatTicks: natural('The heartbeat interval.'),
    preVote: Type.Boolean({ description: 'Use pre-vote.' }),
    checkQuorum: Type.Boolean({
      description: 'Use check-quorum and leader stickiness.',
    }),
    batchSizeMax: natural('The most bytes of entries in one message.'),
    inflightMax: natural('The most unacknowledged appends per peer.'),
    noOp: flag('A new leader appends a no-op.'),
    jointConsensus: flag('Use joint consensus instead of single-server changes.'),
    batchEntriesMax: Type.Optional(natural('The most entries in one message.')),
    snapshotChunkSize: Type.Optional(natural('The most bytes of a snapshot in one message.')),
    leaseReads: flag('Serve reads under a leader lease.'),
    leaseDriftPercent: Type.Optional(
      natural('How much slower a leader’s clock may run than a follower’s.'),
    ),
  },
  'The settings of the test. Times are in ticks. Ignore those that `hello` did not list.',
);

export const CALLS = {
  hello: call(
    'hello',
    { protocol: natural('The version of the protocol.') },
    'The first call. The adapter describes itself and its library.',
  ),
  start: call(
    'start',
    {
      node: natural('The handle by which later calls name this node. Always new.'),
      id: nodeId('Its id in configurations, votes and messages.'),
      seed: natural('The seed of all its random choices. Below 2^31.'),
      options: OptionsSchema,
      members: MembersSchema,
      term: natural('The stored term; 0 at first.'),
      vote: nodeOrNone('The stored vote, or -1.'),
      commit: natural('The commit index stored with the last write.'),
      snapshot: Type.Optional(SnapshotSchema),
      entries: Type.Array(EntrySchema),
      state: Type.Optional(text('The last durable `write.state`.')),
      applied: Type.Optional(
        object(
          {
            index: natural('The last entry that it has applied. It is in `entries`.'),
            members: MembersSchema,
          },
          'The position of a durable state machine that is ahead of the snapshot. Report only later entries as committed.',
        ),
      ),
      settings: Type.Optional(
        Type.Array(object({ name: text('As in `hello`.'), value: natural('Within its range.') }), {
          description: 'A value for each setting in `hello`.',
        }),
      ),
      pauses: Type.Optional(
        Type.Array(object(pause), { description: 'The calls `pause` that are in effect.' }),
      ),
      clock: Type.Optional(
        natural('What its clock shows, in ticks, with downtime. Needs `choices`, or `wantsClock`.'),
      ),
      choices: Type.Optional(
        object(
          {
            interleavesIo: Type.Boolean({
              description: 'The node handles other events during asynchronous file I/O.',
            }),
            splitsStreams: Type.Boolean({
              description: 'The node reads a stream’s bytes in pieces, which `seed` determines.',
            }),
          },
          'How the node’s runtime behaves. Needs `wantsChoices`.',
        ),
      ),
      joins: flag('The node is not an initial member, so it must not bootstrap.'),
      verbose: flag('`log` and `view` will be shown. It must change nothing else.'),
      stacks: flag('`stacks` will be shown. It must change nothing else.'),
      failing: Type.Optional(
        Type.Array(object(failing), {
          description:
            'The calls `failStorage` that are in effect before the library first uses its storage.',
        }),
      ),
    },
    'Starts a node from its disk. `members` is the configuration of the snapshot, or else the initial configuration, which need not include this node.',
  ),
  stop: call('stop', { node }, 'Crashes a node. Its handle is never used again.'),
  tick: call(
    'tick',
    {
      nodes: Type.Array(Type.Integer({ minimum: 0 })),
      count: natural('How many ticks, at least 1.'),
    },
    'Advances the clocks of `nodes` by up to `count` ticks, until a node has output.',
  ),
  step: call(
    'step',
    { node, body: Type.Unknown({ description: 'The `body` of a message to this node.' }) },
    'Delivers a message, which may be late, duplicated or out of order.',
  ),
  written: call('written', { node }, 'The oldest pending write is durable.'),
  propose: call('propose', { node, data: text('A command.') }, 'Proposes a client’s command.'),
  read: call(
    'read',
    {
      node,
      request: text('The id of the read, for `reads`.'),
      lease: flag('A leader with a lease may confirm it at once.'),
    },
    'Requests a ReadIndex. The call may be repeated until the read is confirmed.',
  ),
  change: call(
    'change',
    {
      node,
      members: MembersSchema,
      request: Type.Optional(text('The id of the change, for `failed`.')),
      joint: choice(
        ['stay', 'leave'],
        '`stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and ignore `members`.',
      ),
    },
    'Requests a membership change. `members` is the target configuration, without `outgoing`.',
  ),
  transfer: call(
    'transfer',
    { node, to: nodeId('The next leader.') },
    'Starts a leadership transfer.',
  ),
  campaign: call(
    'campaign',
    {
      node,
      force: flag('Skip pre-vote and leader stickiness, as after a TimeoutNow.'),
    },
    'Starts an election now, with `force` as after a TimeoutNow.',
  ),
  stepDown: call('stepDown', { node }, 'Makes a leader step down in its term.'),
  forgetLeader: call(
    'forgetLeader',
    { node },
    'Makes a follower forget its leader, so that it can vote at once.',
  ),
  configure: call(
    'configure',
    { node, options: OptionsSchema },
    'Changes the options of a running node.',
  ),
  timeout: call(
    'timeout',
    { node, ticks: natural('The length of the current election timeout. 0: expired.') },
    'Sets the length of the current election timeout only. With 0 ticks, it has expired.',
  ),
  snapshot: call(
    'snapshot',
    { node, snapshot: SnapshotSchema },
    'Gives the node a snapshot of its applied state, to keep for followers.',
  ),
  compact: call(
    'compact',
    { node, index: natural('The last entry to remove. The snapshot covers it.') },
    'Compacts the log up to `index`, which the snapshot covers.',
  ),
  delivered: call(
    'delivered',
    {
      node,
      to: nodeId('The receiver of the snapshot.'),
      arrived: Type.Boolean({ description: 'Whether the snapshot-request reached it.' }),
    },
    'Reports whether a snapshot that this node sent has arrived.',
  ),
  lost: call(
    'lost',
    {
      node,
      body: Type.Unknown({ description: 'The `body` of a message from this node.' }),
      refused: flag(
        'The receiver is down, and its machine refused the connection. Needs `choices` in `start`, but not `lost-messages`.',
      ),
    },
    'Reports that a message from this node was lost, as a broken connection would.',
  ),
  unreachable: call(
    'unreachable',
    { node, to: nodeId('The peer.') },
    'Reports a peer as unreachable. The report may be wrong or late, and may reach a follower.',
  ),
  apply: call(
    'apply',
    { node, limit: nodeOrNone('The last index that may be applied, or -1 for no limit.') },
    'Makes the state machine lag: entries above `limit` wait. -1 removes the limit.',
  ),
  failStorage: call(
    'failStorage',
    { node, ...failing },
    'Makes the library’s next `write` or `read` of its storage return an error, or the next `save` or `load` of a snapshot by its state machine.',
  ),
  pause: call('pause', { node, ...pause }, 'Makes goroutines that hold no lock wait at a place.'),
  shutdown: call(
    'shutdown',
    { node },
    'Begins the library’s own shutdown. All other calls go on until `stop`.',
  ),
  operate: call(
    'operate',
    {
      node,
      name: text('One of `operations` in `hello`.'),
      value: natural('Within its range, or 0 if it takes no number.'),
      request: text('The id of the call, for `returned`.'),
    },
    'Begins one of the adapter’s own operations. All other calls go on meanwhile.',
  ),
};
