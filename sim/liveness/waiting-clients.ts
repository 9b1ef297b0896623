// The last phase of the final check: the writes and reads for which clients still wait must get a result too.
// The check's own requests prove only that some requests get through. The clients retry in a copy, so the
// world and its hash do not change.

import { clientEndpoint } from '../common/endpoint.ts';
import type { Ask, Client } from '../../core/client/index.ts';
import { NEVER } from '../common/latency.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { RecentTraffic } from './traffic.ts';
import type { World } from '../world/world.ts';
import { catchUpTicks, longestTimeout, requestTicks, usualRecoveryTicks } from './recovery-time.ts';
import { type GapReason, notCheckedGap } from '../common/findings/gaps.ts';
import type { TrialKind } from '../checks/final-check-exemptions.ts';
import { type Attempt, type StalledStep, tryExemption } from './stall-exemptions.ts';
import { isReported } from '../common/declared/model.ts';
import { liveHosts } from './electable.ts';
import {
  copyWithoutProgressRules,
  runUntil,
  adoptViolationsOfCopy,
  silenceOperators,
} from './trials.ts';
import { repeatRequest } from '../clients/simulated-clients.ts';
import { slowDiskExemption } from './slow-disk.ts';
import { whyUnrecoverable } from './unrecoverable.ts';
import { CommittedCommands } from './committed-commands.ts';
import { clientsWaitingFor } from './deadline.ts';
import {
  ALWAYS_ACCEPTED_COMMAND_LENGTH,
  type UnservedClients,
} from '../checks/final-check-facts.ts';

/**
 * The most rounds of retries, plus one for each waiting client. A cluster that is still busy then is reported
 * as not checked.
 */
const RETRY_ROUNDS_MAX = 40;

/**
 * This many rounds in a row without serving a client count as a livelock. Split votes alone do not last that
 * long.
 */
const FRUITLESS_ROUNDS_MAX = 30;

export function checkWaitingClients(
  world: World,
  readCopy: World | undefined,
  within: TrialKind | undefined,
): void {
  if (waitingClientsOf(world).length === 0 || world.halted || !world.checker.checks('convergence'))
    return;
  const copy = readCopy?.halted === false ? readCopy : copyWithoutProgressRules(world);
  const attempt = retryWaitingClients(world, copy, within);
  if (copy.halted)
    adoptViolationsOfCopy(world, copy, 'when the final check tries the waiting requests');
  else if (attempt.kind === 'failed' && !world.halted) {
    // No message has caused the violation.
    world.setCause(-1);
    world.checks.rules.leftWaiting(attempt.failure);
  }
}

/**
 * Lets the waiting clients retry in `copy`, round by round, and records exemptions in `world`.
 * If a violation halts the copy, the result means nothing.
 *
 * A backlog may take any time, so only rounds without a commit or an election count against the deadline. But
 * elections and no-ops serve no client: a leader that campaigns whenever it gets a certain write is never
 * idle. So the check also ends after many rounds in a row without a committed command or a result.
 */
function retryWaitingClients(
  world: World,
  copy: World,
  within: TrialKind | undefined,
): Attempt<UnservedClients> {
  const round = requestTicks(copy, longestTimeout(copy.nodes));
  const traffic = new RecentTraffic();
  const commands = new CommittedCommands(copy);
  copy.listen(traffic);
  copy.listen(commands);
  silenceOperators(copy);
  copy.changeSettings({ clientTimeout: NEVER });
  copy.changeSettings({ clientRetry: round });
  for (const client of copy.clients.values()) client.queue = [];
  let waiting = waitingClientsOf(copy);
  // With rounds of equal length, every retry could meet a transfer that `maxLeaderTicks` begins.
  const leadersTakeTurns = copy.nodes.some(({ options }) => options.maxLeaderTicks > 0);
  let idleTicks = 0;
  let fruitless = 0;
  for (let left = RETRY_ROUNDS_MAX + waiting.length; left > 0; left--) {
    const before = { mark: commands.mark, clients: waiting.length };
    const isIdle = staysIdle(copy, waiting, round + (leadersTakeTurns ? fruitless % 7 : 0));
    waiting = waiting.filter(({ outstanding }) => outstanding !== null);
    if (copy.halted || waiting.length === 0) return { kind: 'passed' };
    const hasServed = commands.mark > before.mark || waiting.length < before.clients;
    fruitless = hasServed || readsNeedWrite(copy) ? 0 : fruitless + 1;
    const isLivelock = !isIdle && fruitless >= FRUITLESS_ROUNDS_MAX;
    if (!isIdle && !isLivelock) continue;
    if (waiting.every((one) => isRejectedAsTooLong(copy, one, traffic)))
      return exemptWaitingClients(world, 'long-command');
    idleTicks = isLivelock ? fruitless * round : idleTicks + round;
    if (idleTicks <= usualRecoveryTicks(copy, copy.nodes) + catchUpTicks(copy, liveHosts(copy)))
      continue;
    const unserved = { clients: waiting, until: copy.now, idleTicks, isLivelock, changes: [] };
    return judgeStall(world, copy, within, unserved);
  }
  return exemptWaitingClients(world, 'still-busy');
}

