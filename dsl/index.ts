// The scenario language. `parseFile` turns a text into tests and diagnostics, a `Runner` runs a
// test in the simulator, and `formatSource` formats a text. Help, completion and the language reference are
// generated from `commands`.

export { missingOwnCode, ownCodeLines } from './run/needs/own-code.ts';
export { activityText, randomActivityLine, sumActivity } from './run/random/activity-line.ts';
export { isFaultOrRequest } from './run/random/is-fault.ts';
export { causesFault, excludedFaultOf } from './run/needs/excluded-faults.ts';
export { reachableStatements } from './syntax/each-statement.ts';
export { explores } from './run/shows.ts';
export {
  uncheckedAsUnsupported,
  whyGeneratedUnsupported,
  missingFeaturesFor,
  withoutLacks,
} from './run/needs/requirements.ts';
export { implementationOf } from './run/needs/host.ts';
export type {
  Action,
  Amount,
  ClientAction,
  ClusterAction,
  Condition,
  Link,
  MessageFilter,
  Operand,
  Path,
  Statement,
} from './syntax/ast.ts';
export { withFormerReadings } from './migrations/ambiguous-lines.ts';
export { repairOldFailureFile } from './migrations/failure-files.ts';
export { isAmbiguity } from './syntax/ambiguity.ts';
export type { Family } from './syntax/statement-kind.ts';
export { type CommandHelp, commands } from './statements/kinds.ts';
export {
  type Diagnostic,
  nearest,
  renderDiagnostic,
  type Span,
  suggestion,
} from './syntax/diagnostics.ts';
export { type Formatted, formatSource } from './syntax/format.ts';
export { DEFAULT_LIMITS, limitProblems, type Limits } from './syntax/limits.ts';
export { CONDITION_HELP } from './conditions/help.ts';
export { OPTION_NAMES } from './conditions/properties.ts';
export { quoted } from './syntax/operands.ts';
export { type ParsedFile, parseFile, parseStatement } from './syntax/parse-file.ts';
export { printStatements } from './syntax/printer.ts';
export {
  FAULT_HELP,
  FAULT_RECORDS,
  RANDOM_FAULTS,
  type RandomFault,
} from './run/random/random-faults.ts';
export { VARIED_OPTIONS } from './run/fault-records/hosts.ts';
export type { FaultFamily } from './run/fault-records/record.ts';
export {
  RANDOM_PROFILES,
  type RandomOrder,
  type RandomPort,
  type RandomProfile,
  type RandomStream,
} from './run/random/random-port.ts';
export { markedForRecording } from './run/actions/orders.ts';
export { type Recording, recordingText, seedText } from './run/recording.ts';
export { withValues } from './run/with-values.ts';
export {
  mergeStrictness,
  recordedStrictness,
  stageMistake,
  strictnessLines,
  strictnessProblems,
  defaultFailOn,
  waiverMistake,
} from './run/results/strictness.ts';
export type { CauseBudget } from './cause/search.ts';
export type {
  Cause,
  Failure,
  GoldenUpdate,
  RandomActivity,
  TestResult,
  Verdict,
} from './run/results/result.ts';
export {
  isInconclusive,
  unreachedText,
  dependsOnSuiteLeniency,
} from './run/results/suite-lines.ts';
export type { FilePort } from './syntax/source.ts';
export type { TestCase } from './syntax/test-case.ts';
export { NOWHERE, tokensIn } from './syntax/tokens.ts';
export { traitsOf } from './syntax/traits.ts';
export { clientIndex, nodeIndex } from './syntax/vocabulary.ts';

export type { Invariant, RunOptions } from './run/run-options.ts';
export { chunksOf, describesTest } from './session/pieces.ts';
export { complete, type Completion, type Surroundings } from './syntax/completion.ts';
export { Session, type SessionEvent, type SessionSettings } from './session/session.ts';
export { clusterSetup } from './run/setup.ts';
export { TestRun } from './run/test-run.ts';
export { Runner, type RunnerSetup, runTest } from './run/runner.ts';
export {
  Attempt,
  bothEndingsText,
  isAdapterTimeout,
  isSameRun,
  TRACED_TICKS_MAX,
  whyRunsDiffer,
} from './run/attempt.ts';
export { type Advancing, ended, finished, slicesOf } from './run/slices.ts';
export { failedOn, linesInBoth } from './untested/verdict.ts';
export type { UntestedLine } from './untested/untested-lines.ts';
export { holds } from './conditions/evaluate.ts';
export { bound } from './run/frames.ts';
export * from './editing/index.ts';
export { failedIfSkipUnexplained } from './run/results/unexplained-skip.ts';
