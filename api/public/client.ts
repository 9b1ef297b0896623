// `whitewater/client`: the client library.

export {
  type Answer,
  type Applied,
  type Ask,
  Client,
  type Ended,
  type ErrorReason,
  isDone,
  type MemberChange,
  type Operation,
  type Outbox,
  type Outcome,
  type Outstanding,
  type Patience,
  type ReadManner,
  type Refusal,
  type Request,
  type SessionAsk,
  SessionClient,
  type SessionOutbox,
} from '../../core/client/index.ts';
