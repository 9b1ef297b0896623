// Turns the events of a trace into the items of a diagram. It remembers only messages that have not
// arrived, so a trace can have any length.

import { type Endpoint, fateTextsOf, isHeartbeat, type TraceEvent, WORLD } from '../../index.ts';
import { type NoteFact, noteFactOf } from './facts.ts';
import { dropFirst, HeartbeatFilter } from '../text/heartbeats.ts';
import { type InitialNodeCounts, LaneStates } from './lane-states.ts';
import type {
  DiagramItem,
  DiagramWindow,
  ArrowOutcome,
  FoldItem,
  RowsOutsideWindow,
  MessageItem,
  NoteItem,
} from './model.ts';
import { RepeatedLosses } from './repeated-losses.ts';

/**
 * The most in-flight messages that are remembered. The limit is needed because a fault can remove one without
 * an event.
 */
const IN_FLIGHT_ARROWS_MAX = 50_000;

/** What the diagram shows. */
export interface ReaderOptions {
  readonly window: DiagramWindow;
  /** Whether each heartbeat is drawn separately. */
  readonly heartbeats: boolean;
  /** Whether the diagram also shows disk writes and applied entries. Default: false. */
  readonly storage?: boolean;
  /** The nodes that first start during the trace. Their lanes begin as down. */
  readonly latecomers: readonly Endpoint[];
  /** The initial numbers of voters and learners, which no trace event has. Default: no learners. */
  readonly first?: InitialNodeCounts;
}

/** A message that has not arrived. */
interface InFlightArrow {
  readonly sent: TraceEvent;
  readonly sentAfter: number;
  /** How many copies of the message are still in flight. `copy` counts those that have arrived or were lost. */
  copies: number;
  copy: number;
  heldAt: number;
}

/**
 * The counter of a fold that a message adds to: heartbeats (`count`), their responses, or repeated losses
 * (`again`).
 */
type FoldCounter = 'count' | 'responses' | 'again';

/** A run of heartbeats and repeated losses that is being collapsed into one row. */
interface OpenHeartbeatFold {
  readonly id: number;
  readonly firstTick: number;
  lastTick: number;
  count: number;
  responses: number;
  again: number;
  lost: number;
  /** The last folded message, as it would be drawn separately. */
  last: {
    readonly i: number;
    readonly folded: FoldCounter;
    readonly item: MessageItem;
    /** The tick of the previous folded message, which is restored if the last one is unfolded. */
    readonly before: number;
  };
}

type Mutable<T> = { -readonly [key in keyof T]: T[key] };

/** Turns events into items. `sink` receives them in order, each when it is complete. */
export class DiagramReader {
  /** The state of the lanes when the window opens. Valid from the first item on. */
  start = new LaneStates();
  private readonly options: ReaderOptions;
  private readonly sink: (item: DiagramItem) => void;
  private readonly states: LaneStates;
  private readonly underWay = new Map<number, InFlightArrow>();
  /** Recognizes the heartbeats to fold. Null if each heartbeat is drawn. */
  private readonly filter: HeartbeatFilter | null;
  private readonly losses = new RepeatedLosses();
  private pending: Mutable<NoteItem> | OpenHeartbeatFold | null = null;
  private lastId = -1;
  private delivered: { readonly i: number; readonly kind: string } = { i: -1, kind: '' };
  private before = 0;
  private after = 0;
  private isOpen = false;
  private isClosed = false;
  private lastTick = 0;

  constructor(options: ReaderOptions, sink: (item: DiagramItem) => void) {
    this.options = options;
    this.sink = sink;
    this.states = new LaneStates(options.first);
    this.filter = options.heartbeats ? null : new HeartbeatFilter();
    for (const id of options.latecomers) this.states.change(id, { kind: 'mode', mode: 'down' });
  }

