// A lane for each client, with a bar from the call of each operation to its return (Porcupine).

import { lastWhere, momentOf } from '../../model/queries.ts';
import { operationText } from '../../model/requests.ts';
import type { ClientRequest } from '../../model/timeline.ts';
import { accusedRequests, clients } from '../../state/clients.ts';
import { row, select } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { classes } from '../../common/classes.ts';
import { fitted, textWidth } from '../text-width.ts';
import { sizeOf, slotsOf } from './bar-labels.ts';
import { CLIENT_LANE, laneY, pixelOf, placeOf, type Viewport } from './viewport.ts';

const BAR = CLIENT_LANE - 3;

interface Room {
  readonly view: Viewport;
  /** The width for labels, which can also use the space below the logs. */
  readonly width: number;
}

/** The list of events has the same content, so assistive technology skips the lanes. */
export function ClientLanes({ view, width }: Room) {
  return (
    <svg class="operations" aria-hidden="true" viewBox={`0 0 ${view.width} ${view.height}`}>
      {clients.value.slice(0, view.clients.length).map(({ client, requests }) => (
        <g key={client} transform={`translate(0 ${laneY(view, client)})`}>
          <Operations requests={requests} view={view} width={width} />
        </g>
      ))}
    </svg>
  );
}

function Operations({ requests, view, width }: Room & { requests: readonly ClientRequest[] }) {
  const xOf = (at: number): number => (at === Infinity ? Infinity : momentOf(timeline.value, at).x);
  const [from, to] = [placeOf(view, 0), placeOf(view, view.width)];
  const first = lastWhere(requests, ({ endRow }) => xOf(endRow) <= from) + 1;
  const last = lastWhere(requests, (request) => xOf(request.row) < to);
  const bars = requests.slice(first, last + 1).map((request) => {
    const isAccused = accusedRequests.value.includes(request.name);
    const left = Math.max(0, pixelOf(view, xOf(request.row)));
    const right = Math.min(view.width, pixelOf(view, xOf(request.endRow)) - 1);
    const text = `${isAccused ? '✕ ' : ''}${operationText(request)}`;
    const wanted = textWidth(text) + 1;
    return { request, text, left, right: Math.max(left + 3, right), wanted, isFirst: isAccused };
  });
  const slots = slotsOf(bars, width);
  return (
    <>
      {bars.map(({ request, text, left, right, isFirst }, at) => (
        <g
          key={request.name}
          class={classes({
            operation: true,
            conflicting: isFirst,
            unknown: request.status === 'unknown',
            future: request.row > row.value && !isFirst,
          })}
          onClick={() => select(request.row)}
        >
          <title>{titleOf(request)}</title>
          <rect x={left} y={-BAR / 2} width={right - left} height={BAR} rx="2" />
          <text class={classes({ beside: !slots[at].isInside })} x={slots[at].left} y="3.5">
            {fitted(text, sizeOf(slots[at]))}
          </text>
        </g>
      ))}
    </>
  );
}

function titleOf(request: ClientRequest): string {
  const { tick } = timeline.value.events;
  const end = request.endRow === Infinity ? 'never ends' : `ends in tick ${tick[request.endRow]}`;
  return `${request.name} ${operationText(request)}: sent in tick ${tick[request.row]}, ${end}`;
}
