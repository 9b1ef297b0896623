// Runs the trials of a search on a copy of a library, with any of its bugs switched on.

import { loadEngine } from '../../../apps/engine/load.ts';
import { shellQuoted } from '../../../apps/command-line/index.ts';
import {
  type FuzzSession,
  randomTrials,
  type RunnableTrial,
  runTrial,
  suiteTrials,
  type TrialResult,
} from '../shared/trials.ts';
import type { LibraryCopy } from './copy.ts';
import type { BugsOn } from './switches.ts';

export interface SwitchedSearchOptions {
  readonly copy: LibraryCopy;
  /** Without a fuzz session, the trials are the tests of the suite. */
  readonly session: FuzzSession | undefined;
  /** The path of a list of known bugs. */
  readonly known?: string;
  readonly root: string;
  readonly signal: AbortSignal;
}

export interface SwitchedSearch extends Disposable {
  readonly trials: readonly string[];
  /** `struck` has the switches that made a difference in the trial, or would have. */
  run(trial: string, bugs: BugsOn): Promise<TrialResult & { readonly struck: readonly string[] }>;
  /** The trial's hash on the published library. An edit that is switched off must not change it. */
  publishedHash(trial: string): Promise<string>;
}

/** Errors: a `UsageError` if an adapter cannot be built. */
export async function openSwitchedSearch(options: SwitchedSearchOptions): Promise<SwitchedSearch> {
  const { copy, session, known, root, signal } = options;
  const { adapter, switches } = copy.buildSwitchedAdapter();
  // The list is checked on the library for which it was written.
  const published = await loadEngine(
    { adapter: shellQuoted(copy.buildAdapter('unchanged')), known },
    root,
  );
  // Planting moves the line of a known panic.
  const patterns = published.patterns?.map(({ line: _line, ...pattern }) => pattern);
  const planted = await loadEngine({ adapter, ...(patterns && { patterns }) }, root);
  const trials = session === undefined ? suiteTrials(planted, root) : randomTrials(session);
  const named = (name: string): RunnableTrial => {
    const trial = trials.get(name);
    if (trial === undefined) throw new Error(`there is no trial ${name}`);
    return trial;
  };
  return {
    trials: [...trials.keys()],
    async run(trial, bugs) {
      switches.set(bugs);
      const result = await runTrial(named(trial), planted, signal);
      return { ...result, struck: switches.struck() };
    },
    publishedHash: async (trial) => (await runTrial(named(trial), published, signal)).hash,
    [Symbol.dispose]() {
      planted.raft?.end();
      published.raft?.end();
    },
  };
}
