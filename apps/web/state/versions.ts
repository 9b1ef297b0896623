// The runs that the page holds: the one that was opened, and one for each change since.

import { computed, signal } from '@preact/signals';
import type { Run, Subject } from '../engine/protocol.ts';
import { firstDifference } from '../model/queries.ts';
import { Recorder } from '../model/recorder.ts';

export interface Version extends Subject {
  readonly run: Run;
  /** How it differs from the version before it, such as "with `crash 2`". */
  readonly label: string;
}

const EMPTY = new Recorder(0, null).finish(0);

/** The oldest first. */
export const versions = signal<readonly Version[]>([]);
/** Whether the page shows the version before the last change. */
export const showsPrevious = signal(false);

export const shown = computed(() => versions.value.at(showsPrevious.value ? -2 : -1));
/** The version that is drawn beside the shown one. */
export const other = computed(() => versions.value.at(showsPrevious.value ? -1 : -2));
export const run = computed(() => shown.value?.run);
export const timeline = computed(() => run.value?.timeline ?? EMPTY);
export const otherTimeline = computed(() => other.value?.run.timeline);
/** The rows in which the shown and the other run first differ. */
export const divergence = computed(() =>
  otherTimeline.value === undefined ? null : firstDifference(timeline.value, otherTimeline.value),
);
