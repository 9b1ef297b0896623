// A diagram for terminals: a narrow lane for each node and client, time down, and the events in
// words beside the lanes. It is drawn row by row, so it can have any length.

import { type Endpoint, endpointName, isClient, WORLD } from '../../index.ts';
import { PLAIN, type Style } from '../text/style.ts';
import { wrappedWithHangingIndent } from '../text/words.ts';
import type { NoteFactKind } from './facts.ts';
import type { LaneState, LaneStates } from './lane-states.ts';
import type { DiagramItem, MessageItem, NoteItem } from './model.ts';
import { hardWrapped, cellsOf } from '../text/printable.ts';
import { compareLanes } from './survey.ts';
import { fateText, foldText, messageText, noteLines, laneStateText, ticksText } from './words.ts';

/** The width and the colours of a text diagram. */
export interface TextDiagramOptions {
  /** The width of a line, in cells. */
  readonly width: number;
  readonly style?: Style;
}

/** The minimum width of the column of tick numbers. */
const TICK_COLUMN_WIDTH = 4;

/** The minimum width of the event text beside the lanes. */
const EVENT_TEXT_WIDTH_MIN = 24;

/** The possible distances between lanes, from the widest. */
const LANE_SPACINGS = [9, 7, 6, 5, 4] as const;

/** The layout of a line. */
interface Layout {
  /** The distance between two lanes. 0 if they do not fit. */
  readonly gap: number;
  /** The width that is left for the event text. */
  readonly words: number;
  /** Whether the event text goes below the lanes, because there is no room beside them. */
  readonly isBelow: boolean;
}

/** Draws a diagram, row by row. */
export class TextDiagram {
  private lanes: readonly Endpoint[];
  private readonly states: LaneStates;
  private layout: Layout;
  private readonly width: number;
  private readonly style: Style;
  private lastTick = -1;
  private hasHead = false;

  /**
   * A node or client that appears later gets a lane if there is room. Otherwise only the event text mentions
   * it.
   */
  constructor(
    lanes: readonly Endpoint[],
    start: LaneStates,
    { width, style = PLAIN }: TextDiagramOptions,
  ) {
    this.lanes = lanes;
    this.states = start.copy();
    this.width = width;
    this.style = style;
    this.layout = layoutOf(lanes, width);
  }

  /** The state of the nodes when the window opens, as a sentence. */
  standing(width: number): string[] {
    const nodes = this.lanes.filter((lane) => !isClient(lane));
    const all = nodes.map((lane) => `${endpointName(lane)} ${laneStateText(this.states.of(lane))}`);
    return hardWrapped(`Before: ${all.join(', ')}.`, width);
  }

  /** The names of the lanes. */
  head(): string[] {
    this.hasHead = true;
    const { gap } = this.layout;
    if (gap === 0) return [];
    const names = this.lanes.map((lane) => this.centred(endpointName(lane)));
    return [this.style.strong(`${'tick'.padStart(TICK_COLUMN_WIDTH)} ${names.join('')}`.trimEnd())];
  }

  /**
   * The lines of the next item. They start with a header row if this is the first item, or if a lane was added.
   */
  row(item: DiagramItem): string[] {
    if (item.kind === 'message')
      [item.packet.from, item.packet.to].forEach((end) => this.join(end));
    else if (item.kind === 'note' && item.node !== WORLD) this.join(item.node);
    return this.hasHead ? this.rowOf(item) : [...this.head(), ...this.rowOf(item)];
  }

  private join(endpoint: Endpoint): void {
    if (this.lanes.includes(endpoint)) return;
    const lanes = [...this.lanes, endpoint].sort(compareLanes);
    const layout = layoutOf(lanes, this.width);
    const wordsMin = isClient(endpoint) ? 2 * EVENT_TEXT_WIDTH_MIN : 0;
    const isWorse = layout.gap === 0 || (layout.isBelow && !this.layout.isBelow);
    if (isWorse || layout.words < wordsMin) return;
    this.lanes = lanes;
    this.layout = layout;
    this.hasHead = false;
  }

  private rowOf(item: DiagramItem): string[] {
    const tick = this.tickOf(item.kind === 'fold' ? item.firstTick : item.tick);
    if (item.kind === 'fold') {
      const text = `… ${foldText(item)}, ${ticksText(item.firstTick, item.tick)} …`;
      return this.lines(tick, this.lifelines(), [text], this.style.faint);
    }
    this.states.take(item);
    return item.kind === 'message' ? this.messageRow(item, tick) : this.noteRow(item, tick);
  }

  private messageRow(item: MessageItem, tick: string): string[] {
    const { packet, fate } = item;
    const { from, to } = packet;
    const fared = fateText(item);
    const remark = fared === '' ? '' : ` (${fared})`;
    const sent = fate === 'arrives' && item.tick - item.sentTick > 1 ? ` ⟵ ${item.sentTick}` : '';
    const text = `${endpointName(from)} → ${endpointName(to)}: ${messageText(packet)}${remark}${sent}`;
    const mark = fate === 'lost' || fate === 'held' ? this.style.remark : same;
    return this.lines(tick, this.arrow(item), [text], mark);
  }

  private noteRow(item: NoteItem, tick: string): string[] {
    const texts = noteLines(item);
    if (item.node === WORLD) {
      const bars = this.lanes.map(() => '─'.repeat(this.layout.gap)).join('');
      return this.lines(tick, bars, texts, this.markOf(item));
    }
    const bars = this.lanes.map((lane) =>
      lane === item.node ? this.centred(noteSymbolOf(item)) : this.lifeline(lane),
    );
    const [first = '', ...rest] = texts;
    const own = `${endpointName(item.node)} ${first}`;
    const indent = ' '.repeat(endpointName(item.node).length + 1);
    const more = rest.map((text) => indent + text);
    return this.lines(tick, bars.join(''), [own, ...more], this.markOf(item));
  }

