// Draws the timeline: one lane per node, with time running to the right.

import { grouped } from '../../../../sim/index.ts';
import type { Focus } from '../../model/focus.ts';
import { beatAt, flightsBetween, lastWhere } from '../../model/queries.ts';
import { isRunning } from '../../model/status.ts';
import type { Flight, Fold, Span, Stretch, Timeline } from '../../model/timeline.ts';
import { hueOf, shadeOf } from '../symbols.tsx';
import { laneY, MARGIN, pixelOf, type Viewport } from './viewport.ts';

/** The most messages in one picture. With more, only the highlighted ones are drawn. */
const FLIGHTS_MAX = 1500;

/** With fewer pixels for a beat, heartbeats are left out. */
const HEARTBEAT_ROOM = 5;
/** With fewer pixels for a beat, only roles, partitions and small marks of faults are drawn in the lanes. */
const DETAIL_ROOM = 1.5;

/** What to draw. Places are on the axis of `timeline`. */
export interface Scene {
  readonly timeline: Timeline;
  readonly x: number;
  readonly related: Uint8Array | null;
  readonly selected: number;
  readonly failure: number | undefined;
  readonly focus: Focus | undefined;
  readonly divergence: number | undefined;
  /** The other run. */
  readonly ghost:
    { readonly lanes: readonly (readonly Stretch[])[]; readonly end: number } | undefined;
  /** The line whose time is lit. */
  readonly line: number;
}

function isFarOut({ from, to, width }: Viewport): boolean {
  return width / (to - from) < DETAIL_ROOM;
}

function visibleFolds({ folds }: Timeline, view: Viewport): Fold[] {
  return isFarOut(view) ? [] : folds.filter(({ x0, x1 }) => x1 > view.from && x0 < view.to);
}

/** The ends of a message's line. That of a lost message stops short of its receiver's lane. */
function segmentOf(
  view: Viewport,
  { x0, x1, from, to, isLost }: Flight,
): [number, number, number, number] {
  const [px, py] = [pixelOf(view, x0), laneY(view, from)];
  const part = isLost ? Math.max(0.55, 1 - view.lane / 2 / Math.abs(laneY(view, to) - py)) : 1;
  return [px, py, px + (pixelOf(view, x1) - px) * part, py + (laneY(view, to) - py) * part];
}

function visibleFlights(
  timeline: Timeline,
  { from, to, width }: Viewport,
  isHighlighted: (flight: Flight) => boolean = () => false,
): Flight[] {
  const hasHeartbeats = width / (to - from) >= HEARTBEAT_ROOM;
  const isDrawn = ({ x0, x1, row }: Flight): boolean =>
    x1 - x0 > 0.5 && (hasHeartbeats || timeline.events.isHeartbeat[row] === 0);
  const flights = flightsBetween(timeline, from, to, FLIGHTS_MAX, isDrawn);
  // Only the last of them would suggest that no earlier ones were sent.
  return flights.length < FLIGHTS_MAX
    ? flights
    : flightsBetween(timeline, from, to, FLIGHTS_MAX, isHighlighted);
}

/** Of spans that follow each other, those in sight with their edges in pixels. */
function visibleSpans<Item extends Span>(
  spans: readonly Item[],
  view: Viewport,
): (Item & { left: number; right: number })[] {
  const first = lastWhere(spans, ({ x1 }) => x1 < view.from) + 1;
  return spans.slice(first, lastWhere(spans, ({ x0 }) => x0 <= view.to) + 1).map((span) => {
    const left = Math.max(-2, pixelOf(view, span.x0));
    const right = Math.min(view.width + 2, pixelOf(view, span.x1));
    return { ...span, left, right: Math.max(left + 3, right) };
  });
}

/** The row of the mark or message at a point; -1 for none. */
export function rowAtPoint(timeline: Timeline, view: Viewport, px: number, py: number): number {
  const mark = timeline.marks.find(
    ({ x, row }) =>
      Math.hypot(pixelOf(view, x) - px, laneY(view, timeline.events.node[row]) - py) < 7,
  );
  if (mark !== undefined) return mark.row;
  let best = { row: -1, distance: 3 };
  for (const flight of visibleFlights(timeline, view)) {
    const [ax, ay, bx, by] = segmentOf(view, flight);
    const part =
      ((px - ax) * (bx - ax) + (py - ay) * (by - ay)) / ((bx - ax) ** 2 + (by - ay) ** 2);
    const distance = Math.hypot(ax + (bx - ax) * part - px, ay + (by - ay) * part - py);
    if (part > 0.15 && part < 0.85 && distance < best.distance)
      best = { row: flight.row, distance };
  }
  return best.row;
}

