// The basic types of the core.

/**
 * A node's number. Small, from 0. Because 0 is a valid node, "no node" is `NOBODY` and never falsy.
 */
export type NodeId = number;

/**
 * The number of an election, in which at most one leader is elected. Starts at 0, never decreases.
 * Source: paper section 5.1.
 */
export type Term = number;

/** A position in the log. The first entry has index 1, and 0 means "before the first entry". */
export type LogIndex = number;

/** No node: an absent vote, an unknown leader. */
export const NOBODY: NodeId = -1;

/**
 * Identifies a client's request from the proposal to the response. Each client numbers its requests
 * from 1. Entries without a client (a no-op, a configuration) have `client` -1 and `sequence` 0.
 * Source: thesis section 6.3.
 */
export interface RequestId {
  readonly client: number;
  readonly sequence: number;
}

/** Whether the fields of a request id are safe integers, and the sequence is not negative. */
export function isRequestId(id: Record<keyof RequestId, unknown>): id is RequestId {
  return (
    Number.isSafeInteger(id.client) && Number.isSafeInteger(id.sequence) && Number(id.sequence) >= 0
  );
}

/** The request id of entries that no client asked for. */
export const NO_REQUEST: RequestId = { client: -1, sequence: 0 };

/** A request id to keep. The caller may go on counting in its own object. */
export function copyOfRequest(request: RequestId): RequestId {
  return request === NO_REQUEST ? request : { client: request.client, sequence: request.sequence };
}

/** The staleness of a node whose data no leader has confirmed since it started. It exceeds any useful bound. */
export const NEVER_CONFIRMED_TICKS = 1_000_000_000;
