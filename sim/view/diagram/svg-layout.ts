// Computes the positions in an SVG. Lanes are columns, and time goes down. Each item of a tick is
// placed as high as possible: below the previous items of its lane, but beside those of independent
// lanes. If messages take no time, a tick can contain many statements. The effects of a statement
// are then below those of the previous one.

import { type Endpoint, endpointName, WORLD } from '../../index.ts';
import type { Diagram, DiagramItem, MessageItem, NoteItem } from './model.ts';
import { hardWrapped, cellsOf } from '../text/printable.ts';
import { fateText, foldText, shortMessage, shortNoteLines, ticksText } from './words.ts';

/** Sizes, in pixels. */
export const SVG_SIZES = {
  left: 58,
  right: 16,
  line: 13,
  character: 6.05,
  bar: 9,
} as const;

/** The most lines of a label or note. The tooltip has the full text. */
const LINES_MAX = 8;

/** A diagram item with its vertical position, from `top` down to `foot`. An arrow ends at `foot`. */
export interface PlacedItem {
  readonly item: DiagramItem;
  /**
   * Further messages that share this arrow: they have the same sender, tick and text, and were also lost at
   * once.
   */
  readonly alike: readonly MessageItem[];
  readonly lines: readonly string[];
  readonly top: number;
  readonly foot: number;
  /** The y coordinate at which a message's arrow starts. Equals `foot` for other items. */
  readonly begin: number;
}

/** The positions of all items. */
export interface SvgLayout {
  /** The distance between two lanes. */
  readonly gap: number;
  readonly width: number;
  /** The y coordinate below the lowest item. */
  readonly bottom: number;
  readonly placed: readonly PlacedItem[];
  /** The drawn ticks in order, each with the y coordinate at which it begins. */
  readonly ticks: readonly { readonly tick: number; readonly top: number }[];
}

/** The x coordinate of the centre of the lane at index `place`. */
export function laneX(place: number, gap: number): number {
  return SVG_SIZES.left + gap * (place + 0.5);
}

/** Computes the layout of a diagram, starting at `top`. */
export function layOut(diagram: Diagram, top: number): SvgLayout {
  return new Layouter(diagram, top).layOut();
}

/** The steepest slope at which text is written along an arrow. */
export const LABEL_SLOPE_MAX = 0.42;

/** The space between two lanes is divided into this many vertical strips, to detect overlapping labels. */
const STRIPS_PER_LANE = 4;

/** The distance between a note and the arrows that leave below it. */
const NOTE_TO_ARROW_GAP = 17;

/** The smallest vertical distance that an arrow covers. */
const ARROW_DROP_MIN = 20;

/** The lowest point of a lane after an item was placed in it. */
interface LaneItemBottom {
  readonly id: number;
  readonly foot: number;
  /** The gap below `foot` before the next arrow may leave the lane. */
  readonly leave: number;
}

/** An occupied part of one of the strips between two lanes. */
interface OccupiedStrip {
  readonly slot: number;
  readonly top: number;
  readonly foot: number;
}

/** The vertical extent of a tick in which something is drawn. */
interface TickBand {
  readonly tick: number;
  readonly top: number;
  bottom: number;
}

/** The height at which a new statement starts within a tick. Its arrows must not begin above that. */
interface StatementBoundary {
  /** The `id` of the previous statement's last item. */
  readonly after: number;
  readonly top: number;
}

/** Items that are drawn as one. */
interface MergedItems {
  readonly item: DiagramItem;
  readonly alike: MessageItem[];
}

class Layouter {
  private readonly diagram: Diagram;
  private readonly gap: number;
  private readonly lanes: readonly Endpoint[];
  /** By lane: the y coordinate below its last item. The next item goes below that, to keep the lane in order. */
  private readonly free: number[];
  private readonly feet: LaneItemBottom[][];
  private readonly ticks: TickBand[] = [];
  /** The occupied parts of the strips. */
  private taken: OccupiedStrip[] = [];
  private deepest: number;
  private readonly top: number;
  private readonly walls: StatementBoundary[] = [];
  /**
   * The last statement that was drawn, and whether one of its messages arrived in the tick in which
   * it was sent.
   */
  private statement = { line: 0, lastId: -1, isInstant: false };

