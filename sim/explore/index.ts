// The exhaustive search behind `explore`. `Exploration` searches breadth first over statements (moves.ts)
// within a `Scope`, and recognizes states by their fingerprints. It uses a fast mode with only the built-in
// Raft's nodes where it can (core-cluster.ts), and otherwise the full simulator (cluster.ts).

export type { ExplorableTest } from './cluster.ts';
export { Exploration, type ExploreOptions } from './exploration.ts';
export { possibleNextStatements } from './moves.ts';
export {
  defaultScope,
  type ScopeLimit,
  SCOPE_LIMITS,
  type ScopeRejection,
  whyScopeRejected,
  type Scope,
} from './scope.ts';
