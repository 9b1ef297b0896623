// The messages between the simulator and an adapter: a line of JSON each way, in turn. The types,
// the checks and docs/protocol.schema.json all follow from the definitions here.

import { type Static, type TObject, type TProperties, Type } from '@sinclair/typebox';
import {
  EVIDENCE_KINDS,
  EXCLUDABLE_FAULTS,
  type ExcludableFault,
  HELLO_DEFAULTS,
  REPORTS,
} from '../index.ts';

/** The newest version of the protocol that this simulator speaks. */
export const PROTOCOL = 3;

/** An object without other fields than these, so that a misspelled one is noticed. */
function object<P extends TProperties>(properties: P, description?: string): TObject<P> {
  return Type.Object(properties, {
    additionalProperties: false,
    ...(description === undefined ? {} : { description }),
  });
}

const natural = (description: string) => Type.Integer({ minimum: 0, description });
const text = (description: string) => Type.String({ description });
const nodeId = (description: string) => Type.Integer({ minimum: 0, description });
const nodeOrNone = (description: string) => Type.Integer({ minimum: -1, description });
const ids = (description: string) => Type.Array(Type.Integer({ minimum: 0 }), { description });

const flag = (description: string) => Type.Optional(Type.Boolean({ description }));
const choice = <const Value extends string>(values: readonly Value[], description: string) =>
  Type.Optional(
    Type.Unsafe<Value>(
      Type.Union(
        values.map((value: string) => Type.Literal(value)),
        { description },
      ),
    ),
  );

export const MembersSchema = object(
  {
    voters: ids('The voters. During a joint change, those of the new configuration.'),
    outgoing: Type.Optional(ids('During a joint change, the voters of the old configuration.')),
    learners: Type.Optional(
      ids(
        'Members that receive the log but do not vote. During a joint change, also voters that are becoming learners.',
      ),
    ),
    staysJoint: flag('These joint members stay until a `change` has `joint: "leave"`.'),
  },
  'The members of the cluster, by their numbers.',
);

export const EntrySchema = object(
  {
    index: natural('Its position in the log, from 1.'),
    term: natural('The term of the leader that made it.'),
    kind: Type.Optional(
      Type.Union([Type.Literal('no-op'), Type.Literal('configuration')], {
        description: 'Left out if it holds a command.',
      }),
    ),
    data: Type.Optional(
      text(
        'For a command, exactly the text that was proposed. Otherwise anything the implementation needs to get back, such as base64.',
      ),
    ),
    members: Type.Optional(MembersSchema),
  },
  'A log entry. A `configuration` entry has the `members` that it leads to: always in `committed`, and also in `write` if they count once appended.',
);

export const SnapshotSchema = object(
  {
    index: natural('The last entry that it covers.'),
    term: natural('The term of that entry.'),
    members: MembersSchema,
    data: text('The state of the state machine, exactly as Whitewater gave it.'),
    extra: Type.Optional(
      text('Anything else that the library stores with it. It comes back in `start`.'),
    ),
  },
  'A snapshot, which replaces the start of the log.',
);

export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;

export const StatusSchema = object(
  {
    role: Type.Union(ROLES.map((role) => Type.Literal(role))),
    term: natural('The current term.'),
    vote: nodeOrNone('The node it voted for in this term, or -1.'),
    leader: nodeOrNone('The leader that it names, or -1. It may be that of an earlier term.'),
    commit: natural('The highest index that it knows to be committed.'),
  },
  'What a node is and knows. Report it in the answer to `start`, and whenever it has changed.',
);

export const MESSAGE_KINDS = [
  'pre-vote-request',
  'pre-vote-response',
  'vote-request',
  'vote-response',
  'append-request',
  'append-response',
  'snapshot-request',
  'snapshot-response',
  'timeout-now',
  'read-request',
  'read-response',
  'other',
] as const;

