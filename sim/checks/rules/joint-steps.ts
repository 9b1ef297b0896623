import type { Configuration, ConfigurationAt } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { positionName } from '../../common/endpoint.ts';
import { areSameNodes, isJoint } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { countChanged } from '../facts/configurations.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, type Check, rule } from '../rule.ts';

export const jointStepMissing = rule({
  property: 'one-change-at-a-time',
  code: 'joint-step-missing',
  headline: 'Membership change skips joint consensus',
  evidence: 'act',
  says: 'A change of several voters, or any change of voters with `jointConsensus`, uses a joint configuration.',
  source: 'paper 6, thesis 4.3',
  reports: ['status', 'writes'],
  on: {
    configurationFollows(check, server, node, { configuration: old }, next) {
      if (isJoint(old) || isBootstrap(check.ledger, node, next)) return;
      const { configuration } = next;
      const step = { server, node, old, next };
      if (isJoint(configuration)) {
        if (countChanged(old.voters, configuration.outgoing) > 0)
          reportStep(check, step, `a joint configuration out of ${configurationText(old)}`);
        return;
      }
      const { options, fixed } = check.world.raft.about;
      const needsJoint =
        fixed.jointConsensus ??
        ((options?.has('jointConsensus') ?? true) && node.options.jointConsensus);
      const changed = countChanged(old.voters, configuration.voters);
      const expected = `a joint configuration of ${configurationText(old)} and the new voters`;
      // A change of one voter is safe without it.
      if (changed > 1) reportStep(check, step, expected);
      else if (changed > 0 && needsJoint)
        reportStep(check, step, expected, { evidence: 'convention' });
    },
  },
});

export const jointLeftWrongly = rule({
  property: 'one-change-at-a-time',
  code: 'joint-left-wrongly',
  headline: 'Joint consensus ends in the wrong configuration',
  evidence: 'act',
  says: 'C-old,new leads to C-new, unless an operator asks for C-old or another joint configuration.',
  source: 'paper 6, thesis 4.3',
  reports: ['status', 'writes'],
  on: {
    configurationFollows(check, server, node, { configuration: old }, next) {
      const { configuration } = next;
      // Some libraries decide only now which of the old voters stay as learners.
      if (
        !isJoint(old) ||
        (!isJoint(configuration) && areSameNodes(old.voters, configuration.voters))
      )
        return;
      if (isAskedTurn(check.ledger, old, configuration)) return;
      reportStep(check, { server, node, old, next }, configurationText({ ...old, outgoing: [] }));
    },
  },
});

/** Whether no leader has appended an entry, because the first members began with it. */
function isBootstrap(
  { leaders }: Ledger,
  { log, role }: NodeView,
  { index }: ConfigurationAt,
): boolean {
  const term = log.termAt(index) ?? Infinity;
  return role.kind !== 'leader' && [...leaders.keys()].every((led) => led > term);
}

/** All quorums of a joint configuration overlap those of either half. But a turn abandons the change. */
function isAskedTurn({ askedVoters }: Ledger, old: Configuration, next: Configuration): boolean {
  const kept = isJoint(next) ? next.outgoing : next.voters;
  return (
    [old.voters, old.outgoing].some((half) => countChanged(half, kept) === 0) &&
    askedVoters.some((voters) => countChanged(voters, next.voters) === 0)
  );
}

interface Step {
  readonly server: Server;
  readonly node: NodeView;
  readonly old: Configuration;
  readonly next: ConfigurationAt;
}

function reportStep(
  check: Check,
  { server, node, old, next }: Step,
  expected: string,
  weaker: Pick<Breach, 'evidence'> = {},
): void {
  const { index, configuration } = next;
  const does = check.world.raft.about.membersCountOn === 'apply' ? 'applies' : 'appends';
  check.fail(server.id, {
    ...weaker,
    facts: configuration.voters.length === 0 ? ['no-voters'] : [],
    about: { index },
    message: `${server.name} ${does} the configuration ${configurationText(configuration)} at ${positionName(index, node.log.termAt(index) ?? 0)} after ${configurationText(old)}`,
    expected,
    observed: configurationText(configuration),
  });
}
