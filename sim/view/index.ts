// Text and diagrams from traces and states. Pure functions from data to lines of text. The caller
// supplies the colours.

export { type CoverageLook, rateText, renderCoverage } from './text/coverage.ts';
export * from './diagram/index.ts';
export { EventStream } from './text/events.ts';
export { renderFacts } from './text/facts.ts';
export { inFieldTerms } from './text/field-terms.ts';
export { type ShownStack, stackLines, stacksOf } from './text/frames.ts';
export { HeartbeatFilter } from './text/heartbeats.ts';
export {
  factsOf,
  type FailureLook,
  failureSections,
  LEVELS,
  reasonsOf,
  stepsOf,
} from './text/failure.ts';
export { withoutStack } from './text/stack.ts';
export { logsBeside, logText } from './text/library-lines.ts';
export {
  commandName,
  commandShell,
  nameCommand,
  quoteFor,
  type Shell,
} from './text/command-name.ts';
export { quoted, quotedCommand } from './text/quoting.ts';
export {
  checkAdapterLine,
  type Project,
  raftName,
  type Replay,
  nextCommands,
  replayLine,
  replayOf,
  reproduceLine,
  STANDARD_INPUT,
  stepLine,
  type Tested,
  testedIn,
  testedName,
  testedOptions,
  updateLine,
  withoutImplied,
} from './text/replay-line.ts';
export { brokenAt, printable } from './text/printable.ts';
export { openingOf } from './text/opening.ts';
export { stackLine } from './text/stack.ts';
export { type ShortForm, shortFormOf, titleOf } from './text/short-form.ts';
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
  hanging,
  indented,
  shortCount,
  shortened,
  visible,
  wrapped,
} from './text/words.ts';
export { ruleNotes, type UsedWaiver, usedWaivers, waiverText } from './text/rule-notes.ts';
