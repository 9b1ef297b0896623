// Which stored runs may differ today. A correction applies to every run, so an older run that passes now may
// merely no longer meet its bug.

import { type EditionName, isEdition, isNewerVersion, PROPERTIES } from '../../sim/index.ts';

/** A recorded run, a saved failure or a link without an edition is from the generator of 0.5. */
export const EDITION_OF_UNDATED_RUNS = '0.5';

/** What a replay id, a link, a saved failure or a case of a list says about its origin. */
export interface StoredRun {
  readonly edition: EditionName;
  /** The release that made the run. Undefined if that is not known. */
  readonly release?: string | undefined;
  /** The run's scenario. Undefined for a replay id. */
  readonly text?: string | undefined;
}

interface Correction {
  /** The release that made it. */
  readonly release: string;
  /** The first edition whose runs never lacked it. */
  readonly edition: string;
  /** The clause that names it, or undefined if it cannot affect the run. */
  because(run: StoredRun, isBuiltIn: boolean): string | undefined;
}

/** The corrections that change hashes, those of the most runs first. CHANGELOG.md has the details. */
const CORRECTIONS: readonly Correction[] = [
  {
    release: '2.0.0',
    edition: '1.2',
    because: ({ edition }, isBuiltIn) =>
      `${isBuiltIn ? 'the built-in Raft, ' : ''}the simulated host and some statements have been corrected since edition ${edition}`,
  },
  {
    release: '2.0.0',
    edition: '2.0',
    because: (run, isBuiltIn) =>
      isBuiltIn && mayHave(run, /\bsnapshot-sent\b/)
        ? 'a heartbeat no longer counts as the event snapshot-sent'
        : undefined,
  },
  {
    release: '2.0.0',
    edition: '2.0',
    because: (run, isBuiltIn) =>
      isBuiltIn && mayHave(run, /\breads\b.*\bstale\b|\bstaleness\b/)
        ? 'a node that has just started no longer reports its data as fresh'
        : undefined,
  },
  {
    release: '2.0.0',
    edition: '2.0',
    // No generator writes this statement, so a replay id cannot have it.
    because: ({ text = '' }) =>
      /\bat event\b/.test(text) && /\b(settle|run random)\b/.test(text)
        ? '`at event` now sees the events that a later `settle` adds to its tick'
        : undefined,
  },
  {
    release: '2.0.0',
    edition: '2.0',
    because: (run, isBuiltIn) =>
      isBuiltIn && mayHave(run, /\b(?:next|deliver|message)\b.*\bsnapshot-re/)
        ? 'a fault for one message of a snapshot no longer strikes a heartbeat'
        : undefined,
  },
  {
    release: '3.0.0',
    edition: '3.0',
    because: (run, isBuiltIn) =>
      isBuiltIn &&
      mayHave(run, /\btransfer\b|\bmaxLeaderTicks\b/) &&
      mayHave(run, /\b(?:remove|demote|replace|reconfigure)\b/)
        ? 'a transfer now ends when its target stops being a voter'
        : undefined,
  },
  {
    release: '3.0.0',
    edition: '3.0',
    because: ({ text = '' }) =>
      /^needs service\b/m.test(text)
        ? 'a new cluster of `Host` now gives out sessions sooner'
        : undefined,
  },
];

/** Whether a run may have a line that matches. The generator may draw any. */
function mayHave({ text }: StoredRun, line: RegExp): boolean {
  return text === undefined || line.test(text) || /\brun random\b|^[ \t]*use\b/m.test(text);
}

/** Why a stored run may differ from the run that was stored, as a clause. Undefined if it is the same. */
export function whyRunMayDiffer(run: StoredRun, isBuiltIn: boolean): string | undefined {
  const { edition, release = '0.0.0' } = run;
  return CORRECTIONS.filter(
    (one) => isNewerVersion(one.release, release) && isNewerVersion(one.edition, edition),
  )
    .map((one) => one.because(run, isBuiltIn))
    .find((clause) => clause !== undefined);
}

/** Matches the comments that name the release which saved a file. */
const SAVED_BY = /^(?:edition .*# saved by Whitewater|# replay id|# ticket) (\d+\.\d+\.\d+)/m;
/** Matches the first comments of a shrunk failure. */
const SHRUNK_FAILURE_HEADER = /^(?:#.*\r?\n)*# Failed on /;
/** Until 0.7.0, the first comment of a shrunk failure named only the property. */
const OLDER_SHRUNK_FAILURE_HEADER = /^# ([^\n:]+) breaks: /;

/** The parts of a test that tell where it comes from. */
export interface DatedTest {
  readonly file: string;
  readonly sources: ReadonlyMap<string, string>;
  readonly writtenIn?: EditionName | undefined;
}

/**
 * Whether Whitewater has saved a test's file, as a failure or a recorded run. A shrunk failure whose `edition`
 * line was deleted has become a written test. Only those of 0.5.0 never had that line.
 */
export function isSavedFile({ file, sources, writtenIn }: DatedTest): boolean {
  const text = sources.get(file) ?? '';
  if (SAVED_BY.test(text)) return true;
  const broken = OLDER_SHRUNK_FAILURE_HEADER.exec(text)?.[1].toLowerCase();
  return writtenIn === undefined
    ? PROPERTIES.some(({ name }) => name.toLowerCase() === broken)
    : broken !== undefined || SHRUNK_FAILURE_HEADER.test(text);
}

/** Names `release` in a failure of an older edition that it saves, so that the file does not pass for an old one. */
export function withSavingRelease(text: string, release: string): string {
  return text.replace(/^edition ([\d.]+)$/m, (line, edition: string) =>
    isEdition(edition) && whyRunMayDiffer({ edition, text }, true) !== undefined
      ? `${line}  # saved by Whitewater ${release}`
      : line,
  );
}

/** The origin of a test that was stored to show a failure. `edition` is what a list of known bugs says. */
export function storedRunOf(
  { file, sources, writtenIn }: DatedTest,
  edition?: EditionName,
): StoredRun {
  const text = sources.get(file) ?? '';
  const release = SAVED_BY.exec(text)?.[1];
  return { edition: writtenIn ?? edition ?? EDITION_OF_UNDATED_RUNS, release, text };
}

/** The note for a saved file whose run may have changed. */
export function changedRunNotes(test: DatedTest, isBuiltIn: boolean): string[] {
  const why = isSavedFile(test) ? whyRunMayDiffer(storedRunOf(test), isBuiltIn) : undefined;
  return why === undefined ? [] : [mayDifferText('the saved one', why)];
}

/** The sentence that a run may differ from `stored`, without a capital or a full stop. */
export function mayDifferText(stored: string, why: string): string {
  return `this run may differ from ${stored}, because ${why}, so a pass shows no fix`;
}
