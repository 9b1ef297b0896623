import type { LogIndex, Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { firstDifference } from '../facts/replication/agreement.ts';
import { DEPOSED_DURING_WRITE } from '../facts/claim.ts';
import { logText } from '../facts/replication/logs.ts';
import { lostWriteHeadline } from '../facts/report-texts.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const leaderLacksEntry = rule({
  property: 'leader-completeness',
  code: 'leader-lacks-entry',
  headline: 'Leader lacks a committed entry',
  evidence: 'act',
  says: 'A leader has every entry committed in earlier terms.',
  source: 'paper 5.4',
  reports: ['status', 'writes'],
  exemptions: {
    'former-sole-voter': {
      when: 'a wiped node leads at once by an old configuration in which its id was the sole voter',
      still:
        'the cluster had that configuration and gave it to the node; the run ends there as skipped',
    },
    'during-write': DEPOSED_DURING_WRITE,
  },
  on: {
    becameLeader(check, host, term) {
      const index = check.ledger.committed.inTerm.findLastIndex((inTerm) => inTerm < term);
      if (index > 0) checkLeaderHasEntries(check, host, term, index);
    },
    // A deposed leader may still commit an entry. Every leader of a newer term must already have that entry.
    committed(check, index, term) {
      for (const host of check.world.nodes) {
        const { core } = host;
        const { generation } = host.identity;
        if (core === null || core.currentTerm <= term || core.role.kind !== 'leader') continue;
        if (generation !== check.ledger.generation) continue;
        const hasActed = check.ledger.actedInTerm[host.id] === core.currentTerm;
        checkLeaderHasEntries(check, host, core.currentTerm, index, !hasActed);
      }
    },
  },
});

function checkLeaderHasEntries(
  check: Check<unknown, 'during-write'>,
  host: HostView,
  term: Term,
  upTo: LogIndex,
  isByStatus = false,
): void {
  const { ledger } = check;
  if (host.observed.chain[upTo] === ledger.committed.chain[upTo]) return;
  if (ledger.claim.putOff()) return check.exempt('during-write');
  const index = firstDifference(ledger, host, upTo);
  const { by, inTerm, term: ofEntry } = ledger.committed.get(index);
  const missing = ledger.committedText(index);
  const isHeld = check.world.nodes.some(
    ({ id, observed: { chain } }) =>
      ledger.votes[id].get(term) === host.id && chain[index] === ledger.committed.chain[index],
  );
  check.fail(host.id, {
    details: [
      isHeld ? 'voter-has-entry' : 'no-voter-has-entry',
      ...(looksUpToDate(host, index, inTerm, term) ? ['has-later-entry'] : []),
    ],
    ...(isByStatus && { evidence: 'convention' }),
    ...lostWriteHeadline(ledger, index),
    facts: by === host.id ? ['own-commit'] : [],
    about: { nodes: [by], index, term },
    message: `${host.name} leads term ${term} without entry ${missing}, which ${endpointName(by)} committed in term ${inTerm}`,
    expected: `entry ${missing} in its log`,
    observed: logText(host, index, ofEntry),
  });
}

/**
 * Whether a leader's log looked up to date to its voters although it lacks the committed entry: from `index`
 * on, it has an entry from before `ownTerm` whose term is at least that of the commit, `inTerm`.
 */
function looksUpToDate({ core }: HostView, index: LogIndex, inTerm: Term, ownTerm: Term): boolean {
  if (core === null) return false;
  for (let at = core.log.lastIndex; at >= index; at--) {
    const term = core.log.termAt(at) ?? 0;
    if (term < ownTerm) return term >= inTerm;
  }
  return false;
}
