// Builds the timeline of a failure in the course's terms: elections, entries, crashes and
// snapshots, the RPC at which it went wrong, and what the student's code printed.

import type { Failure, TestResult } from '../../../dsl/index.ts';
import {
  endpointName,
  isClient,
  LINES_LEFT_OUT,
  type Packet,
  type TraceEvent,
  WORLD,
} from '../../../sim/index.ts';
import { pauseStartAndEndEvents, pauseTimelineText } from './pauses.ts';
import type { StudentWording } from './wording.ts';

export interface TimelineEntry {
  readonly time: string;
  readonly text: string;
  /** Whether the text is a line that the student's code printed. */
  readonly isPrinted: boolean;
}

const FINAL_RECOVERY_LABEL = '— faults end, and the final recovery begins —';

/**
 * Builds the timeline of a failed run. It has about `most` key events, such as elections and
 * crashes, and as many lines that the student's code printed.
 */
export function buildFailureTimeline(
  { failure, verdict, ticks }: TestResult,
  wording: StudentWording,
  most: number,
): TimelineEntry[] {
  if (failure === undefined || failure.events.length === 0) return [];
  const { events } = failure;
  const isStall = verdict === 'stalled';
  const end = Math.max(ticks, events.at(-1)?.tick ?? 0);
  const milestones = firstEventPerKey(events, (event) => {
    const { change } = event;
    // Followers repeat each commit of their leader, so only the first commit of an index is kept.
    return change?.kind === 'commit'
      ? `commit ${change.to}`
      : describeKeyEvent(event) && `${event.i}`;
  });
  // Drop repeated lines, because a stalled cluster prints the same ones again and again while its
  // clients keep trying.
  const printed = firstEventPerKey(
    events,
    ({ said, node, text, i }) => said === 'log' && (isStall ? `${node} ${text}` : `${i}`),
  );
  const rpcs = isStall ? repeatedRpcExchange(events) : lastRpcExchange(events, end);
  const shown = [
    ...withoutConsecutiveAppends(milestones).slice(-most),
    ...lastLogLinesPerServer(printed, serversInvolvedInFailure(failure, rpcs), most),
    ...rpcs,
    ...events.filter(({ kind }) => kind === 'phase').slice(-1),
    ...pauseStartAndEndEvents(events),
  ];
  const moments = shown
    .sort((one, other) => one.i - other.i)
    .map((event) => {
      const time = wording.ms(event.tick);
      if (event.kind === 'phase') return { time, text: FINAL_RECOVERY_LABEL, isPrinted: false };
      const isPrinted = event.said === 'log';
      const deed = isPrinted
        ? describeStudentLogLine(event)
        : isCrashFromMajorityCheck(event, events)
          ? 'is cut off for good'
          : (pauseTimelineText(event) ??
            describeKeyEvent(event) ??
            describeRpcEvent(event, wording));
      const again = isStall && event === rpcs.at(-1) ? ' (as before, again and again)' : '';
      return {
        time,
        text: `${endpointName(event.node)} ${deed}${again}`,
        isPrinted,
      };
    });
  if (failure.panic === undefined) return moments;
  const text = `${endpointName(failure.panic.node)} fails`;
  return [...moments, { time: wording.ms(end), text, isPrinted: false }];
}

function describeStudentLogLine({ text }: TraceEvent): string {
  return text === LINES_LEFT_OUT
    ? 'prints so much that lines are left out here'
    : `prints: ${text}`;
}

/** The servers that a failure is about. Empty if it is about the whole cluster. */
function serversInvolvedInFailure(
  { panic, about, events }: Failure,
  rpcs: readonly TraceEvent[],
): number[] {
  if (panic !== undefined) return [panic.node];
  const violations = events.filter(({ kind }) => kind === 'violation');
  const named = [...violations.map(({ node }) => node), ...(about?.nodes ?? [])].filter(
    (node) => node !== WORLD && !isClient(node),
  );
  const exchanging = rpcs.flatMap(({ message }) => (message ? [message.from, message.to] : []));
  return [...new Set(named.length > 0 ? named : exchanging)];
}

/** The last printed lines: about `most` in all, divided evenly among `servers`. */
function lastLogLinesPerServer(
  printed: readonly TraceEvent[],
  servers: readonly number[],
  most: number,
): TraceEvent[] {
  if (servers.length === 0) return printed.slice(-most);
  const share = Math.ceil(most / servers.length);
  return servers.flatMap((server) => printed.filter(({ node }) => node === server).slice(-share));
}

/** The first event for each key. Events without a key are dropped. */
function firstEventPerKey(
  events: readonly TraceEvent[],
  keyOf: (event: TraceEvent) => string | false | undefined,
): TraceEvent[] {
  const firsts = new Map<string, TraceEvent>();
  for (const event of events) {
    const key = keyOf(event);
    if (key && !firsts.has(key)) firsts.set(key, event);
  }
  return [...firsts.values()];
}

