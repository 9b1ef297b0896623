// Draws a diagram as a self-contained SVG, without scripts, and without fonts or images from
// elsewhere.

import { type Endpoint, endpointName, isClient } from '../../index.ts';
import type { NoteFactKind } from './facts.ts';
import type { LaneState, LaneStates } from './lane-states.ts';
import type { Diagram, NoteItem } from './model.ts';
import { arrowElement } from './svg-arrow.ts';
import {
  isSingleLaneNote,
  laneX,
  layOut,
  type PlacedItem,
  SVG_SIZES,
  type SvgLayout,
} from './svg-layout.ts';
import { legendElements } from './svg-legend.ts';
import { label, line, px, rect, withTooltip, escapeForXml } from './svg-shapes.ts';
import { svgStyle } from './svg-style.ts';
import { leftOutText, noteLines } from './words.ts';
import { hardWrapped, cellsOf } from '../text/printable.ts';

const LANE_HEADER_HEIGHT = 24;

export function renderSvg(diagram: Diagram): string {
  return new SvgRenderer(diagram).render();
}

class SvgRenderer {
  private readonly diagram: Diagram;
  private readonly layout: SvgLayout;
  private readonly titles: readonly string[];
  private readonly remarks: readonly string[];
  private readonly headTop: number;

  constructor(diagram: Diagram) {
    this.diagram = diagram;
    const wide = 210 * Math.max(2, Math.min(4, diagram.lanes.length));
    this.titles = diagram.title === '' ? [] : hardWrapped(diagram.title, Math.floor(wide / 8.5));
    const left = leftOutText(diagram.leftOut, diagram.window);
    this.remarks = left === '' ? [] : hardWrapped(left, Math.floor(wide / SVG_SIZES.character));
    this.headTop = 12 + this.titles.length * 18 + this.remarks.length * 14;
    this.layout = layOut(
      diagram,
      this.headTop + LANE_HEADER_HEIGHT + (diagram.window.from > 0 ? 18 : 4),
    );
  }

  render(): string {
    const { diagram, layout } = this;
    const { bottom, width } = layout;
    const foot = bottom + 14;
    const legend = legendElements(diagram, width, foot + LANE_HEADER_HEIGHT + 18);
    const height = legend.bottom + 8;
    const parts = [
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${px(width)} ${px(height)}" width="${px(width)}" height="${px(height)}" role="img">`,
      `<title>${escapeForXml(diagram.title === '' ? 'diagram' : diagram.title)}</title>`,
      svgStyle(),
      rect('page', 0, 0, width, height),
      ...this.headline(),
      ...this.sides(foot),
      ...this.ruler(),
      ...this.lives(foot),
      ...this.arrows(),
      ...layout.placed.map((placed) => this.noteElement(placed)),
      ...this.heads(this.headTop, diagram.start),
      ...this.heads(foot, null),
      ...legend.elements,
      '</svg>',
    ];
    return `${parts.filter((part) => part !== '').join('\n')}\n`;
  }

  private headline(): string[] {
    const titles = this.titles.map((text, at) => label('title', 14, 22 + at * 18, text));
    const below = 20 + this.titles.length * 18;
    return [
      ...titles,
      ...this.remarks.map((text, at) => label('faint', 14, below + at * 14, text)),
    ];
  }

  private x(lane: Endpoint): number {
    return laneX(this.diagram.lanes.indexOf(lane), this.layout.gap);
  }

  /**
   * The names of the lanes, at the top and at the bottom. If the window opens later than the trace,
   * the top also shows the nodes' states.
   */
  private heads(top: number, start: LaneStates | null): string[] {
    const isLater = start !== null && this.diagram.window.from > 0;
    return this.diagram.lanes.map((lane) => {
      const x = this.x(lane);
      const { role, term, mode } = start?.of(lane) ?? { role: '', term: -1, mode: 'up' };
      const state = mode === 'up' ? role : mode;
      const more = isLater && !isClient(lane) ? `${state}${term < 0 ? '' : ` t${term}`}` : '';
      const name = endpointName(lane);
      const half = more === '' ? 34 : 62;
      const box = rect(
        'head',
        x - half,
        top,
        half * 2,
        LANE_HEADER_HEIGHT,
        isClient(lane) ? 12 : 4,
      );
      if (more === '') return box + label('name', x, top + 16, name);
      return (
        box + label('name', x - 36, top + 16, name) + label('faint mid', x + 16, top + 16, more)
      );
    });
  }

