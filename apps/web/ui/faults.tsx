// The faults of a failing run up to this moment. The ring cannot draw all kinds, or those that have ended.

import { computed } from '@preact/signals';
import { grouped } from '../../../sim/index.ts';
import { lastWhere, sentenceOf } from '../model/queries.ts';
import type { Mark } from '../model/timeline.ts';
import { row, select } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { pressable } from './common.tsx';

const SHOWN_MAX = 3;

/** The rows of all faults and repairs, from the first fault on. */
const rows = computed(() => {
  const { marks, events } = timeline.value;
  const first = marks.findIndex(({ kind }) => kind === 'fault');
  if (first < 0 || !run.value?.explanation) return [];
  const all = marks.slice(first).filter(({ kind }) => kind === 'fault' || kind === 'repair');
  // A line that delays ten links has ten events. The first stands for all of them.
  const sourceOf = ({ row: at }: Mark): string =>
    `${events.tick[at]} ${events.line[at]} ${events.text[at].replace(/n\d+/g, '')}`;
  const merged: (Mark & { more: number })[] = [];
  for (const mark of all) {
    const last = merged.at(-1);
    if (last && events.node[mark.row] < 0 && sourceOf(last) === sourceOf(mark)) last.more++;
    else merged.push({ ...mark, more: 0 });
  }
  return merged;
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
            {sentenceOf(timeline.value, mark.row)}
            {mark.more > 0 && ` and ${grouped(mark.more)} more`} (tick{'\u00a0'}
            {grouped(timeline.value.events.tick[mark.row])})
          </a>
        </>
      ))}
    </p>
  );
}
