// Where the label of each bar in a client's lane goes. It is cut only if no free space holds it.

/** A stretch of a lane, in pixels. */
export interface Extent {
  readonly left: number;
  readonly right: number;
}

export interface Bar extends Extent {
  /** The width of its whole label. */
  readonly wanted: number;
  /** Whether it chooses before the other bars. */
  readonly isFirst: boolean;
}

/** The room for a label, which starts at `left`. */
export interface Slot extends Extent {
  readonly isInside: boolean;
}

/** The space between a label and the end of a bar. */
const GAP = 4;

/**
 * For bars that follow each other in a lane of `width` pixels: a slot inside each, or else in a gap
 * next to it. A label that fits in none of these runs across its bar and both gaps.
 */
export function slotsOf(bars: readonly Bar[], width: number): Slot[] {
  // Gap `at` lies before bar `at`. It shrinks as labels take parts of it.
  const gaps = [...bars, { left: width + GAP }].map(({ left }, at) => ({
    left: at === 0 ? 0 : bars[at - 1].right + GAP,
    right: left - GAP,
  }));
  const slots = new Map<number, Slot>();
  const take = (at: number, left: number, size: number): void => {
    const right = left + size;
    const isInside = left >= bars[at].left && right <= bars[at].right;
    slots.set(at, { left, right, isInside });
    gaps[at].right = Math.min(gaps[at].right, left - 2 * GAP);
    gaps[at + 1].left = Math.max(gaps[at + 1].left, right + 2 * GAP);
  };
  const placeWhole = (at: number): void => {
    const { wanted } = bars[at];
    const inside = insideOf(bars[at]);
    if (sizeOf(inside) >= wanted) take(at, inside.left, wanted);
    else if (sizeOf(gaps[at + 1]) >= wanted) take(at, gaps[at + 1].left, wanted);
    else if (sizeOf(gaps[at]) >= wanted) take(at, gaps[at].right - wanted, wanted);
  };
  const placeAcross = (at: number): void => {
    const inside = insideOf(bars[at]);
    const left = Math.min(inside.left, gaps[at].left);
    const right = Math.max(inside.right, gaps[at + 1].right);
    const size = Math.max(0, Math.min(bars[at].wanted, right - left));
    take(at, Math.min(inside.left, right - size), size);
  };
  for (const isFirst of [true, false]) {
    const turns = [...bars.keys()].filter((at) => bars[at].isFirst === isFirst);
    turns.forEach(placeWhole);
    turns.filter((at) => !slots.has(at)).forEach(placeAcross);
  }
  return bars.flatMap((_, at) => slots.get(at) ?? []);
}

function insideOf({ left, right }: Extent): Extent {
  return { left: left + GAP, right: right - GAP };
}

export function sizeOf({ left, right }: Extent): number {
  return right - left;
}
