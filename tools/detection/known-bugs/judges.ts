// What `npm run known-bugs` can run on a library with fixes, and what it prints about that.

import { counted } from '../../../sim/view/index.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { ownTestsJudge } from '../planting-go/own-tests.ts';
import type { FuzzSession } from '../shared/trials.ts';
import { type CatchTable, SEARCH_TITLES } from '../shared/table.ts';
import { brokenTests } from './broken-tests.ts';
import type { Fix } from './fix.ts';
import { search } from './search.ts';
import { judgeVerdicts } from './verdicts.ts';

export interface Job {
  readonly copy: LibraryCopy<Fix>;
  /** The fixes that the options choose. The copy has all of them. */
  readonly fixes: readonly Fix[];
  /** Gets the results of the suite and the random runs. */
  readonly table: CatchTable;
  readonly session: FuzzSession;
  /** False if the options name some fixes. */
  readonly isWhole: boolean;
  readonly root: string;
  readonly signal: AbortSignal;
  readonly say: (line: string) => void;
}

export const JUDGE_NAMES = ['suite', 'runs', 'tests', 'verdicts'] as const;

/** Each returns whether it saw nothing wrong. */
export const JUDGES: Record<(typeof JUDGE_NAMES)[number], (job: Job) => Promise<boolean>> = {
  suite: (job) => searchBugs(job, undefined),
  runs: (job) => searchBugs(job, job.session),
  tests: runOwnTests,
  verdicts: judgeVerdicts,
};

async function searchBugs(job: Job, session: FuzzSession | undefined): Promise<boolean> {
  const { copy, fixes, isWhole, say, table } = job;
  const title = SEARCH_TITLES[session === undefined ? 'suite' : 'runs'];
  const wanted = fixes.filter(({ isHalf, byDesign }) => !isHalf && !(byDesign && isWhole));
  let red = 0;
  const { trials, missed } = await search(
    { ...job, session, wanted },
    {
      found(fix, trial, failure) {
        table.found(fix.id, title, trial);
        say(`found ${fix.id}: ${trial}: ${failure}`);
      },
      red(trial, what) {
        red += 1;
        say(`red with all fixes: ${trial} ${what}`);
      },
    },
  );
  const unit = session === undefined ? 'test' : 'run';
  for (const [{ id }, strikes] of missed) table.missed(id, title, strikes);
  const bugs = `${wanted.length - missed.size} of ${counted(wanted.length, 'bug')} found`;
  say(`${copy.library.name}: ${counted(trials, unit)}, ${red} red with all fixes, ${bugs}`);
  return red === 0;
}

async function runOwnTests({ copy, signal, say }: Job): Promise<boolean> {
  const judge = await ownTestsJudge(copy, signal);
  const broken = await brokenTests(judge, copy.planted);
  let isDeclared = true;
  for (const { test, by } of broken) {
    const declaring = copy.planted.filter(({ breaks }) => breaks?.includes(test));
    const isSame = declaring.length > 0 && by.every((id) => declaring.some((fix) => fix.id === id));
    const advice = isSame ? '' : '; add the test to "breaks"';
    say(`${test} fails with ${by.join(', and with ') || 'several fixes together'}${advice}`);
    isDeclared &&= isSame;
  }
  const tests = counted(judge.trials.length, 'own test');
  say(`${copy.library.name}: the fixes break ${broken.length} of ${tests}`);
  return isDeclared;
}
