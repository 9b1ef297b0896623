// Takes the bugs of a search to their files: saves each recorded run, shrinks it, and runs the result once more.

import { bugKeyOfSymptom, type Symptom } from '../../../sim/index.ts';
import { fingerprinted, hasFingerprint } from '../files/fingerprint.ts';
import type { BugFiles, FailureFolder } from './folder.ts';
import { remarksIn, type SearchRate, withRemarks } from './remarks.ts';
import { statementsIn } from './statements.ts';

/** A failed run. */
export interface RecordedRun extends Symptom {
  readonly index: number;
  /** Everything that the run did, as a scenario; null if the run did not come back. */
  readonly plan: string | null;
}

/** What shrinking came to. The text is null if there is no scenario. */
export interface ShrinkAnswer {
  readonly text: string | null;
  /** What ended shrinking early, unless that was an interruption or its budget. */
  readonly problem?: string | undefined;
}

/** What triage needs of its command. */
export interface Ports<Run> {
  readonly folder: FailureFolder;
  readonly signal: AbortSignal;
  filesOf(run: Run): BugFiles;
  /** Absent for `--no-shrink`. */
  readonly shrink?: ((run: Run, plan: string) => Promise<ShrinkAnswer>) | undefined;
}

/** The files of a bug, as people type them. */
export interface SavedBug {
  /** Everything that the run did. */
  readonly plan: string | null;
  /** What that was shrunk to, and its text. */
  readonly shrunk: string | null;
  readonly text: string | null;
  /** Why a file is missing, or larger than it could be. */
  readonly problem?: string | undefined;
}

/** No scenario that is complete is shrunk again, so whatever is repeated after an interruption changes nothing. */
export class Triage<Run extends RecordedRun> {
  private readonly ports: Ports<Run>;

  constructor(ports: Ports<Run>) {
    this.ports = ports;
  }

  /** Saves a recorded run. Returns why not, if it does not parse. */
  record(run: Run): string | undefined {
    const { folder } = this.ports;
    const { plan } = this.ports.filesOf(run);
    if (run.plan === null || folder.has(plan)) return undefined;
    return folder.save(plan, withRemarks(run.plan, { key: bugKeyOfSymptom(run) }));
  }

  /** Removes a recorded run whose bug has a shorter one on disk now, unless it was shrunk. */
  replace(run: Run, shorter: Run): void {
    const { folder } = this.ports;
    const [old, kept] = [run, shorter].map((one) => this.ports.filesOf(one));
    if (old.plan !== kept.plan && folder.has(kept.plan) && !folder.has(old.shrunk))
      folder.remove(old.plan);
  }

  /** Saves and shrinks a run, as far as that has not been done. After an interruption, it keeps the smallest so far. */
  async save(run: Run, rate?: SearchRate): Promise<SavedBug> {
    const { folder } = this.ports;
    const names = this.ports.filesOf(run);
    const problem = this.record(run) ?? (await this.shrink(run, names.shrunk, rate));
    const [plan, shrunk] = [names.plan, names.shrunk].map((name) =>
      folder.has(name) ? folder.shownFile(name) : null,
    );
    return { plan, shrunk, text: folder.textOf(shrunk), problem };
  }

  private async shrink(run: Run, name: string, rate?: SearchRate): Promise<string | undefined> {
    const { folder, shrink, signal } = this.ports;
    const saved = folder.textOf(name);
    if (!folder.isFree(name)) return undefined;
    if (saved !== null && remarksIn(saved).unfinished !== 'interrupted') {
      // A shard or a shorter search has saved it, and knew fewer runs.
      const isOlder = (remarksIn(saved).rate?.runs ?? Infinity) < (rate?.runs ?? 0);
      const text = withRemarks(saved, { rate });
      if (isOlder) folder.write(name, hasFingerprint(saved) ? fingerprinted(text) : text);
      return undefined;
    }
    // Without a finding, the implementation did not answer, and each candidate would wait as long.
    const isSilent = run.verdict === 'stalled' && run.finding === undefined;
    if (shrink === undefined || run.plan === null || isSilent || signal.aborted) return undefined;
    const { text, problem } = await shrink(run, run.plan);
    if (text === null) return problem;
    // A second interruption may have come sooner than the first.
    const isWorse =
      remarksIn(text).unfinished === 'interrupted' &&
      saved !== null &&
      statementsIn(text) > statementsIn(saved);
    if (isWorse) return problem;
    return folder.save(name, withRemarks(text, { key: bugKeyOfSymptom(run), rate })) ?? problem;
  }
}

/**
 * Begins the work on the items in their order, on at most `width` at a time, and yields each result as soon as it is
 * ready. If the work or the caller throws, `stop` is called, and nothing is under way afterwards.
 */
export async function* asReady<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
  { width, stop }: { readonly width: number; readonly stop: () => void },
): AsyncGenerator<readonly [Item, Result]> {
  const underWay = new Map<Item, Promise<readonly [Item, Result]>>();
  let next = 0;
  const fill = (): void => {
    for (; underWay.size < width && next < items.length; next += 1) {
      const item = items[next];
      const done = work(item).then((result) => [item, result] as const);
      // The race below hears of an error, but may begin later.
      done.catch(() => undefined);
      underWay.set(item, done);
    }
  };
  try {
    for (fill(); underWay.size > 0;) {
      const ready = await Promise.race(underWay.values());
      underWay.delete(ready[0]);
      fill();
      yield ready;
    }
  } finally {
    if (underWay.size > 0) stop();
    await Promise.allSettled(underWay.values());
  }
}
