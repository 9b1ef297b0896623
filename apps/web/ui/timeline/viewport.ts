// Where places of the time axis and endpoints are in the timeline's picture.

/** Heights of the strip with the whole run and of the axis, and the margin at both sides. */
export const OVERVIEW = 16;
export const AXIS = 26;
export const MARGIN = 12;
/** The height of a client's lane. */
export const CLIENT_LANE = 16;

/** The lanes: first those of the nodes, then those of the clients. */
export interface Rows {
  readonly height: number;
  /** The height of the overview, and that of a node's lane. */
  readonly top: number;
  readonly lane: number;
  readonly nodes: number;
  /** By the endpoint of a client: the position of its lane among those of the clients. */
  readonly clients: ReadonlyMap<number, number>;
}

/** The part of the time axis that is visible, and its size. */
export interface Viewport extends Rows {
  readonly width: number;
  readonly from: number;
  readonly to: number;
  /** The end of the whole axis. */
  readonly extent: number;
}

export function pixelOf({ width, from, to }: Viewport, x: number): number {
  return MARGIN + ((x - from) / (to - from)) * (width - 2 * MARGIN);
}

export function placeOf({ width, from, to }: Viewport, pixel: number): number {
  return from + ((pixel - MARGIN) / (width - 2 * MARGIN)) * (to - from);
}

/** The middle of an endpoint's lane. The network, and whatever has no lane, is at the top edge. */
export function laneY({ top, lane, nodes, clients }: Rows, endpoint: number): number {
  if (endpoint >= 0 && endpoint < nodes) return top + AXIS + lane * (endpoint + 0.5);
  const at = clients.get(endpoint) ?? -1;
  return at < 0 ? top + AXIS - 4 : top + AXIS + lane * nodes + 2 + CLIENT_LANE * (at + 0.5);
}
