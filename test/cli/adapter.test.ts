// `--adapter` on the command line, with a small program in which nothing ever happens.

import { expect, test } from 'vitest';
import { createCluster } from '../../api/index.ts';
import { parseFile } from '../../dsl/index.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import { runFile, startAdapter } from '../../integrations/node/index.ts';
import { CORE } from '../../sim/index.ts';
import { runCommandLine } from '../../apps/cli/program.ts';
import { splitCommandIntoWords } from '../../apps/system/adapter/command.ts';
import { executeTest } from '../../apps/system/runs/execute.ts';
import { slow } from '../setup/tier.ts';
import { engineWith, failureOf, folderWith, hostIn, whitewater } from './surroundings.ts';
import { linesWith } from '../excerpts.ts';

const ADAPTER = `
import { createInterface } from 'node:readline';
const [version, last = Infinity] = process.argv.slice(2);
let calls = 0;
createInterface({ input: process.stdin }).on('line', (line) => {
  const { call, count: ticks } = JSON.parse(line);
  calls += 1;
  if (calls > last) {
    console.error('no entry 7');
    process.exit(3);
  }
  const hello = { protocol: 5, name: 'still raft', version, can: [], options: [] };
  const start = { status: { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 } };
  console.log(JSON.stringify({ hello, start, tick: { ticks } }[call] ?? {}));
});
`;
const QUIET = 'cluster of 1\nno convergence\ntick 3\n';
const FILES = {
  'adapter.mjs': ADAPTER,
  'a.raft': `test "quiet"\n${QUIET}`,
  'b.raft': 'needs campaign\ncluster of 1\ncampaign 0\n',
  'c.raft': 'needs step-down\ncluster of 2\nstep down leader\n',
};
const COMMAND = `"${process.execPath}" adapter.mjs`;

/** Runs a command line in the folder of the files, because adapters start in the current one. */
async function tested(words: readonly string[], adapter = `${COMMAND} 1.2`) {
  const folder = folderWith(FILES);
  const command = adapter.replace('adapter.mjs', `"${folder}/adapter.mjs"`);
  return whitewater(folder, [...words, '--adapter', command]);
}

test('a report names the implementation, and groups what was skipped', async () => {
  const { out, status } = await tested(['run']);
  expect(status).toBe(0);
  expect(out).toMatchSnapshot();
});

slow.test('reports for programs name the implementation and what was skipped', async () => {
  const json = await tested(['run', 'a.raft', 'b.raft', '--json']);
  const [first, , skipped] = json.out.split('\n').map((line) => JSON.parse(line || '{}') as object);
  expect(first).toMatchObject({ type: 'implementation', name: 'still raft', version: '1.2' });
  expect(skipped).toMatchObject({ verdict: 'skipped', skipped: { line: 1 } });
  const tap = await tested(['run', 'b.raft', 'a.raft', '--reporter', 'tap']);
  expect(tap.out).toContain('# implementation: still raft 1.2\n');
  expect(tap.out).toMatchSnapshot();
  const junit = await tested(['run', 'a.raft', 'b.raft', '--reporter', 'junit']);
  expect(junit.out).toContain('<property name="implementation" value="still raft 1.2"/>');
  expect(linesWith(junit.out, '<skipped ')).toMatchInlineSnapshot(
    `"      <skipped message="line 1: it cannot start an election when told to (to declare it: \`campaign\` in \`can\`)"/>"`,
  );
});

