// The readers of what earlier releases stored: scenarios, replay ids, links, lists of known bugs, fuzz sessions,
// shards and traces. They stand in front of today's code, which knows no older meaning. This entry point does not
// load the parser, which reads scenarios through scenarios.ts.

export {
  changedRunNotes,
  EDITION_OF_UNDATED_RUNS,
  mayDifferText,
  storedRunOf,
  whyRunMayDiffer,
  withSavingRelease,
} from './changed-runs.ts';
export { ruleOfFileName, ruleOfLabTopic } from './failure-files.ts';
export { hasLinkChecksum, migratedLink } from './links.ts';
export {
  CaseConverter,
  describeTooNewField,
  drawsAlike,
  FIELD_SINCE_VERSION,
  findReplacementViolation,
  listNeedsAdapterReports,
  patternsOfRewordedStatement,
  predatesNamedTests,
} from './lists.ts';
export {
  carriesRunHash,
  editionOfVersion,
  hintToRunRelease,
  isReplayable,
  namesPlantedBug,
  replayIdInComments,
} from './replay-ids.ts';
export {
  FIRST_PROGRESS_RELEASE,
  JOURNAL_FILE,
  progressOfFirstFormat,
  releaseOfOpenJournal,
} from './sessions.ts';
export { declarationsForChecksum, possibleDeclarations } from './shards.ts';
export { completeEvent, completeFailure, completeName } from './traces.ts';
