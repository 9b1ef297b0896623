// Whitewater as a library: build clusters and drive them, run scenarios, look at what happened. The Raft itself is at
// `whitewater/core`, the simulated world at `whitewater/sim`, the whole language at `whitewater/dsl`, random runs at
// `whitewater/fuzz`; what needs Node's own modules is at `whitewater/node` and `whitewater/vitest`.
//
// What this file and api/public/ export is promised to users. The index.ts of a folder is not.

export * from './api/public/api.ts';
export type { Outcome } from './core/client/index.ts';
export * from './api/public/dsl.ts';
export * from './api/public/fuzz.ts';
export {
  defineStateMachine,
  type EditionName,
  type MachineDefinition,
  type OwnStateMachine,
  type StateRow,
  type TraceEvent,
  type TraceKind,
  type Workload,
} from './sim/index.ts';
