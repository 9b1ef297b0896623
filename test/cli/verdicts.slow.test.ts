// One table of files, with the verdict that the manual gives each in every place that shows one.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { expectScenario, runScenario } from '../../api/index.ts';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { service as viewer } from '../../apps/web/engine/service.ts';
import { expectFile, runFile, startAdapter } from '../../integrations/node/index.ts';
import { raftFile, type WhitewaterTaskMeta } from '../../integrations/vitest/runtime.ts';
import { editorFor } from '../lsp/editor.ts';
import { runIn } from '../web/carried.ts';
import { runProcess } from './built-command.ts';
import { objectsOf } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

/** Edits of the example Raft for JavaScript: the file, a text in it, and what replaces that text. */
const RAFTS = {
  plain: [],
  // A leader reports no vote, which breaks only a convention.
  'hides its vote': [
    ['adapter.mjs', "failOn: 'convention'", "failOn: 'act'"],
    [
      'adapter.mjs',
      'vote, leader, commit, members } }',
      "vote: role === 'leader' ? -1 : vote, leader, commit, members } }",
    ],
  ],
  // Of all its processes, one votes once for an outdated log.
  'slips once': [
    ['raft.mjs', ' && isFree && isUpToDate;', ' && isFree && (isUpToDate || slips());'],
    [
      'raft.mjs',
      'const NOBODY',
      `import { mkdirSync } from 'node:fs';
       const slips = () => mkdirSync(new URL('slipped', import.meta.url), { recursive: true }) !== undefined;
       const NOBODY`,
    ],
  ],
} as const;

interface Row {
  /** Semicolons separate lines. */
  readonly text: string;
  readonly raft?: keyof typeof RAFTS;
  readonly strict?: true;
  /** The text with which the file was added to a list of known bugs. */
  readonly listed?: string;
  /** `known` stands for a failure that the list accepts. */
  readonly verdict: string;
  /** What each report of that verdict says. */
  readonly says?: RegExp;
  /** Where the manual gives another verdict. */
  readonly except?: Partial<Record<keyof typeof PLACES, string>>;
}

const WRONG = 'test "t"; cluster of 3; tick until one leader; check no leader';
const UNTESTED = 'test "t"; cluster of 3; when 0.term is 99: crash 0; tick until one leader';
const LEARNER = 'cluster of 3; tick until one leader; add 3 as learner; tick 50';
const ELECTION = 'cluster of 1; tick 40; no convergence';

// The editor runs only the built-in Raft, and has no `--strict`. It and `expectFile` read no list.
const ROWS: Readonly<Record<string, Row>> = {
  'a pass': { text: 'cluster of 3; tick until one leader', verdict: 'passed' },
  'a known bug': {
    text: WRONG,
    listed: WRONG,
    verdict: 'known',
    except: { expectFile: 'failed', editor: 'failed', 'view and the viewer': 'failed' },
  },
  'an untested line': { text: UNTESTED, verdict: 'failed', says: /never (ran|fired|became true)/ },
  'an untested line in the scenario of a known bug': {
    text: UNTESTED,
    listed: WRONG,
    verdict: 'passed',
    except: { expectFile: 'failed', editor: 'failed' },
  },
  'an unexplained skip after a pass': {
    text: `cluster of 3; tick until one leader; ${LEARNER}`,
    raft: 'plain',
    verdict: 'broken',
    says: /cannot run the test/,
    except: { editor: 'passed' },
  },
  'an unexplained skip on the built-in Raft': {
    text: 'cluster of 3 with setting asyncWrites 1; tick until one leader',
    verdict: 'broken',
    says: /cannot run the test/,
  },
  'an explained skip': {
    text: `cluster of 3; tick until one leader; test "t"; needs learners; ${LEARNER}`,
    raft: 'plain',
    verdict: 'passed',
  },
  'a line without effect, with --strict': {
    text: 'cluster of 3; heal; eventually one leader',
    strict: true,
    verdict: 'failed',
    says: /changed nothing/,
    except: { vitest: 'passed', editor: 'passed' },
  },
  'a broken convention that only warns': {
    text: ELECTION,
    raft: 'hides its vote',
    verdict: 'passed',
  },
  'a saved failure without `fail on`': {
    text: withStatementChecksum(`edition 0.6\n${ELECTION.replaceAll('; ', '\n')}\n`),
    raft: 'hides its vote',
    verdict: 'violated',
    except: { editor: 'passed' },
  },
  'a failure with a cause': {
    text: 'cluster of 3; crash 1 2; tick until one leader',
    verdict: 'failed',
    says: /without line 2|cause: crash 1 2/i,
  },
  'a failure that does not repeat': {
    text: 'cluster of 3; elect 0; isolate 2; client foo; tick 5; crash 0; heal; campaign 2; tick 5',
    raft: 'slips once',
    verdict: 'violated',
    says: /two runs of the same test differ/,
    except: { editor: 'passed' },
  },
};

