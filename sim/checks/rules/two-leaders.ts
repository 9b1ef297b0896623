import { endpointName } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import { newerCommittedConfigurationInLog } from '../facts/causes.ts';
import { DEPOSED_DURING_WRITE } from '../facts/claim.ts';
import { falseLeaderBreach } from '../facts/elections/false-leaders.ts';
import { rule } from '../rule.ts';

export const twoLeaders = rule({
  property: 'election-safety',
  code: 'two-leaders',
  headline: 'Two leaders in one term',
  evidence: 'act',
  says: 'At most one leader is elected per term.',
  source: 'paper 5.2',
  reports: ['status'],
  exemptions: {
    'during-write': DEPOSED_DURING_WRITE,
  },
  on: {
    elected(check, host, term, first) {
      const { id, name, core } = host;
      if (first === id) return;
      if (check.ledger.claim.putOff()) return check.exempt('during-write');
      const about = { nodes: [first], term };
      const pretence = falseLeaderBreach(
        check.world,
        host,
        term,
        `${endpointName(first)} leads that term`,
      );
      if (pretence !== undefined) return check.fail(id, { ...pretence, about });
      const isOutside = core !== null && !mayVote(core.configuration, id);
      const isOutdated =
        core !== null && newerCommittedConfigurationInLog(check.ledger, core) !== undefined;
      check.fail(id, {
        facts: isOutside ? ['non-voter-leads'] : [],
        details: [
          ...(isOutdated ? ['log-has-newer-configuration'] : []),
          ...check.ledger.causes.ofVictory(id, term),
        ],
        about,
        message: `${endpointName(first)} and ${name} both became leader of term ${term}`,
        expected: `one leader of term ${term}`,
        observed: `${endpointName(first)} first, then ${name}`,
      });
    },
  },
});