  private markOf({ facts }: NoteItem): (text: string) => string {
    const sorts = new Set<NoteFactKind>(facts.map(({ sort }) => sort));
    const { style } = this;
    if (sorts.has('violation')) return style.bad;
    if (
      ['down', 'cut', 'paused', 'fault', 'refuse'].some((sort) => sorts.has(sort as NoteFactKind))
    ) {
      return style.remark;
    }
    return sorts.has('role') || sorts.has('commit') || sorts.has('phase') ? style.strong : same;
  }

  /** The tick, if it differs from that of the previous row. */
  private tickOf(tick: number): string {
    const shown = tick === this.lastTick ? '' : String(tick);
    this.lastTick = tick;
    return shown.padStart(TICK_COLUMN_WIDTH);
  }

  private lines(
    tick: string,
    bars: string,
    texts: readonly string[],
    mark: (text: string) => string,
  ): string[] {
    const { gap, words, isBelow } = this.layout;
    const broken = texts.flatMap((text) => wrappedWithHangingIndent(text, words));
    const { faint } = this.style;
    const place = `${faint(tick)} `;
    if (gap === 0) {
      return broken.map(
        (text, at) => `${at === 0 ? place : ' '.repeat(cellsOf(tick) + 1)}${mark(text)}`,
      );
    }
    if (isBelow) return [`${place}${bars}`.trimEnd(), ...broken.map((text) => `  ${mark(text)}`)];
    return broken.map((text, at) => {
      const left = at === 0 ? place : ' '.repeat(cellsOf(tick) + 1);
      return `${left}${at === 0 ? bars : faint(this.lifelines())} ${mark(text)}`;
    });
  }

  private lifelines(): string {
    return this.lanes.map((lane) => this.lifeline(lane)).join('');
  }

  private lifeline(lane: Endpoint): string {
    return this.centred(lifelineCharacter(lane, this.states.of(lane)));
  }

  private centred(text: string): string {
    const { gap } = this.layout;
    const before = Math.max(0, (gap - cellsOf(text)) >> 1);
    return `${' '.repeat(before)}${text}`.padEnd(gap).slice(0, gap);
  }

  /** The lifelines with an arrow across them. */
  private arrow({ packet, fate }: MessageItem): string {
    const { gap } = this.layout;
    const characters = [...this.lifelines()];
    const from = this.lanes.indexOf(packet.from);
    const to = this.lanes.indexOf(packet.to);
    if (gap === 0 || from < 0 || to < 0) return characters.join('');
    const middle = (gap - 1) >> 1;
    const begin = from * gap + middle;
    const end = to * gap + middle;
    const left = Math.min(begin, end);
    const right = Math.max(begin, end);
    const isResponse = packet.kind.endsWith('-response');
    for (let at = left + 1; at < right; at += 1) {
      const isLane = at % gap === middle;
      characters[at] = isLane ? '┼' : isResponse ? '╌' : '─';
    }
    characters[begin] = begin < end ? '├' : '┤';
    const head = begin < end ? end - 1 : end + 1;
    characters[head] = fate === 'arrives' ? (begin < end ? '▶' : '◀') : FATE_SIGNS[fate];
    return characters.join('');
  }
}

const FATE_SIGNS = { lost: '✗', held: '‖', open: '…' } as const;

const same = (text: string): string => text;

function layoutOf(lanes: readonly Endpoint[], width: number): Layout {
  const place = TICK_COLUMN_WIDTH + 1;
  const longest = Math.max(0, ...lanes.map((lane) => endpointName(lane).length)) + 1;
  for (const gap of LANE_SPACINGS) {
    const words = width - place - gap * lanes.length - 1;
    if (gap >= Math.min(longest, 6) && words >= EVENT_TEXT_WIDTH_MIN * 3 - 8)
      return { gap, words, isBelow: false };
  }
  for (const gap of LANE_SPACINGS) {
    const words = width - place - gap * lanes.length - 1;
    if (gap >= longest && words >= EVENT_TEXT_WIDTH_MIN) return { gap, words, isBelow: false };
  }
  for (const gap of LANE_SPACINGS) {
    if (place + gap * lanes.length <= width) return { gap, words: width - 2, isBelow: true };
  }
  return { gap: 0, words: Math.max(8, width - place), isBelow: false };
}

function lifelineCharacter(lane: Endpoint, { role, mode }: LaneState): string {
  if (mode === 'down') return '·';
  if (mode === 'paused') return '╎';
  if (isClient(lane)) return '┆';
  if (role === 'leader') return '█';
  if (role === 'learner' || role === 'read-only') return '¦';
  return role.endsWith('candidate') ? '┃' : '│';
}

function noteSymbolOf({ facts }: NoteItem): string {
  const sorts = new Set<NoteFactKind>(facts.map(({ sort }) => sort));
  if (sorts.has('violation')) return '!!';
  if (sorts.has('down')) return '✗';
  if (sorts.has('up')) return '○';
  return sorts.has('role') ? '◆' : '●';
}

/** Explains the signs of the lanes, in lines of at most `width` cells. */
export function textLegend(width: number): string[] {
  const signs =
    '█ leader, ┃ candidate, │ follower, ¦ learner, ╎ paused, · down, ┆ client; ✗ lost, ‖ held';
  return hardWrapped(signs, width);
}
