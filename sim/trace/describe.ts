// Formats packets and node events for traces, `show` and reports.

import type { CoreEvent, Entry, SnapshotPiece, StepDownReason } from '../../core/index.ts';
import { entryText } from '../common/text/describe-entry.ts';
import { endpointName, positionName, requestName } from '../common/endpoint.ts';
import { answerText, askText, configurationText } from '../common/text/describe-requests.ts';
import type { Packet } from '../common/packet.ts';
import { UNREPORTED_TERM } from '../common/declared/model.ts';

/** Whether a packet is an AppendEntries without entries. */
export function isHeartbeat(packet: Packet): boolean {
  return packet.kind === 'append-request' && packet.entries.length === 0;
}

/** Formats a packet with its sender and receiver: `n0 -> n1 vote-request term 3, log ends at 4@2`. */
export function packetText(packet: Packet): string {
  return `${endpointName(packet.from)} -> ${endpointName(packet.to)} ${kindText(packet)} ${packetBody(packet)}`.trimEnd();
}

/**
 * A packet's kind for reports. An opaque packet is a `message`, since `other` would imply that it is no Raft
 * RPC.
 */
export function kindText(packet: Packet): string {
  return isOpaque(packet) ? 'message' : packet.kind;
}

/**
 * Whether only the sender and the receiver of a packet are known, because its adapter does not report messages.
 */
export function isOpaque(packet: Packet): boolean {
  return packet.kind === 'other' && packet.isOpaque === true;
}

/** Formats a packet's term and content, without its sender, receiver and kind. */
export function packetBody(packet: Packet): string {
  return `${'term' in packet && !isOpaque(packet) ? `term ${packet.term}, ` : ''}${packetDetails(packet)}`;
}

/** Formats a packet's content, without its term. */
export function packetDetails(packet: Packet): string {
  return (
    (isLibraryPacket(packet) ? libraryPacketDetails(packet) : undefined) ?? fullDetails(packet)
  );
}

/**
 * Whether a packet comes from an external library. Fields that its adapter does not report are then 0 or empty.
 */
export function isLibraryPacket(packet: Packet): boolean {
  return 'body' in packet;
}

/**
 * Formats a library's packet without the fields that adapters do not report. Undefined if the usual text fits.
 */
function libraryPacketDetails(packet: Packet): string | undefined {
  switch (packet.kind) {
    case 'append-request':
      return isHeartbeat(packet) && packet.prevLogIndex === 0
        ? `heartbeat, commit ${packet.leaderCommit}`
        : undefined;
    case 'append-response':
      if (packet.success) return packet.matchIndex === 0 ? 'confirms no entry' : undefined;
      return packet.rejectedIndex === 0 ? 'refused' : `refused at ${packet.rejectedIndex}`;
    case 'snapshot-request':
      return packet.index === 0
        ? 'snapshot'
        : `snapshot up to ${packet.indexTerm === 0 ? packet.index : positionName(packet.index, packet.indexTerm)}`;
    case 'snapshot-response':
      return packet.matchIndex === 0 ? 'confirms no entry' : undefined;
    case 'read-request':
      return 'from which index?';
    case 'read-response':
      if (!packet.ok) return 'refused';
      return packet.readIndex === 0 ? 'granted' : `from index ${packet.readIndex}`;
    default:
      return undefined;
  }
}

function fullDetails(packet: Packet): string {
  switch (packet.kind) {
    case 'pre-vote-request':
    case 'vote-request':
      return `log ends at ${positionName(packet.lastLogIndex, packet.lastLogTerm)}`;
    case 'pre-vote-response':
    case 'vote-response':
      return packet.granted ? 'granted' : 'refused';
    case 'append-request':
      return appendText(packet);
    case 'append-response':
      return packet.success
        ? `has all up to ${packet.matchIndex}`
        : `refused (${packet.refusal}) at ${packet.rejectedIndex}, may agree at ${positionName(packet.hintIndex, packet.hintTerm)}`;
    case 'snapshot-request':
      return snapshotChunkText(packet);
    case 'snapshot-response':
      return packet.matchIndex > 0
        ? `has all up to ${packet.matchIndex}`
        : `has ${packet.offset} of the snapshot up to ${packet.index}`;
    case 'timeout-now':
      return 'campaign now';
    case 'other':
      if (isOpaque(packet) && packet.name === '') return '';
      return JSON.stringify(packet.name.slice(0, 80));
    case 'read-request':
      return `${requestName(packet.request)} from which index?`;
    case 'read-response':
      return `${requestName(packet.request)} ${packet.ok ? `from index ${packet.readIndex}` : 'not the leader'}`;
    case 'fetch-request':
      return `what is committed after ${packet.commitIndex}?`;
    case 'fetch-response':
      return fetchText(packet);
    case 'client-request':
      if (packet.sent?.ask.kind === 'session')
        return `${requestName(packet.request)} asks for a session`;
      return `${requestName(packet.request)} ${askText(packet.ask)}`;
    case 'client-response':
      if (packet.sent?.ask.kind === 'session' && packet.answer.ok)
        return `${requestName(packet.request)} has a session`;
      return `${requestName(packet.request)} ${answerText(packet.answer)}`;
  }
}