interface Setup {
  readonly folder: string;
  readonly text: string;
  readonly adapter: string | undefined;
  readonly known: string | undefined;
  readonly strict: boolean;
  readonly flags: readonly string[];
}

/** The verdict of the file, and its report. */
type Shown = readonly [verdict: string, report?: string];

const editor = editorFor();

/** A file has the verdict of its first test that has neither passed nor been skipped. */
const ofFile = (verdicts: readonly unknown[]): string =>
  String(verdicts.find((one) => one !== 'passed' && one !== 'skipped') ?? 'passed');

const isGreen = (verdict: string): boolean => verdict === 'passed' || verdict === 'known';

async function inRun({ folder, flags }: Setup, ...more: string[]): Promise<Shown> {
  // Threads need the built command.
  const type = more.length > 0 ? runProcess : whitewater;
  const ended = await type(folder, ['run', 'a.raft', '--json', ...flags, ...more]);
  const tests = objectsOf(ended).filter(({ type }) => type === 'test');
  const verdict = ofFile(tests.map((one) => (one.accepted === true ? 'known' : one.verdict)));
  expect(ended.status === 0, ended.err).toBe(isGreen(verdict));
  return [verdict, ended.out];
}

const PLACES = {
  run: (setup: Setup) => inRun(setup),
  'run --jobs 2': (setup: Setup) => inRun(setup, '--jobs', '2'),
  async vitest({ folder, text, adapter, known }: Setup): Promise<Shown> {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    onTestFinished(() => log.mockRestore());
    const sources = [['a.raft', text]] as const;
    const file = raftFile({
      path: 'a.raft',
      sources,
      folder,
      seed: '1',
      limits: {},
      adapter,
      known,
    });
    const verdicts = [];
    let report = '';
    for (const index of text.match(/^cluster/gm)!.keys()) {
      const meta: { whitewater?: WhitewaterTaskMeta } = {};
      const error = await file.run(index, { meta }, undefined, () => undefined).catch(String);
      const { verdict } = meta.whitewater!;
      verdicts.push(error === undefined && verdict === 'failed' ? 'known' : verdict);
      expect(error === undefined).toBe(isGreen(ofFile(verdicts)));
      report += error ?? '';
    }
    return [ofFile(verdicts), report];
  },
  async expectFile({ folder, adapter, strict }: Setup): Promise<Shown> {
    try {
      expectFile(join(folder, 'a.raft'), { folder, strict, ...(adapter && { adapter }) });
      return ['passed'];
    } catch (error) {
      const { message } = error as Error;
      return [ofFile(message.match(/^\w+(?= {2}a\.raft:)/gm) ?? ['no verdict']), message];
    }
  },
  async 'view and the viewer'({ folder, flags }: Setup): Promise<Shown> {
    const words = ['view', 'a.raft', '--json', '--no-open', '-o', 'a.html', ...flags];
    const [{ verdict }] = objectsOf(await runProcess(folder, words));
    const { scenario, recorded } = await runIn(folder, 'a.html');
    // The viewer shows a recorded result, or else makes the run itself.
    const shown = recorded?.result ?? (await viewer.run({ scenario, bug: undefined }, 300)).run!;
    expect(shown.verdict).toBe(verdict);
    const told = 'explanation' in shown ? [shown.explanation, await viewer.findCause(300)] : shown;
    return [shown.verdict, JSON.stringify(told)];
  },
  async editor({ text }: Setup): Promise<Shown> {
    const { diagnostics, hints } = await editor.open(text);
    const error = diagnostics.find(({ severity }) => severity === 1);
    if (error === undefined) expect(JSON.stringify(hints)).toContain('✓ passes');
    return [String(error?.code ?? 'passed'), JSON.stringify(diagnostics)];
  },
};