export const MessageSchema = object(
  {
    kind: Type.Union(
      MESSAGE_KINDS.map((kind) => Type.Literal(kind)),
      {
        description: 'What it is in the words of the Raft paper. A heartbeat is an append-request.',
      },
    ),
    to: nodeId('The receiver.'),
    term: natural('The term it carries.'),
    index: Type.Optional(
      natural(
        'vote-request: the last index of the log. append-request: the index before the entries. append-response: up to where the log equals the leader’s, or the refused index. snapshot-request: the last index it covers.',
      ),
    ),
    logTerm: Type.Optional(natural('The term of the entry at `index`.')),
    entries: Type.Optional(natural('append-request: how many entries it carries.')),
    commit: Type.Optional(natural('append-request: the leader’s commit index.')),
    refused: Type.Optional(Type.Boolean({ description: 'Whether a response says no.' })),
    forced: Type.Optional(
      Type.Boolean({ description: 'vote-request: whether a leadership transfer caused it.' }),
    ),
    logEnd: flag(
      'append-response: `index` and `logTerm` only say where the log ends. That acknowledges entries if the leader’s log has this one.',
    ),
    name: Type.Optional(text('other: what the library calls it.')),
    body: Type.Unknown({
      description:
        'The message itself, in any form. Whitewater gives it to the receiver unchanged.',
    }),
  },
  'A message to another node. Everything but `to` and `body` is for checks and diagrams.',
);

const output = {
  status: Type.Optional(StatusSchema),
  statusAfterWrite: Type.Optional(
    object(
      StatusSchema.properties,
      'Instead of `status`, if its commit index and `committed` count only once all writes so far are durable.',
    ),
  ),
  write: Type.Optional(
    object(
      {
        entries: Type.Optional(
          Type.Array(EntrySchema, {
            description: 'They replace everything in the log from the first one’s index on.',
          }),
        ),
        snapshot: Type.Optional(SnapshotSchema),
        keepsLog: flag('The log stays as it is, although a `snapshot` was received.'),
        taken: Type.Optional(
          object(
            SnapshotSchema.properties,
            'A snapshot that the library was offered and now stores.',
          ),
        ),
        truncate: Type.Optional(
          Type.Integer({ minimum: 1, description: 'Removes the entries from this index on.' }),
        ),
        compact: Type.Optional(
          natural('Removes the entries up to this index. A snapshot must cover them.'),
        ),
        term: Type.Optional(
          natural('The term on the disk after this write. Default: that of the latest status.'),
        ),
        vote: Type.Optional(
          nodeOrNone(
            'The vote in that term on the disk after this write, or -1. Default: that of the latest status.',
          ),
        ),
        state: Type.Optional(
          text('Anything else to store. It replaces the last one, and comes back in `start`.'),
        ),
      },
      'Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes become durable in order. A new commit index alone needs no write: it is stored with the next one.',
    ),
  ),
  messages: Type.Optional(Type.Array(MessageSchema, { description: 'To send now.' })),
  messagesAfterWrite: Type.Optional(
    Type.Array(MessageSchema, {
      description:
        'To send once this write and all earlier ones are durable, also if there is none in this answer.',
    }),
  ),
  committed: Type.Optional(
    Type.Array(EntrySchema, { description: 'To apply now, in order. Each entry once.' }),
  ),
  applied: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies now, in order.',
    }),
  ),
  restored: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these commands, from the first ever applied. `applied` follows them.',
    }),
  ),
  reads: Type.Optional(
    Type.Array(
      object({
        request: text('The one of the call.'),
        index: natural('The read may be answered once this entry is applied.'),
      }),
      { description: 'Reads that are confirmed.' },
    ),
  ),
  failed: Type.Optional(
    Type.Array(
      object({
        call: Type.Union([Type.Literal('propose'), Type.Literal('read'), Type.Literal('change')]),
        request: text('The `data` of the call `propose`, or the `request` of the other two.'),
        why: text('The library’s reason.'),
      }),
      {
        description:
          'Earlier calls that the library refuses only now. They never take effect. Leave out those whose outcome is unknown.',
      },
    ),
  ),
  progress: Type.Optional(
    Type.Array(
      object({
        id: nodeId('The peer.'),
        match: natural('Its matchIndex.'),
        next: natural('Its nextIndex.'),
      }),
      {
        description:
          'How far a leader has replicated to each of its peers. Report all whenever one changes.',
      },
    ),
  ),
  wantsSnapshot: flag(
    'The library asks for the state of the state machine. The call `snapshot` follows.',
  ),
  transferAborted: flag('The leader has given up a transfer, and goes on leading.'),
  stopped: Type.Optional(
    text(
      'The library ends the node, in these words: because of the error that `failStorage` caused, or from version 3 on because the node was removed.',
    ),
  ),
  log: Type.Optional(
    Type.Array(Type.String(), {
      description: 'Lines that the library logged. They appear beside the events.',
    }),
  ),
  view: Type.Optional(
    text('The node’s state in the library’s own words, if it has changed. No check reads it.'),
  ),
  refused: Type.Optional(
    text(
      'Why the implementation refused the call. It changed nothing then. If it refuses `start`, for instance because of the options, the test is skipped.',
    ),
  ),
  panic: Type.Optional(
    text('The implementation panicked, with this message. Whitewater stops the node.'),
  ),
  adapterError: Type.Optional(
    text('The adapter’s own code failed, with this message and place. The library is not blamed.'),
  ),
};