  constructor(diagram: Diagram, top: number) {
    this.diagram = diagram;
    this.lanes = diagram.lanes;
    this.gap = laneSpacingFor(this.lanes.length);
    this.free = this.lanes.map(() => top);
    this.feet = this.lanes.map(() => []);
    this.top = top;
    this.deepest = top;
  }

  layOut(): SvgLayout {
    const laid = this.groups().map(({ item, alike }) => {
      this.enterTick(item.kind === 'fold' ? item.firstTick : item.tick);
      if (item.kind !== 'fold') this.enterStatement(item);
      return this.place(item, alike);
    });
    this.leaveTick();
    // Recompute where arrows start: a message may be sent in an empty tick, whose position is known only now.
    const placed = laid.map((each) =>
      each.item.kind === 'message' ? { ...each, begin: this.beginOf(each.item, each.foot) } : each,
    );
    const width = SVG_SIZES.left + this.gap * Math.max(1, this.lanes.length) + SVG_SIZES.right;
    return { gap: this.gap, width, bottom: this.deepest, placed, ticks: this.ticks };
  }

  private groups(): readonly MergedItems[] {
    const groups: MergedItems[] = [];
    for (const item of this.diagram.items) {
      const last = groups.at(-1);
      const joins = last?.item.kind === 'message' && item.kind === 'message';
      if (joins && this.areAlike(last.item, item)) last.alike.push(item);
      else groups.push({ item, alike: [] });
    }
    return groups;
  }

  private areAlike(one: MessageItem, other: MessageItem): boolean {
    if (!isLostAtOnce(one) || !isLostAtOnce(other)) return false;
    if (one.tick !== other.tick || one.packet.from !== other.packet.from) return false;
    const isSame = this.directionOf(one) === this.directionOf(other) && one.why === other.why;
    return isSame && String(shortMessage(one.packet)) === String(shortMessage(other.packet));
  }

  private directionOf({ packet }: MessageItem): number {
    return Math.sign(this.lanes.indexOf(packet.to) - this.lanes.indexOf(packet.from));
  }

  private enterTick(tick: number): void {
    const last = this.ticks.at(-1);
    if (last !== undefined && tick <= last.tick) return;
    this.leaveTick();
    const passed = last === undefined ? 0 : tick - last.tick;
    const top = (last?.bottom ?? this.top) + 8 + Math.min(passed, 8) * 2;
    this.ticks.push({ tick, top, bottom: top });
    this.free.fill(top);
    this.statement.isInstant = false;
    this.taken = this.taken.filter(({ foot }) => foot > top - 4 * this.gap);
  }

  private enterStatement(item: MessageItem | NoteItem): void {
    const { line, lastId, isInstant } = this.statement;
    const isNext = isInstant && item.line !== line;
    if (isNext) {
      this.walls.push({ after: lastId, top: this.deepest });
      this.free.fill(this.deepest);
    }
    const arrives =
      item.kind === 'message' && item.fate === 'arrives' && item.sentTick === item.tick;
    this.statement = {
      line: item.line,
      lastId: item.id,
      isInstant: arrives || (isInstant && !isNext),
    };
  }

  private leaveTick(): void {
    const last = this.ticks.at(-1);
    if (last !== undefined) last.bottom = Math.max(last.top, this.deepest);
  }

  private place(item: DiagramItem, alike: readonly MessageItem[]): PlacedItem {
    if (item.kind === 'message') return this.placeMessage(item, alike);
    if (item.kind === 'fold') {
      const text = `… ${foldText(item)}, ${ticksText(item.firstTick, item.tick)} …`;
      return this.putBroad(item, [text], 18);
    }
    const { node } = item;
    const isBroad = !isSingleLaneNote(item, this.lanes);
    const room = isBroad ? this.gap * this.lanes.length - 40 : this.gap - 24;
    const texts = shortNoteLines(item);
    // A violation is drawn across all lanes, so its text names the node.
    const isPlaced = isBroad && node !== WORLD;
    const named = isPlaced ? texts.map((text) => `${endpointName(node)}: ${text}`) : texts;
    const lines = truncateLines(
      named.flatMap((text) => hardWrapped(text, charactersFittingIn(room))),
    );
    const height = lines.length * SVG_SIZES.line + 8;
    return isBroad ? this.putBroad(item, lines, height) : this.putNote(item, lines, height);
  }

