// What a conformance check is, and the steps that many of them share.

import type { ExcludableFault, AdapterReport } from '../../index.ts';
import { implementationOf } from '../hello.ts';
import type { Capability, Hello, Members } from '../messages.ts';
import { asksForVote, type ConformanceHost, type SentMessage } from './host.ts';
import { electionTicks, findLeader, successorOf } from './leaders.ts';
import {
  ensure,
  Mismatch,
  isSameJson,
  sameMembers,
  toSortedJson,
  StepNotReached,
} from './mismatch.ts';
import type { ConformanceNode } from './node.ts';
import type { ReplayContext } from './repetition.ts';

/** The sections of docs/reference/protocol.md that explain what an adapter must do. */
export type ProtocolDocSection =
  | 'time'
  | 'elections'
  | 'nodes'
  | 'status'
  | 'writes'
  | 'messages'
  | 'entries'
  | 'restarts'
  | 'snapshots'
  | 'members'
  | 'reads'
  | 'settings'
  | 'refusals'
  | 'the-answer-to-hello';

export interface ConformanceCheck {
  readonly name: string;
  /** The requirement that the check tests, as a sentence for the report. */
  readonly required: string;
  readonly section: ProtocolDocSection;
  readonly needs?: readonly Capability[];
  /** What the adapter must report for this check to apply. */
  readonly reports?: readonly AdapterReport[];
  /** The faults that the check injects. It is skipped if the library's fault model excludes one. */
  readonly faults?: readonly ExcludableFault[];
  /** The check tests a server's view, directly through the kit. If it fails, all later checks are skipped. */
  readonly isOfView?: true;
  /** The check delays a write, which needs an adapter that sees the library's syncs. */
  readonly delaysWrites?: true;
  /** The rules that make the same demand in a run. The check is skipped if the adapter waives one. */
  readonly rules?: readonly string[];
  /** Whether the check applies to this adapter. If not, the results leave it out. */
  readonly concerns?: (hello: Hello) => boolean;
  /**
   * How many voters the cluster begins with; default 3. `any`: the smallest size from 3 on that the library
   * allows.
   */
  readonly voters?: number | 'any';
  /** Runs the check on a cluster whose nodes have not started. `newCluster` makes others like it. */
  readonly run: (
    cluster: ConformanceHost,
    newCluster: () => ConformanceHost,
    context: ReplayContext,
  ) => void;
}

/** Whether a node can start from a disk that the library has not written itself. */
export function supportsInitialLogs({ hello }: ConformanceHost): boolean {
  return implementationOf(hello).can.has('given-logs');
}

/**
 * Wraps a check, so that it begins with running voters and an elected leader. `others` are the followers'
 * ids.
 */
export function withLeader<Result>(
  run: (cluster: ConformanceHost, leader: ConformanceNode, others: readonly number[]) => Result,
): (cluster: ConformanceHost) => Result {
  return (cluster) => {
    for (const id of cluster.members.voters) cluster.start(id);
    const leader = nextLeader(cluster);
    return run(
      cluster,
      leader,
      cluster.members.voters.filter((id) => id !== leader.id),
    );
  };
}

/**
 * Like `withLeader`, but all nodes have also applied the command `1.1 a`. Reads and membership changes need
 * such a commit in the leader's term.
 */
export const withCommit: typeof withLeader = (run) =>
  withLeader((cluster, leader, others) => {
    propose(cluster, leader, '1.1 a');
    return run(cluster, leader, others);
  });

const ELECTION_STEP = 'an election';

/** Waits for a leader other than `old`, and prevents further elections (see `keptTerm`). */
export function nextLeader(host: ConformanceHost, old?: ConformanceNode): ConformanceNode {
  const most = electionTicks(host);
  host.keptTerm = undefined;
  const leader = findLeader(host, old);
  const what = old === undefined ? 'leader' : 'new leader';
  if (leader === undefined && !host.reports('status')) {
    throw new StepNotReached(
      ELECTION_STEP,
      `no node took a command and applied it within ${most} ticks`,
      'see whether nodes send `messages` and get them in `step`, whether `tick` moves the library’s clock, and whether `applied` has the commands',
    );
  }
  if (leader === undefined)
    throw new StepNotReached(
      ELECTION_STEP,
      `no ${what} within ${most} ticks${nodeStatesText(host)}`,
    );
  host.keptTerm = leader.status.term;
  return leader;
}

/**
 * Lets only one node campaign, until `isSo` holds. That needs no call but `tick`. The clocks of the others
 * begin late and go slowly, because a node that has just started may ignore candidates.
 */
export function campaignUntil(host: ConformanceHost, id: number, isSo: () => boolean): boolean {
  const { loses, options } = host;
  host.loses = (message) => loses(message) || (asksForVote(message) && message.from !== id);
  for (let tick = 0; tick < electionTicks(host) && !isSo(); tick++) {
    const isForAll = tick > 3 * options.electionTimeoutTicksMax && tick % 8 === 0;
    host.tick(isForAll ? [...host.nodes.keys()] : [id]);
    host.settle();
  }
  host.loses = loses;
  return isSo();
}

/**
 * Ticks one node until it requests votes or pre-votes. Returns the number of ticks, or Infinity if it never
 * does.
 */
