// An entry expires as a whole, and only on evidence. Nothing but a change to the library removes or adds a case.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../../apps/engine/load.ts';
import { UsageError } from '../../../apps/system/common/exit.ts';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugCase,
  type KnownBugListFile,
} from '../../../apps/bugs/known/format.ts';
import type { KnownBugSummary } from '../../../apps/bugs/known/summary.ts';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { findRule } from '../../../sim/checks/catalogue.ts';
import { AdapterFailure } from '../../../sim/protocol/index.ts';
import { partialAdapter } from '../../protocol/partial-adapter.ts';
import { objectsOf } from '../odd-library.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';
import { inject } from './injected.ts';
import { withFewFaults } from './few-faults.ts';

withFewFaults();

const [VOTE, LACKS, EARLY] = [
  'vote-for-shorter-log',
  'leader-lacks-entry',
  'uncommitted-entry-applied',
];
const scenario = (size: number, above = '') => `${above}cluster of ${size}\nelect 0\ntick 3\n`;

function caseOf(rule: string, file = 'two.raft'): KnownBugCase {
  return { property: findRule(rule)?.property ?? '', rule, scenario: file, seenWith: '2.0.0' };
}

function project(cases: KnownBugCase[], more: Partial<KnownBugListFile> = {}) {
  const findings = [{ title: 'A', reason: 'a reason', cases }];
  const list = {
    ...KNOWN_BUGS_FILE_FORMAT,
    implementation: { name: 'whitewater' },
    findings,
    ...more,
  };
  const folder = folderWith({
    'one.raft': scenario(1),
    'two.raft': scenario(2),
    'three.raft': scenario(3),
    'seeded.raft': scenario(2, 'seed 7\n'),
    'k.json': JSON.stringify(list),
  });
  const words = ['--known', 'k.json', '--no-cause'];
  return {
    folder,
    words,
    isIntact: () =>
      expect(JSON.parse(readFileSync(join(folder, 'k.json'), 'utf8'))).toMatchObject({ findings }),
    run: async (...typed: string[]) => {
      const done = await whitewater(folder, ['run', ...typed, ...words, '--json']);
      return { status: done.status, ...(objectsOf(done).at(-1)!.knownFindings as KnownBugSummary) };
    },
  };
}

test('an entry keeps all its cases while one scenario shows it', async () => {
  inject(({ nodes }) => [[], [VOTE], [], [LACKS]][nodes.length]);
  const { run, isIntact } = project([caseOf(VOTE), caseOf(LACKS, 'three.raft')]);
  const summary = await run('one.raft', '--update-known');
  expect(summary).toMatchObject({ status: 0, added: 0, fixed: [], seen: [{ runs: 1 }] });
  expect(summary.stale).toMatchObject([{ scenario: 'two.raft', counts: true, removed: false }]);
  isIntact();
});

test.each(['two.raft', 'seeded.raft'])(
  'an entry stays if %s shows it on another seed',
  async (file) => {
    inject(({ nodes, setup }) => (nodes.length === 1 || setup.seed === '9' ? [VOTE] : []));
    const one = { ...caseOf(VOTE, file), alsoIn: ['./one.raft: test at line 1'] };
    const summary = await project([one]).run('one.raft');
    expect(summary).toMatchObject({ status: 0, fixed: [], seen: [{ runs: 1 }] });
  },
);

slow.test(
  'an entry whose scenarios all need their seed stays undecided without a search',
  async () => {
    const { run, isIntact, folder, words } = project([caseOf(VOTE, 'seeded.raft')]);
    expect(await run('one.raft', '--update-known')).toMatchObject({
      fixed: [],
      undecided: [{ entry: 0 }],
    });
    isIntact();
    const { out } = await whitewater(folder, ['run', 'seeded.raft', ...words]);
    expect(out.split('\n').slice(2, 5)).toMatchInlineSnapshot(`
    [
      "cannot tell: A (seeded.raft: it may show only with some seeds, and no rate is recorded for a search like this one)",
      "to find out, type whitewater fuzz seeded.raft --known k.json",
      "if you know that such a bug is fixed, delete its entry from k.json",
    ]
  `);
    const mixed = project([caseOf(VOTE, 'seeded.raft'), caseOf(VOTE)]);
    expect((await mixed.run('two.raft')).fixed).toMatchObject([{ cases: 2, remaining: 0 }]);
  },
);

