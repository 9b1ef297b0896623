// `whitewater lab` from the installed package, on the course-shaped repository in fixtures/lab.

import assert from 'node:assert/strict';
import { chmodSync } from 'node:fs';
import { dirname } from 'node:path';
import type { FindingReportItem, LabReportItem, LabSummary } from '../../apps/cli/lab/report.ts';
import type { Change } from '../lab/changes.ts';
import { type Layout, layOut } from '../lab/course.ts';
import { LOCKING_HABITS } from '../lab/locking-habits.ts';
import { sweep } from '../setup/sweep.ts';
import type { Shell } from './shell.ts';

/** Planted bugs, each with the topic under which it must be reported, and options. Scenarios find them, so no random draw matters. */
const BUGS: readonly (readonly [Layout, Partial<Record<Change, string>>, string])[] = [
  [
    '2025',
    {
      'snapshot-keeps-tail': 'snapshot-keeps-conflict',
      'snapshot-ahead-rejects': 'rejects-before-snapshot',
      'backs-up-for-ever': 'backs-up-for-ever',
    },
    '--runs 0',
  ],
  [
    '2021',
    { 'snapshot-lost': 'snapshot-lost', panic: 'panic', 'candidate-stays': 'candidate-stays' },
    '--runs 0',
  ],
  ['2025', { 'snapshot-panics': 'panic' }, '--runs 0'],
  ['2025', { deadlock: 'deadlock' }, '--runs 0'],
  ['2021', { 'busy-loop': 'endless-loop' }, ''],
];

export async function checkLab(shell: Shell, packed: readonly string[]): Promise<void> {
  // The fixes of libraries are shipped, but courses ask that no solution is handed around.
  assert.deepEqual(
    packed.filter((path) => /^fixtures\/(?!fixes\/)/.test(path)),
    [],
  );
  const basic = {
    'my course': checkFix,
    correct: checkCorrect,
    bad: checkBadInput,
  };
  const further = {
    bugs: checkBugs,
    locking: checkLockingFix,
    late: checkLateMessages,
    order: checkOrder,
    pauses: checkHarmlessPauses,
    trial: checkTrialFailure,
    unread: checkUnread,
    habits: checkHabits,
  };
  const checks = sweep({ ...basic, ...further }, basic, 'full');
  // They take minutes together, so one run names all that fail.
  const failed: string[] = [];
  for (const [folder, check] of Object.entries(checks)) {
    await check(shell.in(folder)).catch((error: unknown) => {
      console.error(error);
      failed.push(check.name);
    });
  }
  assert.deepEqual(failed, []);
}

async function itemsOf(shell: Shell, options: string, status: number) {
  const { out, err, status: actual } = await shell.ended(`whitewater lab --json ${options}`);
  assert.equal(actual, status, out + err);
  const items = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as LabReportItem);
  const findings = items.filter((item): item is FindingReportItem => item.type === 'finding');
  return { items, findings, summary: items.at(-1) as LabSummary };
}

/** A student finds a bug, looks at it, and fixes it, in a path with spaces. */
async function checkFix(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['vote-not-saved']);
  await shell.run('git init -q && git add -A');
  const said = await shell.in('src/raft1').run('whitewater lab --runs 20', 1);
  assert.match(
    said,
    /✗ A vote is sent before persist\(\)[^]*Figure 2[^]*cluster of 3[^]* ms .*RequestVote/,
  );
  assert.match(said, /prints: S\d votes for/);
  const trace = /^ +trace +(.*)/m.exec(said)?.[1] ?? '';
  assert.match(await shell.in('src/raft1').run(trace, 1), /vote-not-durable|its vote/);
  assert.equal(
    await shell.run('git diff --name-only && git ls-files --others --exclude-standard'),
    '',
  );

  layOut(shell.folder, '2025');
  const { items, findings, summary } = await itemsOf(shell, '--runs 30', 0);
  assert.deepEqual(
    items.flatMap((item) => (item.type === 'fixed' ? item.id : [])),
    ['vote-not-saved'],
  );
  assert.deepEqual([findings, summary.part], [[], 'D']);
  const adapter = '--adapter whitewater-out/lab/adapter';
  await shell.run(`whitewater fuzz --runs 10 --seed 2 --jobs 1 ${adapter}`);
  await shell.run(`whitewater replay 2.3 ${adapter}`);
  await shell.run(
    `whitewater view whitewater-out/lab/fixed/vote-not-saved.raft --out page.html ${adapter}`,
  );
}

