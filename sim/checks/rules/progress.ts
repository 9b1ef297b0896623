import type { NodeId } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import type { PeerProgressChange } from '../events.ts';
import { type Breach, type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const matchFalls = rule({
  property: 'replication-progress',
  code: 'match-falls',
  headline: 'Leader’s matchIndex goes backwards',
  evidence: 'convention',
  says: 'Within a term, matchIndex never decreases.',
  source: 'paper Figure 2',
  reports: ['status', 'writes'],
  on: {
    progressed(check, host, peer, progress) {
      if (progress.match < progress.earlier)
        check.fail(host.id, matchFallBreach(host, peer, progress));
    },
  },
});

export const nextNotAboveMatch = rule({
  ...like(matchFalls),
  code: 'next-not-above-match',
  headline: 'Leader’s nextIndex is not above its matchIndex',
  says: 'A peer’s nextIndex is above its matchIndex.',
  source: 'thesis 3.5',
  on: {
    progressed(check, host, peer, progress) {
      if (progress.next <= progress.match && progress.match >= progress.earlier)
        check.fail(host.id, {
          ...nextIndexTooLowBreach(host, peer, progress),
          details: check.ledger.causes.ofProgress(host.id, peer),
        });
    },
  },
});

export const matchNotAcknowledged = rule({
  property: 'replication-progress',
  code: 'match-not-acknowledged',
  headline: 'Leader counts entries that were not acknowledged',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'Above the commit index, matchIndex covers only acknowledged entries.',
  source: 'paper Figure 2',
  on: {
    progressed(check, host, peer, progress) {
      if (progress.match > check.ledger.committedIndex)
        checkAcknowledged(check, host, peer, progress);
    },
  },
});

function matchFallBreach(
  host: HostView,
  peer: NodeId,
  { earlier, match }: PeerProgressChange,
): Breach {
  return {
    about: { nodes: [peer], index: earlier },
    message: `${host.name}’s matchIndex of ${endpointName(peer)} falls from ${earlier} to ${match}`,
    expected: `a matchIndex of at least ${earlier}`,
    observed: `matchIndex ${match}`,
  };
}

function nextIndexTooLowBreach(
  host: HostView,
  peer: NodeId,
  { match, next }: PeerProgressChange,
): Breach {
  return {
    about: { nodes: [peer], index: next },
    message: `${host.name} would send ${endpointName(peer)} entry ${next}, which ${endpointName(peer)} acknowledged`,
    expected: `a nextIndex above its matchIndex of ${match}`,
    observed: `nextIndex ${next}`,
  };
}

function checkAcknowledged(
  check: Check,
  host: HostView,
  peer: NodeId,
  { term, earlier, match, next }: PeerProgressChange,
): void {
  if (match < earlier || next <= match) return;
  const acknowledged = check.ledger.world.evidence?.acknowledgedIn(host.id, term, peer) ?? match;
  if (match <= acknowledged) return;
  check.fail(host.id, {
    about: { nodes: [peer], index: match, term },
    message: `${host.name}’s matchIndex of ${endpointName(peer)} is ${match}, which ${endpointName(peer)} has not acknowledged in term ${term}`,
    expected: `a matchIndex of at most ${acknowledged}`,
    observed: `matchIndex ${match}`,
  });
}
