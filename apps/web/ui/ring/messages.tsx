// The messages that are under way in the ring.

import { computed } from '@preact/signals';
import { clamp, flightsBetween, sentenceOf } from '../../model/queries.ts';
import { moment, related } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { pressable } from '../common.tsx';
import { openMessageMenu } from '../menu.tsx';
import { hueOf, Parcel } from '../symbols.tsx';
import { bearing, distance, type RingLayout } from './geometry.ts';

/** The most messages that are shown at once. */
export const FLYING_MAX = 120;

/** The messages that are under way at this moment, or have just been lost. */
export const flying = computed(() => {
  const { x, row } = moment.value;
  return flightsBetween(
    timeline.value,
    x,
    x,
    FLYING_MAX,
    (flight) => flight.row <= row && (row < flight.endRow || flight.isLost),
  );
});

export function Messages({ layout: { spots, radius } }: { layout: RingLayout }) {
  const { x, row } = moment.value;
  /** How many messages are at the same place, so that the next one can stand ahead of them. */
  const crowds = new Map<string, number>();
  const drawn = flying.value.map((flight) => {
    const [from, to] = [spots.get(flight.from), spots.get(flight.to)];
    if (from === undefined || to === undefined) return null;
    const isLost = flight.isLost && row >= flight.endRow;
    const isHeld = row >= flight.heldRow && !isLost;
    const progress = isHeld
      ? 0.7
      : clamp(0, (x - flight.x0) / (flight.x1 - flight.x0), 1) * (flight.isLost ? 0.5 : 1);
    const place = `${flight.from} ${flight.to} ${progress}`;
    const crowd = crowds.get(place) ?? 0;
    crowds.set(place, crowd + 1);
    const length = distance(from, to);
    const start = Math.max(radius + 18, length * 0.3);
    const end = Math.max(start, length - radius - 12);
    // A crowd closes up on a short link, so that it does not cover the name of a node.
    const spacing = Math.min(15, (end - start) / 3) * (progress > 0.5 ? -1 : 1);
    const along = clamp(
      start,
      start + (end - start) * progress + Math.min(crowd, 3) * spacing,
      end,
    );
    const angle = bearing(from, to);
    const label = `${sentenceOf(timeline.value, flight.row)}${isLost ? ' (lost)' : isHeld ? ' (held)' : ''}`;
    return (
      <g
        key={`${flight.row} ${flight.endRow}`}
        class={`message ${hueOf(flight.term)}`}
        transform={`translate(${from.join()}) rotate(${angle}) translate(${along} 8)`}
        opacity={related.value?.[flight.row] === 0 ? 0.25 : 1}
        aria-haspopup="dialog"
        {...pressable((element) => openMessageMenu(flight.row, element.getBoundingClientRect()))}
      >
        <title>{label}</title>
        <path class="tail" d={isHeld ? 'M13 -6v12M17 -6v12' : 'M-24 0H0'} />
        <circle class="reach" r="14" />
        <g transform={`rotate(${-angle})`} opacity={isLost ? 0.5 : 1}>
          <Parcel {...flight} />
        </g>
        {isLost && (
          <path class="strokes" transform={`rotate(${-angle})`} d="M-6 -6L6 6M6 -6L-6 6" />
        )}
      </g>
    );
  });
  return <g>{drawn}</g>;
}
