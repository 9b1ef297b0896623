// A rule receives each of its events on every execution path. The rules in probe/ record events, and are registered like any other.

import { describe, expect, it } from 'vitest';
import { IS_IN_CORE_SEARCH, type RuleEvent } from '../../sim/checks/events.ts';
import { drawBetween, saltOf } from '../../sim/common/determinism/random.ts';
import type { RuleCode } from '../../sim/index.ts';
import type { AdapterOutput } from '../../sim/protocol/messages.ts';
import { after, erasesVote, LED, PLAIN } from './bugs.ts';
import type { Case } from './case.ts';
import { withRule } from './extended.ts';
import type * as Runs from './probe/runs.ts';

const { CASES, hearing, outcomeOf, randomRun, runCase, search, walk } = await withRule<typeof Runs>(
  ['test/checks/probe/runs.ts'],
  "export * from '../../../test/checks/probe/rules.ts';",
);

const EVENTS = Object.keys(IS_IN_CORE_SEARCH) as RuleEvent[];

/** The events that a path never raises, keyed by the reason. */
type Absent = Readonly<Record<string, readonly RuleEvent[]>>;

function expectAllBut(
  absent: Absent,
  heard: readonly { events: Set<RuleEvent> }[],
  among = EVENTS,
): void {
  const unheard = among.filter((event) => heard.every(({ events }) => !events.has(event)));
  expect(unheard.sort()).toEqual(Object.values(absent).flat().sort());
}

const OF_BLACK_BOXES: Absent = {
  'the log is known': ['commandInDoubt', 'restoringCommands'],
};

const OF_ADAPTERS: Absent = {
  'only a whole server has a view': ['viewFaulted', 'appliedWriteFailed', 'changeConfirmed'],
  'only the rejections of a library are matched with its entries': [
    'rejectedLate',
    'libraryApplied',
  ],
  ...OF_BLACK_BOXES,
  'only an adapter tells of them': [
    'libraryWrote',
    'configurationReported',
    'readDropped',
    'readConfirmedLate',
    'confirmationOvertaken',
  ],
  'the core has no shutdown of its own': ['shutdownOverdue'],
  'only a library is compared with the built-in Raft': ['stalledByDelays'],
  'the core declares no operations': ['operationOverdue'],
};

/** A scenario that raises the events that a correct cluster can cause. */
const TOUR: Case = {
  given: [
    LED,
    'disk 1 slow 2; client a; tick 9',
    'isolate 2; client b; tick 9; compact 0 to 3; heal; tick 9',
    'set all.batchEntriesMax to 3; client 1 reads x; tick 9',
    'transfer leadership to 2; tick 9; remove 1; tick 20; crash 0; restart 0; tick 40',
  ].join('; '),
};

/** The test cases of these rules raise the remaining events. */
const SHOWING: readonly RuleCode[] = [
  'term-not-durable',
  'position-reused',
  'entry-skipped',
  'entry-removed',
  'no-quorum',
  'leader-heeds-candidate',
  'steps-down-with-quorum',
  'leads-without-quorum',
  'old-leader-obeyed',
  'candidate-stays',
  'log-grows',
  'unanswered-read',
  'quorum-is-ready',
  'nothing-to-leave',
  'idle-joint',
  'clients-wait',
  'no-leader',
  'unexplained-answer',
  'two-votes',
  'sent-vote-erased',
  'answers-below-vote',
  'first-try-fails',
  'idle-leader-deposed',
];

it('the fast and the general path raise all events, with the same details in the same order', () => {
  const codes = [
    ...SHOWING,
    'starts-without-entry',
    'peer-starves',
    'behind-under-load',
    'outage-under-load',
    'two-clusters-serve',
    'crash',
    'endless-call',
  ] as const;
  const runs = [
    ...[TOUR, ...codes.map((code) => CASES[code])].map(
      (one) => (path: 'fast' | 'general') => outcomeOf(runCase(one, path)),
    ),
    ...['1', '2'].map((seed) => (path: 'fast' | 'general') => randomRun(seed, path)),
  ];
  const heard = runs.map((run) => {
    const [fast, general] = (['fast', 'general'] as const).map((path) =>
      hearing(() => run(path), 5_000),
    );
    expect(fast.all.lines).toEqual(general.all.lines);
    return fast;
  });
  expect(heard.map(({ result }) => result)).toEqual(['passed', ...codes, 'passed', 'passed']);
  expectAllBut(
    { ...OF_ADAPTERS, 'the built-in Raft promises prompt answers': ['requestUnseen'] },
    heard.map(({ all }) => all),
  );
});

it('behind an adapter, rules receive every applicable event, and the same rules fire', () => {
  const codes = [
    // That bug applies a rejected write, which behind an adapter has its own rule.
    ...SHOWING.filter((code) => code !== 'unexplained-answer'),
    'stale-read',
    'shutdown-hangs',
    'operation-hangs',
    'read-outlives-leader',
    'rejected-write-applied',
    'uncommitted-write-confirmed',
    'conflict-kept-after-snapshot',
    'store-differs',
    'applied-write-unconfirmed',
    'uncommitted-change-confirmed',
  ] as const;
  const answering = (change: (answer: AdapterOutput) => object): Case => ({
    given: PLAIN,
    lines: 'campaign 0',
    adapter: (answer, { call }) => (call === 'campaign' ? change(answer) : answer),
  });
  const cases = [
    TOUR,
    CASES['stalls-under-delays'],
    CASES['behind-under-load'],
    CASES['outage-under-load'],
    ...codes.map((code) => CASES[code]),
    answering(() => ({ panic: 'out of range' })),
    answering((answer) => ({
      ...answer,
      messages: Array(1_024).fill(answer.messagesAfterWrite![0]),
    })),
  ];
  const heard = cases.map((one) => hearing(() => outcomeOf(runCase(one, 'adapter'))));
  expect(heard.map(({ result }) => result)).toEqual([
    'passed',
    'passed',
    'behind-under-load',
    'outage-under-load',
    ...codes,
    'crash',
    'endless-call',
  ]);
  expectAllBut(
    {
      ...OF_BLACK_BOXES,
      'the protocol has no read-only peers': ['fetched'],
      'the protocol has no recovery': ['served'],
      'the host checks the disk before the library starts': ['startsDamaged'],
    },
    heard.map(({ all }) => all),
  );
});

