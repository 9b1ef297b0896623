// A leader checks its quorum once per shortest election timeout, and steps down at the first check that
// fails. So it leads for at most two timeouts after the last answers.

import { endpointNames } from '../../common/endpoint.ts';
import { mayVote, quorumOf } from '../../common/majority.ts';
import { waitsForDisk } from '../design.ts';
import { rule } from '../rule.ts';

const CODE = 'leads-without-quorum';

export const leadsWithoutQuorum = rule({
  property: 'convergence',
  code: CODE,
  headline: 'Leader without a quorum does not step down',
  evidence: 'convention',
  says: 'With check-quorum, a leader steps down after two election timeouts without a quorum.',
  source: 'thesis 6.2',
  reports: ['status', 'messages'],
  level: 'expectation',
  needs: ['check-quorum'],
  waivers: ['during-write'],
  on: {
    quorumSilent(check, server, { term, configuration, timeout, since }, leaderships) {
      const { world } = check;
      const { id, name, ownTicks } = server;
      const isQuorum = quorumOf(world.raft.about);
      if (isQuorum(configuration, leaderships.heardBy(id, ownTicks - 2 * timeout))) return;
      if (waitsForDisk(world, server)) return check.waive('during-write');
      const bound = world.raft.about.waivers?.find((one) => one.rule === CODE)?.timeouts;
      const span = (bound ?? 2) * timeout;
      const isRecent = leaderships.heardBy(id, ownTicks - span);
      if (bound !== undefined && (ownTicks - since < span || isQuorum(configuration, isRecent)))
        return world.checks.rules.noteWaiver(CODE, 'by-adapter');
      leaderships.restart(id);
      const others = [...world.nodes.keys()].filter((other) => other !== id && isRecent(other));
      const answers = others.some((other) => !mayVote(configuration, other))
        ? 'non-voter-answers'
        : 'minority-answers';
      check.fail(id, {
        facts: [
          others.length === 0 ? 'no-answers' : answers,
          ...(mayVote(configuration, id) ? [] : ['non-voter-leads']),
        ],
        details: check.ledger.causes.ofLeader(id, term),
        message: `${name} still leads term ${term}, although no quorum answered it for ${span} ticks`,
        expected: 'a leader that no quorum answers steps down',
        observed: `${others.length === 0 ? 'no node' : endpointNames(others)} answered it`,
      });
    },
  },
});