/** Paints on one canvas, in the colours that it has when they are first needed. */
export class Painter {
  private readonly pen: CanvasRenderingContext2D;
  private readonly colours = new Map<string, string>();
  private readonly font: string;

  constructor(pen: CanvasRenderingContext2D) {
    this.pen = pen;
    this.font = `10.5px ${getComputedStyle(pen.canvas).fontFamily}`;
  }

  paint(scene: Scene, view: Viewport): void {
    const { timeline, ghost } = scene;
    const scale = this.pen.canvas.width / view.width;
    this.pen.setTransform(scale, 0, 0, scale, 0, 0);
    this.pen.font = this.font;
    this.box('paper', 0, 0, view.width + 1, view.height + 1);
    this.overview(scene, view);
    this.axis(scene, view);
    this.ticks(scene, view);
    this.partitions(scene, view);
    for (const y of new Set([...view.clients.keys()].map((client) => laneY(view, client))))
      this.box('hair', 0, y, view.width, 1);
    this.messages(scene, view);
    for (const [id, { stretches, writing }] of timeline.lanes.entries()) {
      this.lane(view, stretches, timeline.end.x, laneY(view, id), 1);
      this.writes(view, writing, laneY(view, id));
    }
    this.marks(scene, view);
    this.fadeFuture(scene, view);
    this.pen.globalAlpha = 0.75;
    for (const [id, stretches] of ghost?.lanes.entries() ?? []) {
      if (id < timeline.lanes.length)
        this.lane(view, stretches, ghost?.end ?? 0, laneY(view, id) + view.lane * 0.34, 0.4);
    }
    this.pen.globalAlpha = 1;
    this.pointers(scene, view);
  }

  /** The whole run in one strip: its partitions, leaders, faults and failure. */
  private overview({ timeline, x, failure }: Scene, view: Viewport): void {
    const whole = { ...view, from: 0, to: view.extent };
    const across = (place: number): number => pixelOf(whole, place);
    this.box('wash', MARGIN, 1, view.width - 2 * MARGIN, 12);
    for (const { left, right } of visibleSpans(timeline.partitions, whole))
      this.box('g2', left, 1, right - left, 12);
    for (const { stretches } of timeline.lanes) {
      for (const [at, { state, term, x: start }] of stretches.entries()) {
        if (state === 'leader')
          this.box(
            hueOf(term),
            across(start),
            6,
            Math.max(1, across(stretches.at(at + 1)?.x ?? timeline.end.x) - across(start)),
            5,
          );
      }
    }
    let free = 0;
    for (const mark of timeline.marks) {
      if (mark.kind !== 'fault' || across(mark.x) < free) continue;
      this.box('soft', across(mark.x), 2, 1, 3);
      free = across(mark.x) + 3;
    }
    this.draw(`M${across(view.from)} .5H${across(view.to)}v13H${across(view.from)}z`, 'faint', 1);
    this.box('ink', across(x) - 0.75, 0, 1.5, 14);
    if (failure !== undefined) this.draw(`M${across(failure)} 2l5 5-5 5-5-5z`, 'bad', 1, 'bad');
  }

  private axis({ timeline, line }: Scene, view: Viewport): void {
    const { lines, end } = timeline;
    for (
      let at = Math.max(
        0,
        lastWhere(lines, ({ x }) => x < view.from),
      );
      at < lines.length && lines[at].x <= view.to;
      at++
    ) {
      const [left, right] = [
        pixelOf(view, lines[at].x),
        pixelOf(view, (lines.at(at + 1) ?? end).x),
      ];
      if (lines[at].line === line)
        this.box('lit', left - 1, view.top, Math.max(3, right - left), 17);
    }
    const folds = visibleFolds(timeline, view);
    let taken = 0;
    for (const { x0, x1, ticks } of folds) {
      const [left, right] = [pixelOf(view, x0), pixelOf(view, x1)];
      this.box('wash', left, view.top + 18, right - left, view.height);
      const text = `${grouped(ticks)} quiet`;
      const half = this.pen.measureText(text).width / 2;
      const middle = (Math.max(0, left) + Math.min(view.width, right)) / 2;
      if (middle - half < taken || middle + half > view.width) continue;
      this.label(text, middle, view.top + 12, 'soft');
      taken = middle + half + 6;
    }
  }