test('with a looser --fail-on, a known failure stays known, and nothing is fixed', async () => {
  const looser = ['two.raft', '--fail-on', 'outcome', '--update-known'];
  const { run, isIntact } = project([caseOf(EARLY)]);
  expect(await run(...looser)).toMatchObject({ fixed: [], undecided: [{ entry: 0 }] });
  inject(() => [EARLY, 'states-differ']);
  expect(await run(...looser)).toMatchObject({ status: 0, stale: [] });
  // Neither the listed scenario nor the test adds its new failure.
  inject(() => ['states-differ']);
  const other = await run('one.raft', ...looser.slice(1));
  expect(other.whyUnchanged).toContain('--fail-on outcome');
  expect(other.status).toBe(1);
  isIntact();
});

test.each([2, 3] as const)(
  'an adapter that reports less changes no list of version %i',
  async (version) => {
    const raft = partialAdapter(['status']);
    const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockResolvedValue(raft);
    onTestFinished(() => spy.mockRestore());
    const implementation = { name: raft.about.name };
    const { run, isIntact } = project([caseOf('vote-not-durable')], { version, implementation });
    const summary = await run('one.raft', '--adapter', 'odd', '--update-known');
    expect(summary).toMatchObject({ version, fixed: [], undecided: [{ entry: 0 }] });
    expect(summary.whyUnchanged).toContain('`writes`');
    isIntact();
  },
);

test('a timeout removes and adds nothing', async () => {
  inject(() => {
    throw new AdapterFailure('silent', 'no answer');
  });
  const { run, isIntact } = project([caseOf(VOTE)]);
  expect(await run('one.raft', '--update-known')).toMatchObject({ status: 1, added: 0, fixed: [] });
  isIntact();
});

test.each([
  { isKilled: true, times: 1, status: 0, added: 0 },
  { isKilled: true, times: Infinity, status: 1, added: 0 },
  { isKilled: false, times: 1, status: 0, added: 0 },
  { isKilled: false, times: Infinity, status: 0, added: 1 },
])(
  'a process that ends is listed only if it crashes again: %o',
  async ({ isKilled, times, ...expected }) => {
    let left = times;
    inject(({ nodes }) => {
      if (nodes.length !== 2 || left-- <= 0) return [VOTE];
      throw Object.assign(new AdapterFailure('exited', 'it ended'), { isKilled });
    });
    const summary = await project([caseOf(VOTE)]).run('one.raft', '--update-known');
    expect(summary).toMatchObject({ ...expected, fixed: [] });
  },
);

slow.test.runIf(existsSync('/bin/sh')).each([
  ['kill -9 $$', false],
  ['exit 137', false],
  ['kill -SEGV $$', true],
  ['exit 1', true],
])('whether an adapter that does `%s` can be listed: %s', async (end, isListed) => {
  const { AdapterProcess } = await import('../../../apps/system/adapter/process.ts');
  const adapter = new AdapterProcess(['/bin/sh', '-c', `ulimit -c 0; read -r a; ${end}`], 60_000);
  onTestFinished(() => void adapter.end());
  const failure = expect.objectContaining({ isKilled: !isListed }) as Error;
  expect(() => adapter.call({ call: 'hello', protocol: 5 })).toThrow(failure);
});

test.each([[[]], [['--update-known']]])(
  'Ctrl-C during a recheck says nothing about the entry: %j',
  async (more) => {
    const { folder, words, isIntact } = project([caseOf(VOTE)]);
    const host = hostIn(folder);
    inject(({ setup }) => (setup.seed === '3' && host.interrupt(), []));
    expect(await runCommandLine(['run', 'two.raft', ...words, ...more], host)).toBe(130);
    expect(host.out.text()).not.toMatch(/stale|fixed|cannot tell/);
    isIntact();
  },
);

test('Ctrl-C while the adapter starts is no mistake', async () => {
  const host = hostIn(project([caseOf(VOTE)]).folder);
  const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(() => {
    setImmediate(host.interrupt);
    throw new UsageError('cannot test this adapter');
  });
  onTestFinished(() => spy.mockRestore());
  expect(await runCommandLine(['run', 'two.raft', '--adapter', 'odd'], host)).toBe(130);
});
