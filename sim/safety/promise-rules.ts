// What a node sends must already be on its disk. This is checked when a message leaves, because a
// crash could break the promise at any time after that.

import type { AppendResponse, LogIndex, Term } from '../../core/index.ts';
import type { Server } from '../server/server.ts';
import type { History } from './history.ts';

/** The term of a message is on the disk of its sender. */
export function checkTerm(history: History, server: Server, term: Term): void {
  if (term > server.disk.term) reportTerm(history, server, term);
}

function reportTerm(history: History, server: Server, term: Term): void {
  history.report('durable-promises', server.id, {
    message: `${server.name} sends a message of term ${term}, which is not on its disk`,
    expected: `a term of at most ${server.disk.term}`,
    observed: `term ${term}`,
  });
}

/** So are the entries that it acknowledges. */
export function checkDurable(history: History, server: Server, matchIndex: LogIndex): void {
  if (matchIndex > server.disk.lastIndex) reportNotDurable(history, server, matchIndex);
}

function reportNotDurable(history: History, server: Server, matchIndex: LogIndex): void {
  history.report('durable-promises', server.id, {
    message: `${server.name} acknowledges entries up to ${matchIndex}, which are not on its disk`,
    expected: `at most ${server.disk.lastIndex}`,
    observed: `${matchIndex}`,
  });
}

/** The acknowledged log is on the disk, and it is the log of the leader. */
export function checkAcknowledged(
  history: History,
  server: Server,
  { to, term, matchIndex }: AppendResponse,
): void {
  checkDurable(history, server, matchIndex);
  const leader = history.world.nodes[to];
  if (server.chain[matchIndex] === leader.chain[matchIndex]) return;
  checkDifference(history, server, leader, term, matchIndex);
}

/** The logs may differ only if the acknowledgement is out of date. */
function checkDifference(
  history: History,
  server: Server,
  leader: Server,
  term: Term,
  matchIndex: LogIndex,
): void {
  const { core } = leader;
  if (server.core?.currentTerm !== term || core?.currentTerm !== term) return;
  if (core.role.kind !== 'leader' || matchIndex > core.log.lastIndex) return;
  history.report('durable-promises', server.id, {
    message: `${server.name} acknowledges entries up to ${matchIndex} to ${leader.name}, but their logs differ there`,
    expected: `the log of ${leader.name} up to ${matchIndex}`,
    observed: 'a log that differs at or below it',
  });
}
