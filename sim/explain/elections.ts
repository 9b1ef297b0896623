// Why no node wins an election.

import { majorityOf, NOBODY, type NodeId } from '../../core/index.ts';
import { mayVote } from '../common/majority.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import type { Campaign } from '../checks/facts/evidence.ts';
import type { VoteRefused } from '../node/diagnostics.ts';
import { isRunning } from '../node/simulated-host.ts';
import { type RpcExchange, linkObstacle, unreliableLinkClause, nodeObstacle } from './links.ts';
import { voterGroupsOf, newestConfiguration, whyNoQuorum } from './quorum.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import { roleEvent, type RunningHostView } from './seen.ts';
import { whyStalledWithFewReports } from './unreported.ts';
import { isReported } from '../common/declared/model.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** A follower without a leader is reported as not campaigning after this many maximum election timeouts. */
const CAMPAIGN_OVERDUE_TIMEOUTS = 3;

/** What keeps the cluster from electing a leader. */
export function whyNoLeader(world: CheckedWorld): readonly Reason[] {
  if (!isReported(world.raft.about, 'messages')) return whyStalledWithFewReports(world);
  const members = newestConfiguration(world);
  const missing = whyNoQuorum(world, members);
  const running: readonly RunningHostView[] = world.nodes.filter(isRunning);
  const campaigns = running.filter(isCampaigning).map((host) => whyNotElected(world, host));
  const voters = running.filter(
    ({ id, isLive, core }) => isLive && (mayVote(core.configuration, id) || mayVote(members, id)),
  );
  // Do not report overdue followers during an election, since granting a vote restarts the timer. Nor is that
  // needed if the explanation shows the timers themselves.
  const isVoting = running.some(({ core }) => core.role.kind === 'candidate');
  const showsTimers = campaigns.length === 0 && voters.every(({ core }) => internalStateOf(core));
  return [
    ...(missing === undefined ? [] : [missing]),
    ...(isVoting || showsTimers ? [] : overdueFollowerReasons(world, voters)),
    ...(campaigns.length > 0 ? campaigns : voters.map((host) => whyNotCampaigning(world, host))),
    ...oneReasonPerClause(
      ...running.map((host) => recentStepDownClause(world, host)),
      equalTimeoutsClause(world),
      ...(missing === undefined ? world.nodes.map(nodeObstacle) : []),
    ),
  ];
}

/** The followers that have let several election timeouts pass without a leader. */
function overdueFollowerReasons(
  world: CheckedWorld,
  voters: readonly RunningHostView[],
): readonly Reason[] {
  const clauses = voters.flatMap(({ id, core, options, diagnostics, life }) => {
    if (core.role.kind !== 'follower' || !mayVote(core.configuration, id)) return [];
    const asked = world.evidence.campaignOf(id)?.askedAt.filter((each) => each !== undefined) ?? [];
    const tick = Math.max(
      diagnostics.roleSince,
      life.since,
      world.checks.offers.lastTo(id),
      ...asked,
    );
    const isOverdue =
      world.now - tick > CAMPAIGN_OVERDUE_TIMEOUTS * options.electionTimeoutTicksMax;
    return isOverdue ? clause('passive', [id], { tick }) : [];
  });
  return clauses.length === 0 ? [] : [clauses];
}

export function isCampaigning({ core: { role } }: RunningHostView): boolean {
  return role.kind === 'candidate' || role.kind === 'pre-candidate';
}

/** The clause that says a leader recently stepped down by itself. Undefined if it did not. */
export function recentStepDownClause(
  world: CheckedWorld,
  { id, core, options, diagnostics }: RunningHostView,
): Clause | undefined {
  if (diagnostics.steppedDown === null || core.role.kind === 'leader') return undefined;
  const { tick, reason } = diagnostics.steppedDown;
  if (reason === 'requested' || reason === 'removed') return undefined;
  if (world.now - tick > 5 * options.electionTimeoutTicksMax) return undefined;
  return clause(
    'stepped-down',
    [id],
    { tick, lostQuorum: reason === 'lost-quorum' },
    { kind: 'role', node: id, tick },
  );
}

/** The clause that says all nodes have the same fixed election timeout. Undefined if the timeouts vary. */
export function equalTimeoutsClause(world: CheckedWorld): Clause | undefined {
  // Without this capability, the library draws its own timeouts, whatever the options say.
  if (!world.raft.about.can.has('timeouts')) return undefined;
  const started = world.nodes.filter(({ life }) => life.condition !== 'absent');
  const bounds = started.flatMap(({ options }) => [
    options.electionTimeoutTicksMin,
    options.electionTimeoutTicksMax,
  ]);
  if (started.length === 1 || new Set(bounds).size !== 1) return undefined;
  return clause('same-timeouts', [], { ticks: bounds[0] });
}

