// A line gets a note if Whitewater, not the library, supplied its result. Each row of the manual's
// table "Where Whitewater answers for a library" has such a line here, and a similar line without a
// note.

import { expect, test } from 'vitest';
import {
  Adapter,
  type AdapterOutput,
  type Call,
  connectionTo,
  type HelloAnswer,
} from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { read } from '../../tools/docs/pages.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { withoutConfiguration } from '../protocol/mistakes.ts';
import { partialAnswerer } from '../protocol/partial-adapter.ts';
import { slow } from '../setup/tier.ts';
import { run as runText } from './helpers.ts';

type Library = () => (call: Call) => unknown;

/** The built-in Raft behind an adapter, with other answers to one call. */
function answering<Answer = AdapterOutput>(
  name: Call['call'],
  change: (usual: () => Answer) => Answer,
  library: Library = answerer,
): Library {
  return () => {
    const answer = library();
    return (call) => (call.call === name ? change(() => answer(call) as Answer) : answer(call));
  };
}

const declaring = (change: (hello: HelloAnswer) => Partial<HelloAnswer>): Library =>
  answering<HelloAnswer>('hello', (usual) => ({ ...usual(), ...change(usual()) }));

const startingWithCommit = (commit: (own: number) => number): Library =>
  answering('start', (usual) => {
    const { status, ...rest } = usual();
    return { ...rest, status: { ...status!, commit: commit(status!.commit) } };
  });

const forgetful = startingWithCommit(() => 0);
const withoutMembers: Library = () => withoutConfiguration(answerer());
const opaque: Library = () => partialAnswerer(['status']);
const design =
  (name: string): Library =>
  () =>
    createDesign(name);

function run(lines: string, library: Library | null) {
  const text = `seed 1; cluster of 3; elect 0; tick until all follow 0; ${lines}; no convergence`;
  return runText(text.replaceAll('; ', '\n'), {
    ...(library && { raft: new Adapter(() => connectionTo(library)) }),
  });
}

const WRITTEN = 'client a b; tick until all has applied b';
const RESTARTED = `${WRITTEN}; snapshot 1; crash 1; restart 1`;
const ADDED = 'add 3; tick until {0 1 3}.settledConfig is {0 1 2 3}';
const TRUNCATED =
  'isolate 0; allow error timed-out, superseded, not-leader: remove 2 through 0; tick 3; elect 1; heal; tick until all follow 1';
const JOINT = 'reconfigure to {0 1} staying joint';

/** After `before`, `line` must get the note, and the similar line `near` must get none. */
type Case = [
  row: string,
  library: Library,
  before: string,
  line: string,
  note: RegExp,
  near: string,
];

// prettier-ignore
const CASES: Case[] = [
  ['commit index', forgetful, RESTARTED, 'check 1.commitIndex >= 1.snapshotIndex', /reports 0 on n1, and Whitewater counts 3/, 'check 1.commitIndex <= 1.lastIndex'],
  ['commit index', forgetful, RESTARTED, 'eventually 1.commitIndex is 3', /reports 0/, 'eventually 2.commitIndex is 3'],
  ['commit index', forgetful, RESTARTED, 'never all.commitIndex is 0; settle', /reports 0/, 'never all.commitIndex is 9; settle'],
  ['commit index', forgetful, RESTARTED, 'when 1.commitIndex is 3: crash 2', /reports 0/, 'when 0.commitIndex is 3: crash 2'],
  ['commit index', forgetful, RESTARTED, 'let $c = 1.commitIndex', /reports 0/, 'let $c = 2.commitIndex'],
  ['commit index', forgetful, RESTARTED, 'mark 1; check marked.commitIndex is 3', /reports 0/, 'mark 1; check marked.term is 1'],
  ['commit index', forgetful, RESTARTED, 'show state', /reports 0/, 'show links'],
  ['commit index', startingWithCommit((own) => 2 * own), `${WRITTEN}; snapshot 1; crash 1; client c d e; tick 20; restart 1`, 'check 1.commitIndex <= 1.lastIndex', /reports 6 .* log ends/, 'check 1.commitIndex > 0'],
  ['configuration', withoutMembers, `${ADDED}; crash 1; restart 1`, 'let $c = 1.config', /n1.* from the disk/, 'remove 3; eventually 1.config is {0 1 2}'],
  ['configuration', withoutMembers, `crash 2; ${ADDED}; compact 0; restart 2; tick 20`, 'let $c = 2.config', /installed snapshot/, 'check 1.config is {0 1 2 3}'],
  ['configuration', withoutMembers, TRUNCATED, 'let $c = 0.config', /n0.* rolled it back/, 'check 1.config is {0 1 2}'],
  ['start of the log', design('textbook'), RESTARTED, 'check 1.firstIndex is 1', /restarted without/, 'check 2.firstIndex is 1'],
  ['options', declaring(({ options }) => ({ options: options.filter((name) => name !== 'inflightMax') })), 'tick', 'check 0.window > 0', /value of `inflightMax`/, 'check 0.preVote is on'],
  ['unreported log', opaque, `isolate 2; client a; tick 9`, 'check 2 has not committed a', /only once it is applied/, 'check 1 has committed a'],
  ['unreported log', opaque, `isolate 2; client a; tick 9`, 'check at most 2 nodes have committed a', /only once it is applied/, 'check at least 2 nodes have committed a'],
  ['unreported log', opaque, 'crash 1', 'check 1.term is 0.term', /last term that n1/, 'restart 1; check 1.term is 0.term'],
  ['removed leader', design('keeps-leading'), 'remove 0', 'eventually 0.state is not leader', /which stopped n0/, 'tick 9; check 1.state is not down'],
  ['wiped node', answerer, `${ADDED}; set 0.batch to 1; wipe 1; restart 1; when 1.config is {0 1 2 3}: isolate 1; add 1; tick 80`, 'check 1.state is not leader', /keeps the wiped n1/, 'check 0.term > 0'],
  ['accepted order', answering('transfer', () => ({})), 'transfer leadership to 1', 'eventually event transfer-started', /may have ignored/, 'tick 3; check not event transfer-started on 1'],
  ['accepted order', answering('stepDown', () => ({ refused: 'busy' })), 'tick', 'step down 0', /on n0 with “busy”/, 'forget leader 1'],
  ['accepted order', answering('forgetLeader', () => ({})), 'tick', 'forget leader 1', /still names a leader/, 'step down 0'],
  ['change without effect', answerer, 'tick', 'expect error no-change: add 1 as learner', /library was not asked/, 'expect error no-change: leave joint'],
  ['change without effect', answerer, `${JOINT}; tick 9`, `expect error no-change: ${JOINT}`, /is in force/, 'leave joint; tick 9'],
  ['reused id', declaring(({ contract }) => ({ contract: { ...contract, ids: 'never-reused' } })), `${ADDED}; tick 9; delay next client-request by 15`, 'allow error refused: add 3 through 0; allow error timed-out: remove 3; tick 40', /never reused/, 'add 4; tick 40'],
  ['pending read', answerer, 'cut 1 -> 0; after 3 ticks: campaign 2 by force', 'expect error not-leader: client 1 reads x from 1 without redirects', /pending reads/, 'client 1 reads x from 1; tick 30'],
  ['order without effect', answerer, 'tick', 'expect error leads-already: campaign 0', /no leader to campaign/, 'campaign 1'],
  ['order without effect', answerer, 'tick', 'expect error not-leader: step down 1', /only a leader/, 'step down 0'],
  ['order without effect', answerer, 'tick', 'allow error no-change: forget leader 0', /only a follower/, 'allow error no-change: forget leader 1'],
  ['order without effect', answerer, 'snapshot 0', 'expect error no-change: snapshot 0', /no new state/, 'snapshot 1'],
  ['order without effect', answerer, 'tick', 'expect error refused: compact 0 to 9', /has applied/, 'compact 0 to 1'],
  ['name of an error', answering('transfer', () => ({ refused: 'busy' })), 'tick', 'expect error leads-already: transfer leadership to 0', /“busy”.* inferred `leads-already`/, 'allow error leads-already, refused: transfer leadership to 0; tick 3'],
];