/** The exemptions for the final check's own write also apply to the clients' requests. */
function judgeStall(
  world: World,
  stalled: World,
  within: TrialKind | undefined,
  unserved: UnservedClients,
): Attempt<UnservedClients> {
  const step: StalledStep<UnservedClients> = {
    rule: 'no-write',
    stalled,
    within,
    retry: ({ kind, copy }) => retryWaitingClients(copy, copy, kind),
  };
  const verdict = tryExemption(
    world,
    whyUnrecoverable(stalled) ?? slowDiskExemption(stalled),
    step,
  );
  if (verdict.kind === 'stands') return { kind: 'failed', failure: unserved };
  if (verdict.kind === 'disproved') {
    const { trial, failure } = verdict;
    return { kind: 'failed', failure: { ...failure, changes: [trial.change, ...failure.changes] } };
  }
  const { code, detail } = verdict.exemption;
  if (code === 'slow-disk')
    world.checks.rules.stalledByDelays('clients still wait', stalled.now - world.now, detail);
  return notChecked(world, code, detail);
}

function exemptWaitingClients(world: World, reason: 'still-busy' | 'long-command'): Attempt<never> {
  world.checks.rules.exempt(`clients-wait/${reason}`);
  return notChecked(world, reason);
}

function notChecked(world: World, reason: GapReason, detail?: string): Attempt<never> {
  world.noteGap(notCheckedGap('waiting-clients', reason, detail));
  return { kind: 'undecided', reason };
}

function waitingClientsOf(world: World): readonly Client[] {
  return [...clientsWaitingFor(world, 'command'), ...clientsWaitingFor(world, 'read')];
}

/** Whether the library rejects a client's command, which is longer than any that has succeeded. */
function isRejectedAsTooLong(
  copy: World,
  { number, outstanding }: Client,
  traffic: RecentTraffic,
): boolean {
  const lengthOf = (ask?: Ask): number => (ask?.kind === 'command' ? ask.command.length : 0);
  const longest = copy.history.records
    .filter(({ ended }) => ended.outcome.status === 'ok')
    .reduce(
      (most, { ended }) => Math.max(most, lengthOf(ended.operation.ask)),
      ALWAYS_ACCEPTED_COMMAND_LENGTH,
    );
  const rejects = ({ id }: SimulatedHost): boolean =>
    traffic.hasRejected(id, clientEndpoint(number));
  return lengthOf(outstanding?.operation.ask) > longest && possibleLeaders(copy).some(rejects);
}

/** The current leader, or all running nodes if the adapter does not report roles. */
function possibleLeaders(copy: World): readonly SimulatedHost[] {
  const isBlackBox = !isReported(copy.raft.about, 'status');
  return liveHosts(copy).filter((host) => isBlackBox || host === copy.currentLeader());
}

/**
 * Whether reads are legally stuck: a leader without a no-op serves them only after a write (paper section 8),
 * and no client has one.
 */
function readsNeedWrite(copy: World): boolean {
  const leader = copy.currentLeader()?.core;
  const needsWrite = leader?.options.noOp === false && leader.log.lastTerm !== leader.currentTerm;
  return needsWrite && clientsWaitingFor(copy, 'command').length === 0;
}

/** Repeats each request to the leader. Returns whether no commit and no election followed. */
function staysIdle(copy: World, waiting: readonly Client[], ticks: number): boolean {
  const leader = copy.currentLeader()?.core;
  const asked = possibleLeaders(copy);
  const committed = (): number => copy.checks.commands?.all.length ?? copy.checker.committedIndex;
  const index = committed();
  const term = leader?.currentTerm;
  for (const { number } of waiting) for (const { id } of asked) repeatRequest(copy, number, id);
  runUntil(copy, copy.now + ticks, () => waiting.every(({ outstanding }) => outstanding === null));
  if (asked.length === 0 || readsNeedWrite(copy)) return false;
  return committed() === index && copy.currentLeader()?.core.currentTerm === term;
}
