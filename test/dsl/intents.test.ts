// A hint is right, or there is none: each phrase of the requirements leads to a line that does it.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { STATEMENT_FAMILIES } from '../../dsl/statements/statement-kind.ts';
import { sectionHint } from '../../dsl/parser/standard/sections.ts';
import { runScenario } from '../../index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse, run } from './helpers.ts';
import { fixed } from './wordings.ts';

const ABOVE = 'cluster of 3 with 1 learner; elect 0; client a; eventually all has applied a';
const lines = (text: string): string => `${ABOVE}; ${text}\n`.replaceAll('; ', '\n');
const passes = (text: string): boolean => runScenario(text).passed;

const DONE = 'tick until the operator is done';
const voter = (id: number): string => `_; ${DONE}; check ${id} in voters`;
const learner = (id: number): string => `_; ${DONE}; check ${id} in learners`;
const peer = '_; eventually 4 has applied a; check 4.state is read-only';
const regularly = '_; eventually event node-crashed; eventually event node-crashed';
const once = '_; check 0.state is down';
const compacted = '_; check all.snapshotIndex > 0';
const waits = 'add 4; _; check 4 in voters';
const outside = `_; ${DONE}; check 1 not in voters and 1 in running`;

/**
 * Phrases, and a scenario for each line that their hint suggests. The scenario passes with that
 * line in the place of `_`, and fails without it. With `!` in front, it is the other way round.
 */
const PHRASES: readonly (readonly [phrases: readonly string[], ...scenarios: string[]])[] = [
  [['force leader to step down', 'make node 0 resign'], '_; check 0.state is follower'],
  [['at tick 90: force the leader to step down'], '_; tick to 90; check 0.state is follower'],
  [
    ['leader commits suicide', 'Leader regularly commits suicide as a chaos-monkey type thing.'],
    regularly,
    once,
  ],
  [['add 4 as read-only', 'add a read-only peer'], peer, learner(4)],
  [
    ['Read-only peers hanging off a non-leader (?)', 'hang 4 off 1', 'hang 4 off a non-leader'],
    peer,
  ],
  [
    [
      'add 4 with autopromotion',
      'Autopromotion at the "right time" (after it has finished botstrapping from a peer).',
    ],
    '_; eventually 4 in learners; eventually 4 in voters',
  ],
  [['add a non-voting member', 'add 4 as non-voting member'], learner(4)],
  [['make 3 a voter'], voter(3)],
  [['make 4 a voter'], voter(4)],
  [['make 2 a learner'], learner(2)],
  [['make 4 a learner'], learner(4)],
  [['add a new peer'], voter(4)],
  [['remove a new peer'], `_; ${DONE}; check 3 not in learners`],
  [['promote a new peer'], voter(4), voter(3)],
  [['add/remove/promote a new peer'], voter(4), outside, voter(4)],
  [['truncate log on all', 'command log truncation.'], compacted],
  [['truncate the log of 1'], '_; check 1.snapshotIndex > 0', '_; crash 1; check 1 has not a'],
  [
    [
      'wait for reconfiguration',
      'wait until the membership change is done',
      'New leader finishes up the reconfiguration',
    ],
    waits,
  ],
  [['Cluster reconfigurations.'], voter(4), `_; ${DONE}; check leader.config is {0 4 5}`],
  [
    ['Multiple cluster reconfigurations at the same time'],
    `_; ${DONE}; check 4 in voters and 5 not in voters and 5 in all`,
  ],
  [['Sending snaphots to new peers.'], '_; eventually event snapshot-installed on 4'],
  [['Emit events when cluster config has changed?'], 'add 4 as learner; _; check 4 in learners'],
  [['check config has changed'], '!_'],
  [
    [
      'Non-voting members should never transistion to candidate.',
      "Read only instances shouldn't try to get votes",
    ],
    '!_; isolate 1; campaign 1 by force; demote 1; tick 15',
  ],
  [["Old leader isn't in new configuration"], `_; ${DONE}; check 0 not in voters`],
  [
    [
      "Peers that aren't part of new config... what do they do?",
      "What a raft instance does when it isn't in the new config",
    ],
    outside,
  ],
  [
    ['Old dies after starting to use old/new, before committing'],
    '_; reconfigure to {1 2}; tick until 0.state is down; check 0 in voters and 1.commitIndex is 2',
  ],
  [
    ['Old dies right after new config is propagated to majority'],
    '_; reconfigure to {1 2}; tick until 0.state is down; check {1 2}.lastIndex >= 3',
  ],
  [
    ['Log (cumulative?) checksums'],
    '!isolate 1; client b; tick 9; _',
    '_; crash 1; restart 1; check 1.state is corrupt',
  ],
  [['"run random" and see what it does.'], '_; check event node-crashed'],
];

