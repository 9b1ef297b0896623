// What a node promises must already be on its disk. This is checked when a message leaves, because a
// crash could break the promise at any time after that.

import type { AppendResponse, LogIndex, Message, NodeId, Term } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { isSoleVoter, mayVote } from '../common/majority.ts';
import type { Server } from '../server/server.ts';
import type { History } from '../checks/facts/ledger.ts';
import { standsFor, voteText } from './vote-rules.ts';

type TermMessage = Extract<Message, { term: Term }>;

/** The term of a message is on the disk of its sender. */
export function checkTerm(history: History, server: Server, message: TermMessage): void {
  if (message.term > server.disk.term) checkEarlyMessage(history, server, message);
}

/**
 * An answer without a vote or an entry may leave while its term is being written. It only shows that
 * its sender had not voted in a later term, which no crash makes false. If the sender forgets the term,
 * it is like a node that the request never reached: the durable votes of others keep old leaders out.
 */
function checkEarlyMessage(history: History, server: Server, message: TermMessage): void {
  const { id, name, disk, core } = server;
  const { kind, term } = message;
  const isWriting = disk.pending.some((write) => write.term >= term);
  const isEmpty =
    'granted' in message ? !message.granted : 'matchIndex' in message && message.matchIndex === 0;
  // A refusal may also repeat the term of its request without adopting it.
  if (isEmpty && (isWriting || term > (core?.currentTerm ?? term))) return;
  const isAlone = core !== null && isSoleVoter(core.configuration, id);
  history.report('durable-promises', id, {
    rule: 'term-not-durable',
    facts: [
      kind,
      ...(isAlone ? ['sole-voter'] : []),
      isWriting ? 'write-pending' : 'never-written',
    ].sort(),
    about: { term },
    message: `${name} sends a message of term ${term}, which is not on its disk`,
    expected: `a term of at most ${disk.term}`,
    observed: `term ${term} in its ${kind} to ${endpointName(message.to)}`,
  });
}

/** So is a vote that it grants. A later term on the disk keeps it from voting again, too. */
export function checkDurableVote(
  history: History,
  server: Server,
  term: Term,
  candidate: NodeId,
): void {
  const { id, name, disk } = server;
  if (disk.term !== term || standsFor(history, candidate, disk)) return;
  if (candidate !== id && history.wasElected(candidate, term)) return;
  const isWriting = disk.pending.some(
    (write) => write.term === term && write.votedFor === candidate,
  );
  const does =
    candidate === id ? 'leads by its own vote' : `sends ${endpointName(candidate)} its vote`;
  history.report('durable-promises', id, {
    rule: candidate === id ? 'own-vote-not-durable' : 'vote-not-durable',
    facts: [isWriting ? 'write-pending' : 'never-written'],
    about: { nodes: [candidate], term },
    message: `${name} ${does} of term ${term}, which is not on its disk`,
    expected: `${voteText(candidate)} on its disk`,
    observed: voteText(disk.votedFor),
  });
}

/** A leader that needed its own vote sends nothing before that is durable. */
export function checkOwnVote(history: History, server: Server, term: Term): void {
  const { id, core } = server;
  if (core === null || !mayVote(core.configuration, id)) return;
  if (history.votes[id].get(term) === id) checkDurableVote(history, server, term, id);
}

/**
 * The entries that a node acknowledges are on its disk. A late answer of an earlier term may name
 * those that it had stored then and a later leader has removed, as if the network had delayed it. So
 * may one for entries that waited for an earlier write, and were replaced before their own began.
 */
export function checkDurable(
  history: History,
  server: Server,
  { term, matchIndex }: Pick<AppendResponse, 'term' | 'matchIndex'>,
): void {
  const { lastIndex } = server.disk;
  if (matchIndex <= lastIndex) return;
  const hasWaited = matchIndex <= (server.gotWhileWriting.get(term) ?? 0);
  if (hasWaited && server.disk.readableTerm > term) return;
  let { left } = history.durable[server.id];
  while (left !== undefined && left.term > term) left = left.before;
  if (left?.term === term && matchIndex <= left.lastIndex) return;
  reportNotDurable(history, server, matchIndex, `at most ${lastIndex}`);
}

function reportNotDurable(
  history: History,
  server: Server,
  index: LogIndex,
  expected: string,
): void {
  const isWriting = server.disk.pending.some(({ lastIndex }) => lastIndex >= index);
  history.report('durable-promises', server.id, {
    rule: 'entries-not-durable',
    facts: [isWriting ? 'write-pending' : 'never-written'],
    about: { index },
    message: `${server.name} acknowledges entries up to ${index}, which are not on its disk`,
    expected,
    observed: `${index}`,
  });
}

/** The acknowledged log is on the disk, and it is the log of the leader. */
export function checkAcknowledged(
  history: History,
  server: Server,
  response: AppendResponse,
): void {
  const { to, term, matchIndex } = response;
  const { promisedTerm, promisedIndex } = history;
  const { id } = server;
  if (term > promisedTerm[id] || (term === promisedTerm[id] && matchIndex > promisedIndex[id])) {
    promisedTerm[id] = term;
    promisedIndex[id] = matchIndex;
  }
  checkDurable(history, server, response);
  const leader = history.world.nodes[to];
  if (server.chain[matchIndex] === leader.chain[matchIndex] && server.disk.pending.length === 0)
    return;
  checkDifference(history, server, leader, response);
}

/** The logs may differ only if the acknowledgement is out of date. */
function checkDifference(
  history: History,
  server: Server,
  leader: Server,
  { term, matchIndex: index }: AppendResponse,
): void {
  const { core } = leader;
  if (server.core?.currentTerm !== term || core?.currentTerm !== term) return;
  if (core.role.kind !== 'leader' || index > core.log.lastIndex) return;
  if (server.chain[index] !== leader.chain[index]) {
    history.report('durable-promises', server.id, {
      rule: 'acknowledges-other-entries',
      about: { nodes: [leader.id], index },
      message: `${server.name} acknowledges entries up to ${index} to ${leader.name}, but their logs differ there`,
      expected: `the log of ${leader.name} up to ${index}`,
      observed: 'a log that differs at or below it',
    });
    return;
  }
  // The disk may still have the entries that these replace.
  const stored = server.disk.writtenAt(index)?.term;
  if (stored === undefined || stored === (server.core.log.termAt(index) ?? stored)) return;
  reportNotDurable(
    history,
    server,
    index,
    `less than ${index}, where its disk has an entry of term ${stored}`,
  );
}
