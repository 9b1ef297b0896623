// Other Raft implementations: the protocol that their adapters speak, and what runs their nodes in
// the simulated world.

export { Adapter, connectionTo } from './adapter.ts';
export { checkAnswer, forEachOutput } from './check-answer.ts';
export { AdapterFailure, type Connection, type FailureKind } from './connection.ts';
export {
  type AdapterOutput,
  type AnswerTo,
  type Call,
  CALLS,
  type Hello,
  type HelloAnswer,
  PROTOCOL,
  type TickAnswer,
} from './messages.ts';
export { EMPTY_OUTPUT } from './call-history.ts';
export {
  type ConformanceResult,
  type Exchange,
  ObservedAbilities,
  checkConformance,
  transcript,
  VIEW_CHECK_NAME_PREFIX,
  votersFor,
} from './conformance/index.ts';
