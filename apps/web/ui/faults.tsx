// The faults of a failing run up to this moment. The ring cannot draw all kinds, or those that have ended.

import { computed } from '@preact/signals';
import { grouped } from '../../../sim/index.ts';
import { lastWhere, sentenceOf } from '../model/queries.ts';
import { row, select } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { pressable } from './common.tsx';

const SHOWN_MAX = 3;

/** The rows of all faults and repairs, from the first fault on. */
const rows = computed(() => {
  const { marks } = timeline.value;
  const first = marks.findIndex(({ kind }) => kind === 'fault');
  if (first < 0 || !run.value?.explanation) return [];
  return marks.slice(first).filter(({ kind }) => kind === 'fault' || kind === 'repair');
});

export function Faults() {
  if (rows.value.length === 0) return null;
  const past = rows.value.slice(0, lastWhere(rows.value, (mark) => mark.row <= row.value) + 1);
  // The restarts after a test must not crowd out its faults.
  const faults = past.filter(({ kind }) => kind === 'fault');
  const repair = past.find((mark) => mark.row > (faults.at(-1)?.row ?? 0));
  const shown = [...faults.slice(-SHOWN_MAX), ...(repair ? [repair] : [])];
  return (
    <p class="faults">
      <b>Faults:</b> {past.length === 0 && 'none yet'}
      {faults.length > SHOWN_MAX && `${grouped(faults.length - SHOWN_MAX)} earlier · `}
      {shown.map((mark, at) => (
        <>
          {at > 0 && ' · '}
          <a {...pressable(() => select(mark.row))}>
            {sentenceOf(timeline.value, mark.row)} (tick{'\u00a0'}
            {grouped(timeline.value.events.tick[mark.row])})
          </a>
        </>
      ))}
    </p>
  );
}
