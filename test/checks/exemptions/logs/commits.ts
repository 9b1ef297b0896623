// Who may commit, and by which quorum.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import {
  before,
  led,
  onMessage,
  onNewTerm,
  onStart,
  onTick,
  pair,
  plain,
  WRITE,
} from './common.ts';

/** Statement prefixes that take a list of nodes. Those nodes do not get an entry, or the leader does not learn that they have it. */
const UNSTORED = 'hold append-request to';
const UNHEARD = 'hold append-response from';

/** A leader also commits an index that meets this condition. */
const alsoCommits = (condition: string): Edit =>
  before(
    'leader.ts',
    'if (index <= node.commit ||',
    `if (index > node.commit && ${condition}) node.commit = index;`,
  );

const majorityAt = (at: string): string =>
  `log.termAt(index) === node.term && hasMajority(log.configurationAt(${at}).members, (other) => matchOf(other) >= index)`;

function half(silent: string): ExemptionCases {
  return pair(
    { design: 'half-commits', lines: `${led(4)}; ${silent} {2 3}; ${WRITE}` },
    {
      mistake: 'rounds half down',
      edits: [['leader.ts', '>= members.voters.length', '>= members.voters.length - 1']],
      lines: `${led(5)}; ${silent} {2 3 4}; ${WRITE}`,
    },
  );
}

function previous(silent: string): ExemptionCases {
  const byOld = majorityAt('node.configuration.index - 1');
  return pair(
    {
      design: 'never-joint',
      edits: [alsoCommits(`index <= node.configuration.index && ${byOld}`)],
      lines: `${led(3)}; ${silent} {2 3}; add 3; tick 5; ${WRITE}`,
    },
    {
      mistake: 'also commits later entries by the previous configuration',
      edits: [alsoCommits(byOld)],
    },
  );
}

function next(silent: string): ExemptionCases {
  return pair(
    {
      design: 'members-on-apply+never-joint',
      lines: `${led(2)}; ${UNHEARD} 1; remove 1; tick 4; ${UNSTORED} 1; ${WRITE}; deliver all append-response`,
    },
    {
      mistake: 'commits a change by the configuration that it brings',
      edits: [alsoCommits(majorityAt('index'))],
      lines: `${led(2)}; disk 0 slow 4; ${silent} 1; remove 1; tick 9`,
    },
  );
}

/** A leader counts at once, and raises its commitIndex in its next tick. */
const COMMITS_IN_TICK: Edit[] = [
  ['leader.ts', 'node.commit = index;', 'node.counted = Math.max(node.counted ?? 0, index);'],
  onTick('node.commit = Math.max(node.commit, node.counted ?? 0);'),
];

const ALL_HAVE_IT = `${led(5)}; hold append-response; ${WRITE}; hold append-request`;
const DEPOSED_BEFORE_TICK = {
  edits: COMMITS_IN_TICK,
  lines: `${ALL_HAVE_IT}; deliver all append-response; campaign 1; settle; tick`,
};

/** A node stores the configuration at an index, and starts with it. */
const storesMembersAt = (index: string): Edit =>
  before(
    'leader.ts',
    'confirmReads(node, leader);',
    `{
    const { index, members } = node.log.configurationAt(${index});
    if (index > (node.hard.stored?.index ?? 0)) node.save({ stored: { index, members } });
  }`,
  );

const crashesInChange = (meanwhile: string): string =>
  `${led(4)}; hold append-response; remove 3; tick 4; ${meanwhile}; crash 0; restart 0`;

export const COMMITS = {
  'no-quorum/half-quorum': half(UNSTORED),
  'not-acknowledged/half-quorum': half(UNHEARD),
  'no-quorum/previous-configuration': previous(UNSTORED),
  'not-acknowledged/previous-configuration': previous(UNHEARD),
  'no-quorum/next-configuration': next(UNSTORED),
  'not-acknowledged/next-configuration': next(UNHEARD),
  'no-quorum/wiped-disk': pair(
    { lines: `${led(3)}; isolate 2; ${UNHEARD} 1; ${WRITE}; wipe 1; deliver all append-response` },
    {
      mistake: 'counts an entry that the wiped disk was still writing',
      edits: [
        [
          'replication.ts',
          'else acknowledge(peer, response.index);',
          'else acknowledge(peer, peer.next - 1);',
        ],
      ],
      lines: `${led(3)}; isolate 2; ${UNHEARD} 1; disk 1 full; ${WRITE}; wipe 1; deliver all append-response`,
    },
  ),
  'not-acknowledged/earlier-term': pair(DEPOSED_BEFORE_TICK, {
    mistake: 'counts acknowledgements that arrive after their term',
    edits: [
      onMessage(
        "if (message.kind === 'append-response' && message.term < node.term) node.counted = message.index;",
      ),
    ],
    lines: `${ALL_HAVE_IT}; campaign 1; settle; deliver all append-response; tick`,
  }),
  'no-leader-committed/former-leader': pair(DEPOSED_BEFORE_TICK, {
    mistake: 'commits its whole log after it has stepped down',
    edits: [onNewTerm("if (node.role.kind === 'leader') node.counted = node.log.last.index;")],
    lines: `${ALL_HAVE_IT}; campaign 1; settle; tick`,
    failsBy: 'not-acknowledged',
  }),
  'no-leader-committed/first-entries': pair(
    {
      design: 'first-entry',
      edits: [onStart('if (!joins) node.commit ||= 1;')],
      lines: `${plain(3)}; allow error not-leader, timed-out: remove 2 through 0; tick 4`,
    },
    {
      mistake: 'takes a change before the first election for a part of its bootstrap',
      edits: [
        before(
          'requests.ts',
          "if (role.kind !== 'leader')",
          "if (request.call === 'change' && node.term === 1) { appendMembers(node, request.members); node.commit = node.log.last.index; return; }",
        ),
      ],
    },
  ),
  'earlier-term-counted/on-all-voters': pair(
    {
      design: 'no-no-op',
      edits: [alsoCommits('node.members.voters.every((other) => matchOf(other) >= index)')],
      lines: `${led(3)}; hold append-response to 0; ${WRITE}; campaign 1; settle`,
    },
    {
      mistake: 'needs only a majority, while all voters happen to have the entry',
      edits: [['leader.ts', ' || log.termAt(index) !== node.term', '']],
    },
  ),
  'other-entry-applied/unseen-commit': pair(
    {
      design: 'members-on-apply+stored-state',
      edits: [
        ['switches.ts', "failOn: 'convention'", "failOn: 'act'"],
        ...COMMITS_IN_TICK,
        // These edits only report the stored configuration, so the status must not contradict them.
        ['switches.ts', "can.push('reported-configuration');", ''],
        ['node.ts', "!on.has('required-calls')", 'false'],
        storesMembersAt('node.counted'),
        onStart('if (node.hard.stored) node.outbox.open.storedMembers = node.hard.stored;'),
      ],
      lines: crashesInChange('deliver all append-response'),
    },
    {
      mistake: 'stores a configuration that is on a quorum, but not committed',
      edits: [storesMembersAt('Infinity')],
      lines: crashesInChange('tick'),
    },
  ),
} satisfies SomeCases;
