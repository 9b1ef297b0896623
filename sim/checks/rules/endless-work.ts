import { isReported } from '../../common/declared/model.ts';
import { endpointName, isClient, WORLD } from '../../common/endpoint.ts';
import { grouped } from '../../common/text/grouped.ts';
import type { Packet } from '../../common/packet.ts';
import { type Breach, type Check, like, rule } from '../rule.ts';
import type { CheckedWorld } from '../checked-world.ts';

/** With more messages in flight than this, a report samples only those due in the next `SAMPLE_TICKS` ticks. */
const LISTED_PACKETS_MAX = 100_000;
const SAMPLE_TICKS = 60;

export const endlessCall = rule({
  property: 'assertion',
  code: 'endless-call',
  headline: 'Call does not end',
  evidence: 'outcome',
  says: 'One call outputs no more than the logs and requests explain.',
  source: 'the bounds of a run',
  reports: [],
  on: {
    overran(check, { of }) {
      if (of !== 'call') return;
      const { messages, messagesAfterWrite, committed, reads, events } = check.world.out;
      const sent = [...messages, ...messagesAfterWrite];
      const [[what, count]] = Object.entries({
        messages: sent.length,
        'committed entries': committed.count,
        'answers to reads': reads.count,
        events: events.count,
      }).sort(([, one], [, other]) => other - one);
      reportEndlessWork(check, what === 'messages' ? sent : [], {
        message: `a call of a node does not end: its list of ${what} has grown to ${grouped(count)}`,
        expected: 'no more output than the logs and the requests can explain',
        observed: `${grouped(count)} ${what} from one call`,
      });
    },
  },
});

export const endlessTick = rule({
  ...like(endlessCall),
  code: 'endless-tick',
  headline: 'Livelock within one tick',
  says: 'One tick has no more events than the cluster and its logs explain.',
  on: {
    overran(check, { of }) {
      if (of !== 'tick') return;
      const { world } = check;
      const most = grouped(world.counts.eventsMax);
      reportEndlessWork(check, inFlight(world), {
        ...busyLoopHint(world),
        message: `a tick does not end: tick ${world.now} has more than ${most} events`,
        expected: `at most ${most} events in one tick`,
        observed: `${most} events; messages still in flight: ${grouped(world.network.wheel.count)}`,
      });
    },
  },
});

export const endlessExchange = rule({
  ...like(endlessCall),
  code: 'endless-exchange',
  headline: 'Livelock',
  says: 'While no time passes, nodes stop answering each other.',
  exemptions: {
    polling: {
      when: 'nodes poll with messages that are not Raft’s own, as for a leader, which only time can end',
      still: 'an exchange of votes, entries or snapshots alone ends',
    },
    'catching-up': {
      when: 'a long log or a snapshot of many chunks needs more deliveries than usual',
      still: 'the exchange ends within a bound that grows with their size',
    },
  },
  on: {
    overran(check, overrun) {
      if (overrun.of !== 'settle') return;
      const { world } = check;
      const most = grouped(overrun.deliveries);
      const packets = inFlight(world).filter(({ from, to }) => !isClient(from) && !isClient(to));
      reportEndlessWork(check, packets, {
        ...busyLoopHint(world),
        message: `messages go in circles: after ${most} deliveries in tick ${world.now}, the cluster has not settled`,
        expected: `no messages in flight after at most ${most} deliveries`,
        observed: `messages still in flight: ${grouped(world.network.wheel.count)}`,
      });
    },
  },
});

export const flood = rule({
  ...like(endlessCall),
  code: 'flood',
  headline: 'Message storm',
  says: 'Messages do not multiply without end.',
  on: {
    overran(check, { of }) {
      if (of !== 'traffic') return;
      const { world } = check;
      const count = grouped(world.network.wheel.count);
      reportEndlessWork(check, inFlight(world), {
        message: `messages multiply without end: ${count} are in flight in tick ${world.now}`,
        expected: 'no message that causes more than one other again and again',
        observed: `${count} messages in flight`,
      });
    },
  },
});

/**
 * A hint about busy polling, for adapters that do not report `writes`. Such an adapter may run a whole
 * server, whose retry loops rely on requests taking time.
 */
function busyLoopHint({ raft }: CheckedWorld): Pick<Breach, 'why'> {
  if (isReported(raft.about, 'writes')) return {};
  return {
    why: [
      'a Raft that polls in a busy loop cannot be simulated: if yours sends again without waiting for a timer, add a short sleep',
    ],
  };
}

/**
 * The packets in flight. If there are very many, only those due next, which suffice to find the most frequent
 * route.
 */
function inFlight({ network: { wheel }, now }: CheckedWorld): readonly Packet[] {
  if (wheel.count > LISTED_PACKETS_MAX) return wheel.dueNext(now, now + SAMPLE_TICKS);
  return wheel.list(now).map(({ travelling }) => travelling.packet);
}

function reportEndlessWork(check: Check, packets: readonly Packet[], breach: Breach): void {
  const typical = mostFrequent(packets);
  check.fail(WORLD, {
    ...breach,
    ...(typical && {
      // The fact omits "request" or "response", because chance decides which of the two is in flight.
      facts: [`${typical.kind.replace(/-(request|response)$/, '')}-messages`],
      about: { nodes: [typical.from, typical.to].filter((end) => !isClient(end)) },
      why: [`the most frequent message is ${routeText(typical)}`, ...(breach.why ?? [])],
    }),
  });
}

function routeText({ kind, from, to }: Packet): string {
  return `${kind} from ${endpointName(from)} to ${endpointName(to)}`;
}

function mostFrequent(packets: readonly Packet[]): Packet | undefined {
  const counts = new Map<string, number>();
  let typical = packets.at(0);
  let most = 0;
  for (const packet of packets) {
    const route = routeText(packet);
    const count = (counts.get(route) ?? 0) + 1;
    counts.set(route, count);
    if (count > most) {
      typical = packet;
      most = count;
    }
  }
  return typical;
}
