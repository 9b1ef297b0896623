// The fuzzer. A seed determines a run's profile, and with it a stream of statements.
//
// - `FuzzRunner` starts all runs. `RandomRun` is one random run, and `createRandomPort` generates the statements of `run random`.
// - `Hunt` searches for a planted bug, and `Shrinker` minimizes a failing test.
// - `FaultSurveyRun` finds the injection points at which a fault can hit a written test, and `Variants` adds one at each.
// - `editedScenarios` and `relatedRuns` derive similar tests from a scenario.

export { type Find, Hunt, isViolationOf, type RunFailure } from './run/hunt.ts';
export { type Dice, streamsOf } from './generate/dice.ts';
export { createRandomPort } from './generate/generator.ts';
export { FAULT_KINDS, type FaultKind } from './generate/fault-kinds.ts';
export { pauseScenario } from './generate/pause-scenarios.ts';
export type { Pace, ProfileOverrides } from './generate/profile.ts';
export { editedScenarios, type NeighbourScenario, relatedRuns } from './neighbours/neighbours.ts';
export { GeneratingRunner } from './run/generating-runner.ts';
export { hasLonePass, LonePass } from './run/lone-pass.ts';
export { RandomRun } from './run/random-run.ts';
export { FuzzRunner } from './run/runner.ts';
export { allotShrinkBudgets, CAUSE_SEARCH_BUDGET, secondTryBudget } from './shrink/budget.ts';
export { shorterRunLike } from './run/shorter-run.ts';
export { libraryNamedInHeader } from './shrink/render.ts';
export { BUDGET_RUNS, type Engine as ShrinkEngine, type ShrinkOptions } from './shrink/options.ts';
export { Shrinker, type ShrinkProgress, type Shrunk } from './shrink/shrinker.ts';
export { isProfile, type Overrides, type RunSpec, specText } from './run/spec.ts';
export {
  isReplayIdSeed,
  NUMBER_OVERRIDES,
  type NumberOverride,
  type ReplayIdRead,
  readReplayId,
  formatReplayId,
  variantIdOf,
  wordOf,
} from './run/replay-id.ts';
export { canDoFault, isDrawnInEdition, isInFaultModel } from './generate/fault-kinds.ts';
export { NOT_REACHED } from './variants/assertions.ts';
export type { FaultSurvey } from './variants/survey.ts';
export { type Variant, Variants } from './variants/variants.ts';