export function ticksToCampaign(host: ConformanceHost, id: number): number {
  const before = host.sent.length;
  const most = electionTicks(host);
  for (let ticks = 0; ticks < most;) {
    ticks += host.tick([id], most - ticks);
    if (host.sent.slice(before).some((one) => mayAskForVote(host, one))) return ticks;
  }
  return Infinity;
}

/** Whether a message may be a vote request. Any message may be, if the adapter does not report their kinds. */
export function mayAskForVote(host: ConformanceHost, message: SentMessage): boolean {
  return asksForVote(message) || !host.reports('messages');
}

export function ensureAccepted(refusal: string | undefined): void {
  if (refusal !== undefined) throw new Mismatch(`the leader rejected it: ${refusal}`);
}

/**
 * Repeats a request until the leader accepts it.
 * Errors: throws a `Mismatch` if the leader keeps rejecting it.
 */
export function retryUntilAccepted(host: ConformanceHost, ask: () => string | undefined): void {
  ensureAccepted(rejectionAfterRetries(host, ask));
}

/**
 * Retries a request for up to one election timeout, and returns the last rejection if none succeeds. A leader
 * may reject requests until a quorum has answered it, or a peer has caught up.
 */
function rejectionAfterRetries(
  host: ConformanceHost,
  ask: () => string | undefined,
): string | undefined {
  let refusal = ask();
  for (let left = host.options.electionTimeoutTicksMin; refusal !== undefined && left > 0; left--) {
    host.run(1);
    refusal = ask();
  }
  return refusal;
}

/** Proposes a command until the leader accepts it, without waiting for the commit. */
export function proposeWithoutWaiting(
  host: ConformanceHost,
  { id }: ConformanceNode,
  data: string,
): void {
  retryUntilAccepted(host, () => host.call(id, { call: 'propose', data }).refused);
}

/** Proposes a command, and waits until all nodes have applied it, except those in `except`. */
export function propose(
  host: ConformanceHost,
  leader: ConformanceNode,
  data: string,
  except: readonly number[] = [],
): void {
  const missing = (): readonly string[] =>
    [...host.nodes.values()]
      .filter(({ id, commands }) => !except.includes(id) && !commands.includes(data))
      .map(({ id }) => `n${id}`);
  const ask = ({ id }: ConformanceNode): string | undefined => {
    const refusal = rejectionAfterRetries(
      host,
      () => host.call(id, { call: 'propose', data }).refused,
    );
    if (refusal === undefined) host.runUntil(() => missing().length === 0);
    return refusal ?? host.node(id).lateRefusalOf(data);
  };
  let refusal = ask(leader);
  const next = missing().length > 0 ? successorOf(host) : undefined;
  if (next !== undefined) {
    // The successor has applied a later command, so the first attempt has succeeded or is lost.
    const isLost = !next.commands.includes(data);
    if (isLost) refusal = ask(next);
    else host.runUntil(() => missing().length === 0);
  }
  ensureAccepted(refusal);
  if (missing().length === 0) return;
  throw new StepNotReached(
    'a command that all nodes apply',
    `${missing().join(' and ')} did not apply ${toSortedJson(data)} within ${host.patience} ticks${nodeStatesText(host)}`,
    leader.commands.includes(data)
      ? 'the leader has applied it, so see whether followers learn the commit index from a heartbeat'
      : undefined,
  );
}

/** Waits until each node that runs has applied these commands, and no others. */
export function ensureApplied(host: ConformanceHost, expected: readonly string[]): void {
  for (const node of host.nodes.values()) {
    const hasAll = (): boolean => node.commands.length >= expected.length;
    if (!host.runUntil(hasAll) && successorOf(host) !== undefined) host.runUntil(hasAll);
    ensure(
      isSameJson(node.commands, expected),
      `n${node.id} applied the commands ${toSortedJson(node.commands)} instead of ${toSortedJson(expected)}`,
    );
  }
}

/** Requests a membership change, and waits for the outcome. Returns the reason if the leader rejects it. */
export function askForChange(
  host: ConformanceHost,
  leader: ConformanceNode,
  members: Members,
): string | undefined {
  const request = `3.${leader.answers.length}`;
  const { refused } = host.call(leader.id, { call: 'change', members, request });
  const refusal = (): string | undefined => refused ?? leader.lateRefusalOf(request);
  host.runUntil(() => hasMembers(leader, members) || refusal() !== undefined);
  return refusal();
}

/** Makes a membership change, and waits until the leader has applied it. */
export function changeAndAwaitApply(
  host: ConformanceHost,
  leader: ConformanceNode,
  members: Members,
): void {
  retryUntilAccepted(host, () => askForChange(host, leader, members));
  ensure(
    hasMembers(leader, members),
    `after ${host.patience} ticks, the leader reports the configuration ${toSortedJson(leader.members)}`,
  );
}

export function hasMembers(node: ConformanceNode, members: Members): boolean {
  return node.members !== undefined && sameMembers(node.members, members);
}

/** The initial configuration without the voter `removed`. */
export function initialVotersWithout({ members }: ConformanceHost, removed: number): Members {
  return { voters: members.voters.filter((id) => id !== removed) };
}

/** The role and term of each node, as a suffix for an error message. Empty if the adapter reports no status. */
function nodeStatesText(host: ConformanceHost): string {
  const states = [...host.nodes.values()].map(
    ({ id, status }) => `n${id} is a ${status.role} in term ${status.term}`,
  );
  return host.reports('status') ? `: ${states.join(', ')}` : '';
}