/** What a node wants done after a call. All parts are optional, and `{}` means nothing. */
export const OutputSchema = object(output, 'What a node wants done. Leave out what is empty.');

export const TickAnswerSchema = object(
  {
    ticks: natural('How many ticks passed.'),
    outputs: Type.Optional(
      Type.Array(object({ node: natural('Which node.'), ...output }), {
        description: 'What nodes want done after the last tick. Only nodes that want something.',
      }),
    ),
  },
  'The answer to `tick`.',
);

/** What an implementation may be able to do, each with what it makes possible. */
export const CAPABILITIES = {
  campaign: 'the call `campaign`',
  timeouts: 'the call `timeout`, which sets an election timeout',
  changes: 'the call `change`, which adds and removes members',
  'joint-consensus': 'changes of several voters in one step',
  learners: 'members that do not vote',
  transfer: 'the call `transfer`, which hands leadership over',
  reads: 'the call `read`, which confirms a read without writing to the log',
  snapshots: 'the calls `snapshot` and `compact`',
  'concurrent-writes':
    'going on during a write: a leader commits without its own disk, and a follower answers heartbeats',
  progress: '`progress` in answers',
  'forced-campaigns': '`force` in the call `campaign`',
  'step-down': 'the call `stepDown`',
  'forget-leader': 'the call `forgetLeader`',
  'lease-reads': '`lease` in the call `read`, which chooses for each read',
  'changing-options': 'the call `configure`',
  'exact-leader': 'a stricter check: `leader` in the status is never that of an earlier term',
  'exact-snapshots':
    'a check that the log stays short, for a library that takes every offer of a snapshot or a compaction',
  'stalled-disks':
    'a check that, with check-quorum, a leader steps down if its disk holds up commits',
  'probing-heartbeats':
    'a stricter check: a leader commits even while messages are lost, because the response to each heartbeat makes it send what is missing',
  'prompt-answers':
    'a stricter check: a node appends, forwards or refuses a request at once, and any later responses of a quorum confirm a read',
  'steady-quorum-checks':
    'a stricter check: a leader checks its quorum once per shortest election timeout, also during a transfer, and counts all responses in that time',
  'lost-messages': 'the call `lost`',
  'explicit-joint': '`joint` in the call `change`',
  'slow-apply': 'the call `apply`, with which the library notices that its state machine lags',
  'durable-state-machine': '`applied` in the call `start`',
  'write-errors': 'the call `failStorage` for writes',
  'read-errors': 'the call `failStorage` for reads',
  'unreachable-peers': 'the call `unreachable`',
  'aborted-transfers': '`transferAborted` in answers',
} as const;

/** Something that an implementation may be able to do. */
export type Capability = keyof typeof CAPABILITIES;

/** Settings that are sent only to an adapter that lists them. */
export const SENT_IF_LISTED = [
  'noOp',
  'jointConsensus',
  'batchEntriesMax',
  'snapshotChunkSize',
  'leaseReads',
  'leaseDriftPercent',
] as const;

