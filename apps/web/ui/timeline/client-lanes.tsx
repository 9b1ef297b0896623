// A lane for each client, with a bar from the call of each operation to its return (Porcupine).

import type { ClientLane } from '../../model/client-lanes.ts';
import { lastWhere, momentOf } from '../../model/queries.ts';
import { operationText } from '../../model/requests.ts';
import type { ClientRequest } from '../../model/timeline.ts';
import { accusedRequests } from '../../state/clients.ts';
import { row, select } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { classes } from '../../common/classes.ts';
import { fitted, textWidth } from '../text-width.ts';
import { type Bar, sizeOf, slotsOf } from './bar-labels.ts';
import { CLIENT_LANE, laneY, pixelOf, placeOf, type Viewport } from './viewport.ts';

const BAR = CLIENT_LANE - 3;
/** The least width of a bar. */
const BAR_MIN = 3;

interface Room {
  readonly view: Viewport;
  /** The width for labels, which can also use the space below the logs. */
  readonly width: number;
}

/** The list of events has the same content, so assistive technology skips the lanes. */
export function ClientLanes({ lanes, view, width }: Room & { lanes: readonly ClientLane[] }) {
  return (
    <svg class="operations" aria-hidden="true" viewBox={`0 0 ${view.width} ${view.height}`}>
      {lanes.map(({ name, requests }) => (
        <g key={name} transform={`translate(0 ${laneY(view, requests[0].client)})`}>
          <Operations requests={requests} view={view} width={width} />
        </g>
      ))}
    </svg>
  );
}

function Operations({ requests, view, width }: Room & { requests: readonly ClientRequest[] }) {
  const xOf = (at: number): number => (at === Infinity ? Infinity : momentOf(timeline.value, at).x);
  const [from, to] = [placeOf(view, 0), placeOf(view, view.width)];
  const last = lastWhere(requests, (request) => xOf(request.row) < to);
  const bars: (Bar & { request: ClientRequest; text: string })[] = [];
  for (const request of requests.slice(0, last + 1)) {
    const end = xOf(request.endRow);
    if (end <= from) continue;
    const isAccused = accusedRequests.value.includes(request.name);
    const left = Math.max(0, pixelOf(view, xOf(request.row)));
    const right = Math.max(left + BAR_MIN, Math.min(view.width, pixelOf(view, end) - 1));
    const before = bars.at(-1);
    // Zoomed far out, many bars would fall on the same pixels.
    if (!isAccused && before && left < before.left + BAR_MIN && right < before.right + BAR_MIN)
      continue;
    const text = `${isAccused ? '✕ ' : ''}${operationText(request)}`;
    bars.push({ request, text, left, right, wanted: textWidth(text) + 1, isFirst: isAccused });
  }
  // Where bars overlap, a label ends before the next bar begins.
  const slots = slotsOf(
    bars.map((bar, at) => ({ ...bar, right: Math.min(bar.right, bars.at(at + 1)?.left ?? width) })),
    width,
  );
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