test('a run in which everything was skipped does not pass', async () => {
  const { err, status } = await tested(['run', 'b.raft', 'c.raft']);
  expect(status).toBe(2);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: all 2 tests were skipped, so nothing was tested
    hint: the report says why
    "
  `);
});

slow.test('an implementation that ends is a finding with its last output', async () => {
  const { out, status } = await tested(['run', 'a.raft'], `${COMMAND} 1.2 4`);
  expect(status).toBe(1);
  expect(out).toContain('test      quiet');
  expect(out).toMatchSnapshot();
});

slow.test('an adapter that does not work is a mistake in the command', async () => {
  const folder = folderWith(FILES);
  const missing = await whitewater(folder, ['run', '--adapter', './none --fast']);
  expect(missing).toMatchObject({ status: 2, out: '' });
  expect(missing.err).toMatchInlineSnapshot(`
    "whitewater: cannot test this adapter: there is no program ./none
    hint: start it by hand to see why; it must wait for calls on standard input
    "
  `);
  const piped = await whitewater(folder, ['run', '--adapter', 'a | b']);
  expect(piped.err).toMatchInlineSnapshot(`
    "whitewater: the command of an adapter does not pass through a shell, so it cannot contain |
    hint: put it in quotes, or put the command into a script
    "
  `);
});

slow.test('a replay id records the implementation, and another one causes a warning', async () => {
  const ticket = '0.5.0:clients:1:ticks=5:on=still-raft-1.1';
  const refused = await whitewater(folderWith({}), ['replay', `${ticket}:0000`]);
  expect(refused.err).toMatchInlineSnapshot(`
    "whitewater: this replay id is cut off or mistyped: its last part "0000" does not match the rest
    hint: copy the whole replay id from the report
    "
  `);
  const spec = { seed: '1', profile: 'clients', overrides: { ticks: 5 }, edition: '0.5' } as const;
  const made = formatReplayId('0.5.0', spec, 'still raft 1.1');
  expect(made).toContain(`${ticket}:`);
  expect((await tested(['replay', made, '--no-cause'])).err).toMatchInlineSnapshot(`
    "warning: this replay id was made with still-raft-1.1, and this is still-raft-1.2: the run and its hash may differ
    "
  `);
});

slow.test('a test whose adapter was ended by Ctrl-C is no finding', async () => {
  const controller = new AbortController();
  const [found] = parseFile('a.raft', QUIET).tests;
  if (found === undefined) throw new Error('there is no test');
  const engine = engineWith((each) => {
    setImmediate(() => controller.abort());
    return { verdict: 'violated', failure: failureOf(each) };
  });
  const settings = { seed: '1', trace: true };
  const { verdict, failure } = await executeTest(
    { ...engine, implementation: CORE.about },
    found,
    settings,
    controller.signal,
  );
  expect({ verdict, failure }).toEqual({ verdict: 'interrupted', failure: undefined });
});

slow.test('programs can start adapters, too', () => {
  const folder = folderWith(FILES);
  const adapter = [process.execPath, `${folder}/adapter.mjs`, '1.2'];
  expect(runFile(`${folder}/a.raft`, { folder, adapter }).passed).toBe(true);
  const started = startAdapter(adapter);
  const clusters = ['1', '2'].map((seed) => createCluster({ adapter: started, seed }));
  for (const cluster of clusters) cluster.tick(3);
  const [cluster] = clusters;
  expect(() => cluster?.do('campaign 0')).toThrowErrorMatchingSnapshot();
  started.end();
});

test('a command is quoted as usual, and nothing in it is expanded', () => {
  expect(splitCommandIntoWords(`./my\\ adapter --name="a b" '$HOME' $HOME *.js`)).toEqual([
    './my adapter',
    '--name=a b',
    '$HOME',
    '$HOME',
    '*.js',
  ]);
  expect(() => splitCommandIntoWords('  ')).toThrowErrorMatchingInlineSnapshot(
    `[UsageError: --adapter needs a command]`,
  );
});

slow.test.each([
  [['run', 'd.raft'], 'd.raft:3: check 0.term is 9'],
  [['replay', '1.1', '--nodes', '1', '--ticks', '3'], '.plan.raft:'],
])('%j --verbose names a failure before it searches', async (words, place) => {
  const host = hostIn(
    folderWith({ ...FILES, 'd.raft': 'cluster of 1\ntick 3\ncheck 0.term is 9' }),
  );
  const early: string[] = [];
  const write = (text: string): void => {
    early.push(text, host.out.text());
    host.interrupt();
  };
  const adapter = ['--adapter', `"${process.execPath}" "${host.folder}/adapter.mjs" 1.2`];
  await runCommandLine([...words, '--verbose', ...adapter], {
    ...host,
    err: { ...host.err, write },
  });
  const [notice, reportSoFar] = early;
  expect([notice.startsWith('✗ '), reportSoFar.includes('✗')]).toEqual([true, false]);
  expect(notice).toContain(place);
  // Ctrl-C skips the search, and keeps the report.
  expect(host.out.text()).toContain(notice.split('\n')[0]);
});

slow.test.each([[['run', 'd.raft']], [['replay', '1.1', '--nodes', '1', '--ticks', '3']]])(
  '%j prints the report before it searches for the cause, and only once',
  async (words) => {
    const host = hostIn(
      folderWith({ ...FILES, 'd.raft': 'cluster of 1\ntick 3\ncheck 0.term is 9' }),
    );
    const write = (text: string): void => {
      host.out.write(text);
      // An interrupted command does not search, so whatever it prints has come first.
      if (text.includes('reproduce ')) host.interrupt();
    };
    const adapter = ['--adapter', `"${process.execPath}" "${host.folder}/adapter.mjs" 1.2`];
    await runCommandLine([...words, ...adapter], { ...host, out: { ...host.out, write } });
    expect(host.out.text().match(/^✗ /gm)).toHaveLength(1);
    expect(host.out.text()).not.toContain('compare');
    expect(host.err.text()).not.toContain('✗');
  },
);
