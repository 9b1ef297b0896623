// The last phase of the final check: the writes for which clients still wait must end too. The check's own
// write proves only that one gets through. The clients wait in a copy, so the world and its hash do not change.

import type { Client, Operation } from '../../core/client/index.ts';
import { silenceOperators } from '../clients/operators.ts';
import { repeatRequest } from '../clients/simulated-clients.ts';
import { checkGap } from '../common/findings/gaps.ts';
import { NEVER } from '../common/latency.ts';
import { isReported } from '../common/declared/model.ts';
import type { World } from '../world.ts';
import { waitingWriters } from './deadline.ts';
import { liveServers } from './electable.ts';
import { catchUpTicks, longestTimeout, requestTicks, usualTicks } from './recovery-time.ts';
import { patientCopy, runUntil, takeOutcome } from './trials.ts';
import { unrecoverable } from './unrecoverable.ts';

/** A busy cluster is watched for so many rounds, and one more for each client. */
const ROUNDS_MAX = 40;

/** Every library must take a command of so many characters. */
const SHORT_COMMAND = 64;

/** The clients that a recovered cluster has left waiting. */
export interface Unserved {
  readonly clients: readonly number[];
  /** How many waited when the cluster had recovered, and the ticks since then. */
  readonly countAtFirst: number;
  readonly ticks: number;
  /** How many of those ticks belong to rounds without a commit. */
  readonly idleTicks: number;
}

/** A backlog may take any time, so only rounds without a commit or an election count against the deadline. */
export function checkWaitingClients(world: World, readCopy: World | undefined): void {
  if (owedClients(world).length === 0 || world.halted || !world.checker.checks('convergence'))
    return;
  const round = requestTicks(world, longestTimeout(world.nodes));
  const copy = readCopy?.halted === false ? readCopy : patientCopy(world);
  silenceOperators(copy);
  copy.settings.clientTimeout = NEVER;
  copy.settings.clientRetry = round;
  for (const client of copy.clients.values()) client.queue = [];
  let waiting = owedClients(copy);
  const countAtFirst = waiting.length;
  let idleTicks = 0;
  let isOverdue = false;
  for (let left = ROUNDS_MAX + countAtFirst; left > 0 && !isOverdue; left--) {
    if (staysIdle(copy, waiting, round)) idleTicks += round;
    waiting = waiting.filter(({ outstanding }) => outstanding !== null);
    if (copy.halted) takeOutcome(world, copy, 'the waiting writes');
    if (copy.halted || waiting.length === 0) return;
    isOverdue = idleTicks > usualTicks(copy, copy.nodes) + catchUpTicks(copy, liveServers(copy));
  }
  const excuse = unrecoverable(copy);
  if (excuse !== undefined || !isOverdue)
    return world.noteGap(checkGap('waiting-clients', excuse?.code ?? 'still-busy', excuse?.detail));
  // No message has caused the violation.
  world.cause = -1;
  const clients = waiting.map(({ number }) => number);
  world.checks.rules.leftWaiting({ clients, countAtFirst, ticks: copy.now - world.now, idleTicks });
}

/**
 * The clients whose writes must end. One that follows no redirects never repeats a lost request, and a
 * library may always reject a command that is longer than any that has succeeded.
 */
function owedClients(world: World): readonly Client[] {
  const waiting = waitingWriters(world);
  if (waiting.length === 0) return waiting;
  const lengthOf = ({ ask }: Operation): number =>
    ask.kind === 'command' ? ask.command.length : 0;
  const longest = [...world.clients.values()]
    .flatMap(({ ended }) => ended.filter(({ outcome }) => outcome.status === 'ok'))
    .reduce((most, { operation }) => Math.max(most, lengthOf(operation)), SHORT_COMMAND);
  return waiting.filter(
    ({ outstanding: one }) =>
      one?.operation.redirects === true && lengthOf(one.operation) <= longest,
  );
}

/** Repeats each request to the leader, or to every node of a black box. Returns whether no commit and no election followed. */
function staysIdle(copy: World, waiting: readonly Client[], ticks: number): boolean {
  const leader = copy.currentLeader();
  const isBlackBox = !isReported(copy.raft.about, 'status');
  const asked = liveServers(copy).filter((server) => isBlackBox || server === leader);
  const committed = (): number => copy.checks.commands?.all.length ?? copy.checker.committedIndex;
  const [index, term] = [committed(), leader?.core.currentTerm];
  for (const { number } of waiting) for (const { id } of asked) repeatRequest(copy, number, id);
  runUntil(copy, copy.now + ticks, () => waiting.every(({ outstanding }) => outstanding === null));
  return (
    asked.length > 0 && committed() === index && copy.currentLeader()?.core.currentTerm === term
  );
}