  private ruler(): string[] {
    const { ticks, width } = this.layout;
    return ticks.flatMap(({ tick, top }) => [
      line('rule', SVG_SIZES.left - 12, top, width - SVG_SIZES.right, top),
      label('faint end', SVG_SIZES.left - 16, top + 4, String(tick)),
    ]);
  }

  /** The groups of a partition, as tinted columns with walls between them. */
  private sides(foot: number): string[] {
    const { diagram, layout } = this;
    const { lanes } = diagram;
    const states = diagram.start.copy();
    let since = this.headTop + LANE_HEADER_HEIGHT;
    let groups = lanes.map((lane) => partitionSideOf(lane, states));
    const elements: string[] = [];
    const close = (until: number): void => {
      if (new Set(groups.filter((side) => side >= 0)).size < 2 || until <= since) return;
      elements.push(...sideElements(groups, since, until, layout.gap));
    };
    for (const { item, top, foot: below } of layout.placed) {
      states.take(item);
      if (item.kind !== 'note') continue;
      const next = lanes.map((lane) => partitionSideOf(lane, states));
      if (next.every((side, at) => side === groups[at])) continue;
      const at = (top + below) / 2;
      close(at);
      since = at;
      groups = next;
    }
    close(foot);
    return elements;
  }

  /** The lifelines, with bars for the role of each node. */
  private lives(foot: number): string[] {
    const { diagram, layout } = this;
    const states = diagram.start.copy();
    const elements: string[] = [];
    for (const lane of diagram.lanes)
      elements.push(
        line('gone', this.x(lane), this.headTop + LANE_HEADER_HEIGHT, this.x(lane), foot),
      );
    const begun = new Map(
      diagram.lanes.map((lane) => [
        lane,
        { state: states.of(lane), since: this.headTop + LANE_HEADER_HEIGHT },
      ]),
    );
    const end = (lane: Endpoint, until: number): void => {
      const life = begun.get(lane);
      if (life === undefined) return;
      elements.push(lifelineElement(lane, life.state, this.x(lane), life.since, until));
    };
    for (const { item, top, foot: below } of layout.placed) {
      states.take(item);
      if (!isSingleLaneNote(item, diagram.lanes)) continue;
      // A configuration can also change the role of another node.
      for (const [lane, life] of begun) {
        const state = states.of(lane);
        if (laneCssClass(life.state) === laneCssClass(state)) continue;
        const at = (top + below) / 2;
        end(lane, at);
        begun.set(lane, { state, since: at });
      }
    }
    for (const lane of diagram.lanes) end(lane, foot);
    return elements.filter((element) => element !== '');
  }

  private arrows(): string[] {
    const { placed, gap } = this.layout;
    return placed.flatMap((each) => {
      const { item } = each;
      if (item.kind !== 'message') return [];
      const way = { fromX: this.x(item.packet.from), toX: this.x(item.packet.to), gap };
      return [arrowElement(each, item, way)];
    });
  }

