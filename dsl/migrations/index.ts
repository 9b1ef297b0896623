// The readers of what earlier releases stored: scenarios, replay ids, links, lists of known bugs, fuzz sessions
// and traces. They stand in front of today's code, which knows no older meaning. This entry point does not load
// the parser, which reads scenarios through scenarios.ts and failure-files.ts.

export {
  changedRunNotes,
  EDITION_OF_UNDATED_RUNS,
  mayDifferText,
  storedRunOf,
  whyRunMayDiffer,
  withSavingRelease,
} from './changed-runs.ts';
export { hasLinkChecksum, migratedLink } from './links.ts';
export {
  CaseConverter,
  drawsAlike,
  findReplacementViolation,
  predatesNamedTests,
} from './lists.ts';
export { carriesRunHash, editionOfVersion, isReplayable, namesPlantedBug } from './replay-ids.ts';
export {
  FIRST_PROGRESS_RELEASE,
  JOURNAL_FILE,
  progressOfFirstFormat,
  releaseOfOpenJournal,
} from './sessions.ts';
export { completeEvent, completeFailure, completeName } from './traces.ts';
