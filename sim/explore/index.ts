// The exhaustive search behind `explore`. `Exploration` searches breadth first over statements (moves.ts)
// within a `Scope`, and recognizes states by their fingerprints. It uses a fast mode with only the built-in
// Raft's nodes where it can (core-cluster.ts), and otherwise the full simulator (cluster.ts).

export type { Trial } from './cluster.ts';
export { Exploration, type ExploreOptions } from './exploration.ts';
export { nextLines } from './moves.ts';
export { defaultScope, type Limit, LIMITS, type Refusal, refusalOf, type Scope } from './scope.ts';
