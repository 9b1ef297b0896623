// `whitewater`: build clusters and drive them, run scenarios, and look at what happened. The other entry
// points are in api/public/ and integrations/.
//
// An entry point exports what the manual shows, and what those names take and return.

export {
  type AdapterOption,
  type ClientHandle,
  type Cluster,
  type ClusterInvariant,
  type ClusterOptions,
  type ClusterView,
  createCluster,
  type Destination,
  expectScenario,
  type LinkChoice,
  type LogEntry,
  type Members,
  type MessageChoice,
  type NodeSelector,
  type NodeView,
  type Outcome,
  RaftFailure,
  type RaftOptions,
  type RequestHandle,
  runScenario,
  ScenarioError,
  type ScenarioOptions,
  type ScenarioResult,
  type ServiceOptions,
  type TickSpan,
  type TraceChoice,
} from './api/index.ts';
export {
  type AppliedCommand,
  type ClientKnowledge,
  type CommandInvariant,
  defineStateMachine,
  type MachineDefinition,
  type OwnStateMachine,
  type ServiceTally,
  type Sometimes,
  type StateRow,
  type TraceEvent,
  type TraceKind,
  type Workload,
  type WorkloadAnswer,
  type WorkloadRead,
} from './sim/index.ts';
