// The comments of a scenario as the steps of a story.

import { computed } from '@preact/signals';
import { momentOf } from '../model/queries.ts';
import type { Moment } from '../model/timeline.ts';
import { prefersReducedMotion } from './preferences.ts';
import { type Direction, endOfText, goTo, moment, pinned, playTo, START } from './time.ts';
import { run, timeline } from './versions.ts';

/** The longest that one step plays, in seconds. */
const STEP_SECONDS = 4;

/** Each caption with the moment at which it has come true. A task comes last. */
export const steps = computed((): readonly { text: string; end: Moment; isTask?: true }[] => {
  const { captions = [], goal = null } = run.value?.narration ?? {};
  const { lines } = timeline.value;
  const told = captions.map(({ text, to }, at) => {
    const next = lines.find(
      ({ line }) => line === 0 || line >= (captions.at(at + 1)?.line ?? Infinity),
    );
    return { text, end: momentOf(timeline.value, to, next?.tick ?? Infinity) };
  });
  return goal === null ? told : [...told, { text: goal.task, end: endOfText.value, isTask: true }];
});

export const currentStep = computed(() => {
  const { x, row } = moment.value;
  const at = pinned.value.step ?? steps.value.findIndex(({ end }) => x <= end.x && row <= end.row);
  return at < 0 ? steps.value.length - 1 : at;
});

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
