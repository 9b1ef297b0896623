// Text and diagrams from traces and states. Pure functions from data to lines of text. The caller
// supplies the colours.

export { rateText, renderCoverage } from './text/coverage.ts';
export * from './diagram/index.ts';
export { EventStream } from './text/events.ts';
export { renderFacts } from './text/facts.ts';
export { inStandardRaftTerms } from './text/field-terms.ts';
export { type ShownStack, stackLines, stacksOf } from './text/frames.ts';
export { HeartbeatFilter } from './text/heartbeats.ts';
export {
  reportFactsOf,
  type FailureRenderOptions,
  failureSections,
  SEVERITY_NAMES,
  reasonsOf,
  reportTimelineOf,
} from './text/failure.ts';
export { withoutStack } from './text/stack.ts';
export {
  isDiskProperty,
  logLinesPerStep,
  logText,
  withoutIdleSyncLines,
} from './text/library-lines.ts';
export { raftName, testedName } from './text/raft-name.ts';
export { hardWrapped, printable } from './text/printable.ts';
export { reportOpeningOf } from './text/opening.ts';
export { crashOutputSummary } from './text/stack.ts';
export { type ShortFailureSummary, shortFormOf, titleOf } from './text/short-form.ts';
export { fitDiagnostic, type FittedDiagnostic } from './text/source-frame.ts';
export { renderRuleCoverage } from './text/rule-coverage.ts';
export { renderState } from './text/state-table.ts';
export { testTitle } from './text/test-title.ts';
export { PLAIN, type Style } from './text/style.ts';
export { renderPath } from './text/request-path.ts';
export { eventObject, TRACE_FORMAT, traceHeader, type TraceStart } from './text/trace-json.ts';
export { type Column, renderTable } from './text/table.ts';
export {
  counted,
  grouped,
  wrappedWithHangingIndent,
  indented,
  shortCount,
  shortened,
  withoutControlCharacters,
  wrapped,
} from './text/words.ts';
export { ruleNotes, type UsedWaiver, usedWaivers, waiverText } from './text/rule-notes.ts';
