import type { Configuration, NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { requestName } from '../../common/endpoint.ts';
import { AMBIGUOUS_CAUSE_DETAIL } from '../../common/findings/finding.ts';
import { mayVote, commitQuorumTestOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { ReadStart } from '../facts/clients/reads.ts';
import { supportText } from '../facts/report-texts.ts';
import { decisiveMiscount, type ReadQuorumMistake } from '../facts/clients/miscounts.ts';
import { rule } from '../rule.ts';
import type { CheckedWorld } from '../checked-world.ts';

export const readWithoutQuorum = rule({
  property: 'confirmed-reads',
  code: 'read-without-quorum',
  headline: 'Read not confirmed by a quorum',
  evidence: 'act',
  says: 'Without a lease, a read waits until a quorum answers messages sent after the read began.',
  source: 'thesis 6.4',
  needs: ['reads'],
  exemptions: {
    // A legal run, in a library that confirms reads with its committed configuration:
    //
    // 1. The sole voter n0 appends the addition of n1, whose responses are delayed.
    // 2. A read arrives, and n0 allows it at once: n0 alone is still a quorum of the committed configuration.
    'former-configuration': {
      when: 'a quorum of the leader’s previous configuration has answered',
      still:
        'that configuration was in effect, or its successor not committed, when the read began',
    },
  },
  on: {
    readAllowed(check, host, node, read, start) {
      const { world } = check;
      const { id, name, options } = host;
      if (
        (read.manner === 'lease' && options.leaseReads) ||
        world.checks.reads.isConfirmed(node, start)
      )
        return;
      if (world.checks.reads.wasConfirmed(node, start)) return check.exempt('former-configuration');
      const { request } = read.packet;
      const answered = [...world.nodes.keys()].filter(
        (peer) => peer !== id && world.evidence.confirmed(id, peer) > start.messageId,
      );
      // A leader may allow the read and step down in the same call.
      const leads = node.role.kind === 'leader' || world.before.role === 'leader';
      check.fail(id, {
        ...(leads ? unconfirmedReadFacts(world, node, start) : { facts: ['not-the-leader'] }),
        about: { requests: [request], term: node.currentTerm },
        message: `${name} allows the read ${requestName(request)} before a quorum has confirmed ${leads ? 'that it still leads' : 'its leader'}`,
        expected: `answers of a quorum of ${configurationText(node.configuration)} to requests that were sent after the read began`,
        observed: leads
          ? supportText('answers to such requests', answered)
          : 'no leader with such a quorum has given it a ReadIndex',
      });
    },
  },
});

function unconfirmedReadFacts(
  world: CheckedWorld,
  leader: NodeView,
  start: ReadStart,
): { facts: string[]; details?: string[] } {
  const decisive = decisiveMiscount(world, leader, start);
  // A leader that is not a voter may have counted itself, or another non-voter's late response. If both are
  // possible, the cause is ambiguous.
  const hasRival = decisive === 'leader-is-no-voter' && hasNonVoterAnswered(world, leader, start);
  if (decisive !== undefined && !hasRival) return { facts: [decisive] };
  const possible = possibleMiscount(world, leader, start);
  return possible === undefined
    ? { facts: ['too-few-answers'] }
    : { facts: [possible], details: [AMBIGUOUS_CAUSE_DETAIL] };
}

/**
 * A counting mistake that may have helped to confirm the read. Used if `decisiveMiscount` finds no single
 * cause.
 */
function possibleMiscount(
  world: CheckedWorld,
  leader: NodeView,
  start: ReadStart,
): ReadQuorumMistake | undefined {
  const { evidence, raft, checks } = world;
  const { id, configuration } = leader;
  if (!mayVote(configuration, id)) return 'leader-is-no-voter';
  const isLate = (peer: NodeId): boolean =>
    peer === id || evidence.hasAnswered(leader, peer, start.answers);
  const isQuorum = (one: Configuration): boolean =>
    one.voters.length > 0 && commitQuorumTestOf(raft.about)(one, isLate);
  if (checks.reads.configurationsOf(leader, start).some(isQuorum))
    return 'earlier-requests-answered';
  return hasNonVoterAnswered(world, leader, start) ? 'non-voter-answered' : undefined;
}

function hasNonVoterAnswered(
  { evidence, nodes }: CheckedWorld,
  leader: NodeView,
  start: ReadStart,
): boolean {
  return nodes
    .keys()
    .some(
      (peer) =>
        peer !== leader.id &&
        !mayVote(leader.configuration, peer) &&
        evidence.hasAnswered(leader, peer, start.answers),
    );
}
