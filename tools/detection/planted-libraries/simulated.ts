// Whitewater as a judge: the suite, or the runs of a fuzz session, with the library's known findings.

import { join } from 'node:path';
import { loadModules, type Modules } from '../../../apps/system/engine-loader.ts';
import { UsageError } from '../../../apps/system/exit.ts';
import { testAt } from '../../../apps/system/known/suite-tests.ts';
import type { TestResult } from '../../../dsl/index.ts';
import { brokenBy, findingName, isSpecific, matchOf, signatureOf } from '../../../sim/index.ts';
import { quoted } from '../../../sim/view/index.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import type { Failure, Judge } from './search.ts';
import { finish } from '../shared/scenario.ts';
import { Switches } from '../planting-go/switches.ts';
import { type FuzzSession, randomTrials, suiteTrials } from '../shared/trials.ts';

/** One trial in so many is also made with the published library, to see that a bug that is off is off. */
const COMPARED_EVERY = 25;

/** Without a fuzz session, it is the suite. Errors: a `UsageError` if the adapter cannot be built. */
export async function simulatedJudge(
  copy: LibraryCopy,
  session: FuzzSession | undefined,
  root: string,
  signal: AbortSignal,
): Promise<Judge> {
  const ids = copy.planted.map(({ id }) => id);
  const switches = new Switches(join(copy.folder, 'switches'), ids);
  const command = switches.commandFor(copy.buildAdapter('planted'));
  const { known } = copy.library;
  // The list is checked on the library for which it was written.
  const adapter = quoted(copy.buildAdapter('unchanged'));
  const unchanged = await loadModules({ adapter, known }, root);
  // Planting moves the line of a known panic.
  const patterns = (unchanged.patterns ?? []).map(({ line: _line, ...pattern }) => pattern);
  const planted = await loadModules({ adapter: command, patterns }, root);
  const trials = session === undefined ? suiteTrials(planted, root) : randomTrials(session);
  const names = [...trials.keys()];
  const uncompared = new Set(names.filter((_, offset) => offset % COMPARED_EVERY === 0));

  const resultOf = (trial: string, modules: Modules): Promise<TestResult> => {
    const run = trials.get(trial)?.start(modules);
    if (run === undefined) throw new Error(`there is no trial ${trial}`);
    return finish(run, signal);
  };
  return {
    trials: names,
    width: 1,
    repeats: 1,
    async attempt(trial, bug) {
      switches.set(bug);
      const result = await resultOf(trial, planted);
      const struck = switches.struck();
      const isCompared = bug === undefined && uncompared.delete(trial);
      if (isCompared && (await resultOf(trial, unchanged)).hash !== result.hash) {
        throw new UsageError(
          `with all bugs off, ${copy.library.name} differs from the published library in ${trial}`,
          'the text that an edit adds must change nothing unless BUG is true',
        );
      }
      const path = trials.get(trial)?.path;
      const place = path === undefined ? undefined : testAt(path, result.test);
      const { isAccepted } = matchOf(patterns, result, place);
      return { struck, failure: failureOf(result, isAccepted) };
    },
    close() {
      planted.raft?.end();
      unchanged.raft?.end();
    },
  };
}

function failureOf(result: TestResult, isKnown: boolean): Failure | undefined {
  if (result.failure === undefined) return undefined;
  const { finding, message } = result.failure;
  const property = finding?.property ?? brokenBy(result);
  const name = finding === undefined ? property : findingName(finding);
  // A rule with its facts says enough. A line of a test, or a bare harm, does not.
  const signature =
    finding !== undefined && isSpecific(finding) ? name : signatureOf(name, message);
  return { signature, property, message, isKnown };
}
