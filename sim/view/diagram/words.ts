// The texts of a diagram's items: in full for lists, and short for pictures.

import {
  endpointName,
  entriesText,
  isLibraryPacket,
  isHeartbeat,
  isOpaque,
  kindText,
  type Packet,
  packetBody,
  packetDetails,
  positionName,
  type TraceEvent,
} from '../../index.ts';
import { counted } from '../text/words.ts';
import type { NoteFact, NoteFactKind } from './facts.ts';
import type { LaneState } from './lane-states.ts';
import type { FoldItem, RowsOutsideWindow, MessageItem, NoteItem, DiagramWindow } from './model.ts';
import { printable } from '../text/printable.ts';

/** A message in full, without its endpoints: `vote-request term 3, log ends at 4@2`. */
export function messageText(packet: Packet): string {
  return printable(`${kindText(packet)} ${packetBody(packet)}`.trimEnd());
}

/** A message as short pieces for an arrow's label: `append t2`, `3@2 x = 5`, `commit 2`. */
export function shortMessage(packet: Packet): readonly string[] {
  switch (packet.kind) {
    case 'pre-vote-request':
    case 'vote-request': {
      const what = packet.kind.replace('-request', ' request');
      return [`${what} t${packet.term}`, positionName(packet.lastLogIndex, packet.lastLogTerm)];
    }
    case 'pre-vote-response':
    case 'vote-response': {
      const what = packet.kind.replace('-response', packet.granted ? ' granted' : ' rejected');
      return [`${what} t${packet.term}`];
    }
    case 'append-request':
      return shortAppend(packet);
    case 'append-response':
      if (isLibraryPacket(packet) && packet.matchIndex === 0)
        return [`${packetDetails(packet)} t${packet.term}`];
      return packet.success
        ? [`ack t${packet.term}`, `up to ${packet.matchIndex}`]
        : [`rejected at ${packet.rejectedIndex} t${packet.term}`, packet.refusal];
    case 'client-request':
    case 'client-response':
    case 'read-request':
    case 'read-response':
      return [printable(packetBody(packet))];
    default:
      return [
        'term' in packet && !isOpaque(packet)
          ? `${packet.kind} t${packet.term} ${printable(packetDetails(packet))}`.trim()
          : messageText(packet),
      ];
  }
}

function shortAppend(packet: Extract<Packet, { kind: 'append-request' }>): readonly string[] {
  const { term, leaderCommit } = packet;
  if (isHeartbeat(packet)) return [`heartbeat t${term}`, `commit ${leaderCommit}`];
  return [`append t${term}`, printable(entriesText(packet.entries)), `commit ${leaderCommit}`];
}

/** What happened to a message. Empty if it simply arrived. */
export function fateText(item: MessageItem): string {
  const { fate, why, copy, sentTick, tick } = item;
  if (fate === 'lost') return why === '' ? 'lost' : `lost: ${printable(why)}`;
  if (fate === 'held') return `held: ${printable(why)}`;
  if (fate === 'open') return `still under way at tick ${tick}`;
  const again = copy > 1 ? 'once more' : '';
  if (item.heldAt >= 0) return again === '' ? 'let go' : again;
  if (copy > 1) return `${again}, sent at tick ${sentTick}`;
  return '';
}

/** The facts of a note, without those that another one implies. */
function shownFacts({ facts }: NoteItem): readonly NoteFact[] {
  const has = (wanted: NoteFactKind): boolean => facts.some(({ sort }) => sort === wanted);
  return facts.filter(({ sort, event: { change } }) => {
    if (sort === 'term') return !has('vote') && !has('role');
    return !(change?.kind === 'core' && change.event.kind === 'campaign-started' && has('role'));
  });
}

/** The lines of a note. */
export function noteLines(note: NoteItem): string[] {
  return shownFacts(note).map(({ text }) => printable(text));
}

/** A note's lines in short form, for the SVG. */
export function shortNoteLines(note: NoteItem): string[] {
  return shownFacts(note).map(({ event }) => printable(shortText(event)));
}

function shortText({ kind, node, change, text }: TraceEvent): string {
  switch (change?.kind) {
    case 'role':
      return `${change.to}, term ${change.term}`;
    case 'vote':
      return `votes for ${change.candidate === node ? 'itself' : endpointName(change.candidate)}, term ${change.term}`;
    case 'commit':
      return change.from + 1 === change.to
        ? `commits ${change.to}`
        : `commits ${change.from + 1}..${change.to}`;
    case 'core': {
      const { event } = change;
      return event.kind === 'campaign-started' && event.pre
        ? `asks for pre-votes, term ${event.term}`
        : text;
    }
    default:
      return kind === 'timer' ? 'election timer runs out' : text;
  }
}

/** The text of a fold: `12 heartbeats, 3 messages lost, 4 repeats lost`. */
export function foldText({ count, responses, again, lost }: FoldItem): string {
  const parts: string[] = [];
  if (count > 0) parts.push(counted(count, 'heartbeat'));
  else if (responses > 0) parts.push(`${counted(responses, 'response')} to heartbeats`);
  if (lost > 0) parts.push(`${counted(lost, 'message')} lost`);
  if (again > 0) parts.push(`${counted(again, 'repeat')} lost`);
  return parts.join(', ');
}

/** The state of a node when the window opens: `leader in term 3`, `down`. */
export function laneStateText({ role, term, mode }: LaneState): string {
  if (role === '') return mode;
  const what = mode === 'paused' ? `paused ${role}` : mode === 'down' ? mode : role;
  return term < 0 ? what : `${what} in term ${term}`;
}

/** `tick 7` or `ticks 7 to 12`. */
export function ticksText(from: number, to: number): string {
  return from === to ? `tick ${from}` : `ticks ${from} to ${to}`;
}

/** What is outside the window, as a sentence. Empty if the window shows everything. */
export function leftOutText(
  { before, after, lastTick }: RowsOutsideWindow,
  { from, to }: DiagramWindow,
): string {
  const parts: string[] = [];
  if (before > 0) parts.push(`${counted(before, 'row')} before tick ${from}`);
  if (after > 0) parts.push(`${counted(after, 'row')} after tick ${to}, up to tick ${lastTick}`);
  return parts.length === 0 ? '' : `Left out: ${parts.join('; ')}.`;
}
