// The part of the time axis that is visible: fitted to a failure, or zoomed by the user.

import { computed } from '@preact/signals';
import { focusOf } from '../model/focus.ts';
import { clamp } from '../model/queries.ts';
import type { Moment, Span } from '../model/timeline.ts';
import { type Direction, framing, moment } from './time.ts';
import { run } from './versions.ts';

/** Pixels for one beat: without a failure or a zoom, and at least when a failure is fitted. */
const BEAT = { usual: 11, fitted: 2 };
/** The fewest beats in sight. */
const BEATS_MIN = 3;
/** The part of the width that stays free at each side of a failure's events. */
const PADDING = 0.08;
const KEY_FACTOR = 1.5;

export const focus = computed(() =>
  run.value?.explanation ? focusOf(run.value.timeline, run.value.explanation) : undefined,
);

/** What was drawn last, and what that was computed from. */
const drawn = {
  x0: 0,
  x1: 0,
  extent: BEATS_MIN,
  framing: undefined as object | undefined,
  focus: undefined as Span | undefined,
  moment: undefined as Moment | undefined,
};

/** The span to draw on `pixels`, of an axis that ends at `extent`. */
export function visibleSpan(pixels: number, extent: number, isDragged: boolean): Span {
  const { zoomed } = framing.value;
  const wanted = zoomed ?? (focus.value && padded(focus.value));
  const widest = zoomed ? extent : Math.min(extent, pixels / BEAT.fitted);
  const width = clamp(BEATS_MIN, wanted ? wanted.x1 - wanted.x0 : pixels / BEAT.usual, widest);
  const isReframed = drawn.framing !== framing.value || (!zoomed && drawn.focus !== focus.value);
  // If the span is too wide, its end is kept, because the failure is there.
  let from = isReframed && wanted ? wanted.x1 - width : drawn.x0;

  // A zoom stays under the pointer, even if that puts the present out of sight. Otherwise the view
  // moves only when the present comes near its edge, so that it stays still under the pointer.
  const { x } = moment.value;
  if (!zoomed || drawn.moment !== moment.value) {
    const isInFocus = focus.value !== undefined && x >= focus.value.x0 && x <= focus.value.x1;
    const edge = isDragged ? 0 : width * (isInFocus ? PADDING / 2 : 0.25);
    from = clamp(x + edge - width, from, x - edge);
  }
  const x0 = clamp(0, from, extent - width);
  const span = { x0, x1: x0 + width };
  Object.assign(drawn, span, {
    extent,
    framing: framing.value,
    focus: focus.value,
    moment: moment.value,
  });
  return span;
}

function padded({ x0, x1 }: Span): Span {
  const padding = Math.max(0.5, ((x1 - x0) * PADDING) / (1 - 2 * PADDING));
  return { x0: Math.min(x0 - padding, x1 + padding - BEATS_MIN), x1: x1 + padding };
}

/** Magnifies the timeline by a factor. The place `anchor` stays where it is on the screen. */
export function zoomBy(factor: number, anchor: number): void {
  const before = drawn.x1 - drawn.x0;
  if (before <= 0) return;
  const width = clamp(BEATS_MIN, before / factor, drawn.extent);
  const x0 = anchor - ((anchor - drawn.x0) * width) / before;
  const zoomed = { x0, x1: x0 + width };
  // A wheel can turn again before the next picture is drawn.
  Object.assign(drawn, zoomed);
  framing.value = { zoomed };
}

/** Zooms in or out by one step, around the present. */
export function stepZoom(direction: Direction): void {
  zoomBy(KEY_FACTOR ** direction, clamp(drawn.x0, moment.value.x, drawn.x1));
}