/** The failure outlives an edit that gives its place another ordinal, and is fixed by one that removes the place. */
async function checkLockingFix(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['start-checks-early']);
  const options = '--part B --runs 40';
  const [{ id, happened, scenario }] = (await itemsOf(shell, options, 1)).findings;
  assert.match(
    happened.join(' '),
    /waited at raft\.go:\d+ in Start.*Meanwhile n\d became a .*Then .* appended entry.*whenever the lock is free/,
  );
  assert.ok(scenario.length <= 15, JSON.stringify(scenario));

  layOut(shell.folder, '2025', ['start-checks-early', 'start-locks-first']);
  const moved = (await itemsOf(shell, '--part B --runs 0', 1)).findings.find(
    (one) => one.id === id,
  );
  assert.ok(moved?.wasSaved && moved.scenario.some(({ line }) => line.includes('"Start/2"')));

  layOut(shell.folder, '2025');
  const { items } = await itemsOf(shell, options, 0);
  assert.ok(items.some((item) => item.type === 'fixed' && item.id === id));
}

/** One reply lets n0 commit, and ends the pause of a goroutine that campaigns. */
const COMMIT_AND_CAMPAIGN = `fail on convention
cluster of 3
pause next goroutine at "ticker/3" on 0
elect 0
client foo
client 1 sends v2
pause next goroutine at "Make/2" on 0
settle
`;

async function checkCorrect(shell: Shell): Promise<void> {
  const stages = [
    [Object.keys(LOCKING_HABITS) as Change[], '', 'D'],
    [['only-a'], '', 'A'],
    [['only-a-b'], '', 'B'],
    [['snapshot-lost'], '--part C', 'C'],
  ] as const;
  for (const [changes, options, part] of stages.slice(0, sweep(stages.length, 1, 'full'))) {
    layOut(shell.folder, '2021', changes);
    const { findings, summary } = await itemsOf(shell, `--runs 10 ${options}`, 0);
    assert.deepEqual([findings, summary.part], [[], part]);
    // A random run that leaves the course's model does not count.
    assert.ok(summary.runs > 5, `${summary.runs} runs`);
    if (part !== 'D') continue;
    shell.write('commit.raft', COMMIT_AND_CAMPAIGN);
    await shell.run('whitewater run commit.raft --adapter whitewater-out/lab/adapter');
  }
}

/**
 * Random runs seldom reach the first two bugs, so the suite has a test of each. The third is the mildest, but fails nearly every
 * run, so it comes first.
 */
async function checkLateMessages(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['truncates-always', 'counts-stale-replies']);
  const { findings } = await itemsOf(shell, '--runs 0 --part B', 1);
  const ids = findings.map(({ id }) => id);
  for (const id of ['committed-entry-lost', 'commit-without-majority'])
    assert.ok(ids.includes(id), ids.join());
}

/** A bug that fails every run comes first, with a timeline. */
async function checkOrder(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['truncates-always', 'clears-vote']);
  const [{ id, timeline }] = (await itemsOf(shell, '--runs 0', 1)).findings;
  assert.deepEqual([id, timeline.length > 0], ['two-votes', true]);
}

/** Saved failures whose pause only makes a message late: before the first lock of a handler, and after a reply. */
const HARMLESS_PAUSES = {
  'committed-entry-lost': `cluster of 3
elect 0
tick 5
pause next goroutine at "AppendEntries/1" on 1 for 20
client foo
client bar
tick 20`,
  'commit-without-majority': `cluster of 5
elect 0
tick until all follow 0
cut 0 -> {2 3 4}
client 1 sends a to 0
tick 3
client 2 sends b to 0
tick until 1 has b
pause next goroutine at "sendEntries/2" on 0 for 9
tick
isolate 1
nominate 2
settle
client 3 sends x to 2
tick until 0 has x
heal
isolate 1
nominate 0
settle
cut 0 -> {3 4}
client 4 sends y to 0
tick 9
no convergence`,
};

