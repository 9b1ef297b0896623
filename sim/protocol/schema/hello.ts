// What an adapter says about itself and its library.

import { Type } from '@sinclair/typebox';
import {
  EVIDENCE_KINDS,
  EXCLUDABLE_FAULTS,
  type ExcludableFault,
  HELLO_DEFAULTS,
  ADAPTER_REPORTS,
} from '../../index.ts';
import { choice, flag, natural, object, text } from './parts.ts';

/** The version of the protocol. */
export const PROTOCOL = 5;

/** The capabilities that an adapter can declare in `can`, each with the calls or checks that it enables. */
export const CAPABILITIES = {
  campaign: '`campaign`',
  timeouts: '`timeout`',
  changes: '`change`',
  'joint-consensus': 'changes of several voters in one step',
  learners: '`learners` in configurations',
  transfer: '`transfer`',
  reads: '`read`',
  snapshots: '`snapshot`, `compact` and `delivered`',
  'concurrent-writes':
    'asynchronous writes: a leader commits without its own disk, and a follower answers heartbeats meanwhile',
  progress: '`progress` in answers',
  'forced-campaigns': '`force` in `campaign`',
  'step-down': '`stepDown`',
  'forget-leader': '`forgetLeader`',
  'lease-reads': '`lease` in `read`',
  'changing-options': '`configure`',
  'exact-leader': 'a check that `status.leader` is the elected leader of the current term',
  'exact-snapshots':
    'a check that the log stays bounded, if the library takes every offered snapshot and compaction',
  'stalled-disks': 'a check that a leader with check-quorum steps down if its disk blocks commits',
  'probing-heartbeats':
    'a check that a leader commits despite message loss, once a quorum has answered three heartbeats in a row',
  'prompt-answers':
    'a check that a node appends, forwards or rejects a request at once, and that any later responses of a quorum confirm a read',
  'steady-quorum-checks':
    'a check that a leader tests its quorum once per minimum election timeout, even during a transfer, and counts all responses in that time',
  'lost-messages': '`lost`',
  'explicit-joint': '`joint` in `change`',
  'slow-apply': '`apply`',
  'durable-state-machine': '`applied` in `start`',
  'write-errors': '`failStorage` for writes',
  'read-errors': '`failStorage` for reads',
  'unreachable-peers': '`unreachable`',
  'aborted-transfers': '`transferAborted` in answers',
  'late-write-errors': '`when` in `failStorage`',
  'snapshot-errors': '`save` and `load` in `failStorage`',
  shutdown: '`shutdown`, and `shutDown` in answers',
  'start-errors': '`failing` in `start`, and `raised` in answers',
  'reported-configuration':
    '`members` in a status, and a check of it after each start, truncation and snapshot',
} as const;

/** An optional feature that an adapter declares in `can`. */
export type Capability = keyof typeof CAPABILITIES;

/** The options that are sent only to an adapter that lists them in `hello`. */
export const OPTIONS_SENT_IF_LISTED = [
  'noOp',
  'jointConsensus',
  'batchEntriesMax',
  'snapshotChunkSize',
  'leaseReads',
  'leaseDriftPercent',
] as const;

/**
 * The options that an adapter can list as supported. Every adapter gets the minimum election timeout and the
 * heartbeat interval.
 */
export const ADJUSTABLE_OPTIONS = [
  'electionTimeoutTicksMax',
  'preVote',
  'checkQuorum',
  'batchSizeMax',
  'inflightMax',
  ...OPTIONS_SENT_IF_LISTED,
] as const;

function defaultValueText(value: string | boolean): string {
  return typeof value === 'string' ? `Default \`${value}\`` : `Default: ${value ? 'on' : 'off'}`;
}

