// What the design of an implementation means for the checks.

import type { ConfigurationAt, LogIndex, Options } from '../../core/index.ts';
import { designOf } from '../common/declared/design.ts';
import { lackOf, type Requirement } from '../common/findings/gaps.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import { quorumOf } from '../common/majority.ts';
import { isReported } from '../common/declared/model.ts';
import type { NodeView } from '../common/node-view.ts';
import { NO_OPERATIONS } from '../common/declared/own-operations.ts';
import type { WorldView } from '../listener.ts';
import type { Server } from '../server/server.ts';
import { provenCommit } from './facts/replication/disks.ts';
import type { CheckedWorld } from './facts/ledger.ts';

/** Designs that some rules are about, and why such a rule is off on any other. */
export const DESIGNS = {
  adapter: {
    has: ({ can }: Implementation) => !can.has('core'),
    otherwise: 'only the answers of an adapter can show this',
  },
  view: {
    has: ({ server }: Implementation) => server !== undefined,
    otherwise: 'only the view of a whole server can show this',
  },
  'own-host': {
    has: ({ can }: Implementation) => can.has('core'),
    otherwise: 'Whitewater does this itself for a library, so the library cannot break it',
  },
  'opaque-writes': {
    has: (about: Implementation) => !isReported(about, 'writes'),
    otherwise: 'its log is known, so the rules about entries cover this',
  },
  'opaque-messages': {
    has: (about: Implementation) => !isReported(about, 'messages'),
    otherwise: 'its messages are known, so the rules about votes cover this',
  },
  'members-on-apply': {
    has: ({ membersCountOn }: Implementation) => membersCountOn === 'apply',
    otherwise: 'its configurations take effect when they are appended',
  },
  'half-quorums': {
    has: (about: Implementation) => designOf(about).commitQuorum === 'half',
    otherwise: 'it commits only with a majority',
  },
  operations: {
    has: ({ operations }: Implementation) => operations !== undefined,
    otherwise: NO_OPERATIONS.reason,
  },
} as const;

/** What a rule may need of an implementation. */
export type Need = Requirement | keyof typeof DESIGNS;

/** Why an implementation does not meet all needs; undefined if it does. */
export function lackOfNeeds(needs: readonly Need[], about: Implementation): string | undefined {
  for (const need of needs) {
    if (!isDesign(need)) {
      const lack = lackOf([need], about);
      if (lack !== undefined) return lack.reason;
    } else if (!DESIGNS[need].has(about)) return DESIGNS[need].otherwise;
  }
  return undefined;
}

function isDesign(need: Need): need is keyof typeof DESIGNS {
  return need in DESIGNS;
}

/** Whether a node does nothing else while it writes. It may have acted before, and show that only afterwards. */
export function blocksOnWrites({ raft }: WorldView): boolean {
  return !raft.about.can.has('concurrent-writes');
}

/** Whether the status of the present call may come from the middle of a call that blocks on a write. */
export function isInBlockedCall(world: WorldView, { disk }: Server): boolean {
  return blocksOnWrites(world) && (disk.pending.length > 0 || world.out.write.needed);
}

/** Whether a removed leader may step down later, or show only later that it has. */
export function mayLinger(world: WorldView): boolean {
  return designOf(world.raft.about).removedLeader === 'steps-down-later' || blocksOnWrites(world);
}

/**
 * Where storage blocks, a leader can commit a configuration and begin the write that follows from that
 * before its status shows the commit. Then the disks and the acknowledgements decide (5.4.2). Returns an
 * index from that of the configuration to `upTo` that they prove to be committed, or 0.
 */
export function blockedCommit(
  world: CheckedWorld,
  leader: NodeView,
  from: ConfigurationAt,
  upTo: LogIndex,
): LogIndex {
  const index = blocksOnWrites(world) ? provenCommit(world.nodes, leader, from, upTo) : 0;
  return index > 0 && mayBeAcknowledged(world, leader, from, index) ? index : 0;
}

/** Whether an index may be committed. False if messages show that no quorum has acknowledged an index to a leader in its term. */
export function mayBeAcknowledged(
  { raft, evidence }: CheckedWorld,
  { id, currentTerm }: NodeView,
  { configuration }: ConfigurationAt,
  index: LogIndex,
): boolean {
  if (evidence === undefined || !isReported(raft.about, 'messages')) return true;
  return quorumOf(raft.about)(
    configuration,
    (peer) => peer === id || evidence.acknowledgedIn(id, currentTerm, peer) >= index,
  );
}

/** How long one lost message may keep a node from sending that peer the next, in ticks. */
export function rpcTicksOf({ raft }: WorldView, options: Options): number {
  return designOf(raft.about).rpcTimeout * options.electionTimeoutTicksMin;
}

/**
 * Whether a node has yet to apply a membership change, in an implementation where it counts only
 * then. Until then, neither the node nor we know which majority it will need.
 */
export function hasUnknownChange({ raft }: WorldView, { core, disk }: Server): boolean {
  if (raft.about.membersCountOn === 'append') return false;
  const applied = core?.lastApplied ?? disk.commitIndex;
  const entries = core?.log.entriesFrom(core.log.baseIndex + 1) ?? disk.read().entries;
  return entries.some(({ kind, index }) => kind === 'configuration' && index > applied);
}
