// Where the words and the log of each node go, so that they cover neither a node nor each other.

import { CLIENT, type RingLayout, type Side } from './geometry.ts';

/** The width of a letter in the widest usual font, and the height of a line. */
const LETTER = 7.2;
export const LINE = 14;
/** A longer line would not seem to belong to one node. */
const JOINED_MAX = 20;
/** The timer and the halo around a node. */
const MARGIN = 8;

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Lines of text, with room for the log below them. */
export interface Label extends Box {
  readonly side: Side;
  readonly lines: readonly string[];
}

/** What belongs next to a node: its status, the most important part first, and the size of its log. */
export interface Wish {
  readonly status: readonly string[];
  readonly log: Pick<Box, 'width' | 'height'>;
}

/** By node: its label, with as much of its status as there is room for. Undefined if not even its role fits. */
export function labelsOf(layout: RingLayout, wishes: readonly Wish[]): (Label | undefined)[] {
  const labels = wishes.map((): Label | undefined => undefined);
  if (layout.detail === 'none') return labels;
  // Every node gets its role before any gets more.
  for (const isWhole of [false, true]) {
    for (const [id, { status, log }] of wishes.entries()) {
      const wish = { status: isWhole ? status : status.slice(0, 1), log };
      const others = labels.filter((label, at): label is Label => at !== id && label !== undefined);
      labels[id] = choicesFor(layout, id, wish).find(
        (label) => isFree(layout, id, label) && !others.some((other) => overlap(label, other)),
      );
    }
  }
  return labels;
}

/** The best first. */
function choicesFor(layout: RingLayout, id: number, { status, log }: Wish): Label[] {
  const [x = 0, y = 0] = layout.spots.get(id) ?? [];
  const reach = layout.radius + MARGIN + 3;
  const outward: Side[] = x < layout.width / 2 - 1 ? ['left', 'right'] : ['right', 'left'];
  const sides = [...new Set<Side>([layout.sides[id], ...outward, 'below', 'above'])];
  const labelOf = (side: Side, lines: readonly string[]): Label => {
    const width = Math.max(log.width, ...lines.map(({ length }) => length * LETTER));
    const height = lines.length * LINE + log.height;
    const centred = Math.max(0, Math.min(x - width / 2, layout.width - width));
    const raised = Math.max(0, y - Math.max(height, layout.radius + LINE));
    const [left, top] = {
      above: [centred, y - reach - height],
      below: [centred, y + reach],
      right: [x + reach + 3, raised],
      left: [x - reach - 3 - width, raised],
    }[side];
    return { side, lines, x: left, y: top, width, height };
  };
  return status.flatMap((_, dropped) => {
    const parts = status.slice(0, status.length - dropped);
    const joined = parts.join(', ');
    const wordings = joined.length > JOINED_MAX ? [parts] : [parts, [joined]];
    return sides.flatMap((side) => wordings.map((lines) => labelOf(side, lines)));
  });
}

/** Whether a box is inside the picture, and clear of the clients and of the nodes other than `own`. */
function isFree(
  { spots, width, height, radius, sides }: RingLayout,
  own: number,
  box: Box,
): boolean {
  if (box.x < 0 || box.y < 0 || box.x + box.width > width + 0.5 || box.y + box.height > height)
    return false;
  const node = { width: 2 * (radius + MARGIN), height: 2 * (radius + MARGIN) };
  return [...spots].every(([id, [x, y]]) => {
    const size = id in sides ? node : CLIENT;
    return id === own || !overlap(box, { x: x - size.width / 2, y: y - size.height / 2, ...size });
  });
}

/** The box of a client. It grows inwards to `wanted` pixels, until it meets a node or a label. */
export function clientBox(
  layout: RingLayout,
  labels: readonly (Box | undefined)[],
  client: number,
  wanted: number,
): Box {
  const [x = 0, y = 0] = layout.spots.get(client) ?? [];
  const boxOf = (width: number): Box => ({
    x: x < layout.width / 2 ? x - CLIENT.width / 2 : x + CLIENT.width / 2 - width,
    y: y - CLIENT.height / 2,
    width,
    height: CLIENT.height,
  });
  // The other half belongs to the client opposite.
  let width = Math.min(wanted, layout.width / 2 - MARGIN);
  const isClear = (box: Box): boolean =>
    isFree(layout, client, box) && !labels.some((label) => label && overlap(label, box));
  while (width > CLIENT.width && !isClear(boxOf(width))) width -= 2;
  return boxOf(Math.max(CLIENT.width, width));
}

export function overlap(one: Box, other: Box): boolean {
  return (
    one.x < other.x + other.width &&
    other.x < one.x + one.width &&
    one.y < other.y + other.height &&
    other.y < one.y + one.height
  );
}