describe('during `explore`', () => {
  function following(one: Case, script: string) {
    const lines = script.split('; ');
    const steps = walk(one, () => lines.shift());
    expect(lines).toEqual([]);
    return steps;
  }

  function atRandom(given: string, seed: string) {
    let step = 0;
    return walk({ given }, (lines) => {
      const pick = (all: readonly string[], draw: number): string =>
        all[drawBetween(saltOf(seed, 'walk'), step, draw, 0, all.length - 1)];
      // Each kind of line is as likely as any other.
      const kind = pick([...new Set(lines.map((line) => line.split(' ')[0]))], 0);
      return ++step > 30
        ? undefined
        : pick(
            lines.filter((line) => line.startsWith(kind)),
            1,
          );
    });
  }

  const withBug = (code: RuleCode, script: string, given = PLAIN) =>
    following({ ...CASES[code], given }, script);
  const COMMAND = 'client 1 sends x1 to 0 without redirects';
  const BEAT = 'tick 0 2 times';

  const OF_NO_SEARCH: Absent = {
    'no line changes options, or transfers leadership': ['optionsChanged', 'handedOver'],
    'a search refuses slow disks': ['written'],
  };

  it('a search over the built-in Raft alone raises the same rule events as one over whole worlds, except those that need a world', () => {
    const steps = [
      ...['1', '2', '3'].flatMap((seed) => [
        ...atRandom(PLAIN, seed),
        ...atRandom('cluster of 3', seed),
      ]),
      ...following(
        { given: PLAIN },
        `campaign 0; partition 0 | 1 2; ${COMMAND}; campaign 1; heal; ${BEAT}; tick 1 2 times`,
      ),
      ...following(
        { given: 'cluster of 3' },
        `campaign 0; crash 2; ${COMMAND}; compact 0 to 2; restart 2; ${BEAT}; add 3 through 0; remove 0 through 0`,
      ),
      ...withBug('term-not-durable', 'campaign 0'),
      ...withBug('position-reused', 'campaign 0'),
      ...withBug('two-votes', 'partition 0 | 1 2; campaign 0; heal; campaign 1'),
      ...following(
        {
          given: PLAIN,
          bug: after('append-request', (node, _request, out) => erasesVote(node, out)),
        },
        'campaign 0',
      ),
      ...withBug('other-entry-applied', `campaign 0; ${COMMAND}`),
    ];
    for (const { line, core, worlds } of steps) {
      // A search over the built-in Raft alone has no clients to answer.
      const expected = worlds.core.lines.filter((text) => !text.includes('client-response'));
      expect(core.core.lines, line).toEqual(expected);
    }
    const marked = EVENTS.filter((event) => IS_IN_CORE_SEARCH[event]);
    expectAllBut(
      OF_NO_SEARCH,
      steps.map(({ core }) => core.core),
      marked,
    );

    // Only whole worlds notice these.
    const failing = [
      ...withBug('candidate-stays', 'campaign 0'),
      ...withBug('steps-down-with-quorum', `campaign 0; ${BEAT}`),
      ...withBug(
        'leader-heeds-candidate',
        'campaign 0; campaign 1',
        'cluster of 3 with preVote off',
      ),
      ...withBug('crash', 'campaign 1; tick 1 2 times'),
      ...withBug('endless-call', 'campaign 0'),
    ];
    expectAllBut(
      {
        ...OF_NO_SEARCH,
        ...OF_ADAPTERS,
        'no time passes': [
          'tickEnded',
          'quorumSilent',
          'followerTimedOut',
          'logStaysLong',
          'lagsUnderLoad',
          'failsUnderLoad',
          'requestOwed',
          'requestUnseen',
          'commitStalls',
          'logsDue',
          'firstTryFailed',
          'deposedWhileIdle',
        ],
        'no line reads, damages a disk, leaves a joint configuration, or recovers': [
          'readAllowed',
          'startsDamaged',
          'leaveAppended',
          'served',
        ],
        'no line attaches a read-only peer': ['fetched'],
        'no voter here answers in a term below its vote': ['answersBelowVote'],
        'they come at the end of a test': [
          'stalled',
          'idledInJoint',
          'leftWaiting',
          'answeredWrongly',
        ],
      },
      [...steps, ...failing].map(({ worlds }) => worlds.all),
    );
  });

  it.each([
    ['the core', false],
    ['whole worlds', true],
  ])('over %s, each explored state has its own copy of a rule’s state', (over, worlds) => {
    const heard = search(PLAIN, '2 campaigns, 1 partition, 0 interruptions, 3 lines', worlds);
    expect([heard.over, heard.result.verdict, heard.memory.wrong]).toEqual([over, 'passed', 0]);
    expect(heard.memory.right).toBeGreaterThan(heard.states);
    // If a rule needs an event outside `IS_IN_CORE_SEARCH`, the search without worlds turns the whole rule off.
    expect([heard.core, heard.all].map(({ events }) => events.has('elected'))).toEqual([
      true,
      worlds,
    ]);
  });
});