  add(event: TraceEvent): void {
    this.lastTick = event.tick;
    const { window } = this.options;
    if (!this.isOpen && event.tick >= window.from) this.open();
    if (!this.isClosed && event.tick > window.to) this.close(window.to);
    if (event.message !== null) this.addMessage(event);
    else this.addOther(event);
  }

  /** Ends the trace in this tick. Returns what was left out. */
  finish(tick: number): RowsOutsideWindow {
    this.lastTick = tick;
    if (!this.isOpen) this.open();
    if (!this.isClosed) this.close(Math.min(tick, this.options.window.to));
    return { before: this.before, after: this.after, lastTick: tick };
  }

  private open(): void {
    this.flush();
    this.losses.clear();
    this.isOpen = true;
    this.start = this.states.copy();
  }

  /** Closes the window. Messages that have not arrived are shown as open. */
  private close(tick: number): void {
    this.flush();
    for (const travelling of this.underWay.values()) {
      const { sent } = travelling;
      const isShown = sent.tick >= this.options.window.from && this.filter?.isFolded(sent) !== true;
      if (isShown && travelling.copy === 0) this.emit(this.message(travelling, sent, 'open', tick));
    }
    this.isClosed = true;
  }

  private addMessage(event: TraceEvent): void {
    switch (event.kind) {
      case 'send':
        this.remember(event);
        return;
      case 'duplicate': {
        const travelling = this.underWay.get(event.cause);
        if (travelling !== undefined) travelling.copies += 1;
        return;
      }
      case 'deliver':
        this.delivered = { i: event.i, kind: event.message?.kind ?? '' };
        this.conclude(event, 'arrives');
        return;
      case 'lose':
        this.conclude(event, 'lost');
        return;
      case 'hold':
        this.conclude(event, 'held');
        return;
      default:
        this.addOther(event);
    }
  }

  private remember(event: TraceEvent): void {
    if (event.message !== null) this.states.learnTerm(event.message);
    const travelling = { sent: event, sentAfter: this.lastId, copies: 1, copy: 0, heldAt: -1 };
    this.underWay.set(event.i, travelling);
    if (this.underWay.size > IN_FLIGHT_ARROWS_MAX) dropFirst(this.underWay);
  }

  /** Emits or folds the item for a message that has arrived, was lost or is held. */
  private conclude(event: TraceEvent, fate: ArrowOutcome): void {
    const unheard = { sent: event, sentAfter: -1, copies: 1, copy: 0, heldAt: -1 };
    const travelling = this.underWay.get(event.cause) ?? unheard;
    if (fate !== 'held') {
      travelling.copies -= 1;
      travelling.copy += 1;
      if (travelling.copies <= 0) this.underWay.delete(event.cause);
    }
    const folded = this.foldedAs(event);
    // A held heartbeat arrives late, and its consequences are drawn then.
    if (fate === 'held' && folded !== null) return;
    const item = this.message(travelling, event, fate, event.tick);
    if (fate === 'held') travelling.heldAt = item.id;
    if (folded !== null) this.fold(event, folded, item);
    else if (this.isRepeated(item)) this.fold(event, 'again', item);
    else this.show(item);
  }

  private foldedAs(event: TraceEvent): 'count' | 'responses' | null {
    if (event.message === null || this.filter?.isFolded(event) !== true) return null;
    return isHeartbeat(event.message) ? 'count' : 'responses';
  }

  private isRepeated({ packet, fate, why }: MessageItem): boolean {
    return this.losses.note(packet, fate === 'lost', why) && !this.options.heartbeats;
  }

  private message(
    { sent, sentAfter, copy, heldAt }: InFlightArrow,
    event: TraceEvent,
    fate: ArrowOutcome,
    tick: number,
  ): MessageItem {
    const packet = event.message;
    if (packet === null) throw new Error('only messages have a fate');
    this.lastId += 1;
    const isWithin = sent.tick >= this.options.window.from;
    return {
      kind: 'message',
      id: this.lastId,
      tick,
      sentTick: sent.tick,
      line: event.line,
      sentAfter: isWithin ? sentAfter : -1,
      heldAt,
      fate,
      why: fate === 'arrives' ? '' : fate === 'open' ? 'has not arrived' : fateTextsOf(event).why,
      copy,
      packet,
    };
  }

