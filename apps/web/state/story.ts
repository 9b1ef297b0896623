// The comments of a scenario as the steps of a story.

import { computed } from '@preact/signals';
import { firstDifference, lastLineOf, momentOf } from '../model/queries.ts';
import type { Moment } from '../model/timeline.ts';
import { prefersReducedMotion } from './preferences.ts';
import { type Direction, endOfText, goTo, moment, pinned, playTo, START } from './time.ts';
import { run, shown, timeline, versions } from './versions.ts';

/** The longest that one step plays, in seconds. */
const STEP_SECONDS = 4;

/** Each caption with the moment at which it has come true. A task comes last. */
export const steps = computed((): readonly { text: string; end: Moment; isTask?: true }[] => {
  const { captions = [], goal = null } = run.value?.narration ?? {};
  const { lines } = timeline.value;
  const last = lastLineOf(timeline.value, run.value?.explanation ?? null);
  const told = captions
    .filter(({ line }) => line <= last)
    .map(({ text, to }, at) => {
      const next = lines.find(
        ({ line }) => line === 0 || line >= (captions.at(at + 1)?.line ?? Infinity),
      );
      return { text, end: momentOf(timeline.value, to, next?.tick ?? Infinity) };
    });
  return goal === null ? told : [...told, { text: goal.task, end: endOfText.value, isTask: true }];
});

/** The row from which captions may no longer be true, because the user has changed the run. */
export const outdatedFrom = computed(() => {
  const first = versions.value.at(0);
  if (first === undefined || shown.value?.scenario.text === first.scenario.text) return Infinity;
  const [differing = -1] = firstDifference(timeline.value, first.run.timeline) ?? [];
  return differing < 0 ? Infinity : differing;
});

/** The step that tells of this moment. The task replaces those that are outdated. */
export const currentStep = computed(() => {
  const { x, row } = moment.value;
  const last = steps.value.length - 1;
  if (pinned.value.step !== undefined) return pinned.value.step;
  const at = steps.value.findIndex(({ end }) => x <= end.x && row <= end.row);
  if (at < 0) return last;
  return steps.value[last].isTask && steps.value[at].end.row >= outdatedFrom.value ? last : at;
});

/** Plays up to a later moment, or jumps to an earlier one. */
export function travelTo(target: Moment): void {
  if (target.x <= moment.value.x || prefersReducedMotion()) return goTo(target);
  goTo(moment.value);
  playTo(target, STEP_SECONDS);
}

export function goToStep(step: number): void {
  goTo(steps.value.at(step)?.end ?? START, { step });
}

/** Plays the next step, or jumps to the previous one. */
export function turnStep(direction: Direction): void {
  const step = currentStep.value + direction;
  if (step < 0 || step >= steps.value.length) return;
  if (direction < 0 || prefersReducedMotion()) return goToStep(step);
  goTo(steps.value[step - 1].end, { step });
  playTo(steps.value[step].end, STEP_SECONDS);
}