  private noteElement(placed: PlacedItem): string {
    const { item, lines, top, foot } = placed;
    const { gap, width } = this.layout;
    if (item.kind === 'message') return '';
    const middle = (SVG_SIZES.left + width - SVG_SIZES.right) / 2;
    if (item.kind === 'fold') return foldElement(middle, foot, lines.join(' '));
    const kind = noteCssClass(item);
    const isLoud = kind === 'is-violation';
    const text = isLoud ? 'on-bad mid' : 'mid';
    const isOwn = isSingleLaneNote(item, this.diagram.lanes);
    const x = isOwn ? this.x(item.node) : middle;
    const half = isOwn ? (gap - 14) / 2 : (width - SVG_SIZES.left - SVG_SIZES.right) / 2 - 6;
    const box = rect(
      `${isOwn ? 'note' : 'broad'} ${kind}`.trim(),
      x - half,
      top,
      half * 2,
      foot - top,
      4,
    );
    const texts = lines.map((each, at) => label(text, x, top + 13 + at * SVG_SIZES.line, each));
    const badge = isOwn ? badgeElement(item, x - half, top) : '';
    const full = [`tick ${item.tick}`, ...noteLines(item)].join('\n');
    return withTooltip(full, box + texts.join('') + badge);
  }
}

/** Draws a row of folded heartbeats, as text on a background that hides the lifelines. */
function foldElement(x: number, foot: number, text: string): string {
  const width = cellsOf(text) * SVG_SIZES.character + 12;
  const plate = rect('fold', x - width / 2, foot - 16, width, 15, 7);
  return plate + label('faint mid', x, foot - 5, text);
}

/** A badge with the new term, if a note changes it. */
function badgeElement({ facts }: NoteItem, x: number, top: number): string {
  const terms = facts.flatMap(({ change }) => (change?.kind === 'term' ? [change.term] : []));
  const term = terms.at(-1);
  if (term === undefined) return '';
  const text = `t${term}`;
  const width = text.length * 6 + 8;
  return (
    rect('badge', x - 4, top - 6, width, 13, 6) +
    label('badge-text', x - 4 + width / 2, top + 3.5, text)
  );
}

/** The CSS class of a note for each kind of fact. The first match wins. */
const NOTE_CSS_CLASSES: readonly (readonly [NoteFactKind, string])[] = [
  ['violation', 'is-violation'],
  ['down', 'is-bad'],
  ['cut', 'is-cut'],
  ['heal', 'is-heal'],
  ['paused', 'is-bad'],
  ['truncate', 'is-bad'],
  ['commit', 'is-commit'],
];

function noteCssClass({ facts }: NoteItem): string {
  const sorts = new Set<NoteFactKind>(facts.map(({ sort }) => sort));
  const strong = NOTE_CSS_CLASSES.find(([sort]) => sorts.has(sort));
  for (const { change } of facts) {
    if (strong?.[0] === 'violation' || strong?.[0] === 'down') break;
    if (change?.kind !== 'role') continue;
    if (change.role === 'leader') return 'is-leader';
    if (change.role.endsWith('candidate')) return 'is-candidate';
  }
  return strong?.[1] ?? '';
}

/** The group of a lane in a partition. -1 for clients, which reach all nodes. */
function partitionSideOf(lane: Endpoint, states: LaneStates): number {
  return isClient(lane) ? -1 : (states.division.get(lane) ?? 0);
}

function sideElements(groups: readonly number[], top: number, foot: number, gap: number): string[] {
  const kinds = [...new Set(groups)].filter((side) => side >= 0);
  const columns = groups.map((side, place) => {
    if (side < 0) return '';
    const kind = `side-${kinds.indexOf(side) % 4}`;
    return rect(kind, SVG_SIZES.left + gap * place, top, gap, foot - top);
  });
  const walls = groups.map((side, place) => {
    const other = groups[place - 1] ?? -1;
    const x = SVG_SIZES.left + gap * place;
    return side < 0 || other < 0 || side === other ? '' : line('wall', x, top, x, foot);
  });
  return [...columns, ...walls].filter((element) => element !== '');
}

function laneCssClass({ role, mode }: LaneState): string {
  return mode === 'up' ? role : mode;
}

function lifelineElement(
  lane: Endpoint,
  state: LaneState,
  x: number,
  since: number,
  until: number,
): string {
  if (state.mode === 'down') return '';
  if (isClient(lane)) return line('life', x, since, x, until);
  return rect(laneCssClass(state), x - SVG_SIZES.bar / 2, since, SVG_SIZES.bar, until - since, 2);
}