function adapterIn(folder: string, raft: keyof typeof RAFTS): string {
  for (const name of ['kit', 'adapter.mjs', 'main.mjs', 'raft.mjs'])
    cpSync(join('adapters/javascript', name), join(folder, name), { recursive: true });
  for (const [name, old, edited] of RAFTS[raft]) {
    const code = readFileSync(join(folder, name), 'utf8');
    expect(code).toMatch(old);
    writeFileSync(join(folder, name), code.replace(old, edited));
  }
  return `"${process.execPath}" "${join(folder, 'main.mjs')}"`;
}

async function setupFor({ text: lines, raft, listed, strict }: Row): Promise<Setup> {
  const text = lines.replaceAll('; ', '\n');
  const folder = folderWith({ 'a.raft': (listed ?? '').replaceAll('; ', '\n') });
  const known = listed && 'known.json';
  if (known) await whitewater(folder, ['run', 'a.raft', '--known', known, '--update-known']);
  writeFileSync(join(folder, 'a.raft'), text);
  const adapter = raft && adapterIn(folder, raft);
  const flags = [
    ...(adapter ? ['--adapter', adapter] : []),
    ...(known ? ['--known', known] : []),
    ...(strict ? ['--strict'] : []),
  ];
  return { folder, text, adapter, known, strict: strict ?? false, flags };
}

describe.each(Object.entries(ROWS))('%s', (_name, row) => {
  test.each(Object.keys(PLACES) as (keyof typeof PLACES)[])('in %s', async (place) => {
    const [verdict, report] = await PLACES[place](await setupFor(row));
    expect(verdict, report).toBe(row.except?.[place] ?? row.verdict);
    if (verdict === row.verdict && report !== undefined) expect(report).toMatch(row.says ?? /^/);
  });
});

test('an unexplained skip is `skipped` only in `runScenario`, and never passes', async () => {
  const { folder, text, adapter } = await setupFor(ROWS['an unexplained skip after a pass']);
  using started = startAdapter(adapter!);
  const options = { adapter: started };
  const tests = (verdict: string) => [{ verdict: 'passed' }, { verdict }];
  expect(runScenario(text, options)).toMatchObject({ passed: false, tests: tests('skipped') });
  expect(runFile(join(folder, 'a.raft'), options)).toMatchObject({
    passed: false,
    tests: tests('broken'),
  });
  expect(() => expectScenario(text, options)).toThrow('needs changes');
});

describe('a failure that `explore` sees only once', () => {
  const SCOPE = '2 terms, partitions, 4 lines';

  test('makes the command exit with 1', async () => {
    const { folder, flags } = await setupFor({ text: '', raft: 'slips once', verdict: '' });
    const { status, out } = await whitewater(folder, ['explore', '--scope', SCOPE, ...flags]);
    expect(status).toBe(1);
    expect(out).toContain('A failure did not repeat');
  });

  test('fails a test with that statement', async () => {
    const text = `cluster of 3; explore ${SCOPE}`;
    const [verdict] = await inRun(await setupFor({ text, raft: 'slips once', verdict: '' }));
    expect(verdict).toBe('failed');
  });
});
