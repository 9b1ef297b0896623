// The programming interface: `createCluster` for tests in TypeScript, and `runScenario` for tests in the scenario language.
// It is synchronous and deterministic, and also runs in browsers. See docs/reference/api.md.

export type { AdapterOption } from './adapter.ts';
export { ClientHandle, type Destination, RequestHandle } from './clients.ts';
export { Cluster, createCluster } from './cluster.ts';
export { RaftFailure, ScenarioError } from './failure.ts';
export {
  expectScenario,
  judgeScenario,
  runScenario,
  type ScenarioOptions,
  type ScenarioResult,
} from './run-scenario.ts';
export type { ClusterOptions, RaftOptions } from './setup.ts';
export type { MessageChoice } from './verbs.ts';
export {
  ClusterView,
  type LogEntry,
  type Members,
  NodeView,
  type ClusterInvariant,
  type TraceChoice,
} from './views.ts';
export type { LinkChoice, NodeSelector, Span as TickSpan } from './words.ts';
export { recordOf } from './record.ts';
export type { Outcome } from './clients.ts';
export { ownCodeOptions, type ServiceOptions } from './service.ts';
