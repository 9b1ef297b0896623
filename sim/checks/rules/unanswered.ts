// These rules look at nodes, not at clients, because a client that retries elsewhere hides a silent node.

import type { Ask } from '../../../core/client/index.ts';
import { endpointName, isClient, requestName } from '../../common/endpoint.ts';
import { notCheckedGap, NOT_CHECKED_REASONS } from '../../common/findings/gaps.ts';
import { isFormerMember } from '../facts/active-configurations.ts';
import { healthyLinkGraceTicks } from '../facts/replication/clear-link.ts';
import {
  type EndedWait,
  type UnansweredRequest,
  UNKNOWN_WAIT,
} from '../facts/clients/request-waits.ts';
import { requestKindOf } from '../facts/clients/requests.ts';
import { type Check, type RuleHandlers, rule } from '../rule.ts';
import { holdUpExemptions, isHeldUp, WAITING_HOLD_UPS } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';

/** The exemptions that the rules for commands, reads and membership changes share. */
const DELAY_EXEMPTIONS = {
  ...holdUpExemptions(
    WAITING_HOLD_UPS,
    'it answers in time once it is not blocked and has no entry to apply',
  ),
  ...holdUpExemptions(
    ['shutdown'],
    'it stops in time, and `open-after-shutdown` warns of open requests',
  ),
  removed: {
    when: 'without `prompt-answers`, the node’s removal is committed, so the library may have stopped it',
    still: 'voters and learners of the committed configuration answer',
  },
};

/** The exemptions for commands and reads. A library may also queue or drop these without reporting it. */
const DELAY_AND_DROP_EXEMPTIONS = {
  ...DELAY_EXEMPTIONS,
  'unseen-wait': {
    when: `without \`prompt-answers\`, ${NOT_CHECKED_REASONS['unseen-wait']}`,
    still:
      'a leader appends commands, and answers reads while a healthy quorum gets all its messages',
  },
};

export const unansweredCommand = rule({
  ...unansweredRuleFields('command', 'a command'),
  exemptions: {
    ...DELAY_AND_DROP_EXEMPTIONS,
    'stepped-down': {
      when: 'without `prompt-answers`, a leader has held the request back, and then stepped down',
      still: 'the delay gets a warning, and a node that keeps leading answers in the end',
    },
  },
  on: { ...overdueAnswerHandlers('command'), ...unknownWaitHandlers('command') },
});

export const unansweredRead = rule({
  ...unansweredRuleFields('read', 'a read'),
  exemptions: {
    ...DELAY_AND_DROP_EXEMPTIONS,
    'in-the-log': {
      when: 'without ReadIndex, the read is an entry that is not committed yet',
      still: 'the node answers in time after the commit',
    },
  },
  on: { ...overdueAnswerHandlers('read'), ...unknownWaitHandlers('read') },
});

export const unansweredChange = rule({
  ...unansweredRuleFields('change', 'a membership change'),
  needs: ['changes'],
  exemptions: {
    ...DELAY_EXEMPTIONS,
    'confirms-no-change': {
      when: 'a leader of the built-in Raft has nothing to change, and waits for a quorum to confirm that it leads',
      still: 'the leader answers in time once a quorum has responded',
    },
  },
  on: {
    ...overdueAnswerHandlers('change'),
    // No exemption is recorded here. A change gets an unknown wait only through `removed`, which is already
    // counted.
    requestUnseen: (check, host, open) => void noteUncheckedIfLongOpen(check, 'change', host, open),
  },
});

export const unansweredTransfer = rule({
  ...unansweredRuleFields('transfer', 'a leadership transfer'),
  needs: ['own-host'],
  on: {
    // The host answers a transfer request in the same call, so no delay is exempt.
    requestOwed(check, host, _node, open, wait) {
      if (requestKindOf(open.packet) === 'transfer' && isLate(check, host, wait.since))
        reportUnanswered(check, host, open, wait);
    },
  },
});

function unansweredRuleFields<const Kind extends Ask['kind']>(kind: Kind, what: string) {
  return {
    property: 'responsiveness',
    code: `unanswered-${kind}`,
    headline: `No answer to ${what}`,
    evidence: 'outcome',
    says: `A node answers or rejects ${what} once it waits for no peer or disk.`,
    source: 'thesis 6.2, 6.4',
  } as const;
}

function overdueAnswerHandlers(
  kind: Ask['kind'],
): RuleHandlers<object, keyof typeof DELAY_EXEMPTIONS> {
  return {
    requestOwed(check, host, _node, open, wait) {
      const { world } = check;
      const { since, held } = wait;
      if (requestKindOf(open.packet) !== kind || !isLate(check, host, since)) return;
      if (held !== undefined && !isLate(check, host, held.until)) return check.exempt(held.by);
      if (isHeldUp(world, host, ['shutdown'])) return check.exempt('shutdown');
      const { configuration } = world.checker.committedConfiguration;
      if (
        world.raft.about.can.has('prompt-answers') ||
        !isFormerMember(world, configuration, host.id)
      )
        return reportUnanswered(check, host, open, wait);
      open.wait = UNKNOWN_WAIT;
      check.exempt('removed');
    },
  };
}

function unknownWaitHandlers(kind: Ask['kind']): RuleHandlers<object, 'unseen-wait'> {
  return {
    requestUnseen(check, host, open) {
      if (noteUncheckedIfLongOpen(check, kind, host, open)) check.exempt('unseen-wait');
    },
  };
}

/**
 * Reports "not checked" for a request that has been open for very long, for an unknown reason. Returns
 * whether it did.
 */
function noteUncheckedIfLongOpen(
  { world }: Check,
  kind: Ask['kind'],
  host: HostView,
  open: UnansweredRequest,
): boolean {
  const bound = healthyLinkGraceTicks(world, host) + host.options.electionTimeoutTicksMin;
  if (requestKindOf(open.packet) !== kind || world.now - open.arrivedAt <= 2 * bound) return false;
  world.noteGap(notCheckedGap('slow-answers', 'unseen-wait'));
  return true;
}

function isLate({ world }: Check, { options, clock }: HostView, since: number): boolean {
  return !world.halted && clock.ownTicks - since > options.electionTimeoutTicksMin;
}

function reportUnanswered(
  check: Check,
  host: HostView,
  open: UnansweredRequest,
  wait: EndedWait,
): void {
  const { since, held, after, because, isFinal = false } = wait;
  const { packet, arrivedAt } = open;
  const { id, name, options } = host;
  const { ownTicks } = host.clock;
  const { configuration } = check.world.checker.committedConfiguration;
  const via = isClient(packet.from) ? '' : ` from ${endpointName(packet.from)}`;
  const when = isFinal
    ? 'after the cluster has recovered'
    : `within ${options.electionTimeoutTicksMin} ticks`;
  open.wait = { for: 'overdue', ended: wait };
  check.fail(id, {
    evidence: isFinal ? 'outcome' : 'convention',
    facts: [`after-${after}`],
    details: configuration.voters.length === 1 ? ['one-voter-left'] : [],
    message: `${name} neither answers nor rejects the ${requestKindOf(packet)} ${requestName(packet.request)}, which it received${via} in tick ${arrivedAt}`,
    expected: `an answer or a rejection ${when}, because ${because}`,
    observed: `none after ${ownTicks - (held?.until ?? since)} ticks`,
    request: packet.request,
  });
}
