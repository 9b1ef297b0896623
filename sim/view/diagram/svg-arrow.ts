// Draws a message as an arrow that slopes with the time it takes, with its text on the line.

import { endpointName, type PacketKind } from '../../index.ts';
import type { MessageItem } from './model.ts';
import {
  isLostAtOnce,
  labelCentre,
  type PlacedItem,
  SVG_SIZES,
  LABEL_SLOPE_MAX,
} from './svg-layout.ts';
import { cross, dot, labels, line, px, arrowTip, withTooltip, escapeForXml } from './svg-shapes.ts';
import { fateText, messageText, ticksText } from './words.ts';

/** The x coordinates of an arrow's two lanes, and the distance between neighbouring lanes. */
interface ArrowLanes {
  readonly fromX: number;
  readonly toX: number;
  readonly gap: number;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The distance from the lane at which the arrow of a lost, held or open message ends. */
const UNDELIVERED_ARROW_GAP = 17;

/** Draws an arrow from one lane to another. */
export function arrowElement(placed: PlacedItem, item: MessageItem, way: ArrowLanes): string {
  const { foot, lines, begin, alike } = placed;
  const { fromX, toX, gap } = way;
  const side = toX > fromX ? 1 : -1;
  const start: Point = { x: arrowStartX(item, way, side), y: begin };
  const end: Point = { x: arrowEndX(item, way, side), y: foot };
  const isStub = isLostAtOnce(item);
  const family = colourGroupOf(item.packet.kind);
  const kinds = [`arrow ${family}`];
  if (item.packet.kind.endsWith('-response')) kinds.push('response');
  if (item.fate === 'lost') kinds.push('lost');
  const shaft = line(kinds.join(' '), start.x, start.y, end.x, end.y);
  const slope = (end.y - start.y) / (end.x - start.x || 1);
  const before = labelCentre(lines, gap, slope) + (item.fate === 'arrives' ? 0 : 0.05);
  const at = isStub ? fromX + side * gap * 0.5 : toX - side * gap * before;
  const kind = `mid label${item.fate === 'lost' ? ' lost-label' : ''}`;
  const words = arrowLabelElement(
    kind,
    lines,
    { x: at, y: foot + (at - end.x) * slope },
    slope,
    foot,
  );
  const full = [item, ...alike].map(messageTooltipText).join('\n');
  return withTooltip(full, shaft + arrowHeadElement(item, family, start, end) + words);
}

/** The x coordinate at which an arrow starts. A released message continues from where it was held. */
function arrowStartX({ heldAt }: MessageItem, { fromX, toX }: ArrowLanes, side: number): number {
  return heldAt >= 0 ? toX - side * UNDELIVERED_ARROW_GAP : fromX + (side * SVG_SIZES.bar) / 2;
}

function arrowEndX(item: MessageItem, { fromX, toX, gap }: ArrowLanes, side: number): number {
  if (isLostAtOnce(item)) return fromX + side * gap * 0.62;
  return item.fate === 'arrives'
    ? toX - (side * SVG_SIZES.bar) / 2
    : toX - side * UNDELIVERED_ARROW_GAP;
}

function arrowHeadElement(
  { fate }: MessageItem,
  family: string,
  start: Point,
  { x, y }: Point,
): string {
  if (fate === 'lost') return cross(x, y);
  if (fate === 'held') {
    const bar = (at: number): string => line(`arrow ${family}`, at, y - 6, at, y + 6);
    return bar(x) + bar(x + 4);
  }
  if (fate === 'open') return dot(family, x, y);
  const dx = x - start.x;
  const dy = y - start.y;
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  return arrowTip(`${family}-tip`, x, y, dx / length, dy / length);
}

/**
 * The text on a sloping line. If the line is too steep to read it, the text is horizontal, next to
 * the tip.
 */
function arrowLabelElement(
  kind: string,
  lines: readonly string[],
  { x, y }: Point,
  slope: number,
  foot: number,
): string {
  if (Math.abs(slope) > LABEL_SLOPE_MAX) return labels(kind, x, foot - 4, lines);
  const length = Math.sqrt(1 + slope * slope);
  const cos = 1 / length;
  const sin = slope / length;
  const turned = lines.map((text, at) => {
    const up = -4 - (lines.length - 1 - at) * 11;
    return `<text class="${kind}" y="${up}">${escapeForXml(text)}</text>`;
  });
  const matrix = [cos, sin, -sin, cos].map((each) => Math.round(each * 1000) / 1000);
  return `<g transform="matrix(${matrix.join(' ')} ${px(x)} ${px(y)})">${turned.join('')}</g>`;
}

/** The groups of messages with a colour of their own. */
export type MessageColourGroup = 'vote' | 'append' | 'client' | 'other';

/** The colour group of a message. */
export function colourGroupOf(kind: PacketKind): MessageColourGroup {
  if (kind.includes('vote')) return 'vote';
  if (kind.startsWith('append')) return 'append';
  return kind.startsWith('client') ? 'client' : 'other';
}

/** Everything that is known about a message, for its tooltip. */
function messageTooltipText(item: MessageItem): string {
  const { packet, sentTick, tick } = item;
  const fared = fateText(item);
  return [
    `${endpointName(packet.from)} → ${endpointName(packet.to)}, ${ticksText(sentTick, tick)}`,
    messageText(packet),
    ...(fared === '' ? [] : [fared]),
  ].join('\n');
}
