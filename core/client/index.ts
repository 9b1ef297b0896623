// The client library. It finds the leader, repeats unanswered requests under the same number, and
// reports for each request whether it succeeded, failed, or has an unknown outcome. It has no clock
// and no sockets: its caller supplies the time and the responses, and sends the requests. See
// docs/internals/embedding.md.

export {
  Client,
  type Ended,
  type ErrorReason,
  isRejected,
  TIMED_OUT,
  type Operation,
  type Outbox,
  type Outcome,
  type Outstanding,
  type Patience,
} from './client.ts';
export { isDone, membersAfter } from './member-change.ts';
export type {
  Answer,
  Applied,
  Ask,
  MemberChange,
  ReadManner,
  Refusal,
  Request,
  SessionAsk,
} from './protocol.ts';
export { SessionClient, type SessionOutbox } from './session-client.ts';
export type { Position, StateMachine } from './state-machine.ts';