async function checkHarmlessPauses(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['truncates-after-entries', 'counts-stale-replies']);
  for (const [id, lines] of Object.entries(HARMLESS_PAUSES))
    shell.write(`whitewater-out/lab/failures/${id}.raft`, `${lines}\n`);
  const { items, findings } = await itemsOf(shell, '--runs 0 --part B', 1);
  assert.equal(items.find((item) => item.type === 'saved')?.fails, 2);
  for (const id of Object.keys(HARMLESS_PAUSES)) {
    const { happened = [], scenario = [] } = findings.find((one) => one.id === id) ?? {};
    const said = [...happened, ...scenario.map(({ line }) => line)].join('\n');
    assert.match(said, /\b(delay|hold) /);
    assert.doesNotMatch(said, /pause|goroutine/);
  }
}

async function checkBugs(home: Shell): Promise<void> {
  for (const [at, [layout, bugs, options]] of BUGS.entries()) {
    const shell = home.in(`${at}`);
    layOut(shell.folder, layout, Object.keys(bugs) as Change[]);
    const { findings } = await itemsOf(shell, options, 1);
    const topics = findings.map(({ id }) => id.split('_')[0]);
    assert.deepEqual(new Set(topics), new Set(Object.values(bugs)), JSON.stringify(findings));
    for (const { id, file, place, level } of findings) {
      assert.equal(level === 'warning', id === 'candidate-stays');
      assert.equal(file === undefined, level === 'warning', `the scenario of ${id}`);
      if (/panic|deadlock|loop/.test(id)) assert.match(place ?? '', /^\w+\.go:\d+$/);
    }
  }
}

/** No scenario calls Kill. */
async function checkTrialFailure(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['kill-hangs']);
  const { findings } = await itemsOf(shell, '--runs 0 --part A', 1);
  assert.deepEqual(
    findings.map(({ id, place }) => [id, place?.split(':')[0]]),
    [['deadlock', 'raft.go']],
  );
}

/** A bug that `lab` cannot see must not get a plain "Passed", nor a hint that names another field. */
async function checkUnread(shell: Shell): Promise<void> {
  layOut(shell.folder, '2025', ['vote-not-saved', 'votes-in-a-map']);
  // On a slow machine, standard error ends with a line of progress.
  const { out, err, status } = await shell.ended('whitewater lab --runs 0');
  assert.equal(status, 0, out + err);
  assert.match(out, /\nNot checked: votes, .*cannot read your votedFor\.\n*$/);
  assert.doesNotMatch(out + err, /✓|--hint/);
}

/** n2 ignores n0 until n0's clock is past its last request, and n1 is gone. */
const RESTART = `cluster of 3
tick 600
elect 1
elect 0
isolate 2
client foo
tick until 0 has committed foo
crash 0 1
restart 0
heal
eventually 0.state is leader within 20 timeouts
`;

/** A Raft may compare the times in its RPCs, and poll for committed entries. */
async function checkHabits(shell: Shell): Promise<void> {
  const adapter = '--no-cause --adapter whitewater-out/lab/adapter';
  layOut(shell.folder, '2025', ['sends-the-time', 'applier-polls']);
  await itemsOf(shell, '--runs 0 --seed 3', 0);
  await shell.run(`whitewater suite sessions/retry-after-a-restart.raft --seeds 1..10 ${adapter}`);
  shell.write('restart.raft', RESTART);
  await shell.run(`whitewater run restart.raft ${adapter}`);
}

async function checkBadInput(home: Shell): Promise<void> {
  const refuses = async (shell: Shell, sentence: RegExp): Promise<void> => {
    const said = await shell.run('whitewater lab', 2);
    assert.match(said, sentence);
    assert.doesNotMatch(said, /\{"|goroutine \d/);
  };
  await refuses(home.in('empty'), /course/);
  assert.equal(await home.run('ls -A empty'), '');
  for (const [change, sentence] of [
    ['does-not-compile', /election\.go:\d+:\d+: undefined: one/],
    ['skeleton', /skeleton|part A/],
    ['start-changed', /Start/],
  ] as const) {
    layOut(home.path(change), '2021', [change]);
    await refuses(home.in(change), sentence);
  }
  home.write('old/go', '#!/bin/sh\necho go version go1.20.3 linux/amd64\n');
  chmodSync(home.path('old/go'), 0o755);
  await refuses(
    home.withPath(dirname(home.path('old/go'))),
    /needs Go 1\.21 or newer, .* says go1\.20\.3\n.*go\.dev/,
  );
  await home.run('mkdir none && ln -s "$(command -v node)" "$(command -v whitewater)" none');
  assert.match(await home.run('PATH=$PWD/none whitewater lab', 2), /no `go` on the PATH/);
}
