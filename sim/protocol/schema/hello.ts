// What an adapter says about itself and its library.

import { Type } from '@sinclair/typebox';
import {
  EVIDENCE_KINDS,
  EXCLUDABLE_FAULTS,
  type ExcludableFault,
  HELLO_DEFAULTS,
  REPORTS,
} from '../../index.ts';
import { choice, flag, natural, object, text } from './parts.ts';

/** The newest version of the protocol that this simulator speaks. */
export const PROTOCOL = 3;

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
                'Only if a node waits for a response before it sends that peer the next request: the longest wait, including any back-off, in shortest election timeouts, rounded up.',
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
