// The moment that the page shows, and all ways to move it.

import { batch, computed, signal } from '@preact/signals';
import {
  beatAt,
  beatNumber,
  clamp,
  endOfTick,
  lastWhere,
  lineAt,
  mainStarts,
  momentAt,
  momentOf,
  nodesAt,
  relativesOf,
} from '../model/queries.ts';
import type { Mark, Moment, Span } from '../model/timeline.ts';
import { prefersReducedMotion } from './preferences.ts';
import { run, timeline } from './versions.ts';

export type Direction = 1 | -1;

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 16];
const BEATS_PER_SECOND = 1.5;
export const START: Moment = { x: 0, row: -1 };

export const moment = signal(START);
/** The row of the selected event; -1 for none. */
export const selected = signal(-1);
export const isPlaying = signal(false);
export const speed = signal(1);
/** The line and the step of the story that the user went to. Several can share one moment. */
export const pinned = signal<{ readonly line?: number; readonly step?: number }>({});
/** The line under the pointer; 0 for none. */
export const hoveredLine = signal(0);

/** The span that the user has zoomed to. A new value without one fits the timeline again. */
export const framing = signal<{ readonly zoomed?: Span }>({});

export const row = computed(() => moment.value.row);
export const tick = computed(() => beatAt(timeline.value, moment.value.x).tick);
export const nodes = computed(() => nodesAt(timeline.value, row.value));
export const related = computed(() =>
  selected.value < 0 ? null : relativesOf(timeline.value, selected.value),
);

/** What happened after this row is marked as new: the selected event, or the last beat. */
export const newsAfter = computed(() => {
  if (selected.value >= 0) return selected.value - 1;
  return timeline.value.beats[beatNumber(timeline.value, moment.value.x) - 1]?.row ?? row.value;
});

export const failureMoment = computed(() => {
  const failed = run.value?.explanation?.row;
  if (failed === undefined) return null;
  return failed < 0 ? timeline.value.end : momentOf(timeline.value, failed);
});

export const hasFailedYet = computed(() => {
  const failure = failureMoment.value;
  return failure !== null && moment.value.x >= failure.x && row.value >= failure.row;
});

/** The end of the last line, before the final recovery. */
export const endOfText = computed(
  (): Moment => timeline.value.lines.find(({ line }) => line === 0) ?? timeline.value.end,
);

export const currentLine = computed(() => {
  if (pinned.value.line !== undefined) return pinned.value.line;
  if (selected.value >= 0) return timeline.value.events.line[selected.value];
  const isAtFailure = hasFailedYet.value && row.value === failureMoment.value?.row;
  const failed = isAtFailure ? (run.value?.explanation?.line ?? 0) : 0;
  return failed || lineAt(timeline.value, moment.value);
});

let frame = 0;

export function pause(): void {
  cancelAnimationFrame(frame);
  isPlaying.value = false;
}

export function goTo(target: Moment, pin: typeof pinned.value = {}): void {
  batch(() => {
    pause();
    moment.value = target;
    selected.value = -1;
    pinned.value = pin;
  });
}

export function select(wanted: number): void {
  batch(() => {
    goTo(momentOf(timeline.value, wanted));
    selected.value = moment.value.row;
  });
}

export function stepTick(direction: Direction): void {
  const { beats } = timeline.value;
  const { x } = moment.value;
  const next =
    direction > 0
      ? lastWhere(beats, (beat) => beat.x <= x && beat.row <= row.value) + 1
      : lastWhere(beats, (beat) => beat.tick < tick.value);
  goTo(next < 0 ? START : endOfTick(timeline.value, beats[Math.min(next, beats.length - 1)].tick));
}

/** The nearest mark in a direction, of one kind or any. */
function nextMark(direction: Direction, kind?: Mark['kind']): Mark | undefined {
  const from = row.value;
  const fits = (mark: Mark): boolean =>
    (kind ?? mark.kind) === mark.kind && direction * (mark.row - from) > 0;
  const { marks } = timeline.value;
  return direction > 0 ? marks.find(fits) : marks.findLast(fits);
}

/** Goes to the nearest mark. Marks of one kind wrap around; after the last of any kind comes the failure. */
export function jump(direction: Direction, kind?: Mark['kind']): void {
  const mark =
    nextMark(direction, kind) ??
    timeline.value.marks.filter((each) => each.kind === kind).at(direction > 0 ? 0 : -1);
  if (mark !== undefined) select(mark.row);
  else if (kind === undefined && direction > 0) goToOutcome();
}

/** Goes to the failure, or else to the end of the text, and undoes any zoom. */
export function goToOutcome(): void {
  batch(() => {
    goTo(failureMoment.value ?? endOfText.value);
    framing.value = {};
  });
}

/** Goes to where a line has first been carried out. */
export function goToLine(line: number): void {
  const { lines, end } = timeline.value;
  const at = mainStarts(timeline.value).get(line) ?? -1;
  if (at >= 0) goTo(lines.at(at + 1) ?? end, { line });
}

export function changeSpeed(direction: Direction): void {
  speed.value = SPEEDS[clamp(0, SPEEDS.indexOf(speed.value) + direction, SPEEDS.length - 1)];
}

export function togglePlay(): void {
  if (isPlaying.value) return pause();
  const { end } = timeline.value;
  goTo(
    moment.value.x >= Math.min(end.x, failureMoment.value?.x ?? Infinity) ||
      moment.value === endOfText.value
      ? START
      : moment.value,
  );
  playTo(end, Infinity);
}

/** Plays up to a moment, fast enough to get there within `seconds` at normal speed. */
export function playTo(target: Moment, seconds: number): void {
  pause();
  isPlaying.value = true;
  let { x } = moment.value;
  let before = performance.now();
  const rate = Math.max(BEATS_PER_SECOND, (target.x - x) / seconds);
  const advance = (now: number): void => {
    x += (clamp(0, now - before, 250) / 1000) * rate * speed.value;
    before = now;
    if (x >= target.x) return goTo(target, pinned.value);
    moment.value = momentAt(timeline.value, prefersReducedMotion() ? Math.floor(x) : x);
    frame = requestAnimationFrame(advance);
  };
  frame = requestAnimationFrame(advance);
}
