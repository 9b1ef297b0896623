// A client in the ring, with the request for whose outcome it waits.

import { computed } from '@preact/signals';
import { endpointName } from '../../../../sim/index.ts';
import { isProbeEndpoint } from '../../model/decisive-event.ts';
import { requestsAt } from '../../model/queries.ts';
import { row } from '../../state/time.ts';
import { timeline } from '../../state/versions.ts';
import { PendingDot } from '../symbols.tsx';
import { fitted, textWidth } from '../text-width.ts';
import { CLIENT, type RingLayout } from './geometry.ts';
import { type Box, clientBox } from './labels.ts';

/** The space around the text, on both sides together. */
const PADDING = 8;

const waiting = computed(() => requestsAt(timeline.value, row.value));

export function Client({
  client,
  layout,
  labels,
}: {
  client: number;
  layout: RingLayout;
  labels: readonly (Box | undefined)[];
}) {
  const name = endpointName(client);
  const request = waiting.value.find((each) => each.client === client);
  const own = request ? `${name}: ${request.text}` : name.replace(/^c/, 'client ');
  const text = isProbeEndpoint(client) ? 'final check' : own;
  const { x, y, width } = clientBox(layout, labels, client, Math.ceil(textWidth(text)) + PADDING);
  return (
    <g class="client" transform={`translate(${x} ${y})`}>
      {request && <title>{`${name} waits for an answer to ${request.text}`}</title>}
      <rect width={width} height={CLIENT.height} rx="4" />
      <text x={width / 2} y={CLIENT.height / 2 + 4}>
        {fitted(text, width - PADDING)}
      </text>
      {request && <PendingDot x={width - 1} y={1} />}
    </g>
  );
}