  /** The numbers on the axis. That of the failure stands beside its flag, and others make room. */
  private ticks({ timeline, failure }: Scene, view: Viewport): void {
    const taken = visibleFolds(timeline, view).map(({ x0, x1 }) => [
      pixelOf(view, x0) - 12,
      pixelOf(view, x1) + 12,
    ]);
    const textAt = (x: number): string => grouped(beatAt(timeline, x).tick);
    const isFree = (left: number, right: number): boolean =>
      left >= 0 && right <= view.width && taken.every(([from, to]) => to < left || from > right);
    if (failure !== undefined) {
      const [flag, { width }] = [pixelOf(view, failure), this.pen.measureText(textAt(failure))];
      const left = flag - 11 - width;
      if (isFree(left, flag)) this.label(textAt(failure), left + width / 2, view.top + 12, 'bad');
      taken.push([left - 8, flag + 12]);
    }
    const last = Math.min(view.to, timeline.end.x);
    const step = Math.ceil((view.to - view.from) / view.width);
    for (let x = Math.ceil(view.from), free = 0, labelled = ''; x <= last; x += step) {
      const [text, pixel] = [textAt(x), pixelOf(view, x)];
      const half = 3.5 * text.length;
      if (pixel < free || text === labelled || !isFree(pixel - half, pixel + half)) continue;
      labelled = text;
      this.label(text, pixel, view.top + 12, 'soft');
      free = pixel + 24 + 2 * half;
    }
  }

  /** While the network is split, the lanes of each group share a shaded block. */
  private partitions({ timeline }: Scene, view: Viewport): void {
    for (const { left, right, groups } of visibleSpans(timeline.partitions, view)) {
      for (const [at, group] of groups.entries()) {
        for (const first of group.filter((id) => !group.includes(id - 1))) {
          let count = 1;
          while (group.includes(first + count)) count++;
          const [top, height] = [laneY(view, first) - view.lane / 2 + 1, count * view.lane - 2];
          this.pen.globalAlpha = 0.75;
          this.draw(`M${left} ${top}H${right}v${height}H${left}z`, 'faint', 0.75, shadeOf(at));
        }
      }
    }
    this.pen.globalAlpha = 1;
  }

  /** A row of dots above a lane, while its disk has pending writes. */
  private writes(view: Viewport, writing: readonly Span[], y: number): void {
    const above = y - Math.min(5, view.lane / 5) - 3;
    for (const { left, right } of visibleSpans(writing, view)) {
      for (let dot = left; dot < right; dot += 5) this.box('ink', dot, above, 2, 2);
    }
  }

