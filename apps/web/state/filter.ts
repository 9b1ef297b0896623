// Which events the list shows.

import { computed, signal } from '@preact/signals';
import { endpointName } from '../../../sim/index.ts';
import { lastWhere, matcherOf } from '../model/queries.ts';
import { type Direction, row, select } from './time.ts';
import { timeline } from './versions.ts';

export const filterText = signal('');
/** Whether the list also has heartbeats, retries, and the sending of lost messages. */
export const showsRepeats = signal(false);
/** Whether the list and the steps to a failure also have what the library logged. */
export const showsLogs = signal(false);
export const logCount = computed(
  () => timeline.value.events.kind.filter((kind) => kind === 'log').length,
);

/**
 * The rows that pass the filter, and the number of repeats that would. An event must be at one of the nodes in the
 * filter, and have all its other words in its kind or text.
 */
export const filtered = computed(() => {
  const { node, kind, text, times } = timeline.value.events;
  const terms = filterText.value
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);
  const names = terms.filter((term) => /^[nc]\d+$/.test(term));
  const words = terms.filter((term) => !names.includes(term));
  const matchers = words.map(matcherOf);
  const folds = !showsRepeats.value && !words.includes('heartbeat');
  const rows: number[] = [];
  let repeats = 0;
  for (let at = 0; at < kind.length; at++) {
    if (names.length > 0 && !names.includes(endpointName(node[at]))) continue;
    if (!matchers.every((matches, place) => kind[at] === words[place] || matches(text[at])))
      continue;
    // The state panel has the views and own values, which may change with most messages.
    if ((kind[at] === 'view' || kind[at] === 'own') && words.length === 0) continue;
    // A search also finds what is folded.
    if (kind[at] === 'log' && words.length === 0 && !showsLogs.value) continue;
    const isRepeat = times[at] === 0;
    repeats += Number(isRepeat);
    if (!folds || !isRepeat) rows.push(at);
  }
  return { rows, repeats, folds };
});

/** Selects the next or previous event of the list. */
export function stepEvent(direction: Direction): void {
  const { rows } = filtered.value;
  const at =
    direction > 0
      ? lastWhere(rows, (each) => each <= row.value) + 1
      : lastWhere(rows, (each) => each < row.value);
  if (at < rows.length) select(at < 0 ? -1 : rows[at]);
}