/** Explains how many votes a candidate or pre-candidate has, and why each other vote is missing. */
export function whyNotElected(world: CheckedWorld, host: RunningHostView): Reason {
  const { id, core } = host;
  const pre = core.role.kind === 'pre-candidate';
  const last = world.evidence.campaignOf(id);
  const isCurrent =
    last?.pre === pre &&
    last.term >= core.currentTerm &&
    last.askedAt.some((tick = -1) => tick >= host.diagnostics.roleSince);
  const campaign = isCurrent ? last : undefined;
  const role = internalStateOf(core)?.role;
  const isGranted = (voter: NodeId): boolean =>
    role !== undefined && 'ballots' in role
      ? role.ballots[voter] === 'granted'
      : voter === id || campaign?.received[voter] === 'granted';
  const tallies = voterGroupsOf(core.configuration).map(({ voters, half }) => ({
    voters,
    half,
    count: voters.filter(isGranted).length,
    needed: majorityOf(voters),
  }));
  const term = campaign?.term ?? core.currentTerm + Number(pre);
  const details = [...new Set(tallies.flatMap(({ voters }) => voters))]
    .filter((voter) => voter !== id && !isGranted(voter))
    .flatMap((to) =>
      whyNoVote(world, { from: id, to, term, topics: [pre ? 'pre-vote' : 'vote'] }, campaign),
    );
  // A node does not count its own vote while a lease may still rely on it.
  const withholds = !isGranted(id) && host.disk.term === term && host.disk.votedFor === id;
  const head = clause(
    'campaigning',
    [id],
    { term: core.currentTerm, pre, withholds, tallies },
    roleEvent(host),
  );
  return [head, nodeObstacle(host) ?? [], details].flat();
}

function whyNoVote(
  world: CheckedWorld,
  exchange: RpcExchange,
  campaign: Campaign | undefined,
): Reason {
  const { from, to, term } = exchange;
  const ballot = campaign?.sent[to];
  const obstacle = linkObstacle(world, exchange);
  if (obstacle !== undefined && campaign?.received[to] !== 'refused') return [obstacle];
  // Pre-vote rounds repeat within one term, so a rejection from an earlier round still explains the missing
  // vote.
  const refused = world.nodes[to].diagnostics.voteRefusals.get(from);
  if (ballot !== 'granted' && refused?.term === term && refused.pre === campaign?.pre) {
    return [
      ...whyVoteRejected(world, refused, from),
      ...(obstacle === undefined ? [] : [obstacle]),
    ];
  }
  if (campaign?.askedAt[to] === undefined) return [clause('unasked', [to, from])];
  return [
    unreliableLinkClause(world, exchange) ??
      clause(ballot === undefined ? 'silent' : 'answered', [to, from], {
        isGranted: ballot === 'granted',
      }),
  ];
}

/**
 * Explains a rejected vote. If the rejecting node has the better log but is not a voter, adds that it cannot
 * win either.
 */
export function whyVoteRejected(
  world: CheckedWorld,
  refused: VoteRefused,
  candidate: NodeId,
): Reason {
  const { refuser, tick, reason } = refused;
  const { core } = world.nodes[refuser];
  const refusal = clause('vote-refused', [refuser, candidate], refused, {
    kind: 'refuse',
    node: refuser,
    tick,
  });
  const isPassive =
    reason === 'log-behind' &&
    core?.role.kind === 'follower' &&
    !mayVote(core.configuration, refuser);
  return isPassive ? [refusal, nonVoterClause(core)] : [refusal];
}

function nonVoterClause({ id, configuration, configurationIndex, commitIndex }: NodeView): Clause {
  // Until its removal is committed, a node may have to campaign (thesis 4.2.2).
  const isFinal = configurationIndex <= commitIndex;
  return clause('no-voter', [id], { isLearner: configuration.learners.includes(id), isFinal });
}

/** A node's election timer, the leader it follows, and why its last campaign failed. */
export function whyNotCampaigning(world: CheckedWorld, host: RunningHostView): Reason {
  const { id, core } = host;
  const { role, currentTerm: term } = core;
  if (!mayVote(core.configuration, id)) return [nonVoterClause(core)];
  const refusals = world.nodes.flatMap(({ diagnostics }) => {
    const refused = diagnostics.voteRefusals.get(id);
    return refused?.term === term + Number(refused?.pre) ? whyVoteRejected(world, refused, id) : [];
  });
  return [
    clause('role', [id], { role: role.kind, term }, roleEvent(host)),
    ...electionTimerReason(core),
    ...refusals,
  ];
}

function electionTimerReason(node: NodeView): Reason {
  const { leaderId: leader, role } = node;
  if (role.kind === 'leader') return [];
  const inside = internalStateOf(node);
  if (inside === undefined)
    return leader === NOBODY ? [] : [clause('names-leader', [], { leader })];
  return [
    clause('timer', [], {
      elapsed: inside.electionElapsed,
      timeout: inside.electionTimeout,
      leader,
    }),
  ];
}
