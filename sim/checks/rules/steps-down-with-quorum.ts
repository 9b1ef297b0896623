import type { NodeId } from '../../../core/index.ts';
import { hasMajority, isJoint, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { voluntaryStepDownReason } from '../facts/leadership/contacts.ts';
import {
  DISK_EXEMPTIONS,
  EARLIER_REQUEST_EXEMPTION,
  LATER_TERM_SEEN_EXEMPTION,
  countStorageError,
  consumeStorageError,
} from '../facts/leadership/step-downs.ts';
import { rule } from '../rule.ts';
import { holdUpExemptions, isHeldUp, wasHeldUp } from '../hold-ups.ts';
import type { CheckedWorld } from '../checked-world.ts';

export const stepsDownWithQuorum = rule({
  property: 'no-disruption',
  code: 'steps-down-with-quorum',
  headline: 'Leader steps down although it has a quorum',
  evidence: 'convention',
  says: 'A leader that hears a quorum steps down only for a removal, a transfer or its shutdown.',
  source: 'thesis 6.2',
  exemptions: {
    'later-term': LATER_TERM_SEEN_EXEMPTION,
    'new-configuration': {
      when: 'the leader’s configuration has changed within an election timeout',
      still: 'its quorum needs a new voter, or is no quorum of an earlier configuration',
    },
    'ordered-campaign': {
      when: 'the test told a node to campaign, for which the leader may step down before it shows the term',
      still: 'no quorum has answered the leader since',
    },
    'new-options': {
      when: 'the test changed the leader’s options or its timer, which may shorten its quorum check',
      still: 'no quorum has answered the leader since',
    },
    'unread-response': {
      when: 'responses have reached a server, but stay on a TCP connection that is held up or dead',
      still: 'the responses that it can read are no quorum',
    },
    'earlier-transfer': {
      when: 'the leader has sent a TimeoutNow, and may step down for it at any later time',
      still: 'a TimeoutNow of an earlier term is no reason',
    },
    'earlier-request': EARLIER_REQUEST_EXEMPTION,
    ...DISK_EXEMPTIONS,
    ...holdUpExemptions(['pause'], 'the rule applies again one election timeout after the pause'),
  },
  state: () => ({ errors: [] as number[] }),
  on: {
    faulted: ({ state }, endpoint, fault) => countStorageError(state.errors, endpoint, fault),
    steppedDown(check, host, node, contacts) {
      const { world } = check;
      const { id, name } = host;
      const { ownTicks } = host.clock;
      const { leader, term, isOutdated, configuredAt } = contacts;
      if (id !== leader || node.currentTerm !== term) return;
      const span = node.options.electionTimeoutTicksMin;
      const isRecent = (at = -1): boolean => at >= 0 && ownTicks - at < span;
      const hasAnswered = (voter: NodeId): boolean =>
        voter === id || isRecent(contacts.of(voter)?.answeredAt);
      const voidedBy = world.nodes.map((peer) => {
        const answer = contacts.of(peer.id)?.voidedAnswer;
        return !hasAnswered(peer.id) && isRecent(answer?.at) ? answer?.by : undefined;
      });
      const hadAnswered = (voter: NodeId): boolean =>
        hasAnswered(voter) || voidedBy[voter] !== undefined;
      if (!hasMajority(node.configuration, hadAnswered)) return;
      const reason = voluntaryStepDownReason(world, host, node);
      if (reason === 'removed' || reason === 'transfer' || reason === 'shutdown') return;
      const isNew = ownTicks - configuredAt < span;
      // `steps-down-early` judges a leader that has just begun its removal.
      if (isNew && !node.configuration.voters.includes(id)) return;
      if (contacts.hasHandedOver) return check.exempt('earlier-transfer');
      if (!hasMajority(node.configuration, hasAnswered)) {
        if (voidedBy.includes('unread-response')) return check.exempt('unread-response');
        return check.exempt(voidedBy.includes('new-options') ? 'new-options' : 'ordered-campaign');
      }
      const { leaderships } = world.checks;
      if (isOutdated && leaderships.isOutdated(host)) return check.exempt('later-term');
      if (isNew && !hasQuorumInRecentConfigurations(world, node, hasAnswered))
        return check.exempt('new-configuration');
      if (reason !== undefined && isHeldUp(world, host, ['stalled-disk']))
        return check.exempt('stalled-disk');
      const hasConfirmed = leaderships.confirmedBy(id, ownTicks - span);
      if (!hasMajority(node.configuration, (voter) => hasAnswered(voter) && hasConfirmed(voter)))
        return check.exempt('earlier-request');
      if (consumeStorageError(check.state.errors, host)) return check.exempt('storage-error');
      // That goroutine may be the one that reads the responses.
      if (wasHeldUp(host, ['pause'])) return check.exempt('paused-goroutine');
      check.fail(id, {
        facts: contacts.factsOf(host, ...world.nodes.filter(({ state }) => state === 'candidate')),
        details: leaderships.hasLateAnswer(host) ? ['earlier-request-answered'] : [],
        about: { term },
        message: `${name} steps down in term ${term} although a quorum answered it within ${span} ticks`,
        expected: 'a leader that a quorum answers continues to lead',
        observed: `${name} is a ${node.role.kind}`,
      });
    },
  },
});

/**
 * Whether the nodes that have responded are a quorum of each of the leader's recent configurations. Only
 * nodes that vote in all of them count. If not, the leader may step down (`new-configuration`):
 *
 * 1. n0 leads {0 1 2 3}, and n2 and n3 crash.
 * 2. n0 appends the removal of n3. n1 answers heartbeats, but is slow to store the entry.
 * 3. n0 and n1 are a quorum of {0 1 2}. But n0 checks the committed {0 1 2 3}, and steps down.
 */
function hasQuorumInRecentConfigurations(
  { checks }: CheckedWorld,
  node: NodeView,
  hasAnswered: (id: NodeId) => boolean,
): boolean {
  const earlier = node.configurations.slice(0, -1).map(({ configuration }) => configuration);
  const last = earlier.findLastIndex((one) => !isJoint(one));
  const all = [...earlier.slice(Math.max(last, 0)), ...checks.reads.configurationsOf(node)].filter(
    ({ voters }) => voters.length > 0,
  );
  const counts = (id: NodeId): boolean => hasAnswered(id) && all.every((one) => mayVote(one, id));
  return all.every((one) => hasMajority(one, counts));
}
