// Membership changes that no implementation may carry out. Other requests that must be rejected break another
// rule if they are not: a second change during one, or a proposal at a follower.

import type { Configuration, CoreEvent, LogIndex } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { isJoint } from '../../common/majority.ts';
import type { Server } from '../../server/server.ts';
import { type Breach, rule } from '../rule.ts';

export const noVotersLeft = rule({
  property: 'one-change-at-a-time',
  code: 'no-voters-left',
  headline: 'Configuration without voters',
  evidence: 'outcome',
  says: 'A leader rejects a membership change that leaves no voter.',
  source: 'thesis 4.1',
  reports: ['status', 'writes'],
  // No node can be elected again.
  level: 'harm',
  waivers: ['recovery'],
  on: {
    coreEvent(check, server, event) {
      const step = stepOf(server, event);
      if (step === undefined || !leavesNoVoter(server, step)) return;
      if (check.world.generation > 0) return check.waive('recovery');
      const facts = [step.old.voters.length === 1 ? 'last-voter' : 'several-voters'];
      check.fail(server.id, {
        ...change(step.index, stepText(server, step), 'a change that leaves no voter is rejected'),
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
  waivers: ['recovery'],
  state: () => ({ wasAsked: false }),
  on: {
    requested({ state }, _server, _node, packet) {
      if (packet.kind !== 'client-request' || packet.ask.kind !== 'change') return;
      const { change } = packet.ask;
      state.wasAsked ||= change.kind === 'set' && change.joint === 'leave';
    },
    coreEvent(check, server, event) {
      const step = stepOf(server, event);
      if (step?.old.staysJoint !== true || isJoint(step.next) || check.state.wasAsked) return;
      if (leavesNoVoter(server, step)) return;
      if (check.world.generation > 0) return check.waive('recovery');
      check.fail(
        server.id,
        change(
          step.index,
          stepText(server, step),
          'the configuration stays joint until `leave joint`',
        ),
      );
    },
  },
});

export const nothingToLeave = rule({
  property: 'one-change-at-a-time',
  code: 'nothing-to-leave',
  headline: 'Leader leaves a joint consensus that it is not in',
  evidence: 'convention',
  says: 'A leader without a joint configuration rejects `leave joint`.',
  source: 'thesis 4.3',
  reports: ['status', 'writes'],
  needs: ['explicit-joint'],
  on: {
    leaveAppended(check, { id, name, configurations }, { log }, index) {
      const before = configurations.at(-1);
      if (before === undefined || isJoint(before.configuration)) return;
      const unknown = log.entriesFrom(Math.max(before.index, log.baseIndex) + 1);
      if (unknown.some((entry) => entry.kind === 'configuration' && entry.index < index)) return;
      const message = `${name} appends entry ${index} to leave a joint configuration, but its configuration is ${configurationText(before.configuration)}`;
      check.fail(
        id,
        change(index, message, '`leave joint` is rejected unless the configuration is joint'),
      );
    },
  },
});

interface Step {
  readonly index: LogIndex;
  readonly old: Configuration;
  readonly next: Configuration;
}

function stepOf({ configurations }: Server, event: CoreEvent): Step | undefined {
  if (event.kind !== 'configuration-adopted') return undefined;
  const { index, configuration: next } = event;
  const old = configurations.findLast((known) => known.index < index)?.configuration;
  // A node that joins without members may know only a part of them at first.
  return old === undefined || old.voters.length === 0 ? undefined : { index, old, next };
}

function leavesNoVoter({ state }: Server, { next }: Step): boolean {
  return next.voters.length === 0 && state === 'leader';
}

function stepText({ name }: Server, { index, old, next }: Step): string {
  return `${name} goes from the configuration ${configurationText(old)} to ${configurationText(next)} at entry ${index}`;
}

function change(index: LogIndex, message: string, expected: string): Breach {
  return {
    facts: [],
    about: { index },
    message,
    expected,
    observed: `entry ${index} changes the configuration`,
  };
}
