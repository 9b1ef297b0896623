// The scenario language. `parseFile` turns a text into tests and diagnostics, a `Runner` runs a
// test in the simulator, and `formatSource` formats a text. Help, completion and the language reference are
// generated from `commands`.

export { missingOwnCode, ownCodeLines } from './needs/own-code.ts';
export { activityText, randomActivityLine, sumActivity } from './results/activity-line.ts';
export { isFaultOrRequest } from './kinds/is-fault.ts';
export { causesFault, excludedFaultOf } from './needs/excluded-faults.ts';
export { reachableStatements } from './syntax/each-statement.ts';
export { explores } from './needs/shows.ts';
export {
  uncheckedAsUnsupported,
  whyGeneratedUnsupported,
  missingFeaturesFor,
  withoutLacks,
} from './needs/requirements.ts';
export { implementationOf } from './needs/host.ts';
export type {
  Action,
  ClientAction,
  ClusterAction,
  Operand,
  Path,
  Statement,
} from './syntax/ast.ts';
export type { Condition } from './conditions/condition.ts';
export type { MessageFilter } from './syntax/filter.ts';
export type { Link, Amount } from './syntax/values.ts';
export { withFormerReadings } from './migrations/ambiguous-lines.ts';
export { repairOldFailureFile } from './migrations/failure-files.ts';
export { mayStandAboveCluster } from './parser/between-tests.ts';
export { isAmbiguity } from './parser/ambiguity.ts';
export type { Family } from './statements/statement-kind.ts';
export { type CommandHelp, commands } from './kinds/kinds.ts';
export {
  type Diagnostic,
  nearest,
  renderDiagnostic,
  type Span,
  suggestion,
} from './syntax/diagnostics.ts';
export { type Formatted, formatSource } from './parser/format.ts';
export { DEFAULT_LIMITS, limitProblems, type Limits } from './syntax/limits.ts';
export { CONDITION_HELP } from './conditions/help.ts';
export { OPTION_NAMES } from './words/properties.ts';
export { quoted } from './syntax/operands.ts';
export { type ParsedFile, parseFile, parseStatement } from './parser/parse-file.ts';
export { printStatements } from './kinds/printer.ts';
export {
  FAULT_HELP,
  FAULT_RECORDS,
  RANDOM_FAULTS,
  type RandomFault,
  nodesNeededFor,
} from './words/random-faults.ts';
export { VARIED_OPTIONS } from './words/fault-records/hosts.ts';
export type { FaultFamily } from './words/fault-records/record.ts';
export {
  RANDOM_PROFILES,
  type RandomOrder,
  type RandomPort,
  type RandomProfile,
  type RandomStream,
} from './context/random-port.ts';
export { markedForRecording } from './actions/orders.ts';
export { type Recording, recordingText, seedText } from './run/recording.ts';
export { withValues } from './parser/with-values.ts';
export {
  mergeStrictness,
  recordedStrictness,
  stageMistake,
  strictnessLines,
  strictnessProblems,
  defaultFailOn,
  waiverMistake,
} from './results/strictness.ts';
export type { CauseBudget } from './cause/search.ts';
export type {
  Cause,
  Failure,
  GoldenUpdate,
  RandomActivity,
  TestResult,
  Verdict,
  UntestedLine,
} from './results/result.ts';
export { isInconclusive, unreachedText, dependsOnSuiteLeniency } from './run/suite-lines.ts';
export type { FilePort } from './parser/source.ts';
export type { TestCase } from './syntax/test-case.ts';
export { NOWHERE, tokensIn } from './syntax/tokens.ts';
export { traitsOf } from './kinds/traits.ts';
export { clientIndex, nodeIndex } from './words/vocabulary.ts';

export { type Invariant, type RunOptions, serviceOptionsOf } from './context/run-options.ts';
export { chunksOf, describesTest } from './session/pieces.ts';
export { complete, type Completion, type Surroundings } from './parser/completion.ts';
export { Session, type SessionEvent, type SessionSettings } from './session/session.ts';
export { clusterSetup } from './scope/setup.ts';
export { TestRun } from './run/test-run.ts';
export { Runner, runTest } from './runner/runner.ts';
export type { RunnerSetup } from './run/run-starter.ts';
export {
  Attempt,
  bothEndingsText,
  isAdapterTimeout,
  isSameRun,
  TRACED_TICKS_MAX,
  notRepeated,
} from './run/attempt.ts';
export { whyRunsDiffer } from './context/nondeterminism.ts';
export { type Advancing, ended, finished, slicesOf } from './run/slices.ts';
export type { Judgement, VerdictSteps, VerdictTask } from './runner/verdict.ts';
export { linesInBoth } from './runner/untested-verdict.ts';
export { holds } from './conditions/evaluate.ts';
export { bound } from './context/frames.ts';
export * from './editing/index.ts';
export { SEAL_COMMENT_PATTERN } from './syntax/comments.ts';
