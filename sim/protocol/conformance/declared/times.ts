// Checks what an adapter declares about time. Liveness checks allow as much time as is declared, so a number
// must cover what the library takes, and must not be far more generous than that.

import { contractOf } from '../../hello.ts';
import { serverDeclarationsOf } from '../../server/hello.ts';
import type { RpcEnvelope } from '../../server/mail.ts';
import { type ConformanceCheck, propose, withCommit } from '../check.ts';
import { isFromLeader, type ConformanceHost, type SentMessage } from '../host.ts';
import { ensure } from '../mismatch.ts';
import { declarationCheck } from './declaration.ts';

/**
 * A minimum election timeout that is long enough to count heartbeats in. The next two are the intervals to
 * try.
 */
const LONG_TIMEOUT = 100;
const SHORT_HEARTBEAT_TICKS = 2;
const LONG_HEARTBEAT_TICKS = 30;
/** The highest `rpcTimeout` that the protocol allows. */
export const RPC_TIMEOUT_MAX = 100;

export const DECLARED_TIMES: readonly ConformanceCheck[] = [
  declarationCheck('heartbeatsPerTimeout', {
    says: 'how often a leader sends heartbeats, if `heartbeatTicks` does not decide that',
    reports: ['messages'],
    voters: 'any',
    watch({ hello }, newCluster) {
      const [often, seldom] = [SHORT_HEARTBEAT_TICKS, LONG_HEARTBEAT_TICKS].map((ticks) =>
        longestSilence(newCluster(), ticks),
      );
      const longest = Math.max(often, seldom);
      const because = serverDeclarationsOf(hello)
        ? `a leader was silent for up to ${(100 * longest) / LONG_TIMEOUT}% of an election timeout`
        : `with \`heartbeatTicks\` ${SHORT_HEARTBEAT_TICKS} and ${LONG_HEARTBEAT_TICKS} and an election timeout of ${LONG_TIMEOUT}, a leader was silent for up to ${often} and ${seldom} ticks`;
      const count = Math.floor(LONG_TIMEOUT / longest);
      // A timer that does not count in ticks can fire one tick late.
      const isInTime = often <= SHORT_HEARTBEAT_TICKS + 1 && seldom <= LONG_HEARTBEAT_TICKS + 1;
      const allows = (declared: number) =>
        declared * (longest - 1) <= LONG_TIMEOUT && 2 * declared >= count;
      if (isInTime && seldom >= LONG_HEARTBEAT_TICKS - 1) return { value: 0, because };
      ensure(count >= 2, `${because}, which is more than half of the timeout`);
      return { value: isInTime ? 0 : count, because, allows };
    },
  }),
  declarationCheck('rpcTimeout', {
    says: 'how long a node waits for a response, if it waits',
    reports: ['messages'],
    voters: 'any',
    watch: withCommit((cluster, leader, [peer]) => {
      const timeout = cluster.options.electionTimeoutTicksMin;
      const usual = longestGap(cluster, requestsDuring(cluster, peer, 3 * timeout));
      // The ticks that catching up takes without any RPC timeout: a heartbeat, and the request after its
      // response.
      const slack = 2 * usual + 1;
      let wait = 0;
      let waiter = 'a leader';
      cluster.reportsLosses = false;
      // One lost request, and then enough of them for a back-off to reach its limit.
      for (const timeouts of [0, 20 + 10 * contractOf(cluster.hello).rpcTimeout]) {
        const data = `5.${timeouts + 1} lost`;
        const { length: sentBefore } = cluster.sent;
        cluster.isolate(peer);
        propose(cluster, leader, data, [peer]);
        const requests = requestsDuring(cluster, peer, timeouts * timeout);
        // Measure requests with entries separately, because heartbeats may use another connection.
        const withEntries = requests.filter(({ entries = 0 }) => entries > 0);
        // A server whose dials get no answer cannot send its requests, but does not wait for a response.
        const dials = cluster.sent
          .slice(sentBefore)
          .filter(({ to, name }) => to === peer && name === 'TCP SYN');
        const tries = [...requests, ...dials].sort((a, b) => a.at - b.at);
        const gaps = [longestGap(cluster, tries), ...gapsOf(withEntries)];
        breakStreams(cluster, peer, cluster.sent.slice(sentBefore));
        const redial = dials.length > 0 ? longestGap(cluster, dials) : 0;
        const ticks = ticksToCatchUp(cluster, peer, data) - redial;
        // If followers pull, the follower is the one that waits, and it had waited half a timeout before its
        // clock stopped.
        const pulls = Math.max(ticks, ...gaps) > slack && cluster.followersPull();
        if (pulls) waiter = 'a follower';
        wait = Math.max(wait, ...(pulls ? [ticks + timeout / 2] : [...gaps, ticks]));
      }
      if (wait <= slack)
        return { value: 0, because: 'a leader did not wait for a peer that was silent' };
      const value = Math.ceil((wait - slack) / timeout);
      return {
        value,
        because: `${waiter} waited up to ${wait} ticks for a peer that was silent, with an election timeout of ${timeout}`,
        allows: (declared) =>
          declared === 0 ? wait < timeout : declared > value && declared <= 2 * value + 1,
      };
    }),
  }),
];

function longestSilence(cluster: ConformanceHost, heartbeatTicks: number): number {
  Object.assign(cluster.options, {
    electionTimeoutTicksMin: LONG_TIMEOUT,
    electionTimeoutTicksMax: 2 * LONG_TIMEOUT,
    heartbeatTicks,
  });
  return withCommit((_, _leader, [peer]) => {
    const requests = requestsDuring(cluster, peer, 4 * LONG_TIMEOUT);
    ensure(requests.length > 0, `a leader sent no heartbeat in ${4 * LONG_TIMEOUT} ticks`);
    return longestGap(cluster, requests);
  })(cluster);
}

/** Runs for `ticks`, and returns the AppendEntries and InstallSnapshot requests sent to `peer` meanwhile. */
function requestsDuring(cluster: ConformanceHost, peer: number, ticks: number): SentMessage[] {
  const before = cluster.sent.length;
  cluster.run(ticks);
  return cluster.sent
    .slice(before)
    .filter((message) => message.to === peer && isFromLeader(message));
}

/** The most ticks between two consecutive messages, or from the last message until now. */
function longestGap({ now }: ConformanceHost, messages: readonly SentMessage[]): number {
  return Math.max(0, ...gapsOf([...messages, { at: now }]));
}

function gapsOf(events: readonly { readonly at: number }[]): number[] {
  return events.slice(1).map(({ at }, offset) => at - events[offset].at);
}

/** A TCP connection cannot go on after a silent loss. So those that have lost a message to `peer` break now. */
function breakStreams(cluster: ConformanceHost, peer: number, sent: readonly SentMessage[]): void {
  if (serverDeclarationsOf(cluster.hello) === undefined) return;
  for (const { from, to, body } of sent) {
    const isOfStream = (body as RpcEnvelope).place !== undefined;
    if (isOfStream && (from === peer || to === peer)) cluster.call(from, { call: 'lost', body });
  }
}

function ticksToCatchUp(cluster: ConformanceHost, peer: number, data: string): number {
  const { now, options } = cluster;
  const most = (RPC_TIMEOUT_MAX + 1) * options.electionTimeoutTicksMin;
  cluster.heal();
  ensure(
    cluster.runUntil(() => cluster.node(peer).commands.includes(data), most),
    `n${peer} did not get a lost entry within ${most} ticks; give the library’s requests a shorter timeout`,
  );
  return cluster.now - now;
}
