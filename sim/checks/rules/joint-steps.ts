import { membersAfter } from '../../../core/client/index.ts';
import type { Configuration, ConfigurationAt, NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointName, positionName } from '../../common/endpoint.ts';
import { areSameNodes, isJoint } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { countChanged } from '../facts/replication/configurations.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, type Check, like, rule } from '../rule.ts';

export const jointStepMissing = rule({
  property: 'one-change-at-a-time',
  code: 'joint-step-missing',
  headline: 'Membership change skips joint consensus',
  evidence: 'act',
  says: 'A change of several voters, or any change of voters with `jointConsensus`, uses a joint configuration.',
  source: 'paper 6, thesis 4.3',
  reports: ['status', 'writes'],
  exemptions: {
    bootstrap: {
      when: 'the first members begin with these entries, which no leader has appended',
      still: 'they name only the first voters',
    },
  },
  on: {
    configurationFollows(check, host, node, { configuration: old }, next) {
      if (isJoint(old)) return;
      const { configuration } = next;
      const report = (expected: string, weaker?: Pick<Breach, 'evidence'>): void =>
        isBootstrap(check.ledger, node, next)
          ? check.exempt('bootstrap')
          : check.fail(host.id, {
              ...wrongTransitionBreach(check, node, old, next),
              expected,
              ...weaker,
            });
      if (isJoint(configuration)) {
        if (countChanged(old.voters, configuration.outgoing) > 0)
          report(`a joint configuration out of ${configurationText(old)}`);
        return;
      }
      const { options, fixed } = check.world.raft.about;
      const needsJoint =
        fixed.jointConsensus ??
        ((options?.has('jointConsensus') ?? true) && node.options.jointConsensus);
      const changed = countChanged(old.voters, configuration.voters);
      const expected = `a joint configuration of ${configurationText(old)} and the new voters`;
      // A change of one voter is safe without joint consensus, so it breaks only a convention.
      if (changed > 1) report(expected);
      else if (changed > 0 && needsJoint) report(expected, { evidence: 'convention' });
    },
  },
});

export const jointLeftWrongly = rule({
  ...like(jointStepMissing),
  code: 'joint-left-wrongly',
  headline: 'Joint consensus ends in the wrong configuration',
  says: 'C-old,new leads to C-new, unless an operator asks for C-old or another joint configuration.',
  exemptions: {
    'late-learners': {
      when: 'the library decides on its learners only when it leaves the joint configuration',
      still: 'only old voters and nodes that an operator has named begin or cease to be learners',
    },
  },
  // The nodes that operators have asked to add as learners, and the nodes that they have asked to remove.
  state: () => ({ added: [] as readonly NodeId[], removed: [] as readonly NodeId[] }),
  on: {
    requested({ state }, _host, { configuration }, request) {
      if (request.kind !== 'client-request' || request.ask.kind !== 'change') return;
      const { change } = request.ask;
      const { voters, learners = [] } = membersAfter(configuration, change);
      const removed =
        change.kind === 'remove' ? [change.node] : without(configuration.learners, learners);
      // A new voter may first become a learner.
      state.added = [
        ...new Set([...state.added, ...learners, ...without(voters, configuration.voters)]),
      ];
      state.removed = [...new Set([...state.removed, ...removed])];
    },
    configurationFollows(check, host, node, { configuration: old }, next) {
      if (!isJoint(old)) return;
      const { configuration } = next;
      const expected = configurationText({ ...old, outgoing: [] });
      const report = (weaker?: Pick<Breach, 'evidence'>): void =>
        check.fail(host.id, {
          ...wrongTransitionBreach(check, node, old, next),
          expected,
          ...weaker,
        });
      if (isJoint(configuration) || !areSameNodes(old.voters, configuration.voters)) {
        if (!isRequestedChangeOfTarget(check.ledger, old, configuration)) report();
        return;
      }
      if (countChanged(old.learners, configuration.learners) === 0) return;
      const unasked = [
        ...without(configuration.learners, [...old.learners, ...check.state.added]),
        ...without(old.learners, [
          ...configuration.learners,
          ...old.voters,
          ...check.state.removed,
        ]),
      ];
      if (unasked.every((id) => old.outgoing.includes(id))) check.exempt('late-learners');
      else report({ evidence: 'convention' });
    },
  },
});

function without(ids: readonly NodeId[], others: readonly NodeId[]): NodeId[] {
  return ids.filter((id) => !others.includes(id));
}

/**
 * Whether a configuration entry belongs to the cluster's bootstrap: it precedes every leader, and names only
 * initial voters.
 */
function isBootstrap(
  { leaders, configurations }: Ledger,
  { log, role }: NodeView,
  { index, configuration }: ConfigurationAt,
): boolean {
  const term = log.termAt(index) ?? Infinity;
  const strangers = without(configuration.voters, configurations[0].configuration.voters);
  return (
    role.kind !== 'leader' && strangers.length === 0 && leaders.keys().every((led) => led > term)
  );
}

/**
 * Whether a joint configuration is abandoned for voters that an operator has requested. That is safe if
 * `next` keeps either half of `old`, because every joint quorum overlaps the quorums of both halves.
 */
function isRequestedChangeOfTarget(
  { askedVoters }: Ledger,
  old: Configuration,
  next: Configuration,
): boolean {
  const kept = isJoint(next) ? next.outgoing : next.voters;
  return (
    [old.voters, old.outgoing].some((half) => countChanged(half, kept) === 0) &&
    askedVoters.some((voters) => countChanged(voters, next.voters) === 0)
  );
}

function wrongTransitionBreach(
  check: Check,
  node: NodeView,
  old: Configuration,
  next: ConfigurationAt,
) {
  const { index, configuration } = next;
  const does = check.world.raft.about.membersCountOn === 'apply' ? 'applies' : 'appends';
  return {
    facts: configuration.voters.length === 0 ? ['no-voters'] : [],
    about: { index },
    message: `${endpointName(node.id)} ${does} the configuration ${configurationText(configuration)} at ${positionName(index, node.log.termAt(index) ?? 0)} after ${configurationText(old)}`,
    observed: configurationText(configuration),
  };
}