  /** Places an item across all lanes, below everything else. */
  private putBroad(item: DiagramItem, lines: readonly string[], height: number): PlacedItem {
    const top = Math.max(this.deepest, ...this.free) + 4;
    const foot = top + height;
    for (const lane of this.lanes.keys()) this.standOn(lane, item.id, foot);
    for (let slot = 0; slot < STRIPS_PER_LANE * (this.lanes.length + 1); slot += 1) {
      this.taken.push({ slot, top, foot });
    }
    return { item, alike: [], lines, top, foot, begin: foot };
  }

  private putNote(item: NoteItem, lines: readonly string[], height: number): PlacedItem {
    const lane = this.lanes.indexOf(item.node);
    const right = STRIPS_PER_LANE * (lane + 1);
    const sides = [right - 2, right - 1, right, right + 1];
    const foot = this.firstFit((this.free[lane] ?? 0) + 6 + height, (at) =>
      sides.map((slot) => ({ slot, top: at - height - 3, foot: at + 2 })),
    );
    this.standOn(lane, item.id, foot, NOTE_TO_ARROW_GAP);
    return { item, alike: [], lines, top: foot - height, foot, begin: foot };
  }

  private placeMessage(item: MessageItem, alike: readonly MessageItem[]): PlacedItem {
    const lines = truncateLines(
      wrapLabelPieces(arrowLabelPieces(item, alike), charactersFittingIn(this.gap - 26)),
    );
    const from = this.lanes.indexOf(item.packet.from);
    const to = this.lanes.indexOf(item.packet.to);
    const right = to > from;
    const height = lines.length * (SVG_SIZES.line - 2) + 4;
    const isStub = isLostAtOnce(item);
    const lane = isStub ? from : to;
    const span = Math.max(1, Math.abs(to - from)) * this.gap;
    const half = halfLabelWidth(lines) / this.gap;
    // Strips are counted from the lane where the arrow ends, or begins if the message is lost at
    // once.
    const isLeft = isStub ? !right : right;
    const slotAt = (strip: number): number =>
      isLeft ? STRIPS_PER_LANE * (lane + 1) - 1 - strip : STRIPS_PER_LANE * (lane + 1) + strip;
    const lowest = (this.free[lane] ?? 0) + (isStub ? height : 9);
    const first = isStub ? lowest : Math.max(lowest, this.beginOf(item, Infinity) + ARROW_DROP_MIN);
    const foot = this.firstFit(first, (at) => {
      const slope = isStub ? 0 : (at - this.beginOf(item, at)) / span;
      const rise = slope > LABEL_SLOPE_MAX ? 0 : slope * this.gap;
      const centre = labelCentre(lines, this.gap, slope);
      return [0, 1, 2, 3].flatMap((strip) => {
        const distance = (strip + 0.5) / STRIPS_PER_LANE;
        if (Math.abs(distance - centre) - 0.5 / STRIPS_PER_LANE > half) return [];
        const line = at - rise * distance;
        const more = (rise * 0.5) / STRIPS_PER_LANE;
        return [{ slot: slotAt(strip), top: line - height - more, foot: line + more }];
      });
    });
    this.standOn(lane, item.id, foot, isStub ? 0 : NOTE_TO_ARROW_GAP - 5);
    return { item, alike, lines, top: foot - height, foot, begin: foot };
  }

  /** Finds the first free position from `from` on, and occupies it. */
  private firstFit(from: number, needed: (foot: number) => readonly OccupiedStrip[]): number {
    let foot = from;
    for (let tries = 0; tries < 200; tries += 1) {
      const wanted = needed(foot);
      const clash = wanted
        .flatMap((want) => this.taken.map((is) => ({ want, is })))
        .find(({ want, is }) => want.slot === is.slot && want.top < is.foot && want.foot > is.top);
      if (clash === undefined) break;
      foot += Math.max(1, clash.is.foot - clash.want.top);
    }
    this.taken.push(...needed(foot));
    return foot;
  }

  private standOn(lane: number, id: number, foot: number, leave = 0): void {
    this.free[lane] = foot + 2;
    this.feet[lane]?.push({ id, foot, leave });
    this.deepest = Math.max(this.deepest, foot + Math.max(2, leave - 4));
  }

