import type { ErrorReason } from '../../../core/client/index.ts';

/** `mismatch` is the state machine's own refusal. */
type Reason =
  | Exclude<ErrorReason, 'cas-mismatch'>
  | 'mismatch'
  | 'session-expired'
  | 'no-connection'
  | 'closed';

/** A request that has not succeeded. */
export class RequestError extends Error {
  /** `error`: the request had no effect. `unknown`: it may have one, even later. */
  readonly status: 'error' | 'unknown';
  readonly reason: Reason;
  /** The value of a `mismatch`, or else what is known about the cause. */
  readonly value: string;

  constructor(status: 'error' | 'unknown', reason: Reason, value: string) {
    const effect = status === 'error' ? 'had no effect' : 'may or may not take effect';
    super(`the request ${effect} (${reason})${value === '' ? '' : `: ${value}`}`);
    this.name = 'RequestError';
    this.status = status;
    this.reason = reason;
    this.value = value;
  }
}
