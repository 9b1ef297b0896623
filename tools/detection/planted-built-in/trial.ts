// One search for one bug with one seed, and what was shrunk of what it caught.

import { countStatements } from '../../../apps/bugs/failures/statements.ts';
import { type RunFailure, type Find, isViolationOf } from '../../../fuzz/index.ts';
import type { TaskOutcome } from '../../../apps/system/workers/index.ts';
import { counted } from '../../../sim/view/index.ts';
import type { Target } from './bugs.ts';
import type { Answer, SearchResult, Workers } from './workers.ts';

/** The result of a search. */
export interface Trial {
  readonly seed: string;
  /** Why nothing was found; null when something was. */
  readonly reason: string | null;
  readonly runs: number;
  readonly ticks: number;
  readonly seconds: number;
  readonly catch: Catch | null;
  /** Runs that fail without the bug as well, because of a mistake in the checks or in the core. */
  readonly falseAlarms: readonly RunFailure[];
}

/** What was found. Sizes are statements: lines that are neither comment nor blank. */
export interface Catch {
  /** Seed of the run: of several that were shrunk, the one that shrank most. */
  readonly run: string;
  /** Id of the violated property, or that the simulator stopped. */
  readonly property: string;
  readonly message: string;
  /** Whether that is the bug's own property, or one that answers to it. */
  readonly isOwn: boolean;
  readonly original: number;
  /** Null when nothing was shrunk. */
  readonly shrunk: number | null;
  readonly shrinkSeconds: number | null;
  /** The shrunk scenario. */
  readonly scenario: string | null;
  /** Why it may be larger than it need be. */
  readonly remark: string | null;
}

/** How searches are carried out. */
export interface TrialOptions {
  readonly budget: number;
  readonly shrinks: boolean;
  /** Milliseconds without a sign of life after which an engine counts as hung. */
  readonly patienceMs: number;
}

/** A trial, or the sentence why the bug cannot be planted. */
export type Tried = Trial | { readonly unplantable: string };

/** If a find shrinks to more statements than this, another one is tried. */
const LARGE_STATEMENTS = 16;
/** Finds that are shrunk, at most; the smallest result counts. */
const FINDS_MAX = 3;
/** How long the next find may take: as often as long as the first did, and seconds on top. */
const NEXT_FACTOR = 2;
const NEXT_SECONDS = 10;

/** Searches and shrinks. Undefined when `interrupted` before it was decided. */
export async function tryBug(
  target: Target,
  seed: string,
  workers: Workers,
  options: TrialOptions,
  interrupted: AbortSignal,
): Promise<Tried | undefined> {
  const { patienceMs, budget } = options;
  const bugSearch = new BugSearch(target, seed, workers, options);
  const started = performance.now();
  const answered = await bugSearch.search(budget);
  if (answered.kind !== 'answer') {
    if (interrupted.aborted) return undefined;
    return lost(seed, (performance.now() - started) / 1000, reasonOf(answered, patienceMs));
  }
  const { answer } = answered;
  if (answer.kind === 'unplantable') return { unplantable: answer.problem };
  if (answer.kind !== 'searched') return lost(seed, 0, 'its thread answered something else');
  const { find } = answer;
  if (find === null) return interrupted.aborted ? undefined : missed(seed, answer);
  const numbers = { ...numbersOf(seed, answer), reason: null };
  const first = bugSearch.catchOf(find);
  if (!options.shrinks) return { ...numbers, catch: first };
  if (interrupted.aborted) {
    return { ...numbers, catch: { ...first, remark: 'not shrunk any more' } };
  }
  let best = await bugSearch.shrunk(find);
  const seconds = NEXT_FACTOR * answer.seconds + NEXT_SECONDS;
  for (
    let finds = 1;
    finds < FINDS_MAX && isLarge(best) && bugSearch.hasTime && !interrupted.aborted;
    finds += 1
  ) {
    const next = await bugSearch.search(Math.min(budget, seconds));
    if (next.kind !== 'answer' || next.answer.kind !== 'searched') break;
    numbers.falseAlarms.push(...next.answer.falseAlarms);
    if (next.answer.find === null) break;
    best = smaller(best, await bugSearch.shrunk(next.answer.find));
  }
  return { ...numbers, catch: best };
}

/** The searches of one trial, one after the other, and what they find. */
class BugSearch {
  private readonly target: Target;
  private readonly seed: string;
  private readonly workers: Workers;
  private readonly options: TrialOptions;
  /** The number of the next run. */
  private first = 0;
  /** Seconds that are left for shrinking, whatever is shrunk. */
  private left: number;

