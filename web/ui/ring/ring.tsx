// The cluster at one moment: nodes, links and the messages on them.

import { computed } from '@preact/signals';
import { useMemo, useRef, useState } from 'preact/hooks';
import { endpointName, isClient } from '../../../sim/index.ts';
import { cutsAt } from '../../model/queries.ts';
import { linkKey } from '../../model/timeline.ts';
import { isRecorded } from '../../state/session.ts';
import { nodes, row } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { classes, useSize } from '../common.tsx';
import { cutLinks, openLinkMenu } from '../menu.tsx';
import { bearing, crosses, distance, ringLayout, type Spot } from './geometry.ts';
import { Messages } from './messages.tsx';
import { RingNode } from './node.tsx';

const CLIENTS_MAX = 6;
/** Pixels that a pointer must move to cut anything. */
const DRAG_MIN = 16;

/** The first clients, each with the row of its first message. */
const clients = computed(() => {
  const found = new Map<number, number>();
  for (const flight of timeline.value.flights) {
    if (isClient(flight.from) && !found.has(flight.from) && found.size < CLIENTS_MAX)
      found.set(flight.from, flight.row);
  }
  return found;
});

interface DrawnLink {
  readonly from: number;
  readonly to: number;
  readonly ends: readonly [Spot, Spot];
}

export function Ring() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const zoom = Math.min(size.zoom, Math.max(1, size.width / 390));
  const [width, height, count] = [size.width / zoom, size.height / zoom, nodes.value.length];
  const layout = useMemo(
    () => ringLayout(width, height, count, [...clients.value.keys()]),
    [width, height, count, clients.value],
  );
  const [knife, setKnife] = useState<readonly [Spot, Spot] | null>(null);

  const present = [...layout.spots].filter(
    ([id]) => !isClient(id) && nodes.value[id].state !== 'absent',
  );
  const links = present.flatMap(([from, one], at) =>
    present.slice(at + 1).map(([to, other]): DrawnLink => ({ from, to, ends: [one, other] })),
  );
  const isDragging = knife !== null && distance(...knife) >= DRAG_MIN;
  const crossed = isDragging ? links.filter(({ ends }) => crosses(...knife, ...ends)) : [];

  const spotOf = ({ clientX, clientY }: PointerEvent): Spot => {
    const { left = 0, top = 0 } = frame.current?.getBoundingClientRect() ?? {};
    return [(clientX - left) / zoom, (clientY - top) / zoom];
  };
  const press = (event: PointerEvent): void => {
    const isOnButton = (event.target as Element).closest('[role=button]') !== null;
    if (event.button === 0 && !isOnButton && !isRecorded.value)
      setKnife([spotOf(event), spotOf(event)]);
  };
  const drag = (event: PointerEvent): void => {
    if (knife === null) return;
    setKnife(event.buttons === 0 ? null : [knife[0], spotOf(event)]);
    if (isDragging) frame.current?.setPointerCapture(event.pointerId);
  };
  const release = ({ clientX, clientY }: PointerEvent): void => {
    setKnife(null);
    if (crossed.length > 0)
      cutLinks(
        crossed.map(({ from, to }) => ({ from, to })),
        new DOMRect(clientX, clientY),
      );
  };

  return (
    <div
      class={classes({ ring: true, crowded: count > 9 })}
      ref={frame}
      onPointerDown={press}
      onPointerMove={drag}
      onPointerUp={release}
      onPointerCancel={() => setKnife(null)}
    >
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Nodes and messages">
          {links.map((link) => (
            <RingLink {...link} isCrossed={crossed.includes(link)} />
          ))}
          {[...clients.value].map(
            ([client, since]) =>
              since <= row.value && (
                <g
                  class="client"
                  transform={`translate(${layout.spots.get(client)?.join() ?? ''})`}
                >
                  <rect x="-30" y="-10" width="60" height="20" rx="4" />
                  <text y="4">{endpointName(client).replace(/^c/, 'client ')}</text>
                </g>
              ),
          )}
          {nodes.value.map((node, id) => (
            <RingNode key={id} id={id} node={node} layout={layout} />
          ))}
          <Messages layout={layout} />
          {isDragging && <path class="knife" d={`M${knife.join('L')}`} />}
        </svg>
      )}
    </div>
  );
}

/** Two strokes mark a link that is cut, and an arrow into a stroke one that is cut in that direction only. */
function RingLink({ from, to, ends, isCrossed }: DrawnLink & { isCrossed: boolean }) {
  const cuts = cutsAt(timeline.value, row.value);
  const [there, back] = [cuts.has(linkKey(from, to)), cuts.has(linkKey(to, from))];
  const length = distance(...ends);
  const mark = there && back ? 'M5 -7L1 7M-1 -7L-5 7' : 'M4 -7V7M-12 0H0M-4 -4L0 0L-4 4';
  return (
    <g
      class={classes({ link: true, cut: there && back, crossed: isCrossed })}
      transform={`translate(${ends[0].join()}) rotate(${bearing(...ends)})`}
      onClick={({ clientX, clientY }) => openLinkMenu({ from, to }, new DOMRect(clientX, clientY))}
    >
      <path class="reach" d={`M0 0H${length}`} />
      <path class="wire" d={`M0 0H${length}`} />
      {(there || back) && (
        <path
          class="strokes"
          d={mark}
          transform={`translate(${length / 2} 0) scale(${there ? 1 : -1})`}
        />
      )}
    </g>
  );
}
