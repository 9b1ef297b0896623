import type { LogIndex, NodeId, StepDownReason, Term } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { commitHiddenByWrite, rpcTimeoutTicks } from '../design.ts';
import { deferForNewerLeader, termAfterPendingWrites } from '../facts/elections/hidden-terms.ts';
import { isClusterFaultFreeSince } from '../facts/leadership/leaderships.ts';
import {
  DISK_EXEMPTIONS,
  EARLIER_REQUEST_EXEMPTION,
  LATER_TERM_SEEN_EXEMPTION,
  countStorageError,
  consumeStorageError,
} from '../facts/leadership/step-downs.ts';
import { rule } from '../rule.ts';
import { holdUpExemptions, isHeldUp } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';
import type { CheckedWorld } from '../checked-world.ts';

export const stepsDownEarly = rule({
  property: 'orderly-removal',
  code: 'steps-down-early',
  headline: 'Leader steps down before its removal is committed',
  evidence: 'convention',
  says: 'A leader that is being removed leads until that is committed, unless it loses its quorum or is told to step down.',
  source: 'thesis 4.2.2',
  exemptions: {
    // A legal run:
    //
    // 1. The leader n0 appends its own removal, and a quorum's acknowledgements reach it.
    // 2. In one call, n0 commits the removal, steps down, and blocks on a write.
    // 3. Until the write ends, n0's status shows a follower with the old commitIndex.
    'hidden-commit': {
      when: 'a blocking write hides the commit of the removal',
      still: 'a quorum has stored and acknowledged it, with an entry of the leader’s term',
    },
    ...holdUpExemptions(['shutdown'], 'the shutdown of another node is no reason'),
    'not-promised': {
      when: 'a quorum check may be short, without `steady-quorum-checks` or after a new configuration',
      still: 'no quorum has answered a library for half an election timeout',
    },
    'during-write': {
      when: 'the leader was blocked until now, so its quorum check may have missed answers',
      still: 'the other answers of the last half election timeout are no quorum',
    },
    'late-answers': {
      when: 'a library with `rpcTimeout` may have ignored answers after a fault',
      still: 'the answers that came in turn within half an election timeout are no quorum',
    },
    'later-term': LATER_TERM_SEEN_EXEMPTION,
    'hidden-term': {
      when: 'the leader is storing a later term, or a later leader’s request waits for its write',
      still:
        'that term is in its write, or its status shows a later one once its writes have ended',
    },
    'earlier-request': EARLIER_REQUEST_EXEMPTION,
    ...DISK_EXEMPTIONS,
  },
  state: () => ({
    errors: [] as number[],
    /** By node: the term in which it was told to step down. */
    toldIn: [] as (Term | undefined)[],
    /**
     * Whether a quorum has answered the leader that steps down in this call, within the last half
     * of an election timeout.
     */
    hadQuorum: false,
  }),
  on: {
    faulted({ state, world }, endpoint, fault) {
      countStorageError(state.errors, endpoint, fault);
      if (fault.kind === 'step-down')
        state.toldIn[endpoint] = world.nodes[endpoint].core?.currentTerm;
    },
    steppedDown({ state }, host, { configuration }, contacts) {
      const after = Math.max(0, halfTimeoutAgo(host));
      // A leader that has sent a TimeoutNow may stop reading responses.
      const reads = !contacts.hasHandedOver || host.id !== contacts.leader;
      state.hadQuorum = hasMajority(
        configuration,
        (id) => id === host.id || (reads && (contacts.of(id)?.answeredAt ?? -1) > after),
      );
    },
    leadershipEnded(check, host, node, leaderships) {
      const { world, state } = check;
      const {
        id,
        name,
        observed: { configurations },
      } = host;
      const term = node.currentTerm;
      const newest = configurations.at(-1);
      if (newest === undefined || newest.configuration.voters.includes(id)) return;
      // Look at the committed configuration, not the newest: a removed leader may have appended another
      // change.
      const isRemovedAt = (commit: LogIndex): boolean => {
        const committed = configurations.findLast(({ index }) => index <= commit);
        return committed !== undefined && !mayVote(committed.configuration, id);
      };
      if (isRemovedAt(node.commitIndex) || state.toldIn[id] === term) return;
      const reason = reportedStepDownReason(world, node);
      const quorum = quorumCheckFailure(world, host, node, {
        reason,
        hadQuorum: state.hadQuorum,
      });
      if (quorum === 'lost') return;
      const isWriting = world.out.write.needed || isHeldUp(world, host, ['write']);
      const blocked = isWriting ? commitHiddenByWrite(world, node, newest, node.log.lastIndex) : 0;
      if (blocked > 0 && isRemovedAt(blocked)) return check.exempt('hidden-commit');
      if (isHeldUp(world, host, ['shutdown'])) return check.exempt('shutdown');
      const watchesDisk = node.options.checkQuorum && world.raft.about.can.has('stalled-disks');
      const mayBeDisk = reason === 'stalled-disk' || (reason === 'unknown' && watchesDisk);
      if (mayBeDisk && isHeldUp(world, host, ['stalled-disk'])) return check.exempt('stalled-disk');
      if (quorum !== undefined) return check.exempt(quorum);
      const isOutdated = check.ledger.causes.ofLeader(id, term).length > 0;
      if (isOutdated && leaderships.isOutdated(host)) return check.exempt('later-term');
      const breach = {
        message: `${name} steps down in term ${term} before its removal is committed`,
        expected: 'it leads until it has committed a configuration in which it has no vote',
        observed: `entry ${newest.index} has the configuration ${configurationText(newest.configuration)}, and its commitIndex is ${node.commitIndex}`,
      };
      const deferred = { id, term, code: 'steps-down-early', breach };
      if (isWriting && termAfterPendingWrites(check, host) > term)
        return check.exempt('hidden-term');
      if (consumeStorageError(state.errors, host)) return check.exempt('storage-error');
      if (isWriting && deferForNewerLeader(check, deferred)) return check.exempt('hidden-term');
      check.fail(id, breach);
    },
  },
});

