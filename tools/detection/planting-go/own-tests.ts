// A library's own tests as a judge. Each test function runs in a process of its own.

import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { go, type LibraryCopy } from './copy.ts';
import type { Judge } from './judge.ts';
import { type BugsOn, Switches, SWITCHES_VARIABLE } from './switches.ts';

/** A test that hangs has failed. */
const TIMEOUT = '120s';

interface Package {
  readonly folder: string;
  readonly program: string;
}

/** Errors: a `UsageError` if the tests cannot be built. */
export async function ownTestsJudge(copy: LibraryCopy, signal: AbortSignal): Promise<Judge> {
  const ids = copy.planted.map(({ id }) => id);
  const { otherTests, testsAtOnce } = copy.library;
  const temporary = join(copy.folder, 'tests');
  mkdirSync(temporary, { recursive: true });
  let started = 0;

  const run = async ({ folder, program }: Package, words: string[], bug?: BugsOn) => {
    const switches = new Switches(join(temporary, `switches-${started++}`), ids);
    switches.set(bug);
    const env = { ...process.env, [SWITCHES_VARIABLE]: switches.path, TMPDIR: temporary };
    const { hasFailed, output } = await new Promise<{ hasFailed: boolean; output: string }>(
      (resolve) =>
        execFile(
          program,
          words,
          { cwd: folder, env, signal, maxBuffer: 2 ** 28 },
          (error, output) => resolve({ hasFailed: error !== null, output }),
        ),
    );
    signal.throwIfAborted();
    return { hasFailed, output, struck: switches.struck() };
  };

  const tests = new Map<string, Package & { name: string }>();
  for (const built of buildTests(copy, temporary)) {
    const { output } = await run(built, ['-test.list', '^(Test|Example|Fuzz)']);
    const prefix = built.folder === copy.source ? '' : `${basename(built.folder)}.`;
    for (const name of output.split('\n').filter((line) => line !== '' && !otherTests?.test(line)))
      tests.set(prefix + name, { ...built, name });
  }
  return {
    trials: [...tests.keys()],
    width: testsAtOnce,
    // Some of them wait for real timers, and fail by chance on a busy machine.
    repeats: 3,
    async attempt(trial, bug) {
      const test = tests.get(trial);
      if (test === undefined) throw new Error(`there is no test ${trial}`);
      const words = ['-test.run', `^${test.name}$`, '-test.failfast', '-test.timeout', TIMEOUT];
      const start = performance.now();
      const { hasFailed, struck } = await run(test, words, bug);
      const failure = { signature: trial, property: '', message: 'the test fails', isKnown: false };
      return { struck, cost: performance.now() - start, failure: hasFailed ? failure : undefined };
    },
    [Symbol.dispose]: () => undefined,
  };
}

function buildTests({ source }: LibraryCopy, temporary: string): Package[] {
  const form = '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}';
  const folders = go(source, ['list', '-f', form, './...']).split('\n').filter(Boolean);
  return folders.map((folder, offset) => {
    const program = join(temporary, `package-${offset}`);
    go(folder, ['test', '-c', '-trimpath', '-vet=off', '-o', program]);
    return { folder, program };
  });
}
