// What a library's list of known bugs says about each fix. It runs only the scenarios of that fix's entry, as `suite` does.

import { join } from 'node:path';
import { loadModules, type Modules } from '../../../apps/system/engine-loader.ts';
import { checkedText } from '../../../apps/system/failures/verdict-words.ts';
import { titleOf } from '../../../apps/system/known/cases.ts';
import { readKnownFile } from '../../../apps/system/known/format.ts';
import { Scenarios } from '../../../apps/system/known/scenarios.ts';
import { entryVerdictsOf } from '../../../apps/system/known/standing.ts';
import { Verifier } from '../../../apps/system/known/verifier.ts';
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
  const modules = await loadModules({ adapter }, root);
  const ask = async (fix: Fix, kind: string, bugs: readonly string[]) => {
    switches.set(bugs);
    const { answer, why } = await verdictOn(fix, modules, job);
    if (kind !== 'without' || answer !== 'found again') say(`${kind} ${fix.id}: ${answer}: ${why}`);
    return answer;
  };
  const on: Verdict['answer'][] = [];
  const off: Verdict['answer'][] = [];
  const half: Verdict['answer'][] = [];
  try {
    for (const fix of fixes) {
      if (fix.isHalf) {
        half.push(await ask(fix, 'half', only(planted, fix.id)));
      } else {
        on.push(await ask(fix, 'only', only(planted, fix.id)));
        off.push(await ask(fix, 'without', without(planted, fix.id)));
      }
    }
  } finally {
    modules.raft?.end();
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

async function verdictOn(fix: Fix, modules: Modules, job: VerdictJob): Promise<Verdict> {
  const { copy, root, signal } = job;
  const path = join(root, copy.library.known);
  const file = readKnownFile(path, copy.library.known);
  const entry = file.findings.findIndex((one) => titleOf(one) === fix.bug);
  if (entry < 0) return { answer: 'cannot tell', why: `the list has no entry "${fix.bug}"` };
  const checks = { implementation: modules.raft?.about };
  const verifier = new Verifier(file, new Scenarios(path, root, modules), checks);
  // One scenario that shows the bug is enough.
  const isShown = (): boolean => verifier.shown.size > 0;
  await verifier.verify((listed) => listed.entry === entry && !isShown(), signal);
  signal.throwIfAborted();
  const { fixed, unfixed, undecided } = entryVerdictsOf(file, verifier, {
    met: [],
    runs: {},
    commandOf: ({ kind }) => kind,
  });
  const checked = fixed.at(0)?.checked;
  if (checked !== undefined) return { answer: 'fixed', why: checkedText(checked) };
  if (undecided.length > 0) return { answer: 'cannot tell', why: undecided[0].why };
  const [own] = verifier.shown.keys();
  return { answer: 'found again', why: unfixed.at(0)?.why ?? `${own?.scenario} shows it` };
}