/** Keeps only the first of consecutive appends, which come from repeated calls of Start(). */
function withoutConsecutiveAppends(milestones: readonly TraceEvent[]): TraceEvent[] {
  return milestones.filter(
    ({ kind }, at) => kind !== 'append' || milestones[at - 1]?.kind !== 'append',
  );
}

function describeKeyEvent({ change, tick }: TraceEvent): string | undefined {
  switch (change?.kind) {
    case 'role':
      return change.to === 'leader' ? `becomes leader of term ${change.term}` : undefined;
    case 'append':
      return change.proposed ? `appends entry ${change.index} (term ${change.term})` : undefined;
    case 'commit':
      return `commits up to index ${change.to}`;
    case 'truncate':
      return `deletes its entries from index ${change.from} on`;
    case 'install':
      return `installs a snapshot up to index ${change.index} (term ${change.term})`;
    case 'core':
      return change.event.kind === 'snapshot-taken'
        ? `saves a snapshot up to index ${change.event.index}`
        : undefined;
    case 'fault':
      return change.code === 'crash' ? 'crashes' : undefined;
    case 'start':
      if (tick === 0) return undefined;
      return change.unreported
        ? 'restarts'
        : `restarts in term ${change.term}, with a log up to index ${change.end.index}`;
    default:
      return undefined;
  }
}

/**
 * Whether a crash event comes from `check … recover alone`, which tests that a majority recovers
 * without the other servers. The check crashes those servers, but the timeline calls them cut off.
 */
function isCrashFromMajorityCheck(
  { change, line, tick }: TraceEvent,
  events: readonly TraceEvent[],
): boolean {
  const isAlone = (one: TraceEvent): boolean =>
    one.change?.kind === 'fault' && one.change.code.startsWith('alone ');
  const isCrash = change?.kind === 'fault' && change.code === 'crash';
  return isCrash && events.some((one) => one.line === line && one.tick === tick && isAlone(one));
}

function isRpc({ kind, message }: TraceEvent): boolean {
  return (
    (kind === 'send' || kind === 'deliver') && /^(vote|append|snapshot)-/.test(message?.kind ?? '')
  );
}

/** The RPC that the failing server was handling, and the first RPC that it then sent. */
function lastRpcExchange(events: readonly TraceEvent[], lastTick: number): TraceEvent[] {
  const end = events.findIndex(({ kind }) => kind === 'violation');
  const before = end < 0 ? events : events.slice(0, end);
  const from = before.findLastIndex(({ kind }) => ['deliver', 'timer', 'fault'].includes(kind));
  const last = before.slice(Math.max(0, from)).filter(({ tick }) => tick === lastTick);
  return last.filter(isRpc).slice(0, 2);
}

/**
 * Returns the last rejected RPC or InstallSnapshot of a stalled run, together with its reply.
 * Returns no events unless the second half of the trace has at least three such replies.
 */
function repeatedRpcExchange(events: readonly TraceEvent[]): TraceEvent[] {
  const late = events.slice(events.length >> 1);
  const replies = late.filter(
    ({ kind, message }) =>
      kind === 'send' && message !== null && isRejectionOrSnapshotReply(message),
  );
  const reply = replies.at(-1);
  const request = late.find(({ i }) => i === reply?.cause);
  return reply && request && isRpc(request) && replies.length > 2 ? [request, reply] : [];
}

function isRejectionOrSnapshotReply(packet: Packet): boolean {
  if (packet.kind === 'append-response') return !packet.success;
  return packet.kind === 'vote-response' ? !packet.granted : packet.kind === 'snapshot-response';
}

function describeRpcEvent({ kind, message }: TraceEvent, wording: StudentWording): string {
  if (message === null || !('term' in message)) return '';
  const what = wording.sentence(message.kind);
  const how =
    kind === 'send'
      ? `sends ${what} to ${endpointName(message.to)}`
      : `gets ${what} from ${endpointName(message.from)}`;
  return `${how}: ${[`term ${message.term}`, ...rpcFieldsOf(message)].join(', ')}`;
}

/** The fields of an RPC, with their names from Figures 2 and 13. */
function rpcFieldsOf(packet: Packet): string[] {
  switch (packet.kind) {
    case 'vote-request':
      return [`lastLogIndex ${packet.lastLogIndex}`, `lastLogTerm ${packet.lastLogTerm}`];
    case 'vote-response':
      return [`voteGranted ${packet.granted}`];
    case 'append-request':
      return [
        `prevLogIndex ${packet.prevLogIndex}`,
        `prevLogTerm ${packet.prevLogTerm}`,
        packet.entries.length === 1 ? '1 entry' : `${packet.entries.length} entries`,
        `leaderCommit ${packet.leaderCommit}`,
      ];
    case 'append-response':
      return [`success ${packet.success}`];
    case 'snapshot-request':
      return [`lastIncludedIndex ${packet.index}`, `lastIncludedTerm ${packet.indexTerm}`];
    default:
      return [];
  }
}
