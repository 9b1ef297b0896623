import { NOBODY } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { isSoleVoter, mayVote } from '../../common/majority.ts';
import type { ElectionTimer } from '../facts/elections/election-timer.ts';
import { type Check, rule } from '../rule.ts';
import { holdUpExemptions, wasHeldUp } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';

const EARLY_TIMEOUT_EXEMPTIONS = {
  hurried: {
    when: 'the test set a shorter timeout for the node, or its earlier options allowed one',
    still: 'the node waits for that timeout, and for a full one the next time',
  },
  ordered: {
    when: 'the test or a TimeoutNow has just told the node to campaign, or that its leader is gone',
    still: 'an order explains one campaign, within one election timeout',
  },
  ...holdUpExemptions(['pause'], 'the rule applies again one election timeout after the pause'),
};

export const voteRestartsNoTimer = rule({
  property: 'no-disruption',
  code: 'vote-restarts-no-timer',
  headline: 'Node campaigns too soon after voting',
  evidence: 'convention',
  says: 'Granting a vote resets the election timer.',
  source: 'paper Figure 2',
  reports: ['status', 'messages'],
  // A library whose timeouts the host cannot set may only detect leader failures, and have no election timer.
  needs: ['timeouts'],
  exemptions: {
    ...EARLY_TIMEOUT_EXEMPTIONS,
    'sole-voter': {
      when: 'the node is the only voter of its configuration, so it waits for nobody',
      still: 'a node that needs another vote waits',
    },
  },
  on: {
    followerTimedOut(check, host, node, timer) {
      const { votedAt } = timer;
      if (!isBeforeTimeout(host, votedAt)) return;
      if (isSoleVoter(node.configuration, host.id)) return check.exempt('sole-voter');
      const exemption = earlyTimeoutExemption(check, host, timer, votedAt);
      if (exemption !== undefined) return check.exempt(exemption);
      const { id, name, options } = host;
      const { ownTicks } = host.clock;
      check.fail(id, {
        about: { term: check.world.before.term },
        message: `${name} campaigns before the shortest election timeout has passed since its vote`,
        expected: `it waits for at least ${options.electionTimeoutTicksMin} ticks`,
        observed: `it granted a vote that was asked for ${ownTicks - votedAt} of its ticks earlier`,
      });
    },
  },
});

export const timesOutEarly = rule({
  property: 'no-disruption',
  code: 'times-out-early',
  headline: 'Follower times out too early',
  evidence: 'convention',
  says: 'A follower waits a full election timeout for a leader that is a voter.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  exemptions: {
    ...EARLY_TIMEOUT_EXEMPTIONS,
    // A legal run, in a library that resets its timer only for requests that it accepts:
    //
    // 1. n1 lacks an entry, and its election timer is running.
    // 2. n0 wins without n1. n1 rejects n0's AppendEntries, and the rejections are lost.
    // 3. n1's timer expires, less than an election timeout after n0's last request.
    'rejected-request': {
      when: 'a library with `rpcTimeout` and without leases has answered its leader, but accepted no entries',
      still: 'it waits a full timeout after the last request that it accepted',
    },
    'unread-request': {
      when: 'the library has not answered or stored its leader’s request at once, so it may not have read it',
      still: 'it waits a full timeout after the last request that it read',
    },
  },
  on: {
    followerTimedOut(check, host, node, timer) {
      const { term, heardAt, rejectedAt, unreadAt } = timer;
      if (!isBeforeTimeout(host, Math.max(heardAt, rejectedAt, unreadAt))) return;
      const { before } = check.world;
      // A node may clear its `leaderId` some ticks before it campaigns.
      const hasDropped = before.leaderId === NOBODY && before.term === term;
      const leader = hasDropped ? (check.ledger.leaders.get(term) ?? NOBODY) : before.leaderId;
      if (!mayVote(node.configuration, leader)) return;
      if (!isBeforeTimeout(host, heardAt))
        return check.exempt(
          isBeforeTimeout(host, rejectedAt) ? 'rejected-request' : 'unread-request',
        );
      const exemption = earlyTimeoutExemption(check, host, timer, heardAt);
      if (exemption !== undefined) return check.exempt(exemption);
      const { id, name, options } = host;
      const { ownTicks } = host.clock;
      check.fail(id, {
        facts: node.configurationIndex > node.commitIndex ? ['change-is-open'] : [],
        details: check.ledger.orders.of(id).oldOrderInTerm === term ? ['old-order'] : [],
        about: { nodes: [leader] },
        message: `${name} gives up its leader ${endpointName(leader)} before the shortest election timeout has passed`,
        expected: `it waits for at least ${options.electionTimeoutTicksMin} ticks`,
        observed: `it got a request of its leader ${ownTicks - heardAt} of its ticks earlier`,
      });
    },
  },
});

/**
 * Whether less than `timeout` has passed on a node's clock since `since`. One tick is added, because a
 * library's clock may have advanced within the tick in which the request arrived.
 */
function isBeforeTimeout(
  { options, clock }: HostView,
  since: number,
  timeout = options.electionTimeoutTicksMin,
): boolean {
  return clock.ownTicks - since + 1 < timeout;
}

/**
 * The exemption that lets an election timer, last reset at `since`, expire early. Undefined if none applies.
 */
function earlyTimeoutExemption(
  { ledger, world }: Check,
  host: HostView,
  timer: ElectionTimer,
  since: number,
): keyof typeof EARLY_TIMEOUT_EXEMPTIONS | undefined {
  if (!isBeforeTimeout(host, since, timer.timeout)) return 'hurried';
  const orders = ledger.orders.openTo(host.id, world.before.term);
  if (orders.length > 0 || timer.suspectedAt >= since) return 'ordered';
  return wasHeldUp(host, ['pause']) ? 'paused-goroutine' : undefined;
}
