// The cluster at one moment: nodes, links and the messages on them.

import { computed } from '@preact/signals';
import { useMemo, useRef, useState } from 'preact/hooks';
import { endpointName, isClient } from '../../../../sim/index.ts';
import { isProbeEndpoint } from '../../model/decisive-event.ts';
import { cutsAt, requestsAt } from '../../model/queries.ts';
import { linkKey } from '../../model/timeline.ts';
import { isRecorded } from '../../state/session.ts';
import { nodes, row } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { classes, useSize } from '../common.tsx';
import { cutLinks, openLinkMenu } from '../menu.tsx';
import { PendingDot, shadeOf } from '../symbols.tsx';
import {
  bearing,
  CLIENT,
  crosses,
  distance,
  type RingLayout,
  ringLayout,
  type Spot,
} from './geometry.ts';
import { labelsOf } from './labels.ts';
import { Messages } from './messages.tsx';
import { RingNode, wishOf } from './node.tsx';

const CLIENTS_MAX = 6;
/** The most letters in the box of a client. */
const CLIENT_LETTERS = 13;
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

const waiting = computed(() => requestsAt(timeline.value, row.value));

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

  const wishes = nodes.value.map((node, id) => wishOf(node, id, layout));
  const labels = useMemo(() => labelsOf(layout, wishes), [layout, JSON.stringify(wishes)]);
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
      class={classes({
        ring: true,
        many: count > 5,
        crowded: count > 9,
        split: cutsAt(timeline.value, row.value).groups.length > 0,
      })}
      ref={frame}
      onPointerDown={press}
      onPointerMove={drag}
      onPointerUp={release}
      onPointerCancel={() => setKnife(null)}
    >
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Nodes and messages">
          <Groups layout={layout} />
          {links.map((link) => (
            <RingLink {...link} isCrossed={crossed.includes(link)} />
          ))}
          {[...clients.value].map(
            ([client, since]) => since <= row.value && <Client client={client} layout={layout} />,
          )}
          {nodes.value.map((node, id) => (
            <RingNode
              key={id}
              id={id}
              node={node}
              wish={wishes[id]}
              label={labels[id]}
              layout={layout}
            />
          ))}
          <Messages layout={layout} />
          {isDragging && <path class="knife" d={`M${knife.join('L')}`} />}
        </svg>
      )}
    </div>
  );
}

/** The groups of a partition, each as an island around its nodes. */
function Groups({ layout: { spots, radius } }: { layout: RingLayout }) {
  const spotOf = (id: number): Spot => spots.get(id) ?? [0, 0];
  const { groups } = cutsAt(timeline.value, row.value);
  const gaps = groups
    .flat()
    .map((id) => distance(spotOf(id), spotOf((id + 1) % nodes.value.length)));
  const across = Math.min(2 * radius + 30, ...gaps.map((gap) => gap - 6));
  return (
    <g aria-hidden="true">
      {groups.map((group, at) => {
        // In the order of their numbers, nodes on a ring are the corners of a convex shape.
        const outline = `M${group.map(spotOf).join('L')}h0z`;
        return (
          <g class={`group ${shadeOf(at)}`}>
            <path class="shore" d={outline} stroke-width={across} />
            <path d={outline} stroke-width={across - 2.5} />
          </g>
        );
      })}
    </g>
  );
}

/** A client, with the request for whose outcome it waits. */
function Client({ client, layout }: { client: number; layout: RingLayout }) {
  const { width, height } = CLIENT;
  const name = endpointName(client);
  const request = waiting.value.find((each) => each.client === client);
  const own = request ? cut(`${name}: ${request.text}`) : name.replace(/^c/, 'client ');
  return (
    <g class="client" transform={`translate(${layout.spots.get(client)?.join() ?? ''})`}>
      {request && <title>{`${name} waits for an answer to ${request.text}`}</title>}
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx="4" />
      <text y="4">{isProbeEndpoint(client) ? 'final check' : own}</text>
      {request && <PendingDot x={width / 2 - 1} y={1 - height / 2} />}
    </g>
  );
}

function cut(text: string): string {
  return text.length > CLIENT_LETTERS ? `${text.slice(0, CLIENT_LETTERS - 1)}…` : text;
}

/** Two strokes mark a link that is cut within a group, and an arrow into a stroke one that is cut in that direction only. */
function RingLink({ from, to, ends, isCrossed }: DrawnLink & { isCrossed: boolean }) {
  const { links: cuts, groups } = cutsAt(timeline.value, row.value);
  const isBetweenGroups = groups.some((group) => group.includes(from) !== group.includes(to));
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
      {(there || back) && !isBetweenGroups && (
        <path
          class="strokes"
          d={mark}
          transform={`translate(${length / 2} 0) scale(${there ? 1 : -1})`}
        />
      )}
    </g>
  );
}