const OF_STAND_IN = /^line \d+: `.*?` (?:(?:may )?depends? on|counts|got `|was rejected with)/;

slow.test.each(
  CASES.map(([row, library, before, line, note, near]) => ({
    row,
    library,
    before,
    line,
    note,
    near,
  })),
)(
  'a line gets a note if Whitewater supplied its result in place of the library ($row): $line',
  ({ library, before, line, note, near }) => {
    const notesOf = (last: string): readonly string[] => {
      const { verdict, failure, skipped, notes } = run(`${before}; ${last}`, library);
      expect(verdict, failure?.message ?? skipped?.reason).toBe('passed');
      return notes.filter((text) => OF_STAND_IN.test(text));
    };
    const notes = notesOf(line);
    expect(notes).toEqual([expect.stringMatching(note)]);
    expect(notes[0]).toContain(`line ${5 + before.split('; ').length}: \`${line.split('; ')[0]}\``);
    expect(notesOf(near)).toEqual([]);
  },
);

test('each row of the manual’s table "Where Whitewater answers for a library" has a test case', () => {
  const [section] = /### Where Whitewater answers[^]*?\n## /.exec(
    read('docs/reference/protocol.md'),
  )!;
  const rows = [...section.matchAll(/^\| (\w.*?) +\|/gm)].slice(1).map(([, row]) => row);
  expect([...new Set(CASES.map(([row]) => row))]).toEqual(rows);
});

test('a failing check also gets the note that Whitewater corrected the library’s commit index', () => {
  const { verdict, notes } = run(`${RESTARTED}; check 1.commitIndex is 0`, forgetful);
  expect(verdict).toBe('failed');
  expect(notes).toMatchInlineSnapshot(`
    [
      "line 10: \`check 1.commitIndex is 0\` depends on a corrected commit index: in tick 30, the library reports 0 on n1, and Whitewater counts 3, because its snapshot or its applied entries reach that far; let the adapter report the library’s value in \`own\`, or add \`# keep: REASON\`",
    ]
  `);
});

test('the note that the host answered for a library is no warning, and is absent with `keep:` or the built-in Raft', () => {
  const line = 'expect error no-change: add 1 as learner';
  const { lineNotes, notes } = run(line, answerer);
  expect(lineNotes).toBeUndefined();
  expect(notes).toMatchInlineSnapshot(`
    [
      "line 5: \`expect error no-change: add 1 as learner\` got \`no-change\` from the simulated host, not from the library: the configuration would stay the same, so the library was not asked; test that rejection in the library’s own tests, or add \`# keep: REASON\`",
    ]
  `);
  expect(run(`${line} # keep: for the built-in Raft`, answerer).notes).toEqual([]);
  expect(run(line, null).notes).toEqual([]);
});
