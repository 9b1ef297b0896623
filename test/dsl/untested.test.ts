// A test that cannot have tested its claim fails, without `--strict`.

import { describe, expect, it } from 'vitest';
import { createCluster, type RaftFailure, runScenario, type ScenarioOptions } from '../../index.ts';
import { raftFile } from '../../integrations/vitest/runtime.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { runProcess } from '../cli/built-command.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { runAll } from './helpers.ts';

const LED = 'cluster of 3; elect 0; tick 5';
const DONE = 'eventually the operator is done';

/** The line in angle brackets is the one that tests nothing. */
function textOf(lines: string, instead = '$1'): string {
  const whole = lines.includes('cluster of') ? lines : `${LED}; ${lines}`;
  return `${whole.replace(/«(.*)»/, instead).replaceAll('; ', '\n')}\n`;
}

const resultsOf = (lines: string, options?: ScenarioOptions) =>
  runScenario(textOf(lines), options).tests;
const verdictsOf = (lines: string) => runAll(textOf(lines)).map(({ verdict }) => verdict);

const TYPO = '«never 2 has committed fooo»; client foo; eventually all has applied foo';
const NO_CRASH = '«when 1.commitIndex is 50: crash 0»; client foo; eventually all has applied foo';
const NO_REMOVAL = `crash 1 2; «remove 2»; ${DONE}`;

const UNTESTED = [
  [TYPO, 'no client sends `fooo`'],
  ['«never the change is committed»; add 3; tick 20', 'no client sends `change`'],
  ['client foo; tick 9; «check 1 has foo and no node has applied bar»', '`bar`'],
  ['client 1 appends b to list; tick 9; «check 0 has not applied b»', 'append b to list'],
  ['«never 0 has e1»; tick 5', '`e1`'],
  ['client foo; tick 9; «check 0.data is not fooo»', '`fooo`'],
  ['client 1 writes key = 1; tick 9; «check stateMachine.kye is not 2»', 'the key `kye`'],
  [
    'client 1 writes x = y; tick 9; «check all.stateMachine.y is all.stateMachine.y»',
    'the key `y`',
  ],
  ['client 1 writes x = 1; tick 9; «check no node has stateMachine.y = 1»', 'the key `y`'],
  ['client 1 sends a; «tick until client 2 is not waiting»; tick 9', 'client 2 makes no request'],
  ['«never client 2 got not-leader»; client 1 sends a; tick 9', 'client 2 makes no request'],
  ['client 1 writes x = 1; tick 9; «check stateMachine.x is not 7»', 'no client sends `7`'],
  ['client 1 writes x = "a b"; «always 0.stateMachine.x not in {a b}»; tick 9', '`a` or `b`'],
  ['client 1 writes x = 1; «never at least 2 nodes have stateMachine.x = 2»; tick 9', '`2`'],
  ['client 1 writes x = 1; client 1 reads x; «never client 1 got 2»; tick 9', '`2`'],
  [`«for $p in on»; ${LED}`, 'no line uses `$p`'],
  ['«check leader.term >= leader.term»', 'with itself'],
  ['«never n1.term > 1.currentTerm or 2 leaders»; tick 9', 'with itself'],
  ['let $old = leader; «check $old.log match»', 'with itself'],
  ['«chaos leader dies every 200..400 ticks»; tick 20', 'crashed no leader'],
  ['«always 0.state is leader»', 'neither a tick nor a `settle`'],
  ['«never 1.state is leader»; crash 0; eventually 0.state is down', 'neither a tick nor'],
  ['«never 2 has foo»; crash 1; client foo', 'neither a tick nor'],
  [NO_CRASH, 'never became true'],
  ['«whenever 1.state is leader: crash 1»; tick 20', 'never became true'],
  ['«at tick 500: crash 0»; tick 5', 'before tick 500'],
  ['«after 9 ticks: crash 0»; tick 5', 'before tick'],
  ['«every 9 ticks: crash 1 for 2»; calm; tick 20', '`calm` ended it'],
  ['«at event 99 of tick 30: crash 0»; tick 20', 'never happened'],
  ['«drop next vote-request»; tick 20', 'caught no message'],
  ['«delay next vote-request by 5»; tick 20', 'delayed no message'],
  ['«duplicate next snapshot-request»; tick 20', 'duplicated no message'],
  ['«crash 1 before next sync»; tick 20', 'no write followed'],
  ['«disk 1 fails next sync»; tick 20', 'no write'],
  ['«disk 1 fails next write»; tick 20', 'no write failed'],
  ['«disk 1 fails next read»; tick 20', 'no read failed'],
  ['«disk 1 fails next snapshot save»; tick 20', 'no snapshot failed'],
  [NO_REMOVAL, 'timed-out'],
  [`${NO_REMOVAL}; check 0 in voters and 2 not in 0.config`, 'timed-out'],
  [`crash 1 2; «remove 2»; check 2 in voters; ${DONE}`, 'timed-out'],
  [`crash 1; «transfer leadership to 1»; ${DONE}`, 'abandoned'],
  [`crash 1; «transfer leadership to 1»; ${DONE}; check one leader`, 'abandoned'],
  ['crash 1 2; «client 1 sends a»; eventually client 1 is not waiting', 'timed-out'],
  ['crash 1 2; «client 1 reads x»; tick 600', 'timed-out'],
  [
    'crash 1 2; «client 1 sends a»; tick 600; client 1 sends b; tick; check client 1 is waiting',
    'timed-out',
  ],
] as const;