  private messages({ timeline, related, focus }: Scene, view: Viewport): void {
    const { pen } = this;
    // Until the user selects an event, the messages of the explanation stand out.
    const isHighlighted = ({ row, endRow }: Flight): boolean =>
      related === null
        ? focus !== undefined && (focus.rows.has(row) || focus.rows.has(endRow))
        : related[row] === 1;
    const flights = visibleFlights(timeline, view, isHighlighted);
    // In a crowd, thick lines only blur, and they take longer to draw.
    const isCrowded = flights.length > Math.min(view.width / 8, 16 * (view.to - view.from));
    for (const flight of flights) {
      const [ax, ay, bx, by] = segmentOf(view, flight);
      const usual = timeline.events.isHeartbeat[flight.row] === 1 || isCrowded ? 0.22 : 0.8;
      const isRelated = isHighlighted(flight);
      pen.globalAlpha = isRelated ? 1 : related === null ? usual : 0.1;
      pen.strokeStyle = this.colour(hueOf(flight.term));
      pen.lineWidth = isRelated ? 2.25 : flight.carries !== undefined && !isCrowded ? 1.75 : 1;
      pen.beginPath();
      pen.moveTo(ax, ay);
      pen.lineTo(bx, by);
      for (const slant of flight.isLost ? [-2.5, 2.5] : []) {
        pen.moveTo(bx - 2.5, by - slant);
        pen.lineTo(bx + 2.5, by + slant);
      }
      pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  /** A leader is thick, a candidate hollow, a follower thin, a learner dashed, and a node that does not run dotted. */
  private lane(
    view: Viewport,
    stretches: readonly Stretch[],
    end: number,
    y: number,
    weight: number,
  ): void {
    const half = Math.min(5, view.lane / 5) * weight;
    for (
      let at = Math.max(
        0,
        lastWhere(stretches, ({ x }) => x <= view.from),
      );
      at < stretches.length;
      at++
    ) {
      const { x, state, term, isPaused } = stretches[at];
      if (x > view.to) break;
      const left = Math.max(0, pixelOf(view, x));
      const length =
        Math.min(view.width, pixelOf(view, stretches.at(at + 1)?.x ?? end + 0.3)) - left;
      if (state === 'absent' || length < 0) continue;
      const hue = hueOf(term);
      if (isPaused || !isRunning({ state })) {
        for (let dot = 0; dot < length; dot += 6)
          this.box(
            isPaused ? hue : 'faint',
            left + dot,
            y - (isPaused ? 2 : 0.5),
            2,
            isPaused ? 4 : 1,
          );
        continue;
      }
      if (state === 'leader') this.box(hue, left, y - half, length, 2 * half);
      else if (state.endsWith('candidate')) {
        this.pen.setLineDash(state === 'candidate' ? [] : [3, 2]);
        this.draw(
          `M${left} ${y - half * 0.8}h${length}v${half * 1.6}H${left}z`,
          hue,
          1.5 * weight,
          'paper',
        );
        this.pen.setLineDash([]);
      } else if (state === 'learner') {
        for (let dash = 0; dash < length; dash += 12)
          this.box(hue, left + dash, y - 1.25 * weight, Math.min(8, length - dash), 2.5 * weight);
      } else this.box(hue, left, y - 1.25 * weight, length, 2.5 * weight);
      const isNewTerm = left === 0 || stretches[at - 1]?.term !== term;
      if (weight < 1 || !isNewTerm || term === 0 || isFarOut(view)) continue;
      const room = 7 * String(term).length;
      this.box('paper', left + 2, y - half - 11, room, 10);
      this.label(String(term), left + 2 + room / 2, y - half - 2, hue);
    }
  }

  private marks({ timeline: { marks, events } }: Scene, view: Viewport): void {
    for (
      let at = lastWhere(marks, ({ x }) => x < view.from) + 1;
      at < marks.length && marks[at].x <= view.to;
      at++
    ) {
      const { kind, x, row } = marks[at];
      const [pixel, y] = [pixelOf(view, x), laneY(view, events.node[row])];
      if (isFarOut(view)) {
        if (kind === 'fault') this.box('ink', pixel, y - 7, 1, 4);
        continue;
      }
      const start = `M${pixel} ${y}`;
      if (kind === 'fault') {
        const cross = `${start}m-4 -4l8 8m0 -8l-8 8`;
        this.draw(cross, 'paper', 5);
        this.draw(cross, 'ink', 2);
      }
      if (kind === 'repair') this.draw(`${start}m3.5 0a3.5 3.5 0 1 1 0 -.1z`, 'ink', 1.75, 'paper');
      if (kind === 'commit') this.draw(`${start}m-3.5 -3.5h7v7h-7z`, 'ink', 1.5, 'paper');
    }
  }

  private fadeFuture({ x, selected }: Scene, view: Viewport): void {
    this.pen.globalAlpha = selected < 0 ? 0.4 : 0.15;
    this.box('paper', Math.max(0, pixelOf(view, x)), view.top + 17, view.width, view.height);
    this.pen.globalAlpha = 1;
  }

  /** The present, the failure and the divergence. */
  private pointers({ timeline, x, selected, failure, divergence }: Scene, view: Viewport): void {
    const { top, height } = view;
    const now = pixelOf(view, x);
    if (divergence !== undefined) {
      this.pen.setLineDash([3, 3]);
      this.draw(`M${pixelOf(view, divergence)} ${top + 17}V${height}`, 'soft', 1);
      this.pen.setLineDash([]);
    }
    this.draw(`M${now} ${height}V${top + 20}l-4 -5h8l-4 5`, 'ink', 1.5, 'ink');
    if (failure !== undefined) {
      const pixel = pixelOf(view, failure);
      this.draw(`M${pixel} ${height}V${top + 18}l-8 -8 8 -8 8 8 -8 8`, 'bad', 2, 'bad');
      this.draw(`M${pixel} ${top + 5}v6m0 2v2`, 'paper', 2);
    }
    if (selected >= 0)
      this.draw(
        `M${now + 8} ${laneY(view, timeline.events.node[selected])}a8 8 0 1 1 0 -.1z`,
        'ink',
        1.5,
      );
  }

  private colour(name: string): string {
    const colour =
      this.colours.get(name) ?? getComputedStyle(this.pen.canvas).getPropertyValue(`--${name}`);
    this.colours.set(name, colour);
    return colour;
  }

  private box(colour: string, x: number, y: number, width: number, height: number): void {
    this.pen.fillStyle = this.colour(colour);
    this.pen.fillRect(x, y, width, height);
  }

  private draw(outline: string, stroke: string, width: number, fill?: string): void {
    const path = new Path2D(outline);
    if (fill !== undefined) {
      this.pen.fillStyle = this.colour(fill);
      this.pen.fill(path);
    }
    this.pen.strokeStyle = this.colour(stroke);
    this.pen.lineWidth = width;
    this.pen.stroke(path);
  }

  private label(text: string, x: number, y: number, colour: string): void {
    this.pen.textAlign = 'center';
    this.pen.fillStyle = this.colour(colour);
    this.pen.fillText(text, x, y);
  }
}