function fetchText({
  snapshot,
  entries,
  commitIndex,
}: Extract<Packet, { kind: 'fetch-response' }>): string {
  if (snapshot !== null) return snapshotChunkText(snapshot);
  const count = entries.length === 1 ? '1 entry' : `${entries.length} entries`;
  return `${count}, commit ${commitIndex}`;
}

function snapshotChunkText({ index, indexTerm, offset, piece, size }: SnapshotPiece): string {
  const end = positionName(index, indexTerm);
  return `snapshot up to ${end}, ${offset} to ${offset + piece.length} of ${size}`;
}

function appendText(packet: Extract<Packet, { kind: 'append-request' }>): string {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = packet;
  return `after ${positionName(prevLogIndex, prevLogTerm)}: ${entriesText(entries)}, commit ${leaderCommit}`;
}

/** The entries of an append-request: `heartbeat`, `4@2 foo`, `3 entries to 6@2`. */
export function entriesText(entries: readonly Entry[]): string {
  const last = entries.at(-1);
  if (last === undefined) return 'heartbeat';
  if (last.term === UNREPORTED_TERM && last.kind === 'command')
    return entries.length === 1
      ? `entry ${last.index}`
      : `${entries.length} entries to ${last.index}`;
  return entries.length === 1
    ? entryText(last)
    : `${entries.length} entries to ${positionName(last.index, last.term)}`;
}

/** How a request ended: `done`, `refused, not-leader`. */
export function endedRequestText({
  status,
  reason,
}: {
  readonly status: 'ok' | 'error' | 'unknown';
  readonly reason: string;
}): string {
  return { ok: 'done', error: `refused, ${reason}`, unknown: `outcome unknown, ${reason}` }[status];
}

const STEP_DOWN_TEXTS: Readonly<Record<StepDownReason, string>> = {
  requested: ', as requested',
  'stalled-disk': ': it has neither written nor committed for two election timeouts',
  'lost-quorum': ': no quorum answered for an election timeout',
  removed: ': it is no longer a voter',
  unknown: '',
};

export type ConfigurationEvent = Extract<
  CoreEvent,
  { kind: 'configuration-adopted' | 'configuration-rolled-back' }
>;

/** Replaces `coreEventText` if the library has not reported the configuration. */
export function assumedConfigurationText({
  kind,
  configuration,
  index,
}: ConfigurationEvent): string {
  const verb = kind === 'configuration-adopted' ? 'use' : 'go back to';
  return `is assumed to ${verb} the members ${configurationText(configuration)} of entry ${index}`;
}

/**
 * Formats a node's event as a phrase that follows the node's name. `refusals.ts` adds the reasons for
 * rejections.
 */
export function coreEventText(event: CoreEvent): string {
  switch (event.kind) {
    case 'checksum-mismatch':
      return `finds that entry ${event.index} from ${endpointName(event.leader)} does not fit its checksum`;
    case 'stepped-down':
      return `steps down in term ${event.term}${STEP_DOWN_TEXTS[event.reason]}`;
    case 'leader-forgotten':
      return `forgets that ${endpointName(event.leader)} leads`;
    case 'campaign-started':
      return event.pre
        ? `asks for pre-votes for term ${event.term}`
        : `campaigns for term ${event.term}`;
    case 'vote-refused':
      return `refuses ${endpointName(event.candidate)} its ${event.pre ? 'pre-vote' : 'vote'} for term ${event.term}`;
    case 'append-refused':
      return `refuses entries of ${endpointName(event.leader)} at index ${event.index}`;
    case 'configuration-adopted':
      return `uses the members ${configurationText(event.configuration)} of entry ${event.index}`;
    case 'configuration-rolled-back':
      return `goes back to the members ${configurationText(event.configuration)} of entry ${event.index}`;
    case 'configuration-changed':
      return `knows the members ${configurationText(event.configuration)} of entry ${event.index} to be committed`;
    case 'learner-caught-up':
      return `finds that learner ${endpointName(event.learner)} keeps up, after ${event.rounds} rounds`;
    case 'snapshot-taken':
      return `takes a snapshot up to entry ${event.index}`;
    case 'snapshot-installed':
      return `installs a snapshot up to entry ${event.index}`;
    case 'snapshot-refused':
      return `refuses a snapshot of ${endpointName(event.leader)} up to entry ${event.index}: it does not fit its checksum`;
    case 'log-compacted':
      return `drops its log up to entry ${event.index}`;
    case 'transfer-started':
      return `begins to hand leadership over to ${endpointName(event.target)}`;
    case 'transfer-aborted':
      return `gives up handing leadership over to ${endpointName(event.target)}`;
    case 'attached':
      return `copies from ${endpointName(event.source)}`;
    case 'source-lost':
      return event.hasAnswered === true
        ? `leaves its source ${endpointName(event.source)}, which does not feed it`
        : `has lost contact with its source ${endpointName(event.source)}`;
    case 'attach-refused':
      return `is refused by its source ${endpointName(event.source)}, which it feeds itself`;
  }
}
