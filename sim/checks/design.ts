// What the design of an implementation means for the checks.

import type { ConfigurationAt, LogIndex, Options } from '../../core/index.ts';
import { designOf } from '../common/declared/design.ts';
import { firstUnmetRequirement, type Requirement } from '../common/findings/gaps.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import { commitQuorumTestOf } from '../common/majority.ts';
import { isReported } from '../common/declared/model.ts';
import type { NodeView } from '../common/node-view.ts';
import { NO_OPERATIONS } from '../common/declared/own-operations.ts';
import type { WorldView, HostView } from '../state/view.ts';
import { provenCommit } from './facts/replication/disks.ts';
import type { CheckedWorld } from './checked-world.ts';
import type { ReadOnly } from '../common/read-only.ts';

/**
 * Traits of an implementation that a rule can require. `otherwise` tells users why the rule is off without
 * the trait.
 */
export const DESIGN_TRAITS = {
  adapter: {
    has: ({ can }: Implementation) => !can.has('core'),
    otherwise: 'only the answers of an adapter can show this',
  },
  view: {
    has: ({ server }: Implementation) => server !== undefined,
    otherwise: 'only the view of a whole server can show this',
  },
  'reported-snapshots': {
    has: ({ server }: Implementation) => server === undefined,
    otherwise: 'a view does not show the content of a snapshot, so `store-differs` covers this',
  },
  'own-host': {
    has: ({ can }: Implementation) => can.has('core'),
    otherwise: 'Whitewater does this itself for a library, so the library cannot break it',
  },
  host: {
    has: ({ isHost }: Implementation) => isHost === true,
    otherwise: 'only `Host` promises this',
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
export type RuleRequirement = Requirement | keyof typeof DESIGN_TRAITS;

/** Why an implementation does not meet all needs; undefined if it does. */
export function whyNeedsAreUnmet(
  needs: readonly RuleRequirement[],
  about: Implementation,
): string | undefined {
  for (const need of needs) {
    if (!isDesign(need)) {
      const lack = firstUnmetRequirement([need], about);
      if (lack !== undefined) return lack.reason;
    } else if (!DESIGN_TRAITS[need].has(about)) return DESIGN_TRAITS[need].otherwise;
  }
  return undefined;
}

function isDesign(need: RuleRequirement): need is keyof typeof DESIGN_TRAITS {
  return need in DESIGN_TRAITS;
}

/**
 * Whether a node handles nothing else while it writes. Its status may then lag behind its actions until the
 * write ends.
 */
export function blocksOnWrites({ raft }: WorldView): boolean {
  return !raft.about.can.has('concurrent-writes');
}

/** Whether the status of the present call may come from the middle of a call that blocks on a write. */
export function isInBlockedCall(world: WorldView, { disk }: HostView): boolean {
  return blocksOnWrites(world) && (disk.pending.length > 0 || world.out.write.needed);
}

/**
 * Whether a removed leader may still appear as leader for a while: by design, or because a blocking write
 * hides its step-down.
 */
export function mayRemovedLeaderLinger(world: WorldView): boolean {
  return designOf(world.raft.about).removedLeader === 'steps-down-later' || blocksOnWrites(world);
}

/**
 * Finds a commit that a blocking write hides. A leader can commit a configuration and begin its next write
 * before its status shows the commit. Returns an index, from the configuration's own to `upTo`, that the
 * disks and the acknowledgements prove to be committed (paper 5.4.2), or 0 if there is none.
 */
export function commitHiddenByWrite(
  world: CheckedWorld,
  leader: NodeView,
  from: ConfigurationAt,
  upTo: LogIndex,
): LogIndex {
  const index = blocksOnWrites(world) ? provenCommit(world.nodes, leader, from, upTo) : 0;
  return index > 0 && mayBeAcknowledged(world, leader, from, index) ? index : 0;
}

/**
 * Whether a quorum has acknowledged `index` to a leader in its current term. True if messages are not
 * reported.
 */
export function mayBeAcknowledged(
  { raft, evidence }: CheckedWorld,
  { id, currentTerm }: NodeView,
  { configuration }: ConfigurationAt,
  index: LogIndex,
): boolean {
  if (evidence === undefined || !isReported(raft.about, 'messages')) return true;
  return commitQuorumTestOf(raft.about)(
    configuration,
    (peer) => peer === id || evidence.acknowledgedIn(id, currentTerm, peer) >= index,
  );
}

/**
 * A library's RPC timeout in ticks: how long a lost message may delay the next one to the same peer. 0
 * without RPCs.
 */
export function rpcTimeoutTicks({ raft }: WorldView, options: ReadOnly<Options>): number {
  return designOf(raft.about).rpcTimeout * options.electionTimeoutTicksMin;
}

/**
 * Whether a node's log has an unapplied membership change, in a library whose changes take effect on apply.
 * Until the node applies the change, it is unknown which quorum the node will need.
 */
export function hasUnappliedChange({ raft }: WorldView, { core, disk }: HostView): boolean {
  if (raft.about.membersCountOn === 'append') return false;
  const applied = core?.lastApplied ?? disk.commitIndex;
  const entries = core?.log.entriesFrom(core.log.baseIndex + 1) ?? disk.read().entries;
  return entries.some(({ kind, index }) => kind === 'configuration' && index > applied);
}
