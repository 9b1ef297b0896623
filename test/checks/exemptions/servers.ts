import { viewedServer } from '../../servers/kit.ts';
import { deposedWith, server, stepsDownAt } from '../servers.ts';
import { TRY } from './members/parts.ts';
import type { SomeCases } from './trial.ts';

const lines = `${deposedWith(0)}; disk 0 slow 3; tick 20`;
const RIVALS =
  'cluster of 3; pause 1; cut 0 <-> 2; tick until 0.term >= 1 and 2.term >= 1; tick 1; resume 1; tick 6';
// n2 has missed a write, so n1 adopts the term of its vote request, and rejects it.
const STALE_CANDIDATE =
  'cluster of 3; elect 0; isolate 2; client a; tick 60; heal; isolate 0; clock 1 runs 1%; tick until 1.term > 1; tick 3';

const lateReply = (ticks: number) =>
  `fail on convention; cluster of 3; elect 0; tick 5; pause 2; delay next append-response from 1 by ${ticks}; client a; tick 150; resume 2`;

/** n0 leads term 1, and its next request holds up its connection to n2. */
const HELD_UP =
  'fail on convention; cluster of 3; no convergence; clock {1 2} runs 1%; tick until one leader; tick 5; delay next append-request from 0 to 2 by 150';
/** n2 enters term 3 unheard. */
const LONE_CAMPAIGN = 'cut 2 -> {0 1}; clock 2 runs 100%; tick until 2.term is 3; clock 2 runs 1%';
const N1_LEADS =
  'clock 0 runs 1%; clock 1 runs 100%; tick until 1 is leader; tick 3; clock 1 runs 1%';

const LARGE_SNAPSHOTS = { snapshotBytes: 200_000, sendsHeartbeatsPastSnapshots: true } as const;
const RETURNS_OVER_THIN_LINK =
  'cluster of 3; elect 0; set network.bandwidth to 200; keep 2 clients busy; crash 2; tick 60; restart 2; tick 700; no convergence';

const heldUpResponses = (...ids: number[]) =>
  `fail on convention; cluster of 3; no convergence; elect 0; tick 5; ${ids.map((id) => `delay next append-response from ${id} by 150`).join('; ')}; tick 25`;

const sendsNewestVoters = viewedServer({
  sendsNewestVoters: true,
  showsMembers: 'of the log',
  contract: { configuration: 'apply' },
  declares: { functions: ['change', 'snapshot'] },
});
/** n2 gets the snapshot, and none of the entries after it. */
const snapshotBefore = (change: string) =>
  `cluster of 5; no convergence; elect 0; crash 2; client a b; tick 5; snapshot 0; ${change}; drop all append-request to 2; restart 2; tick 9`;

const queuedWrites = (count: number) =>
  `cluster of 3; no convergence; set client.timeout to 500; set client.retry to 500; elect 0; tick 50; ${Array.from({ length: count }, (_, at) => `${TRY} client ${at + 1} writes x = ${at} to 0 without redirects`).join('; ')}; tick 110`;

export const SERVERS = {
  'idle-leader-deposed/backlog': {
    legal: { lines: queuedWrites(14), library: viewedServer({ queuesWrites: true }) },
    bug: {
      lines: queuedWrites(4),
      library: viewedServer({ queuesWrites: true, bug: 'rests when idle' }),
      mistake: 'sends no heartbeats some time after its backlog has ended',
    },
  },
  'wrong-configuration/later-in-snapshot': {
    legal: { lines: snapshotBefore('remove 4; tick 9'), library: sendsNewestVoters },
    bug: {
      lines: snapshotBefore(`crash 1 3 4; ${TRY} remove 4; tick 2`),
      library: sendsNewestVoters,
      mistake: 'sends a configuration that is not committed with its snapshot',
    },
  },
  'steps-down-with-quorum/unread-response': {
    legal: {
      lines: heldUpResponses(1, 2),
      library: viewedServer({ hasStreams: true, checksQuorum: true }),
    },
    bug: {
      lines: heldUpResponses(1),
      library: viewedServer({
        hasStreams: true,
        checksQuorum: true,
        bug: 'needs replies from all',
      }),
      mistake: 'steps down although it has read the responses of a quorum',
    },
  },
  'behind-under-load/oversized-snapshot': {
    legal: { lines: RETURNS_OVER_THIN_LINK, library: viewedServer(LARGE_SNAPSHOTS) },
    bug: {
      lines: RETURNS_OVER_THIN_LINK,
      library: viewedServer({ ...LARGE_SNAPSHOTS, bug: 'no InstallSnapshot' }),
      mistake: 'never sends its large snapshot',
    },
  },
  'old-leader-obeyed/waiting-messages': {
    legal: {
      lines: `${HELD_UP}; tick 3; ${N1_LEADS}; ${LONE_CAMPAIGN}; clock 0 runs 100%; tick 150`,
      library: viewedServer({ hasStreams: true }),
    },
    bug: {
      lines: `${HELD_UP}; client 1 sends a to 0; tick until 0 has a; crash 0; ${LONE_CAMPAIGN}; tick 150`,
      library: viewedServer({ hasStreams: true, bug: 'obeys old leaders' }),
      mistake: 'takes the entries of an earlier term',
    },
  },
  'leader-adopts-term/during-write': {
    legal: { lines, library: server(stepsDownAt('written')) },
    bug: { lines, library: server(stepsDownAt('stop')), mistake: 'still leads after the write' },
  },
  'vote-not-asked-for/earlier-term-in-reply': {
    legal: { lines: RIVALS, library: viewedServer({ repliesWithOldTerm: true }) },
    bug: {
      lines: RIVALS,
      library: viewedServer({ repliesWithOldTerm: true, bug: 'votes twice' }),
      mistake: 'votes again in the term of the request',
      failsBy: 'vote-changed',
    },
  },
  'quorum-is-ready/unread-reply': {
    legal: { lines: lateReply(60), library: viewedServer({ hasStreams: true }) },
    bug: {
      lines: lateReply(15),
      library: viewedServer({ hasStreams: true, bug: 'waits for all' }),
      mistake: 'commits nothing after it has read the replies',
    },
  },
  'no-write/not-formed': {
    legal: {
      lines: 'cluster of 3; check {0 1} recover alone',
      library: viewedServer({ declares: { formsWithAll: true } }),
    },
    bug: {
      lines: 'cluster of 3; elect 0; tick 5; check {0 1} recover alone',
      library: viewedServer({ declares: { formsWithAll: true }, bug: 'waits for all' }),
      options: { disabled: ['commit-progress'] },
      mistake: 'still needs all voters once the cluster has formed',
    },
  },
  'term-not-durable/server-rejects': {
    legal: { lines: STALE_CANDIDATE, library: viewedServer({ rejectsBeforeSave: true }) },
    bug: {
      lines: 'cluster of 3; elect 0',
      library: viewedServer({ rejectsBeforeSave: true, bug: 'grants before the save' }),
      mistake: 'also grants a vote before it has saved the term',
    },
  },
} satisfies SomeCases;