  private fold(event: TraceEvent, folded: FoldCounter, item: MessageItem): void {
    const last = { i: event.i, folded, item, before: event.tick };
    const begun = this.pending !== null && 'count' in this.pending ? this.pending : null;
    if (begun === null) this.flush();
    const fold = begun ?? {
      id: item.id,
      firstTick: event.tick,
      lastTick: event.tick,
      last,
      count: 0,
      responses: 0,
      again: 0,
      lost: 0,
    };
    this.pending = fold;
    fold.last = { ...last, before: fold.lastTick };
    fold.lastTick = event.tick;
    fold[folded] += 1;
    if (event.kind === 'lose' && folded !== 'again') fold.lost += 1;
  }

  private addOther(event: TraceEvent): void {
    const fact = this.factOf(event);
    if (fact === null) return;
    this.unfold(event);
    const note = this.pending;
    const isNote = note !== null && 'facts' in note && note.node === event.node;
    if (isNote && note.tick === event.tick && belongsInSameNote(note.facts, fact, event.node)) {
      note.facts = [...note.facts, fact];
      if (fact.change !== null) this.states.change(event.node, fact.change);
      return;
    }
    this.flush();
    this.lastId += 1;
    const { node, tick, line } = event;
    this.pending = { kind: 'note', id: this.lastId, tick, line, node, facts: [fact] };
    if (fact.change !== null) this.states.change(node, fact.change);
  }

  /**
   * The note for an event. Null if the arrow of the causing message already shows it, or if storage events are
   * hidden.
   */
  private factOf(event: TraceEvent): NoteFact | null {
    const { kind, cause, change } = event;
    const message = cause === this.delivered.i ? this.delivered.kind : '';
    const carries = message === 'append-request' || message === 'fetch-response';
    if (kind === 'append' && carries) return null;
    if (message === 'client-response' && change?.kind === 'ended' && change.status === 'ok')
      return null;
    const fact = noteFactOf(event);
    return fact?.sort === 'storage' && this.options.storage !== true ? null : fact;
  }

  /** Draws a folded message separately after all, because an event follows from it. */
  private unfold(event: TraceEvent): void {
    const fold = this.pending;
    if (fold === null || !('count' in fold) || fold.last.i !== event.cause) return;
    const { item, folded } = fold.last;
    this.pending = null;
    fold.lastTick = fold.last.before;
    fold[folded] -= 1;
    if (fold.count + fold.responses + fold.again > 0) this.emit(foldItem(fold));
    this.emit({ ...item, id: this.lastId + 1 });
    this.lastId += 1;
  }

  private show(item: DiagramItem): void {
    this.flush();
    this.emit(item);
  }

  private flush(): void {
    const { pending } = this;
    this.pending = null;
    if (pending === null) return;
    this.emit('facts' in pending ? pending : foldItem(pending));
  }

  private emit(item: DiagramItem): void {
    if (!this.isOpen) this.before += 1;
    else if (this.isClosed) this.after += 1;
    else this.sink(item);
  }
}

/**
 * Whether a fact joins the previous ones in a note. Violations and crashes get a note of their own.
 */
function belongsInSameNote(
  facts: readonly NoteFact[],
  { sort }: NoteFact,
  node: Endpoint,
): boolean {
  if (node === WORLD || sort === 'violation' || sort === 'down') return false;
  return facts.every((other) => other.sort !== 'violation' && other.sort !== 'down');
}

function foldItem({
  id,
  firstTick,
  lastTick: tick,
  count,
  responses,
  again,
  lost,
}: OpenHeartbeatFold): FoldItem {
  return { kind: 'fold', id, tick, firstTick, count, responses, again, lost };
}
