// The timeline is slider, overview and sequence diagram in one. Each row is a node: its badge, its lane and its log.

import { computed } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { isClient } from '../../../../sim/index.ts';
import { beatAt, clamp, momentAt, momentOf, sentenceOf, translated } from '../../model/queries.ts';
import { theme } from '../../state/preferences.ts';
import {
  currentLine,
  failureMoment,
  goTo,
  hoveredLine,
  moment,
  nodes,
  related,
  select,
  selected,
  tick,
} from '../../state/time.ts';
import { divergence, otherTimeline, timeline } from '../../state/versions.ts';
import { useSize } from '../common.tsx';
import { Badge } from '../symbols.tsx';
import { LogTable, logTableWidth } from './log-table.tsx';
import {
  AXIS,
  laneY,
  MARGIN,
  OVERVIEW,
  Painter,
  placeOf,
  rowAtPoint,
  type Viewport,
} from './painter.ts';

const NAMES_WIDTH = 58;
/** The fewest pixels for one beat. */
const BEAT_MIN = 11;

/** The other run on the axis of the shown one. */
const ghost = computed(() => {
  const from = otherTimeline.value;
  if (from === undefined) return undefined;
  const moved = (x: number): number => translated(x, from, timeline.value);
  const lanes = from.lanes.map(({ stretches }) =>
    stretches.map((stretch) => ({ ...stretch, x: moved(stretch.x) })),
  );
  return { lanes, end: moved(from.end.x) };
});

const hasClients = computed(() => timeline.value.flights.some(({ from }) => isClient(from)));

export function TimelineView() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const zoom = Math.min(size.zoom, Math.max(1, size.width / 390));
  const { lanes, end, longestLog } = timeline.value;
  const whole = size.width / zoom;
  const lane = Math.floor(
    clamp(19, ((innerHeight / zoom) * (whole < 600 ? 0.13 : 0.19)) / lanes.length, 36),
  );
  const cells = clamp(2, longestLog, whole < 600 ? 5 : 12);
  const width = Math.floor(whole - NAMES_WIDTH - logTableWidth(cells, lane));
  const extent = Math.max(4, clamp(end.x, ghost.value?.end ?? 0, end.x + 20));
  const span = Math.min(extent, (width - 2 * MARGIN) / BEAT_MIN);
  const top = span < extent ? OVERVIEW : 0;
  const rows = { top, lane, height: top + AXIS + lane * lanes.length + 2 };
  return (
    <div class="timeline" ref={frame}>
      {span > 0 && lanes.length > 0 && (
        <>
          <svg
            class="names"
            aria-hidden="true"
            width={NAMES_WIDTH * zoom}
            viewBox={`0 0 ${NAMES_WIDTH} ${rows.height}`}
          >
            <text class="head" x="22" y={top + 12}>
              tick
            </text>
            {hasClients.value && (
              <text class="head" x="22" y={laneY(rows, -1) + 2}>
                clients
              </text>
            )}
            {nodes.value.map(({ state, term }, id) => (
              <g transform={`translate(45 ${laneY(rows, id)})`}>
                <text x="-24" y="4">
                  n{id}
                </text>
                <Badge state={state} term={term} />
              </g>
            ))}
          </svg>
          <Lanes
            key={theme.value}
            {...rows}
            width={width}
            extent={extent}
            span={span}
            zoom={zoom}
          />
          <LogTable {...rows} cells={cells} zoom={zoom} />
        </>
      )}
    </div>
  );
}

function Lanes({
  span,
  zoom,
  ...size
}: Omit<Viewport, 'from' | 'to'> & { span: number; zoom: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<Painter | null>(null);
  const dragged = useRef<'overview' | 'lanes' | null>(null);
  const from = useRef(0);

  // The view moves only when the present comes near its edge, so that it stays still under the pointer.
  const { x } = moment.value;
  const edge = dragged.current === 'lanes' ? 0 : span / 4;
  from.current = clamp(0, clamp(x + edge - span, from.current, x - edge), size.extent - span);
  const view = { ...size, from: from.current, to: from.current + span };
  const [differing = -1] = divergence.value ?? [];
  const scene = {
    timeline: timeline.value,
    x,
    related: related.value,
    selected: selected.value,
    ghost: ghost.value,
    failure: failureMoment.value?.x,
    divergence: differing < 0 ? undefined : momentOf(timeline.value, differing).x,
    line: hoveredLine.value || currentLine.value,
  };
  useLayoutEffect(() => {
    const pen = canvas.current?.getContext('2d');
    if (pen) (painter.current ??= new Painter(pen)).paint(scene, view);
  });

  const rowUnder = ({ offsetX, offsetY }: PointerEvent): number =>
    rowAtPoint(timeline.value, view, offsetX / zoom, offsetY / zoom);
  const move = (event: PointerEvent): void => {
    if (dragged.current !== null) {
      const scale = dragged.current === 'overview' ? { ...view, from: 0, to: view.extent } : view;
      goTo(momentAt(timeline.value, placeOf(scale, event.offsetX / zoom)));
    } else if (canvas.current !== null) {
      const row = rowUnder(event);
      canvas.current.title = row < 0 ? '' : sentenceOf(timeline.value, row);
    }
  };
  const press = (event: PointerEvent): void => {
    canvas.current?.setPointerCapture(event.pointerId);
    dragged.current = event.offsetY / zoom < view.top ? 'overview' : 'lanes';
    const row = rowUnder(event);
    if (row < 0) move(event);
    else select(row);
  };
  const scroll = (event: WheelEvent): void => {
    if (Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
    event.preventDefault();
    goTo(momentAt(timeline.value, x + event.deltaX / BEAT_MIN));
  };
  return (
    <canvas
      ref={canvas}
      width={Math.round(view.width * zoom * devicePixelRatio)}
      height={Math.round(view.height * zoom * devicePixelRatio)}
      style={{ width: `${view.width * zoom}px`, height: `${view.height * zoom}px` }}
      tabindex={0}
      role="slider"
      aria-label="Time. The list of events has the same content."
      aria-valuemin={timeline.value.beats[0].tick}
      aria-valuemax={beatAt(timeline.value, Infinity).tick}
      aria-valuenow={tick.value}
      aria-valuetext={`tick ${tick.value}`}
      onPointerDown={press}
      onPointerMove={move}
      onLostPointerCapture={() => (dragged.current = null)}
      onWheel={scroll}
    />
  );
}