/**
 * The reason that a leader reports for stepping down in this call. For a library that reports none,
 * `unknown`.
 */
function reportedStepDownReason({ out }: CheckedWorld, node: NodeView): StepDownReason | undefined {
  const given = [...out.events].find((event) => event.kind === 'stepped-down')?.reason;
  // After a blocking write, a library may show no step-down, but only the campaign that followed.
  return given ?? (node.isMirror === true ? 'unknown' : undefined);
}

/**
 * Whether check-quorum explains a step-down. Returns `lost` if no quorum has responded for an election
 * timeout, an exemption if the leader may have missed or ignored responses, and otherwise undefined.
 */
function quorumCheckFailure(
  world: CheckedWorld,
  host: HostView,
  { configuration, options }: NodeView,
  { reason, hadQuorum }: { reason: StepDownReason | undefined; hadQuorum: boolean },
): 'lost' | 'not-promised' | 'earlier-request' | 'during-write' | 'late-answers' | undefined {
  if ((reason !== 'lost-quorum' && reason !== 'unknown') || !options.checkQuorum) return undefined;
  const { id } = host;
  const { ownTicks } = host.clock;
  const { leaderships } = world.checks;
  const timeout = options.electionTimeoutTicksMin;
  const lacks = (heard: (id: NodeId) => boolean): boolean => !hasMajority(configuration, heard);
  if (lacks(leaderships.heardBy(id, ownTicks - timeout))) return 'lost';
  const known = leaderships.of(id);
  const mayBeShort =
    !world.raft.about.can.has('steady-quorum-checks') ||
    known?.configuration !== configuration ||
    lacks(leaderships.heardBy(id, known.configuredAt));
  const recently = halfTimeoutAgo(host);
  const wasShort = reason === 'lost-quorum' || lacks(leaderships.heardBy(id, recently));
  if (wasShort && mayBeShort) return 'not-promised';
  if (lacks(leaderships.confirmedBy(id, mayBeShort ? recently : ownTicks - timeout)))
    return 'earlier-request';
  if (wasShort || lacks(leaderships.confirmedBy(id, recently))) return undefined;
  if (lacks(leaderships.readBy(id, recently))) return 'during-write';
  const mayIgnore = mayBeShort && !hadQuorum && rpcTimeoutTicks(world, options) > 0;
  return mayIgnore && !isClusterFaultFreeSince(world, world.now - timeout)
    ? 'late-answers'
    : undefined;
}

function halfTimeoutAgo({ options, clock }: HostView): number {
  return clock.ownTicks - (options.electionTimeoutTicksMin >> 1);
}
