// The cluster at one moment: nodes, links and the messages on them.

import { computed } from '@preact/signals';
import { useMemo, useRef, useState } from 'preact/hooks';
import { isClient } from '../../../../sim/index.ts';
import { cutsAt } from '../../model/queries.ts';
import { clients as allClients } from '../../state/clients.ts';
import { isRecorded } from '../../state/session.ts';
import { nodes, row } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { useSize } from '../common.tsx';
import { classes } from '../../common/classes.ts';
import { cutLinks } from '../menu.tsx';
import { shadeOf } from '../symbols.tsx';
import { Client } from './client.tsx';
import { crosses, distance, type RingLayout, ringLayout, type Spot } from './geometry.ts';
import { labelsOf } from './labels.ts';
import { type DrawnLink, RingLink, slowText } from './link.tsx';
import { Messages } from './messages.tsx';
import { RingNode, wishOf } from './node.tsx';

const CLIENTS_MAX = 6;
/** The most slow links that get a label each. More would cover each other. */
const LABELLED_MAX = 4;
/** Pixels that a pointer must move to cut anything. */
const DRAG_MIN = 16;

/** The first clients, each with the row of its first message. */
const clients = computed(
  () =>
    new Map(
      allClients.value
        .slice(0, CLIENTS_MAX)
        .map(({ client, requests }) => [client, requests[0].row]),
    ),
);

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
  const isLabelled = links.filter((link) => slowText(link) !== '').length <= LABELLED_MAX;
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
            <RingLink {...link} isCrossed={crossed.includes(link)} isLabelled={isLabelled} />
          ))}
          {[...clients.value].map(
            ([client, since]) =>
              since <= row.value && <Client client={client} layout={layout} labels={labels} />,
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
