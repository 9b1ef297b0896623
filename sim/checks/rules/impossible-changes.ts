// Rules about membership changes that every implementation must reject. Other invalid requests, such as
// overlapping changes or a proposal at a follower, break other rules if a node accepts them.

import type { CoreEvent } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { isJoint } from '../../common/majority.ts';
import { writtenMembersOf } from '../../common/written-members.ts';
import { isSettledLeader } from '../facts/replication/configurations.ts';
import { type Breach, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const noVotersLeft = rule({
  property: 'one-change-at-a-time',
  code: 'no-voters-left',
  headline: 'Configuration without voters',
  evidence: 'outcome',
  says: 'A leader rejects a membership change that leaves no voter.',
  source: 'thesis 4.1',
  reports: ['status', 'writes'],
  // Users see this failure: without voters, no leader can ever be elected again.
  level: 'harm',
  on: {
    coreEvent(check, host, event) {
      const step = transitionOf(host, event);
      if (step === undefined || !leavesNoVoter(host, step)) return;
      const facts = [step.old.voters.length === 1 ? 'last-voter' : 'several-voters'];
      check.fail(host.id, {
        ...forbiddenChangeBreach(step, 'a change that leaves no voter is rejected'),
        facts,
      });
    },
  },
});

export const jointLeftUnasked = rule({
  property: 'one-change-at-a-time',
  code: 'joint-left-unasked',
  headline: 'Joint consensus left without a request',
  evidence: 'convention',
  says: 'An explicit joint configuration lasts until an operator leaves it.',
  source: 'thesis 4.3',
  reports: ['status', 'writes'],
  exemptions: {
    recovery: {
      when: 'a node receives the configuration that a recovery has written',
      still: 'no leader leaves a joint configuration unasked',
    },
  },
  // An operator has asked to leave the joint configurations up to the index `askedUpTo`. While `isOpen`, no
  // leader has acted on the last such request.
  state: () => ({ askedUpTo: 0, isOpen: false }),
  on: {
    requested({ state, ledger }, _host, node, packet) {
      if (packet.kind !== 'client-request' || packet.ask.kind !== 'change') return;
      const { change } = packet.ask;
      if (change.kind === 'set' && change.joint === 'leave') {
        state.askedUpTo = Infinity;
        state.isOpen = true;
      } else if (!state.isOpen && isSettledLeader(ledger, node))
        state.askedUpTo = Math.min(state.askedUpTo, node.configurationIndex);
    },
    coreEvent(check, host, event) {
      const step = transitionOf(host, event);
      if (step?.old.staysJoint !== true || isJoint(step.next)) return;
      const leads = host.state === 'leader';
      if (leads) check.state.isOpen = false;
      if (step.oldIndex <= check.state.askedUpTo || leavesNoVoter(host, step)) return;
      if (check.world.generation > 0 && !leads) return check.exempt('recovery');
      check.fail(
        host.id,
        forbiddenChangeBreach(step, 'the configuration stays joint until `leave joint`'),
      );
    },
  },
});

export const nothingToLeave = rule({
  ...like(jointLeftUnasked),
  code: 'nothing-to-leave',
  headline: 'Leader leaves a joint consensus that it is not in',
  says: 'A leader without a joint configuration rejects `leave joint`.',
  needs: ['explicit-joint'],
  exemptions: {
    'not-applied': {
      when: 'the leader has yet to apply an earlier change',
      still: 'that change leads to a joint configuration, if its members are known',
    },
  },
  on: {
    leaveAppended(check, { id, name, observed: { configurations } }, { log }, index) {
      const before = configurations.at(-1);
      if (before === undefined || isJoint(before.configuration)) return;
      const unknown = log.entriesFrom(Math.max(before.index, log.baseIndex) + 1);
      const last = unknown.findLast(
        (entry) => entry.kind === 'configuration' && entry.index < index,
      );
      if (last !== undefined) {
        const members = writtenMembersOf(last);
        if (members === undefined || isJoint(members)) return check.exempt('not-applied');
      }
      const message = `${name} appends entry ${index} to leave a joint configuration, but its configuration is ${configurationText(before.configuration)}`;
      const expected = '`leave joint` is rejected unless the configuration is joint';
      check.fail(id, forbiddenChangeBreach({ index, message }, expected));
    },
  },
});

type ConfigurationTransition = NonNullable<ReturnType<typeof transitionOf>>;

function transitionOf({ name, observed: { configurations } }: HostView, event: CoreEvent) {
  if (event.kind !== 'configuration-adopted') return undefined;
  const { index, configuration: next } = event;
  const old = configurations.findLast((known) => known.index < index);
  // A node that joins with an empty configuration may know only some of the members at first.
  if (old === undefined || old.configuration.voters.length === 0) return undefined;
  const message = `${name} goes from the configuration ${configurationText(old.configuration)} to ${configurationText(next)} at entry ${index}`;
  return { index, oldIndex: old.index, old: old.configuration, next, message };
}

function leavesNoVoter({ state }: HostView, { next }: ConfigurationTransition): boolean {
  return next.voters.length === 0 && state === 'leader';
}

function forbiddenChangeBreach(
  { index, message }: Pick<ConfigurationTransition, 'index' | 'message'>,
  expected: string,
): Breach {
  const observed = `entry ${index} changes the configuration`;
  return { facts: [], about: { index }, message, expected, observed };
}