/** Settings that an implementation may follow. All must follow the shortest election timeout and the heartbeat interval. */
export const ADJUSTABLE = [
  'electionTimeoutTicksMax',
  'preVote',
  'checkQuorum',
  'batchSizeMax',
  'inflightMax',
  ...SENT_IF_LISTED,
] as const;

function byDefault(value: string | boolean): string {
  return typeof value === 'string' ? `Default \`${value}\`` : `Default: ${value ? 'on' : 'off'}`;
}

export const HelloAnswerSchema = object(
  {
    protocol: Type.Union([Type.Literal(1), Type.Literal(2), Type.Literal(PROTOCOL)], {
      description: 'The version that the adapter was written for.',
    }),
    name: text('The name of the implementation, such as `etcd raft`.'),
    version: text('Its exact version.'),
    reports: Type.Optional(
      Type.Array(Type.Union(REPORTS.map((report) => Type.Literal(report))), {
        description:
          'What it reports beyond a black box. `messages` and `writes` each need `status`. Default: all three.',
      }),
    ),
    failOn: choice(
      EVIDENCE_KINDS,
      'The weakest evidence that fails a test, unless `--fail-on` says otherwise. Default `act`.',
    ),
    waivers: Type.Optional(
      Type.Array(
        object({
          rule: text('The code of a rule that is no outcome.'),
          reason: text('Why the library is safe although it breaks the rule.'),
        }),
        { description: 'Rules that do not apply to the library. Reports count their uses.' },
      ),
    ),
    model: Type.Optional(
      object(
        {
          excludes: Type.Optional(
            Type.Array(
              Type.Union(
                (Object.keys(EXCLUDABLE_FAULTS) as ExcludableFault[]).map((fault) =>
                  Type.Literal(fault),
                ),
              ),
              { description: 'Faults that the library’s manual rules out.' },
            ),
          ),
          clusterSizes: Type.Optional(
            Type.Array(Type.Integer({ minimum: 1 }), {
              minItems: 1,
              description: 'The numbers of voters with which a cluster may start. Default: all.',
            }),
          ),
        },
        'What the library is made to bear. It limits the faults of random runs, and never the rules.',
      ),
    ),
    can: Type.Array(
      Type.Union(
        (Object.keys(CAPABILITIES) as Capability[]).map((capability) => Type.Literal(capability)),
      ),
      { description: 'What it can do. Tests that need something else are skipped.' },
    ),
    options: Type.Array(Type.Union(ADJUSTABLE.map((option) => Type.Literal(option))), {
      description: 'The settings in `options` that it follows, besides the two that all follow.',
    }),
    settings: Type.Optional(
      Type.Array(
        object({
          name: text('Letters and digits, such as `asyncWrites`.'),
          min: natural('The lowest value. A switch goes from 0 to 1.'),
          max: natural('The highest value.'),
          usual: natural('The value unless a test chooses one.'),
          shared: flag('All nodes must have the same value, for the life of the cluster.'),
          scripted: flag('Only scenarios choose it. Random runs keep the usual value.'),
        }),
        {
          description: 'The library’s own settings. Tests choose them, and random runs vary them.',
        },
      ),
    ),
    writeOrder: choice(
      ['atomic', 'entries-first', 'state-first', 'any'],
      `In which order the library’s manual lets a host store the parts of one write. ${byDefault(HELLO_DEFAULTS.writeOrder)}.`,
    ),
    fixed: Type.Optional(
      object(
        {
          preVote: flag(`${byDefault(HELLO_DEFAULTS.fixed.preVote)}.`),
          checkQuorum: flag(`${byDefault(HELLO_DEFAULTS.fixed.checkQuorum)}.`),
          noOp: flag(
            `Whether a new leader appends an empty entry. ${byDefault(HELLO_DEFAULTS.fixed.noOp)}. If you declare \`true\`, the terms of made-up logs begin with one too.`,
          ),
          jointConsensus: flag(
            `Whether even a change of one voter is joint. ${byDefault(HELLO_DEFAULTS.fixed.jointConsensus)}.`,
          ),
        },
        'Settings that are not in `options`, because they are always like this.',
      ),
    ),
    contract: Type.Optional(
      object(
        {
          configuration: Type.Optional(
            Type.Union([Type.Literal('append'), Type.Literal('apply')], {
              description: `When new members count: as soon as their entry is in the log, or once it is applied. ${byDefault(HELLO_DEFAULTS.contract.configuration)}.`,
            }),
          ),
          applies: Type.Optional(
            Type.Union([Type.Literal('after-write'), Type.Literal('during-write')], {
              description: `Whether entries may be handed out in \`committed\` while this node is still writing them. ${byDefault(HELLO_DEFAULTS.contract.applies)}.`,
            }),
          ),
          removedLeader: choice(
            ['steps-down', 'steps-down-later', 'keeps-leading'],
            `What a leader does once its own removal is committed. If it keeps leading, Whitewater stops it, as its host would. ${byDefault(HELLO_DEFAULTS.contract.removedLeader)}.`,
          ),
          removedNodes: choice(
            ['not-told', 'told'],
            `Whether a leader goes on replicating to a removed node until that knows of its removal. ${byDefault(HELLO_DEFAULTS.contract.removedNodes)}.`,
          ),
          ids: choice(
            ['reusable', 'never-reused'],
            `Whether a removed node can be added again. ${byDefault(HELLO_DEFAULTS.contract.ids)}.`,
          ),
          demotions: choice(
            ['possible', 'impossible'],
            `Whether a voter can become a learner. ${byDefault(HELLO_DEFAULTS.contract.demotions)}.`,
          ),
          commitQuorum: choice(
            ['majority', 'half'],
            `With \`half\`, 2 of 4 voters commit, while an election needs 3. ${byDefault(HELLO_DEFAULTS.contract.commitQuorum)}.`,
          ),
          joiners: choice(
            ['first-members', 'empty'],
            `Whether a node that joins starts with the first members, or with none. ${byDefault(HELLO_DEFAULTS.contract.joiners)}, or \`empty\` with a \`firstEntry\`.`,
          ),
          firstEntry: choice(
            ['none', 'members'],
            `With \`members\`, each of the first nodes writes a \`configuration\` entry with index 1 in its first answer to \`start\`. ${byDefault(HELLO_DEFAULTS.contract.firstEntry)}.`,
          ),
          snapshots: choice(
            ['host', 'library'],
            `With \`library\`, the calls \`snapshot\` and \`compact\` are offers, and only \`write.taken\` and \`write.compact\` change the disk. ${byDefault(HELLO_DEFAULTS.contract.snapshots)}.`,
          ),
          terms: choice(
            ['plain', 'mapped'],
            `With \`mapped\`, a term of the library can have several leaders, and each gets a term of its own here. ${byDefault(HELLO_DEFAULTS.contract.terms)}.`,
          ),
          rpcTimeout: Type.Optional(
            Type.Integer({
              minimum: 1,
              maximum: 100,
              description:
                'Only if a node waits for a response before it sends that peer the next request: the longest wait, including any back-off, in shortest election timeouts.',
            }),
          ),
          heartbeatsPerTimeout: Type.Optional(
            Type.Integer({
              minimum: 2,
              description:
                'Only if the library ignores `heartbeatTicks`: the fewest heartbeats in a shortest election timeout.',
            }),
          ),
        },
        'Choices that Raft leaves open. They decide what the checks may expect.',
      ),
    ),
  },
  'The answer to `hello`.',
);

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

export type Members = Static<typeof MembersSchema>;
export type AdapterEntry = Static<typeof EntrySchema>;
export type AdapterSnapshot = Static<typeof SnapshotSchema>;
export type AdapterMessage = Static<typeof MessageSchema>;
export type Status = Static<typeof StatusSchema>;
export type AdapterOutput = Static<typeof OutputSchema>;
export type TickAnswer = Static<typeof TickAnswerSchema>;
export type HelloAnswer = Static<typeof HelloAnswerSchema>;
type Calls = { [Name in keyof typeof CALLS]: Static<(typeof CALLS)[Name]> };
export type Call<Name extends keyof Calls = keyof Calls> = Calls[Name];

/** What an adapter answers to a call. */
export type AnswerTo<Name extends Call['call']> = Name extends 'hello'
  ? HelloAnswer
  : Name extends 'tick'
    ? TickAnswer
    : AdapterOutput;
