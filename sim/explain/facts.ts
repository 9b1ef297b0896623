// Why one node is in the state it is in: since when, and what keeps it there. For the whole
// cluster, see stall.ts.

import { NOBODY, type NodeId } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import type { Campaigned } from '../node/diagnostics.ts';
import { isRunning } from '../node/simulated-host.ts';
import {
  isCampaigning,
  recentStepDownClause,
  whyNotCampaigning,
  whyNotElected,
  whyVoteRejected,
} from './elections.ts';
import { nodeObstacle } from './links.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import { followerObstacle } from './replication.ts';
import { commitEventOf, roleEvent, type RunningHostView } from './seen.ts';
import { roleClause } from './unreported.ts';
import { isReported } from '../common/declared/model.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** The part of a node's state that is explained. */
export type Topic = 'role' | 'term' | 'vote' | 'leader' | 'log' | 'commit';

/** Explains one aspect of a node's state, such as its role or its log. The most important reason comes first. */
export function explainNodeState(world: CheckedWorld, id: NodeId, topic: Topic): readonly Reason[] {
  const host = world.node(id);
  const facts = isRunning(host) ? explainRunningNode(world, host, topic) : [];
  return [...facts, ...oneReasonPerClause(nodeObstacle(host))];
}

function explainRunningNode(
  world: CheckedWorld,
  host: RunningHostView,
  topic: Topic,
): readonly Reason[] {
  const isOfLog = topic === 'log' || topic === 'commit' || topic === 'vote';
  if (!isReported(world.raft.about, isOfLog ? 'writes' : 'messages'))
    return isOfLog ? [] : oneReasonPerClause(roleClause(world, world.node(host.id)));
  if (topic === 'vote' && !isReported(world.raft.about, 'messages')) return [];
  switch (topic) {
    case 'role':
    case 'leader':
      return whyRole(world, host);
    case 'term':
      return whyTerm(world, host);
    case 'vote':
      return whyVote(world, host);
    case 'log':
      return oneReasonPerClause(logEndClause(host.core));
    case 'commit':
      return oneReasonPerClause(commitIndexClause(world, host.core));
  }
}

/** How a leader was elected, and which node has challenged it since. */
export function whyLeading(world: CheckedWorld, host: RunningHostView): Reason {
  const { id, core } = host;
  const { roleSince: tick, campaigned } = host.diagnostics;
  const { since } = host.life;
  const term = core.currentTerm;
  const isFirst = term === 1 && world.checker.elections === 1;
  // A sole voter may lead without an election, and a leader may resume its term after a restart.
  const hasWon = campaigned?.term === term && campaigned.tick >= since;
  const start = clause(
    hasWon ? 'won' : 'leads-since',
    [id],
    { term, tick, isFirst },
    roleEvent(host),
  );
  return [start, leaderChallengeClause(world, host) ?? []].flat();
}

function leaderChallengeClause(
  world: CheckedWorld,
  { id, core, diagnostics }: RunningHostView,
): Clause | undefined {
  const newest = world.leader();
  if (newest !== undefined && newest.core.currentTerm > core.currentTerm) {
    return clause(
      'replaced',
      [id, newest.id],
      { term: newest.core.currentTerm, own: core.currentTerm },
      roleEvent(newest),
    );
  }
  const others = world.nodes.filter((other) => other.id !== id);
  const last = others
    .flatMap((other) => lastCampaignOf(world, other) ?? [])
    .sort((one, other) => other.tick - one.tick || other.term - one.term)
    .at(0);
  // The order within a tick is unknown, so a campaign in the tick of the election counts too.
  if (last !== undefined && last.tick >= diagnostics.roleSince)
    return campaignClause('campaigned', last);
  // A crash erases the record of a node's campaigns, so after one we cannot claim that nobody campaigned.
  const isUnknown = others.some(
    ({ life }) => life.since > 0 && life.since >= diagnostics.roleSince,
  );
  return isUnknown ? undefined : clause('unchallenged', []);
}

type Candidacy = Campaigned & { readonly id: NodeId };

/**
 * A node's latest campaign, from its sent requests or its status, whichever is newer. Neither is enough alone:
 * the status shows only the first round of pre-votes, and requests may still wait for a disk write.
 */
function lastCampaignOf(
  world: CheckedWorld,
  { id, diagnostics }: HostView | RunningHostView,
): Candidacy | undefined {
  const asked = world.evidence.campaignOf(id);
  const tick = Math.max(-1, ...(asked?.askedAt.filter((each) => each !== undefined) ?? []));
  if (asked !== undefined && tick > (diagnostics.campaigned?.tick ?? -1)) {
    return { id, tick, term: asked.term, pre: asked.pre, isOrdered: false };
  }
  return diagnostics.campaigned === null ? undefined : { id, ...diagnostics.campaigned };
}