const CASES = PHRASES.flatMap(([phrases, ...rest]) => phrases.map((one) => [one, rest] as const));

describe.each(sampleOf(CASES, 4, 'slow'))('%s', (phrase, scenarios) => {
  it.each([...scenarios.entries()])('has a hint whose line %i does it', (choice, scenario) => {
    const text = (line: string): string =>
      lines(scenario.replace(/^!/, '')).replace('_', () => line);
    const [{ fixes = [] }, ...others] = parse(text(phrase)).diagnostics;
    expect(fixes).toHaveLength(scenarios.length);
    if (choice === 0) expect(others).toEqual([]);
    const mended = fixed(text(phrase), [fixes[choice]]);
    expect(parse(mended).diagnostics).toEqual([]);
    expect(passes(mended)).toBe(!scenario.startsWith('!'));
    expect(passes(text(''))).toBe(scenario.startsWith('!'));
  });
});

const hintOf = (line: string): string | undefined => parse(lines(line)).diagnostics[0].hint;

it.each([
  ['request id logging through pipelines', 'c0.1'],
  ['Raft action log that can turn into sequence diagram.', 'applies'],
])('`%s` leads to a line that shows `%s`', (phrase, shown) => {
  const [, line] = /`(show .*?)`/.exec(hintOf(phrase) ?? '') ?? [];
  const { verdict, output } = run(lines(line));
  expect(verdict).toBe('passed');
  expect(output.flatMap(({ text }) => text).join()).toContain(shown);
});

it('a phrase for a command of the shell names that command', () => {
  expect(hintOf('cli to issue commands to an in-mem cluster')).toContain('`whitewater repl`');
  expect(hintOf('sequence diagram')).toContain('`whitewater diagram FILE`');
});

describe('a line that is near no statement', () => {
  it.each([
    ['frobnicate 3', 'Statements'],
    ['leader goes bananas', 'Statements'],
    ['make coffee', 'Statements'],
    ['force a split vote', 'Statements'],
    ['wait for godot', 'Statements'],
    ['bootstrap 3 from 1', 'Statements'],
    ['do not force the leader to step down', 'Statements'],
    ['leader never commits suicide', 'Statements'],
    ['add 4 as witness', 'Membership'],
    ['kill 0 with fire', 'Nodes'],
    ['lose quorum', 'Network'],
  ])('gets no guess: `%s` is sent to "%s"', (line, section) => {
    expect(hintOf(line)).toBe(`see "${section}" in \`docs/reference/language.md\``);
  });

  it('is sent only to sections that the reference has', () => {
    const reference = readFileSync('docs/reference/language.md', 'utf8');
    for (const hint of [sectionHint(), ...STATEMENT_FAMILIES.map((one) => sectionHint([one]))])
      expect(reference).toContain(`# ${hint.split('"')[1]}\n`);
  });
});

it.each([
  ['kill', '`crash NODE …`'],
  ['crash 0 for ever', '`crash NODE … for N`'],
  ['clog 0 -> 1', '`clog NODE -> NODE for N`'],
])('`%s` lacks only a value, and gets the usage %s', (line, usage) => {
  expect(hintOf(line)).toContain(usage);
});