  constructor(target: Target, seed: string, workers: Workers, options: TrialOptions) {
    this.target = target;
    this.seed = seed;
    this.workers = workers;
    this.options = options;
    this.left = options.budget;
  }

  /** Goes on until a run is caught, or for so many seconds. */
  async search(seconds: number): Promise<TaskOutcome<Answer>> {
    const { first, seed, target, options } = this;
    const { bug } = target;
    const order = { kind: 'search', bug, seed, first, seconds, runsMax: Infinity } as const;
    const answered = await this.workers.run(order, options.patienceMs);
    if (answered.kind === 'answer' && answered.answer.kind === 'searched') {
      this.first += answered.answer.runs;
    }
    return answered;
  }

  /** Whether anything more may be shrunk. */
  get hasTime(): boolean {
    return this.left > 0;
  }

  catchOf(find: Find): Catch {
    return {
      run: find.spec.seed,
      message: find.message,
      isOwn: isViolationOf(find.property, this.target.property),
      property: find.property ?? 'the simulator stopped',
      original: countStatements(find.plan),
      ...UNSHRUNK,
    };
  }

  /** A catch with what it shrinks to. */
  async shrunk(find: Find): Promise<Catch> {
    const { target, workers } = this;
    const { patienceMs } = this.options;
    const found = this.catchOf(find);
    const property = found.isOwn ? target.property : null;
    const { plan } = find;
    const order = { kind: 'shrink', bug: target.bug, plan, property, seconds: this.left } as const;
    const result = await workers.run(order, patienceMs);
    if (result.kind !== 'answer') {
      return { ...found, remark: `not shrunk: ${reasonOf(result, patienceMs)}` };
    }
    const { answer } = result;
    if (answer.kind !== 'shrunken') return { ...found, remark: problemOf(answer) };
    const { text, seconds, isCut } = answer;
    this.left -= seconds;
    return {
      ...found,
      shrunk: countStatements(text),
      shrinkSeconds: seconds,
      scenario: text,
      remark: isCut ? 'shrinking was ended before it was done' : null,
    };
  }
}

function isLarge({ shrunk }: Catch): boolean {
  return shrunk !== null && shrunk > LARGE_STATEMENTS;
}

/** The one that shrank to less, with what both took; the first when that says nothing, or less of the bug. */
function smaller(first: Catch, next: Catch): Catch {
  const shrinkSeconds = (first.shrinkSeconds ?? 0) + (next.shrinkSeconds ?? 0);
  const isBetter = next.shrunk !== null && first.shrunk !== null && next.shrunk < first.shrunk;
  if (!isBetter || (first.isOwn && !next.isOwn)) return { ...first, shrinkSeconds };
  const remarks = [
    `shrunk from run ${next.run}: what run ${first.run} showed came to ${counted(first.shrunk, 'statement')}`,
    ...(next.remark === null ? [] : [next.remark]),
  ];
  return { ...next, shrinkSeconds, remark: remarks.join('; ') };
}

function problemOf(answer: Answer): string {
  return `not shrunk: ${'problem' in answer ? answer.problem : 'its thread answered something else'}`;
}

const UNSHRUNK = { shrunk: null, shrinkSeconds: null, scenario: null, remark: null };

function numbersOf(
  seed: string,
  { runs, ticks, seconds, falseAlarms }: SearchResult,
): Omit<Trial, 'reason' | 'catch' | 'falseAlarms'> & { falseAlarms: RunFailure[] } {
  return { seed, runs, ticks, seconds, falseAlarms: [...falseAlarms] };
}

function missed(seed: string, searched: SearchResult): Trial {
  const reason = `${counted(searched.runs, 'run')} in ${searched.seconds.toFixed(0)} s showed nothing`;
  return { ...numbersOf(seed, searched), reason, catch: null };
}

function lost(seed: string, seconds: number, reason: string): Trial {
  return { seed, reason, seconds, runs: 0, ticks: 0, catch: null, falseAlarms: [] };
}

function reasonOf(
  answered: Exclude<TaskOutcome<Answer>, { kind: 'answer' }>,
  patienceMs: number,
): string {
  if (answered.kind === 'lost') {
    return `its thread ended: ${answered.error.message.split('\n')[0] ?? ''}`;
  }
  const { megabytes } = answered;
  return megabytes === null
    ? `loops for ever: no sign of life for ${patienceMs / 1000} s, so it was ended`
    : `grows for ever: it took ${megabytes} MB without a sign of life, so it was ended`;
}
