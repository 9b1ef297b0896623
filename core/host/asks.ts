// Checks a client's request before the core sees it. An entry that followers cannot read would stop
// all replication.

import type { Ask, MemberChange, SessionAsk } from '../client/index.ts';
import { isNodeId } from './settings.ts';

/** A copy that the caller can no longer change. Errors: throws a `TypeError` if it is invalid. */
export function checkedAsk(ask: Ask | SessionAsk): Ask | SessionAsk {
  const copy = ask.kind === 'change' ? (JSON.parse(JSON.stringify(ask)) as Ask) : { ...ask };
  const problem = problemOf(copy);
  if (problem !== undefined) throw new TypeError(problem);
  return copy;
}

function problemOf(ask: Ask | SessionAsk): string | undefined {
  switch (ask.kind) {
    case 'command':
      return typeof ask.command === 'string' ? undefined : 'a command must be a string';
    case 'read':
      return typeof ask.query === 'string' && ['index', 'lease', 'stale'].includes(ask.manner)
        ? undefined
        : 'a read needs a string as its query, and the manner index, lease or stale';
    case 'transfer':
      return problemOfIds([ask.target]);
    case 'change':
      return problemOfChange(ask.change);
    case 'session':
      return [ask.previous ?? 0, ask.nonce ?? 0].every(Number.isSafeInteger)
        ? undefined
        : 'a session and a nonce are whole numbers';
    default:
      return 'the kind of a request must be command, read, change, transfer or session';
  }
}

const OF_ONE_NODE = ['add', 'add-learner', 'add-then-promote', 'promote', 'demote', 'remove'];

function problemOfChange(change: MemberChange): string | undefined {
  if (change.kind === 'set') {
    const { voters, learners = [], joint } = change;
    if (![voters, learners].every((ids) => Array.isArray(ids)))
      return 'voters and learners must be arrays';
    if (![undefined, 'stay', 'leave'].includes(joint)) return 'joint must be stay or leave';
    if (learners.some((id) => voters.includes(id))) return 'a voter cannot also be a learner';
    return problemOfIds([...voters, ...learners]);
  }
  if (change.kind === 'replace') {
    if (change.node === change.by) return 'a node must be replaced by one with a new id';
    return problemOfIds([change.node, change.by]);
  }
  if (OF_ONE_NODE.includes(change.kind)) return problemOfIds([change.node]);
  return `the kind of a change must be ${OF_ONE_NODE.join(', ')}, replace or set`;
}

function problemOfIds(ids: readonly unknown[]): string | undefined {
  if (ids.every(isNodeId)) return undefined;
  return `node ids must be whole numbers from 0 to 65535 (got ${JSON.stringify(ids)})`;
}
