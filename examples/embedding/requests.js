// Reads the lines between clients and servers. Results are built from the checked fields alone, so
// nothing else that a stranger sends can reach the log or a response.

import { readRequestId } from 'whitewater/core';
import { Machine } from './machine.js';

/** @import { Answer, Ask } from 'whitewater/client' */
/** @import { RequestId } from 'whitewater/core' */

/**
 * Reads a client's line. Null if it is not a valid request.
 * @param {string} line @returns {'status' | { request: RequestId, ask: Ask } | null}
 */
export function readRequest(line) {
  const { kind, request: id, ask } = fieldsOf(line);
  if (kind === 'status') return 'status';
  // Followers check the entry with the same function, so they accept whatever the leader accepts.
  const request = readRequestId(id);
  if (kind !== 'request' || request === undefined) return null;
  if (ask?.kind === 'command' && Machine.readCommand(ask.command) !== null) {
    return { request, ask: { kind: 'command', command: ask.command } };
  }
  if (ask?.kind !== 'read' || typeof ask.query !== 'string') return null;
  return { request, ask: { kind: 'read', query: ask.query, manner: 'index' } };
}

/** Reads a server's line. Null if it is not a response: another program may have the port by now. */
export function readResponse(/** @type {string} */ line) {
  const fields = fieldsOf(line);
  const request = readRequestId(fields.request);
  const answer = answerOf(fields.answer ?? {});
  return request === undefined || answer === null ? null : { request, answer };
}

/** @param {Record<string, any>} fields @returns {Answer | null} */
function answerOf({ ok, kind, reason, leader, why, result, value, index, term }) {
  if (ok === false) {
    if (reason === 'not-leader' && Number.isInteger(leader)) return { ok, reason, leader };
    if (reason === 'refused' && typeof why === 'string') return { ok, reason, why };
    return reason === 'superseded' || reason === 'session-expired' ? { ok, reason } : null;
  }
  if (ok !== true || !Number.isInteger(index)) return null;
  if (kind === 'read' && typeof value === 'string')
    return { ok, kind, value, index, staleTicks: -1 };
  const isResult =
    ['done', 'mismatch'].includes(result?.outcome) && typeof result.value === 'string';
  if (kind !== 'applied' || !isResult || !Number.isInteger(term)) return null;
  return { ok, kind, result: { outcome: result.outcome, value: result.value }, index, term };
}

/** @param {string} line @returns {Record<string, any>} */
function fieldsOf(line) {
  try {
    return JSON.parse(line) ?? {};
  } catch {
    return {};
  }
}