export const HelloAnswerSchema = object(
  {
    protocol: Type.Union(
      [Type.Literal(1), Type.Literal(2), Type.Literal(3), Type.Literal(4), Type.Literal(PROTOCOL)],
      {
        description: 'The version of the protocol, which is 5. Older adapters name a lower one.',
      },
    ),
    name: text('The name of the library, such as `etcd raft`.'),
    version: text('Its exact version.'),
    reports: Type.Optional(
      Type.Array(Type.Union(ADAPTER_REPORTS.map((report) => Type.Literal(report))), {
        description: 'What the adapter reports beyond a black box. Default: all three.',
      }),
    ),
    failOn: choice(
      EVIDENCE_KINDS,
      'The weakest evidence that fails a test, unless `--fail-on` is given. Default `act`.',
    ),
    waivers: Type.Optional(
      Type.Array(
        object({
          rule: text('The code of a rule whose evidence is not `outcome`.'),
          reason: text('Why the library is safe although it breaks the rule.'),
        }),
        { description: 'Rules that the library breaks safely, each with the reason.' },
      ),
    ),
    bounds: Type.Optional(
      Type.Array(
        object({
          rule: text('The code of a timing rule: `leads-without-quorum` or `shutdown-hangs`.'),
          timeouts: Type.Integer({
            minimum: 1,
            maximum: 100,
            description: 'The time that the library needs, in minimum election timeouts.',
          }),
          reason: text('Why it needs that time, and why that is safe.'),
        }),
        { description: 'Timing rules for which the library needs longer. They fail after that.' },
      ),
    ),
    places: Type.Optional(
      Type.Array(
        object({
          name: text('Its function and its ordinal there, such as `Start/2`.'),
          where: text('Such as `raft.go:76`.'),
        }),
        {
          description:
            'Where `pause` can pause goroutines. The kits for `lab` and for Go servers list them.',
        },
      ),
    ),
    wantsClock: flag('The library reads the time of day, so `start` should have `clock`.'),
    wantsChoices: flag(
      'The adapter simulates a server’s sockets and files, so `start` should have `choices`.',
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
              description: 'The allowed numbers of initial voters. Default: all.',
            }),
          ),
          electionTimeoutTicksMin: Type.Optional(
            Type.Integer({
              minimum: 1,
              maximum: 100,
              description:
                'The shortest election timeout with which it works if a message takes one tick. Above 10, each tick of a test is several ticks of the adapter.',
            }),
          ),
        },
        'The library’s fault model. It limits the faults of random runs, and never the rules.',
      ),
    ),
    can: Type.Array(
      Type.Union(
        (Object.keys(CAPABILITIES) as Capability[]).map((capability) => Type.Literal(capability)),
      ),
      { description: 'Its capabilities. Tests that need others are skipped.' },
    ),
    options: Type.Array(Type.Union(ADJUSTABLE_OPTIONS.map((option) => Type.Literal(option))), {
      description:
        'The options that it supports, besides `electionTimeoutTicksMin` and `heartbeatTicks`.',
    }),
    settings: Type.Optional(
      Type.Array(
        object({
          name: text('Letters and digits, such as `asyncWrites`.'),
          min: natural('The lowest value. A switch goes from 0 to 1.'),
          max: natural('The highest value.'),
          usual: natural('The default value.'),
          shared: flag('All nodes must have the same value, for the life of the cluster.'),
          scripted: flag('Only scenarios change it. Random runs keep the default.'),
        }),
        {
          description: 'The library’s own settings. Tests choose them, and random runs vary them.',
        },
      ),
    ),
    writeOrder: choice(
      ['atomic', 'entries-first', 'state-first', 'any'],
      `The order in which a host may store the parts of one write. ${defaultValueText(HELLO_DEFAULTS.writeOrder)}.`,
    ),
    fixed: Type.Optional(
      object(
        {
          preVote: flag(`${defaultValueText(HELLO_DEFAULTS.fixed.preVote)}.`),
          checkQuorum: flag(`${defaultValueText(HELLO_DEFAULTS.fixed.checkQuorum)}.`),
          noOp: flag(
            `Whether a new leader appends a no-op. ${defaultValueText(HELLO_DEFAULTS.fixed.noOp)}. If declared \`true\`, each term of a test’s initial logs also begins with a no-op.`,
          ),
          jointConsensus: flag(
            `Whether even a change of one voter is joint. ${defaultValueText(HELLO_DEFAULTS.fixed.jointConsensus)}.`,
          ),
        },
        'The values of options that cannot be changed.',
      ),
    ),
    contract: Type.Optional(
      object(
        {
          configuration: Type.Optional(
            Type.Union([Type.Literal('append'), Type.Literal('apply')], {
              description: `When a configuration takes effect. ${defaultValueText(HELLO_DEFAULTS.contract.configuration)}.`,
            }),
          ),
          applies: Type.Optional(
            Type.Union([Type.Literal('after-write'), Type.Literal('during-write')], {
              description: `Whether a node may apply entries that it is still writing. ${defaultValueText(HELLO_DEFAULTS.contract.applies)}.`,
            }),
          ),
          removedLeader: choice(
            ['steps-down', 'steps-down-later', 'keeps-leading'],
            `What a leader does once its removal is committed. If it keeps leading, Whitewater stops it. ${defaultValueText(HELLO_DEFAULTS.contract.removedLeader)}.`,
          ),
          removedNodes: choice(
            ['not-told', 'told', 'stopped-by-host'],
            `Whether a leader replicates to a removed node until the node learns of its removal. \`stopped-by-host\`: it does not, and the library’s manual tells the host to stop that node. ${defaultValueText(HELLO_DEFAULTS.contract.removedNodes)}.`,
          ),
          ids: choice(
            ['reusable', 'never-reused'],
            `Whether a removed node can be added again. ${defaultValueText(HELLO_DEFAULTS.contract.ids)}.`,
          ),
          demotions: choice(
            ['possible', 'impossible'],
            `Whether a voter can become a learner. ${defaultValueText(HELLO_DEFAULTS.contract.demotions)}.`,
          ),
          commitQuorum: choice(
            ['majority', 'half'],
            `With \`half\`, 2 of 4 voters commit, while an election needs 3. ${defaultValueText(HELLO_DEFAULTS.contract.commitQuorum)}.`,
          ),
          joiners: choice(
            ['first-members', 'empty'],
            `Whether a joining node starts with the initial configuration. ${defaultValueText(HELLO_DEFAULTS.contract.joiners)}, or \`empty\` with a \`firstEntry\`.`,
          ),
          firstEntry: choice(
            ['none', 'members'],
            `With \`members\`, each initial node bootstraps by writing a \`configuration\` entry at index 1, in its first answer to \`start\`. ${defaultValueText(HELLO_DEFAULTS.contract.firstEntry)}.`,
          ),
          firstLeader: choice(
            ['elected', 'founder'],
            `With \`founder\`, the initial voter with the lowest id leads term 1 without votes when it starts with an empty disk. No other node may win that term. ${defaultValueText(HELLO_DEFAULTS.contract.firstLeader)}.`,
          ),
          snapshots: choice(
            ['host', 'library'],
            `Who decides when to take a snapshot and to compact. ${defaultValueText(HELLO_DEFAULTS.contract.snapshots)}.`,
          ),
          terms: choice(
            ['plain', 'mapped'],
            `With \`mapped\`, a term of the library can have several leaders, and the adapter reports a separate term for each. ${defaultValueText(HELLO_DEFAULTS.contract.terms)}.`,
          ),
          rpcTimeout: Type.Optional(
            Type.Integer({
              minimum: 1,
              maximum: 100,
              description:
                'If a node sends a peer one request at a time: its longest wait for a response, with back-off, in minimum election timeouts, rounded up.',
            }),
          ),
          heartbeatsPerTimeout: Type.Optional(
            Type.Integer({
              minimum: 2,
              description:
                'If the library ignores `heartbeatTicks`: the fewest heartbeats per minimum election timeout.',
            }),
          ),
        },
        'Design choices that Raft leaves open, which the checks follow.',
      ),
    ),
    unseenSyncs: Type.Optional(
      text(
        'What makes syncs that the adapter cannot see, such as `RocksDB`. Durability is then not checked.',
      ),
    ),
    operations: Type.Optional(
      Type.Array(
        object({
          name: text('Letters and digits, such as `reloadConfig`.'),
          min: Type.Optional(natural('The lowest value of its number. Default 0.')),
          max: Type.Optional(
            Type.Integer({
              minimum: 1,
              description: 'The highest value. Without it, the operation takes no number.',
            }),
          ),
          scripted: flag('Only scenarios call it, and random runs do not.'),
        }),
        { description: 'The library’s own calls, which tests make with `operate`.' },
      ),
    ),
    added: Type.Optional(
      Type.Array(
        object({
          name: text(
            'What the adapter has gained: the name of a setting, the capability `shutdown`, or a capability that ends in `-errors`.',
          ),
          edition: text('The first edition whose random runs draw it, such as `0.9`.'),
        }),
        { description: 'What random runs of earlier editions leave out.' },
      ),
    ),
    identicalSnapshots: flag(
      'The library requires that all nodes’ snapshots at one index have the same `data`.',
    ),
  },
  'The answer to `hello`.',
);
