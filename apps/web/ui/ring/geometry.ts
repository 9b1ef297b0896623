// Where nodes and clients stand in the ring.

import { clamp } from '../../model/queries.ts';

export type Spot = readonly [x: number, y: number];

export type Side = 'above' | 'below' | 'right' | 'left';

/** The size of a client's box. */
export const CLIENT = { width: 80, height: 20 };

export interface RingLayout {
  /** By endpoint. */
  readonly spots: ReadonlyMap<number, Spot>;
  readonly width: number;
  readonly height: number;
  /** The radius of a node. */
  readonly radius: number;
  /** What there is room for next to a node. */
  readonly detail: 'none' | 'status' | 'log';
  /** By node: where that goes best, away from the links. */
  readonly sides: readonly Side[];
}

/** Nodes stand on an ellipse that fills the room, and clients in its free corners. */
export function ringLayout(
  width: number,
  height: number,
  nodes: number,
  clients: readonly number[],
): RingLayout {
  const radius = clamp(
    nodes > 9 ? 11 : nodes > 5 ? 18 : 20,
    Math.min(width, height * 1.2) / Math.max(15, nodes * 2),
    32,
  );
  const hasLogs = nodes <= 5 && height > 130 + nodes * 42;
  const detail = hasLogs ? 'log' : nodes <= 9 ? 'status' : 'none';
  const [above, below] = [
    radius + (hasLogs ? 22 : 16),
    radius + { none: 12, status: 30, log: 70 }[detail],
  ];
  const angles = Array.from(
    { length: nodes },
    (_, id) => (2 * Math.PI * id) / nodes - (nodes === 2 ? Math.PI / 2 : 0),
  );
  const depth = nodes < 3 ? 1 : Math.max(...angles.map((angle) => -Math.cos(angle)));
  const room = Math.max(0, height - above - below);
  const ry = Math.min(room / (1 + depth), width * 0.42, nodes < 4 ? 210 : 300);
  const rx = Math.min(width / 2 - 76, ry * clamp(1.45, 560 / height, 3));
  const middle = above + ry + (room - ry * (1 + depth)) / 2;
  const spots = new Map<number, Spot>(
    angles.map((angle, id) => [
      id,
      [width / 2 + rx * Math.sin(angle), middle - (nodes === 1 ? 0 : ry * Math.cos(angle))],
    ]),
  );
  for (const [at, client] of clients.entries())
    spots.set(
      client,
      nodes === 3
        ? [44, 18 + 26 * at]
        : [at % 2 === 0 ? 44 : width - 44, height - 14 - 26 * (at >> 1)],
    );
  const sides = angles.map((angle) =>
    angle === 0 && nodes > 1 && nodes < 8
      ? 'right'
      : Math.cos(angle) > 0.1 && angle > 0
        ? 'above'
        : 'below',
  );
  return { spots, width, height, radius, detail, sides };
}

/** Whether the line from `a` to `b` crosses the one from `c` to `d`. */
export function crosses(a: Spot, b: Spot, c: Spot, d: Spot): boolean {
  const side = (p: Spot, q: Spot, r: Spot): number =>
    Math.sign((q[0] - p[0]) * (r[1] - p[1]) - (q[1] - p[1]) * (r[0] - p[0]));
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}

export function distance([ax, ay]: Spot, [bx, by]: Spot): number {
  return Math.hypot(bx - ax, by - ay);
}

/** The direction from one spot to another, in degrees. */
export function bearing([ax, ay]: Spot, [bx, by]: Spot): number {
  return (Math.atan2(by - ay, bx - ax) * 180) / Math.PI;
}