describe('a line that certainly tested nothing', () => {
  it.each(sampleOf(UNTESTED, 8, 'slow'))(
    'fails the test, unless it is kept: %s',
    (lines, reason) => {
      const [{ verdict, failure }] = runAll(textOf(lines));
      expect(verdict).toBe('failed');
      expect(failure?.statement).toBe(/«(.*)»/.exec(lines)?.[1]);
      expect(failure?.message).toContain(reason);
      expect(failure?.why).toEqual([expect.stringMatching(/`[^`]+`/)]);
      expect(runAll(textOf(lines, '$1 # keep: on purpose'))[0].verdict).toBe('passed');
    },
  );

  it.each([
    [TYPO, 'never 2 has committed foo'],
    [NO_REMOVAL, 'allow error timed-out: remove 2'],
    [
      '«never 2.stateMachine.x is alise»; client 1 writes x = alice; tick 9',
      'never 2.stateMachine.x is alice',
    ],
    [
      'let $before = leader.term; «check leader.term >= leader.term»',
      'check leader.term >= $before',
    ],
    [
      'client 1 writes key = 2; client 1 writes key = 1; tick 9; «check stateMachine.keyy is not 2»',
      'check stateMachine.key is not 2',
    ],
    ['«never client 2 got not-leader»; client 1 sends a; tick 9', 'never client 1 got not-leader'],
  ])('names the line to write: %s', (lines, line) => {
    expect(runAll(textOf(lines))[0].failure?.why[0]).toContain(`write \`${line}\``);
    expect(runAll(textOf(lines, line))[0].failure?.noteKind).toBeUndefined();
  });

  it('is accepted in a recorded run and in a saved failure', () => {
    for (const header of ['plan', 'edition 2.0  # saved by Whitewater 2.0.0, checksum 0'])
      expect(verdictsOf(`${header}; ${LED}; ${TYPO}`)).toEqual(['passed']);
  });
});

it.each(
  sampleOf(
    [
      'always leader.term < 9; crash 0; eventually one leader',
      'eventually one leader',
      'drop all vote-request; hold snapshot-request; tick 20',
      'always 2.commitIndex < 2; tick; crash 2; client foo; tick 50',
      'never 1.state is leader; client foo; settle',
      'always one leader; tick 5; crash 2',
      'drop next fetch-request; recover 2 as sole voter; client a; expect violation of no split brain',
      'never 0.state is down; crash followers',
      'client foo; tick 9; always all has foo; compact 1; crash 1',
      'transfer leadership to 1',
      'crash 1; transfer leadership to 1; tick 2',
      'crash 1 2; client a; tick 490',
      'client 1 writes x = 1; always 0.stateMachine.x in {nothing 1 2}; tick 9',
      'client 1 writes x = 1; tick 9; check stateMachine.x is 1 and stateMachine.x is not 7',
      'client 1 appends a to x; client 2 appends b to x; never stateMachine.x is "[a a]"; tick 9',
      'check all.term >= all.term and 0.settledConfig is 0.settledConfig',
      'let $old = leader; check $old.term is 0.term',
      `define agree $nodes; check $nodes.term is $nodes.term; end; ${LED}; agree 0; agree all`,
      `for $seed in 1; seed $seed; ${LED}`,
      `for $n in 2; ${LED}; repeat 1 times; at tick 40: crash {$n}; end; tick 20`,
      'chaos leader dies every 10..20 ticks; tick until event node-crashed',
      'cluster of 3 with logs [1] [1] [1]; check all has e1',
      'repeat 2 times; when 1.state is down: restart 1; tick 5; end; crash 1; tick',
      'crash 1 2; client foo; tick 600; check 0 has not committed foo',
      'crash 1 2; never at least 1 node has committed foo; client foo; tick 600',
      'crash 1 2; client 1 writes x = 1; tick 600; check stateMachine.x is nothing',
      'crash 1 2; client 1 reads x; never client 1 is answered; tick 600',
      'crash 1 2; client 1 sends a; eventually client 1 got timed-out; calm; client 1 sends b',
      'crash 1 2; client 1 sends a; tick 600; calm; client 1 retries; eventually client 1 got ok',
      `${NO_REMOVAL}; check 2 in voters`,
      `${NO_REMOVAL}; check 0.committedConfig is {0 1 2}`,
      'crash 1 2; never 3 in voters; add 3; tick 600',
      'crash 1; transfer leadership to 1; eventually event transfer-aborted; tick 9',
      `crash 1; transfer leadership to 1; ${DONE}; check 0.state is leader`,
      `crash 1; transfer leadership to 1; ${DONE}; check all.state is not candidate and leader is 0`,
    ],
    6,
    'slow',
  ),
)('a test that may have tested its claim passes: %s', (lines) => {
  expect(verdictsOf(lines)).toEqual(['passed']);
});

it('a test with `for` lines fails only at a line that tested nothing with any value', () => {
  const lines = (values: string) =>
    `for $index in ${values}; ${LED}; when 1.commitIndex is $index: crash 2; client foo; tick 9`;
  expect(verdictsOf(lines('50 2 60'))).toEqual(['passed', 'passed', 'passed']);
  expect(verdictsOf(lines('50 60'))).toEqual(['failed', 'failed']);
});

it('a `for` variable that no line uses fails the test with each value', () => {
  expect(verdictsOf(`for $n in 3 5; for $p in on off; cluster of $n; tick`)).toEqual(
    Array(4).fill('failed'),
  );
});

it.each([
  ['crash 2; client a; tick 9; drop next snapshot-request to 2; restart 2; tick 20', '`compact 0`'],
  ['drop next snapshot-response; tick 9', 'needed no snapshot'],
  [
    'crash 2; client a b; tick 9; compact 0; tick 5; restart 2; tick 30; drop next snapshot-request; tick 9',
    'move it above',
  ],
])('a fault that met no snapshot says whether one was needed: %s', (lines, advice) => {
  expect(runAll(textOf(lines))[0].failure?.why).toEqual([expect.stringContaining(advice)]);
});

it.each([
  ['check 0.state is leader', []],
  ['check 0.term > 0', [expect.stringContaining('did not succeed: the transfer was abandoned')]],
])('an abandoned transfer gets a note unless an assertion expects it: %s', (check, notes) => {
  const [result] = runAll(textOf(`crash 1; transfer leadership to 1; ${DONE}; ${check}`));
  expect(result).toMatchObject({ verdict: 'passed', notes });
});

describe('a definition that no test calls', () => {
  const FAILOVER = 'define failover; crash leader; eventually one leader; end';
  const linesOf = (lines: string) =>
    runAll(textOf(lines)).flatMap(({ lineNotes = [] }) =>
      lineNotes.map(({ statement }) => statement),
    );

  it('gets one note, which fails a strict run, if it has an assertion', () => {
    expect(linesOf(`${FAILOVER}; ${LED}; ${LED}`)).toEqual(['define failover']);
    expect(linesOf(`${FAILOVER}; define twice; failover; failover; end; ${LED}`)).toEqual([
      'define twice',
    ]);
    expect(resultsOf(`${FAILOVER}; ${LED}`, { strict: true })[0].failure?.span.line).toBe(1);
  });

  it.each([
    `${FAILOVER}; ${LED}; ${LED}; failover`,
    `define failover # keep: for other files; check one leader; end; ${LED}`,
    `define wait-for-leader; tick until one leader; end; ${LED}`,
  ])('is not %s', (lines) => expect(linesOf(lines)).toEqual([]));

  it('gets no note in a file that only uses it', () => {
    const files = { 'common.raft': FAILOVER.replaceAll('; ', '\n') };
    expect(resultsOf(`use "common.raft"; ${LED}`, { files })[0].notes).toEqual([]);
  });
});

it('on another Raft, only a fault that never struck does not fail', () => {
  const adapter = new Adapter(() => connectionTo(answerer));
  const verdicts = [NO_CRASH, 'drop next vote-request; tick 9', TYPO, 'after 9 ticks: crash 0'].map(
    (lines) => resultsOf(lines, { adapter })[0].verdict,
  );
  expect(verdicts).toEqual(['passed', 'passed', 'failed', 'failed']);
});

describe('the command', () => {
  /** n1 wins the first election with some seeds. */
  const SOMETIMES = 'cluster of 3; when 1.state is leader: crash 1; tick 60';
  const run = (lines: string, ...words: string[]) =>
    whitewater(folderWith({ 'a.raft': textOf(lines) }), ['run', 'a.raft', '-j', '1', ...words]);

  it('reports the cause, the line and what to type', async () => {
    const { status, out } = await run(TYPO);
    expect(status).toBe(1);
    expect(out.split('\n\n')[0]).toMatchInlineSnapshot(`
      "✗ The test cannot have tested its claim
        \`never 2 has committed fooo\` tests nothing: no client sends \`fooo\`
        where     a.raft:4: never 2 has committed fooo
        why       write \`never 2 has committed foo\` if you meant that, or add \`# keep: REASON\`"
    `);
  });

  slow.it('fails a test with several seeds only if a line tested nothing with any', async () => {
    const seeds = ['1', '2', '3', '4', '5', '6'];
    const verdicts = seeds.map((seed) => resultsOf(SOMETIMES, { seed })[0].verdict);
    expect(new Set(verdicts)).toEqual(new Set(['passed', 'failed']));
    expect((await run(SOMETIMES, '--seeds', '1..6')).status).toBe(0);
    const { status, out } = await run(NO_CRASH, '--seeds', '1..6');
    expect(status).toBe(1);
    expect(out).toContain('with every seed from 1 to 6');
  });

  slow.it('fails such a test when the REPL ends it', async () => {
    const { status, out } = await runProcess(
      folderWith({}),
      ['repl'],
      {},
      `${textOf(TYPO)}verdict\n`,
    );
    expect(status).toBe(1);
    expect(out).toContain('no client sends `fooo`');
  });
});

it('vitest fails such a test', async () => {
  const setup = { path: 'a.raft', folder: folderWith({}), seed: '1', limits: {} };
  const file = raftFile({ ...setup, sources: [['a.raft', textOf(TYPO)]] });
  await expect(file.run(0, { meta: {} })).rejects.toThrow('no client sends `fooo`');
});

describe('`expectConverges`', () => {
  function stuck() {
    const cluster = createCluster({ collect: true });
    cluster.do('elect 0\ntick 5\ncrash 1 2');
    const request = cluster.client(1).write('x', 1);
    cluster.tick(600);
    return { cluster, request };
  }
  const statementsOf = (failures: RaftFailure[]) =>
    failures.map(({ failure }) => failure.statement);

  it('fails at a request that has timed out', () => {
    const { cluster } = stuck();
    cluster.expectConverges();
    expect(statementsOf(cluster.failures)).toEqual(['client 1 writes x = 1']);
  });

  it('accepts a timeout that the program has looked at', () => {
    const { cluster, request } = stuck();
    expect(request.outcome?.status).toBe('unknown');
    cluster.expectConverges();
    expect(cluster.failures).toEqual([]);
  });

  it('accepts a fault once it has struck', () => {
    const cluster = createCluster({ collect: true });
    cluster.do('elect 0\nwhen 0 has foo: crash 2');
    cluster.expectConverges();
    cluster.do('client foo\ntick 9');
    cluster.expectConverges();
    expect(statementsOf(cluster.failures)).toEqual(['when 0 has foo: crash 2']);
  });
});
