// Reads the lines between clients and servers. Results are built from the checked fields alone, so
// nothing else that a stranger sends can reach the log or a response.

import { configurationOf, readRequestId } from 'whitewater/core';
import { Machine } from './machine.js';
import { readId } from './settings.js';

/** @import { Answer, Ask, Refusal, SessionAsk } from 'whitewater/client' */
/** @import { RequestId } from 'whitewater/core' */

/**
 * Reads a client's line. Null if it is not a valid request, or is only for operators.
 * @param {string} line
 * @returns {'status' | 'step-down' | { request: RequestId, ask: Ask | SessionAsk } | null}
 */
export function readRequest(line, isOperator = false) {
  const { kind, request: id, ask } = fieldsOf(line);
  if (kind === 'status') return 'status';
  if (kind === 'step-down' && isOperator) return 'step-down';
  // Followers check the entry with the same function, so they accept whatever the leader accepts.
  const request = readRequestId(id);
  if (kind !== 'request' || request === undefined) return null;
  if (ask?.kind === 'command' && Machine.readCommand(ask.command) !== null) {
    return { request, ask: { kind: 'command', command: ask.command } };
  }
  if (ask?.kind === 'session') {
    const { previous } = ask;
    return {
      request,
      ask: { kind: 'session', ...(Number.isSafeInteger(previous) && { previous }) },
    };
  }
  if (ask?.kind === 'change' && isOperator) {
    const { kind, node } = ask.change ?? {};
    const isValid = ['add-learner', 'promote', 'remove'].includes(kind) && isId(node);
    return isValid ? { request, ask: { kind: 'change', change: { kind, node } } } : null;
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
function answerOf(fields) {
  const { ok, kind, result, value, index, term } = fields;
  if (ok === false) return refusalOf(fields);
  if (ok !== true || !Number.isInteger(index)) return null;
  if (kind === 'changed') return { ok, kind, index };
  if (kind === 'read' && typeof value === 'string')
    return { ok, kind, value, index, staleTicks: -1 };
  const isResult =
    ['done', 'mismatch'].includes(result?.outcome) && typeof result.value === 'string';
  if (kind !== 'applied' || !isResult || !Number.isInteger(term)) return null;
  return { ok, kind, result: { outcome: result.outcome, value: result.value }, index, term };
}

/** @param {Record<string, any>} fields @returns {Refusal | null} */
function refusalOf(fields) {
  const { ok, reason, leader, why, isFinal, index, learner, matchIndex, lastIndex } = fields;
  if (reason === 'not-leader' && Number.isInteger(leader)) return { ok, reason, leader };
  if (reason === 'refused' && typeof why === 'string')
    return { ok, reason, why, ...(isFinal === true && { isFinal }) };
  if (reason === 'change-in-progress' && Number.isInteger(index)) return { ok, reason, index };
  if (reason === 'not-caught-up' && [learner, matchIndex, lastIndex].every(Number.isInteger))
    return { ok, reason, learner, matchIndex, lastIndex };
  const { voters, learners } = fields.configuration ?? {};
  if (reason === 'no-change') {
    const isValid = [voters, learners].every((ids) => Array.isArray(ids) && ids.every(isId));
    return { ok, reason, ...(isValid && { configuration: configurationOf(voters, learners) }) };
  }
  return ['superseded', 'session-expired', 'no-voters', 'no-commit-in-term'].includes(reason)
    ? { ok, reason }
    : null;
}

function isId(/** @type {unknown} */ value) {
  return typeof value === 'number' && readId(`${value}`) !== null;
}

/** @param {string} line @returns {Record<string, any>} */
export function fieldsOf(line) {
  try {
    return JSON.parse(line) ?? {};
  } catch {
    return {};
  }
}
