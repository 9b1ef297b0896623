// A link between two nodes in the ring: whole, slow or cut.

import { computed } from '@preact/signals';
import { cutsAt, slowLinksAt } from '../../model/queries.ts';
import { slownessText } from '../../model/slow-links.ts';
import { linkKey } from '../../model/timeline.ts';
import { row } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { classes } from '../../common/classes.ts';
import { openLinkMenu } from '../menu.tsx';
import { bearing, distance, type Spot } from './geometry.ts';

export interface DrawnLink {
  readonly from: number;
  readonly to: number;
  readonly ends: readonly [Spot, Spot];
}

/** Half the length of a wave, in pixels. */
const HALF_WAVE = 8;

const cuts = computed(() => cutsAt(timeline.value, row.value));
const slowLinks = computed(() => slowLinksAt(timeline.value, row.value));

/** How slow a link is at this moment. Empty if it is fast, or cut in both directions. */
export function slowText({ from, to }: Pick<DrawnLink, 'from' | 'to'>): string {
  const { links } = cuts.value;
  if (links.has(linkKey(from, to)) && links.has(linkKey(to, from))) return '';
  return slownessText(slowLinks.value, from, to);
}

/** A wavy line of about this length, to the right. */
export function wave(length: number): string {
  const halves = Math.max(1, Math.round(length / HALF_WAVE));
  const step = length / halves;
  return `q${step / 2} -4 ${step} 0${`t${step} 0`.repeat(halves - 1)}`;
}

/**
 * A slow link is wavy, and a cut one dashed. Two strokes mark a link that is cut within a group,
 * and an arrow into a stroke one that is cut in that direction only.
 */
export function RingLink({
  isCrossed,
  isLabelled,
  ...link
}: DrawnLink & { isCrossed: boolean; isLabelled: boolean }) {
  const { from, to, ends } = link;
  const { links, groups } = cuts.value;
  const isBetweenGroups = groups.some((group) => group.includes(from) !== group.includes(to));
  const [there, back] = [links.has(linkKey(from, to)), links.has(linkKey(to, from))];
  const [length, angle, slow] = [distance(...ends), bearing(...ends), slowText(link)];
  const mark = there && back ? 'M5 -7L1 7M-1 -7L-5 7' : 'M4 -7V7M-12 0H0M-4 -4L0 0L-4 4';
  const name =
    there === back ? `n${from} ↔ n${to}` : `n${there ? from : to} → n${there ? to : from}`;
  const faults = [
    (there || back) && `${name} is cut`,
    slow && `the link of n${from} and n${to} is slow: ${slow}`,
  ];
  const isUpsideDown = Math.abs(angle) > 90;
  return (
    <g
      class={classes({
        link: true,
        cut: there || back,
        apart: isBetweenGroups,
        slow: slow !== '',
        crossed: isCrossed,
      })}
      transform={`translate(${ends[0].join()}) rotate(${angle})`}
      onClick={({ clientX, clientY }) => openLinkMenu({ from, to }, new DOMRect(clientX, clientY))}
    >
      {faults.some(Boolean) && <title>{faults.filter(Boolean).join('; ')}</title>}
      <path class="reach" d={`M0 0H${length}`} />
      <path class="wire" d={`M0 0${slow === '' ? `H${length}` : wave(length)}`} />
      {(there || back) && !isBetweenGroups && (
        <g transform={`translate(${length / 2} 0) scale(${there ? 1 : -1})`}>
          <circle class="halo" r="11" />
          <path class="strokes" d={mark} />
        </g>
      )}
      {slow !== '' && isLabelled && (
        <text transform={`translate(${length / 2} 0) rotate(${isUpsideDown ? 180 : 0})`} y="-18">
          {slow}
        </text>
      )}
    </g>
  );
}