function campaignClause(
  code: 'campaigned' | 'ordered' | 'timed-out' | 'own-vote',
  { id, tick, term, pre }: Candidacy,
): Clause {
  return clause(code, [id], { tick, term, pre }, { kind: 'send', node: id, tick });
}

function whyRole(world: CheckedWorld, host: RunningHostView): readonly Reason[] {
  const revival = oneReasonPerClause(restartedAfterRemovalClause(host));
  if (host.core.role.kind === 'leader') return [...revival, whyLeading(world, host)];
  return [
    ...(isCampaigning(host) ? revival : []),
    ...whyNotLeading(world, host),
    ...oneReasonPerClause(recentStepDownClause(world, host)),
    ...whyNotFollowing(world, host),
  ];
}

/** The clause that says a removed leader acts as a voter again only because its host restarted it. */
function restartedAfterRemovalClause({
  id,
  diagnostics,
  life,
}: RunningHostView): Clause | undefined {
  if (diagnostics.revival?.incarnation !== life.incarnation) return undefined;
  const { tick, index } = diagnostics.revival;
  return clause(
    'revived',
    [id],
    { tick, index },
    { kind: 'fault', node: id, tick, verbs: ['crash'] },
  );
}

function whyNotLeading(world: CheckedWorld, host: RunningHostView): readonly Reason[] {
  const inside = internalStateOf(host.core);
  if (inside?.role.kind === 'read-only') {
    const { source, silentTicks: ticks } = inside.role;
    return [[clause('read-only', [host.id]), clause('source', [], { source, ticks })]];
  }
  if (!isCampaigning(host)) return [whyNotCampaigning(world, host)];
  const { id } = host;
  const { campaigned } = host.diagnostics;
  const last = inside && campaigned ? { id, ...campaigned } : lastCampaignOf(world, host);
  // Blame the timer only for a pre-vote. A real election can also follow won pre-votes or a transfer.
  const cause = inside !== undefined && last?.pre === true ? 'timed-out' : 'campaigned';
  return [
    ...oneReasonPerClause(last && campaignClause(last.isOrdered ? 'ordered' : cause, last)),
    whyNotElected(world, host),
  ];
}

/** Explains why a node does not follow the current leader. Empty if it does, or if there is no leader. */
function whyNotFollowing(world: CheckedWorld, { id, core }: RunningHostView): readonly Reason[] {
  const leader = world.leader();
  if (leader === undefined) return [];
  if (core.leaderId === leader.id && core.currentTerm === leader.core.currentTerm) return [];
  return [
    whyLeading(world, leader),
    ...oneReasonPerClause(followerObstacle(world, leader.core, id)),
  ];
}

function whyTerm(world: CheckedWorld, host: RunningHostView): readonly Reason[] {
  const leader = world.leader();
  if (leader?.core.currentTerm === host.core.currentTerm) return [whyLeading(world, leader)];
  const isQuiet =
    world.checker.elections === 0 &&
    world.nodes.every((each) => lastCampaignOf(world, each) === undefined);
  return [...(isQuiet ? [[clause('no-campaign', [])]] : []), ...whyRole(world, host)];
}

function whyVote(
  world: CheckedWorld,
  { id, core, diagnostics }: RunningHostView,
): readonly Reason[] {
  const { currentTerm: term, votedFor } = core;
  if (
    votedFor === id &&
    diagnostics.campaigned?.pre === false &&
    diagnostics.campaigned.term === term
  ) {
    return [[campaignClause('own-vote', { id, ...diagnostics.campaigned })]];
  }
  if (votedFor !== NOBODY) {
    // Some implementations store the winner in place of their vote.
    const code = internalStateOf(core) === undefined ? 'stored-vote' : 'voted';
    return [[clause(code, [id, votedFor], { term }, { kind: 'vote', node: id })]];
  }
  const refusals = [...diagnostics.voteRefusals].filter(([, refused]) => refused.term >= term);
  if (refusals.length === 0)
    return [[clause(term === 0 ? 'never-asked' : 'stored-vote', [id], { term })]];
  return refusals.map(([candidate, refused]) => whyVoteRejected(world, refused, candidate));
}

function logEndClause({ id, log }: NodeView): Clause {
  const index = log.lastIndex;
  const last = log.entryAt(index);
  if (last === undefined) return clause('log-empty', [id], { index });
  return clause('log-end', [id], last, { kind: 'append', node: id, index });
}

function commitIndexClause(
  world: CheckedWorld,
  { id, commitIndex: index, log }: NodeView,
): Clause | undefined {
  if (index === 0) return clause('no-commit', [id]);
  const term = log.termAt(index) ?? 0;
  const commit = commitEventOf(world, { index, term });
  return (
    commit &&
    clause(
      'knows-commit',
      [id, commit.node],
      { index, term, tick: commit.tick, last: log.lastIndex },
      commit,
    )
  );
}
