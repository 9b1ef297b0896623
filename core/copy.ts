// Copies of nodes, for simulators that continue one cluster in several ways. The fields are written
// out, in the order of the functions that create the originals, because V8 reads objects of the
// same shape faster.

import { unreachable } from './assert.ts';
import type { Leader, Node, PeerProgress, Role } from './node.ts';
import { NOBODY } from './types.ts';
import { completeOptions } from './options.ts';

/** A separate node in the same state. Both share only what never changes, such as entries. */
export function copyNode(node: Node): Node {
  const { receiving } = node;
  return {
    id: node.id,
    options: completeOptions(node.options),
    currentTerm: node.currentTerm,
    votedFor: node.votedFor,
    log: node.log.copy(),
    commitIndex: node.commitIndex,
    handedOutIndex: node.handedOutIndex,
    lastApplied: node.lastApplied,
    stableIndex: node.stableIndex,
    stableTerm: node.stableTerm,
    configuration: node.configuration,
    configurationIndex: node.configurationIndex,
    configurations: node.configurations.slice(),
    snapshot: node.snapshot,
    receiving: receiving === null ? null : { ...receiving },
    leaderId: node.leaderId,
    electionElapsed: node.electionElapsed,
    electionTimeout: node.electionTimeout,
    preVoteRound: node.preVoteRound,
    promisedTicks: node.promisedTicks,
    withheldTicks: node.withheldTicks ?? 0,
    withheldFor: node.withheldFor ?? NOBODY,
    unheardTicks: node.unheardTicks,
    role: copyRole(node.role),
    appliedAtStart: node.appliedAtStart ?? 0,
    owesInstall: node.owesInstall ?? false,
    formerSource: node.formerSource,
    loans: node.loans,
    fetchers: node.fetchers,
    awaitedReport: node.awaitedReport,
    termNote: node.termNote,
  };
}

function copyRole(role: Role): Role {
  switch (role.kind) {
    case 'follower':
      return role;
    case 'read-only':
      return {
        kind: 'read-only',
        source: role.source,
        silentTicks: role.silentTicks,
        askedTicks: role.askedTicks,
        upstream: role.upstream,
        members: role.members,
        ...(role.unfedTicks !== undefined && { unfedTicks: role.unfedTicks }),
        ...(role.patience !== undefined && { patience: role.patience }),
      };
    case 'pre-candidate':
      return { kind: 'pre-candidate', ballots: role.ballots.slice(), round: role.round };
    case 'candidate':
      return { kind: 'candidate', ballots: role.ballots.slice(), force: role.force };
    case 'leader':
      return copyLeader(role);
    default:
      return unreachable(role);
  }
}

function copyLeader(role: Leader): Leader {
  return {
    kind: 'leader',
    nextIndex: role.nextIndex.slice(),
    matchIndex: role.matchIndex.slice(),
    peers: role.peers.map((peer) => peer && copyProgress(peer)),
    targets: role.targets,
    contacted: role.contacted.slice(),
    quorumCheckTicks: role.quorumCheckTicks,
    progress: role.progress,
    progressTick: role.progressTick,
    ticks: role.ticks,
    round: role.round,
    answeredRound: role.answeredRound.slice(),
    reads: role.reads.map((read) => ({ ...read })),
    leaseRounds: role.leaseRounds.slice(),
    leaseUntil: role.leaseUntil,
    transfer: role.transfer === null ? null : { ...role.transfer },
    hasOrderedCampaign: role.hasOrderedCampaign,
    settledIndex: role.settledIndex,
    rejoins: role.rejoins?.slice(),
    gaps: role.gaps?.slice(),
    refusedAt: role.refusedAt?.slice(),
  };
}

function copyProgress(progress: PeerProgress): PeerProgress {
  const catchUp = progress.catchUp === null ? null : { ...progress.catchUp };
  const { flow, silentTicks } = progress;
  if (flow === 'probe') return { flow, silentTicks, catchUp, paused: progress.paused };
  if (flow === 'replicate')
    return { flow, silentTicks, catchUp, inflight: progress.inflight.slice() };
  const { paused, snapshot, offset } = progress;
  return { flow, silentTicks, catchUp, paused, snapshot, offset };
}