  /**
   * Where the arrow of a message begins: in the tick in which it was sent, below the previous items
   * of its sender.
   */
  private beginOf(item: MessageItem, foot: number): number {
    if (isLostAtOnce(item)) return foot - 8;
    const { sentAfter, sentTick, packet, heldAt } = item;
    if (heldAt >= 0) {
      const held = this.feet[this.lanes.indexOf(packet.to)]?.find(({ id }) => id === heldAt);
      if (held !== undefined) return Math.min(foot - 8, held.foot);
    }
    if (sentTick < this.diagram.window.from) return this.top;
    const feet = this.feet[this.lanes.indexOf(packet.from)] ?? [];
    const last = feet.findLast(({ id }) => id <= sentAfter);
    const own = last === undefined ? this.top : last.foot + last.leave;
    const wall = this.walls.findLast(({ after }) => after <= sentAfter)?.top ?? this.top;
    return Math.min(foot - 8, Math.max(own, wall, this.lineOf(sentTick)));
  }

  /** The position of a tick. If nothing is drawn in it, a position between its neighbours. */
  private lineOf(tick: number): number {
    const at = this.ticks.findLastIndex((each) => each.tick <= tick);
    const before = this.ticks[at];
    if (before === undefined) return this.top;
    if (before.tick === tick) return before.top;
    const after = this.ticks[at + 1];
    if (after === undefined) return before.bottom;
    const share = (tick - before.tick) / (after.tick - before.tick);
    return before.bottom + (after.top - before.bottom) * share;
  }
}

/** Half the width of a label. */
function halfLabelWidth(lines: readonly string[]): number {
  return (Math.max(...lines.map(cellsOf)) * SVG_SIZES.character) / 2;
}

/**
 * The distance between the centre of a label and its lane, as a share of the distance between
 * lanes. Half of it if the label is on its arrow, less if it is next to the tip.
 */
export function labelCentre(lines: readonly string[], gap: number, slope: number): number {
  return Math.abs(slope) > LABEL_SLOPE_MAX
    ? Math.min(0.5, (halfLabelWidth(lines) + 34) / gap)
    : 0.5;
}

function laneSpacingFor(lanes: number): number {
  if (lanes <= 4) return 210;
  return lanes <= 7 ? 196 : 180;
}

/** Whether a message is lost in the tick in which it is sent. It is then drawn at its sender. */
export function isLostAtOnce({ fate, sentTick, tick }: MessageItem): boolean {
  return fate === 'lost' && sentTick === tick;
}

/** The text of an arrow. If the arrow does not reach its lane, the text names the receiver. */
function arrowLabelPieces(item: MessageItem, alike: readonly MessageItem[]): readonly string[] {
  // The arrow of an open message ends in a dot, which needs no words.
  const fared = item.fate === 'open' ? '' : fateText(item);
  const pieces = [...shortMessage(item.packet), ...(fared === '' ? [] : [fared])];
  if (!isLostAtOnce(item)) return pieces;
  const targets = [item, ...alike].map(({ packet }) => endpointName(packet.to));
  return [`to ${targets.join(', ')}: ${pieces[0] ?? ''}`, ...pieces.slice(1)];
}

/** Joins pieces with dots into lines. A piece is broken only if it is too long for a line. */
function wrapLabelPieces(pieces: readonly string[], cells: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    const longer = `${line} · ${piece}`;
    if (line !== '' && cellsOf(longer) <= cells) {
      line = longer;
      continue;
    }
    if (line !== '') lines.push(line);
    const parts = hardWrapped(piece, cells);
    lines.push(...parts.slice(0, -1));
    line = parts.at(-1) ?? '';
  }
  return [...lines, line];
}

function charactersFittingIn(room: number): number {
  return Math.floor(room / SVG_SIZES.character);
}

function truncateLines(lines: readonly string[]): readonly string[] {
  if (lines.length <= LINES_MAX) return lines;
  return [...lines.slice(0, LINES_MAX - 1), `${lines[LINES_MAX - 1] ?? ''}…`];
}

/** Whether an item is a note over one lane, and not across all. */
export function isSingleLaneNote(item: DiagramItem, lanes: readonly Endpoint[]): item is NoteItem {
  if (item.kind !== 'note' || item.node === WORLD || !lanes.includes(item.node)) return false;
  return item.facts.every(({ sort }) => sort !== 'violation');
}
