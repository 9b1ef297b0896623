// What a library's list of known bugs says about each fix. It runs only the scenarios of that fix's entry, as `suite` does.

import { join } from 'node:path';
import { loadEngine, type Engine } from '../../../apps/engine/load.ts';
import { formatRecheckCounts } from '../../../apps/bugs/failures/verdict-words.ts';
import { knownBugTitleOf } from '../../../apps/bugs/known/cases.ts';
import { readKnownBugList } from '../../../apps/bugs/known/format.ts';
import { KnownBugScenarios } from '../../../apps/bugs/known/scenarios.ts';
import { knownBugVerdictsOf } from '../../../apps/bugs/known/standing.ts';
import { KnownBugVerifier } from '../../../apps/bugs/known/verifier.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { type Fix, only, without } from './fix.ts';

/** The least share of the whole fixes that must be called fixed. The others may be undecided. */
const FIXED_MIN = 0.9;

interface VerdictJob {
  readonly copy: LibraryCopy<Fix>;
  readonly fixes: readonly Fix[];
  readonly root: string;
  readonly signal: AbortSignal;
  readonly say: (line: string) => void;
}

interface Verdict {
  readonly answer: 'fixed' | 'cannot tell' | 'found again';
  readonly why: string;
}

/** Returns whether no bug that is there is called fixed, no fixed bug is found again, and enough are called fixed. */
export async function judgeVerdicts(job: VerdictJob): Promise<boolean> {
  const { copy, fixes, root, say } = job;
  const { planted, library } = copy;
  const { adapter, switches } = copy.buildSwitchedAdapter();
  using engine = await loadEngine({ adapter }, root);
  const ask = async (fix: Fix, kind: string, bugs: readonly string[]) => {
    switches.set(bugs);
    const { answer, why } = await verdictOn(fix, engine, job);
    if (kind !== 'without' || answer !== 'found again') say(`${kind} ${fix.id}: ${answer}: ${why}`);
    return answer;
  };
  const on: Verdict['answer'][] = [];
  const off: Verdict['answer'][] = [];
  const half: Verdict['answer'][] = [];
  for (const fix of fixes) {
    if (fix.isHalf) {
      half.push(await ask(fix, 'half', only(planted, fix.id)));
    } else {
      on.push(await ask(fix, 'only', only(planted, fix.id)));
      off.push(await ask(fix, 'without', without(planted, fix.id)));
    }
  }
  const count = (answers: readonly string[], wanted: Verdict['answer']): number =>
    answers.filter((answer) => answer === wanted).length;
  const fixedOf = (answers: readonly string[]): string =>
    `${count(answers, 'fixed')} of ${answers.length}`;
  say(
    `${library.name}: called fixed: ${fixedOf(on)} with the fix, ${fixedOf(off)} without it, ${fixedOf(half)} with a half fix; ${count(on, 'found again')} found again with the fix`,
  );
  const wrong = count([...off, ...half], 'fixed') + count(on, 'found again');
  return wrong === 0 && count(on, 'fixed') >= FIXED_MIN * on.length;
}

async function verdictOn(fix: Fix, engine: Engine, job: VerdictJob): Promise<Verdict> {
  const { copy, root, signal } = job;
  const path = join(root, copy.library.known);
  const file = readKnownBugList(path, copy.library.known);
  const entry = file.findings.findIndex((one) => knownBugTitleOf(one) === fix.bug);
  if (entry < 0) return { answer: 'cannot tell', why: `the list has no entry "${fix.bug}"` };
  const checks = { implementation: engine.raft?.about };
  const verifier = new KnownBugVerifier(file, new KnownBugScenarios(path, root, engine), checks);
  // One scenario that shows the bug is enough.
  const isShown = (): boolean => verifier.shown.size > 0;
  await verifier.verify((listed) => listed.entry === entry && !isShown(), signal);
  signal.throwIfAborted();
  const { fixed, unfixed, undecided } = knownBugVerdictsOf(file, verifier, {
    met: [],
    runs: {},
    commandOf: ({ kind }) => kind,
  });
  const checked = fixed.at(0)?.checked;
  if (checked !== undefined) return { answer: 'fixed', why: formatRecheckCounts(checked) };
  if (undecided.length > 0) return { answer: 'cannot tell', why: undecided[0].why };
  const [own] = verifier.shown.keys();
  return { answer: 'found again', why: unfixed.at(0)?.why ?? `${own?.scenario} shows it` };
}
