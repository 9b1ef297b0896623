// What a conformance check is, and the steps that many of them share.

import type { ExcludableFault, Report } from '../../index.ts';
import { implementationOf } from '../hello.ts';
import type { Capability, HelloAnswer, Members } from '../messages.ts';
import { asksForVote, type ConformanceHost, type SentMessage } from './host.ts';
import { electionTicks, findLeader, successorOf } from './leaders.ts';
import { ensure, Mismatch, same, sameMembers, shown, StepNotReached } from './mismatch.ts';
import type { ConformanceNode } from './node.ts';
import type { Stage } from './repetition.ts';

/** The sections of docs/reference/protocol.md that explain what an adapter must do. */
export type Section =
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
  /** What an adapter must do. */
  readonly required: string;
  readonly section: Section;
  readonly needs?: readonly Capability[];
  /** What it reads of a node, beyond what a black box reports. */
  readonly reports?: readonly Report[];
  /** Faults without which it makes no sense. A library's `model` can exclude them. */
  readonly faults?: readonly ExcludableFault[];
  /** It talks to a server's kit directly, and all later checks rely on what it finds. */
  readonly isOfView?: true;
  /** It delays a write, which needs an adapter that sees the library's syncs. */
  readonly delaysWrites?: true;
  /** Rules that demand the same of a library. It does not apply if the adapter waives one. */
  readonly rules?: readonly string[];
  /** Adapters for earlier versions of the protocol pass in spite of it, with a note. */
  readonly isNoteBefore?: number;
  /** False if the adapter's version of the protocol does not have what this is about. */
  readonly concerns?: (hello: HelloAnswer) => boolean;
  /** How many voters the cluster begins with. By default 3. `any`: 3, or else more. */
  readonly voters?: number | 'any';
  /** Gets a cluster whose nodes have not started. `newCluster` makes others like it. */
  readonly run: (cluster: ConformanceHost, newCluster: () => ConformanceHost, stage: Stage) => void;
}

/** Whether a node can start from a disk that the library has not written itself. */
export function takesGivenLogs({ hello }: ConformanceHost): boolean {
  return implementationOf(hello).can.has('given-logs');
}

/** For conformance checks that begin with a leader. They also get the ids of the other voters. */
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

/** The same, once all have applied `1.1 a`. Reads and changes wait for a commit in the leader's term. */
export const withCommit: typeof withLeader = (run) =>
  withLeader((cluster, leader, others) => {
    propose(cluster, leader, '1.1 a');
    return run(cluster, leader, others);
  });

const ELECTION = 'an election';

/** Waits for a leader other than `old`, and keeps it. */
export function nextLeader(host: ConformanceHost, old?: ConformanceNode): ConformanceNode {
  const most = electionTicks(host);
  host.keptTerm = undefined;
  const leader = findLeader(host, old);
  const what = old === undefined ? 'leader' : 'new leader';
  if (leader === undefined && !host.reports('status')) {
    throw new StepNotReached(
      ELECTION,
      `no node took a command and applied it within ${most} ticks`,
      'see whether nodes send `messages` and get them in `step`, whether `tick` moves the library’s clock, and whether `applied` has the commands',
    );
  }
  if (leader === undefined)
    throw new StepNotReached(ELECTION, `no ${what} within ${most} ticks${statesOf(host)}`);
  host.keptTerm = leader.status.term;
  return leader;
}

/**
 * Lets only one node campaign, until something is so. That needs no call but `tick`. The clocks of
 * the others begin late and go slowly, because a node that has just started may ignore candidates.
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

/** Moves one clock until the node asks for votes or pre-votes. Infinity if it does not. */
export function ticksToCampaign(host: ConformanceHost, id: number): number {
  const before = host.sent.length;
  const most = electionTicks(host);
  for (let ticks = 0; ticks < most;) {
    ticks += host.tick([id], most - ticks);
    if (host.sent.slice(before).some((one) => mayAskForVote(host, one))) return ticks;
  }
  return Infinity;
}

/** Any message may, if the adapter does not report what messages say. */
export function mayAskForVote(host: ConformanceHost, message: SentMessage): boolean {
  return asksForVote(message) || !host.reports('messages');
}

export function ensureTaken(refusal: string | undefined): void {
  if (refusal !== undefined) throw new Mismatch(`the leader rejected it: ${refusal}`);
}

/** Asks a leader until it agrees. Errors: a `Mismatch` if it goes on refusing. */
export function insist(host: ConformanceHost, ask: () => string | undefined): void {
  ensureTaken(refusalAfterAWhile(host, ask));
}

/** A leader may refuse until a quorum has answered it, or until a peer has caught up. */
function refusalAfterAWhile(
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

/** Proposes a command, and does not wait for it. */
export function offer(host: ConformanceHost, { id }: ConformanceNode, data: string): void {
  insist(host, () => host.call(id, { call: 'propose', data }).refused);
}

/** Proposes a command, and waits until all nodes have applied it, except some. */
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
    const refusal = refusalAfterAWhile(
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
  ensureTaken(refusal);
  if (missing().length === 0) return;
  throw new StepNotReached(
    'a command that all nodes apply',
    `${missing().join(' and ')} did not apply ${shown(data)} within ${host.patience} ticks${statesOf(host)}`,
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
      same(node.commands, expected),
      `n${node.id} applied the commands ${shown(node.commands)} instead of ${shown(expected)}`,
    );
  }
}

/** Asks for other members, and waits for the outcome. Returns why the leader refused, if it did. */
export function askForChange(
  host: ConformanceHost,
  leader: ConformanceNode,
  members: Members,
): string | undefined {
  const request = `3.${leader.answers.length}`;
  const named = host.hello.protocol > 1 && { request };
  const { refused } = host.call(leader.id, { call: 'change', members, ...named });
  const refusal = (): string | undefined => refused ?? leader.lateRefusalOf(request);
  host.runUntil(() => hasMembers(leader, members) || refusal() !== undefined);
  return refusal();
}

/** Changes the members, and waits until the leader has applied that. */
export function change(host: ConformanceHost, leader: ConformanceNode, members: Members): void {
  insist(host, () => askForChange(host, leader, members));
  ensure(
    hasMembers(leader, members),
    `after ${host.patience} ticks, the leader reports the configuration ${shown(leader.members)}`,
  );
}

export function hasMembers(node: ConformanceNode, members: Members): boolean {
  return node.members !== undefined && sameMembers(node.members, members);
}

/** The first members, but for one. */
export function without({ members }: ConformanceHost, removed: number): Members {
  return { voters: members.voters.filter((id) => id !== removed) };
}

/** Ends a sentence with what each node is, if that is reported. */
function statesOf(host: ConformanceHost): string {
  const states = [...host.nodes.values()].map(
    ({ id, status }) => `n${id} is a ${status.role} in term ${status.term}`,
  );
  return host.reports('status') ? `: ${states.join(', ')}` : '';
}
