// Tries every short scenario. `Exploration` searches breadth first over lines of the language
// (moves.ts) within a `Scope`, and knows each state by its fingerprint. It runs the lines on the core
// alone where it can (core-cluster.ts), and otherwise on whole worlds (cluster.ts).

export type { Trial } from './cluster.ts';
export { Exploration, type ExploreOptions } from './exploration.ts';
export { nextLines } from './moves.ts';
export { defaultScope, type Limit, LIMITS, type Refusal, refusalOf, type Scope } from './scope.ts';
