// The timeline is slider, overview and sequence diagram in one. Each row is a node: its badge, its lane and its log.

import { computed } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { type ClientLane, clientLanesOf } from '../../model/client-lanes.ts';
import { beatAt, clamp, momentAt, momentOf, sentenceOf, translated } from '../../model/queries.ts';
import { LANES_MAX } from '../../model/timeline.ts';
import { accusedRequests, shownRequests } from '../../state/clients.ts';
import { isEmbedded, theme } from '../../state/preferences.ts';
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
import { focus, visibleSpan, zoomBy } from '../../state/zoom.ts';
import { useSize } from '../common.tsx';
import { Badge } from '../symbols.tsx';
import { textWidth } from '../text-width.ts';
import { ClientLanes } from './client-lanes.tsx';
import { LogTable, logTableWidth } from './log-table.tsx';
import { Painter, rowAtPoint } from './painter.ts';
import { AXIS, CLIENT_LANE, laneY, MARGIN, OVERVIEW, placeOf, type Viewport } from './viewport.ts';

const NAMES_WIDTH = 58;
const NODE_LANE = { min: 19, max: 36 };
/** Clients get lanes of their own until the timeline has this share of the window's height. */
const HEIGHT_SHARE = 0.35;
const CLIENT_LANES_MIN = 3;
/** How far a wheel must turn to double the scale, in pixels, and the pixels of one of its lines. */
const WHEEL = { doubling: 250, line: 30 };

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

function useWindowHeight(): number {
  const [height, setHeight] = useState(innerHeight);
  useLayoutEffect(() => {
    const follow = (): void => setHeight(innerHeight);
    addEventListener('resize', follow);
    return () => removeEventListener('resize', follow);
  }, []);
  return height;
}

export function TimelineView() {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const zoom = Math.min(size.zoom, Math.max(1, size.width / 390));
  const { lanes, end, longestLog } = timeline.value;
  const whole = size.width / zoom;
  const screen = useWindowHeight() / zoom;
  const spare = screen * HEIGHT_SHARE - OVERVIEW - AXIS - NODE_LANE.min * lanes.length;
  const count = clamp(CLIENT_LANES_MIN, Math.floor(spare / CLIENT_LANE), LANES_MAX);
  const [shown, clients] = useMemo(() => {
    const all = clientLanesOf(shownRequests.value, accusedRequests.value, count);
    const places = all.flatMap(({ requests }, at) =>
      requests.map(({ client }) => [client, at] as const),
    );
    return [all, new Map(places)];
  }, [shownRequests.value, accusedRequests.value, count]);
  const below = shown.length * CLIENT_LANE;
  const room = screen * (whole < 600 ? 0.13 : 0.19) - below / 2;
  const lane = Math.floor(clamp(NODE_LANE.min, room / lanes.length, NODE_LANE.max));
  const cells = clamp(2, longestLog, whole < 600 ? 5 : 12);
  const names = Math.ceil(Math.max(NAMES_WIDTH, ...shown.map(({ name }) => textWidth(name) + 8)));
  const width = Math.floor(whole - names - logTableWidth(cells, lane));
  // A failure at the end needs room after it, for the messages that are still under way.
  const extent = Math.max(4, clamp(end.x + 0.5, ghost.value?.end ?? 0, end.x + 20));
  const height = OVERVIEW + AXIS + lane * lanes.length + below + 4;
  const rows = { top: OVERVIEW, lane, height, nodes: lanes.length, clients };
  return (
    <div class="timeline" ref={frame}>
      {width > 2 * MARGIN && lanes.length > 0 && (
        <>
          <svg
            class="names"
            aria-hidden="true"
            width={names * zoom}
            viewBox={`0 0 ${names} ${rows.height}`}
          >
            <text class="head" x="22" y={rows.top + 12}>
              tick
            </text>
            {shown.map(({ name, requests }) => (
              <text class="head caller" x={names - 4} y={laneY(rows, requests[0].client) + 4}>
                {name}
              </text>
            ))}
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
            clientLanes={shown}
            labelWidth={whole - names}
            key={theme.value}
            {...rows}
            width={width}
            extent={extent}
            zoom={zoom}
          />
          <LogTable {...rows} cells={cells} zoom={zoom} />
        </>
      )}
    </div>
  );
}

function Lanes({
  zoom,
  labelWidth,
  clientLanes,
  ...size
}: Omit<Viewport, 'from' | 'to'> & {
  zoom: number;
  labelWidth: number;
  clientLanes: readonly ClientLane[];
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<Painter | null>(null);
  const dragged = useRef<'overview' | 'lanes' | null>(null);

  const { x } = moment.value;
  const pixels = size.width - 2 * MARGIN;
  const { x0, x1 } = visibleSpan(pixels, size.extent, dragged.current === 'lanes');
  const view = { ...size, from: x0, to: x1 };
  const [first, last] = [Math.ceil(x0), x1].map((each) => beatAt(timeline.value, each).tick);
  const [differing = -1] = divergence.value ?? [];
  const scene = {
    timeline: timeline.value,
    x,
    related: related.value,
    selected: selected.value,
    ghost: ghost.value,
    failure: failureMoment.value?.x,
    focus: focus.value,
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
  const turn = (event: WheelEvent): void => {
    const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
    // In another page, a plain wheel must go on scrolling that page.
    if (!isSideways && isEmbedded.value && !event.ctrlKey) return;
    event.preventDefault();
    const unit = event.deltaMode === event.DOM_DELTA_PIXEL ? 1 : WHEEL.line;
    const pixel = (event.clientX - (canvas.current?.getBoundingClientRect().left ?? 0)) / zoom;
    if (isSideways) goTo(momentAt(timeline.value, x + (event.deltaX * unit * (x1 - x0)) / pixels));
    else zoomBy(2 ** ((-event.deltaY * unit) / WHEEL.doubling), placeOf(view, pixel));
  };
  return (
    <div class="lanes" onWheel={turn}>
      <canvas
        ref={canvas}
        width={Math.round(view.width * zoom * devicePixelRatio)}
        height={Math.round(view.height * zoom * devicePixelRatio)}
        style={{ width: `${view.width * zoom}px`, height: `${view.height * zoom}px` }}
        tabindex={0}
        role="slider"
        aria-label="Time. The list of events has the same content."
        aria-description={`Ticks ${first} to ${last} are in sight.`}
        aria-valuemin={timeline.value.beats[0].tick}
        aria-valuemax={beatAt(timeline.value, Infinity).tick}
        aria-valuenow={tick.value}
        aria-valuetext={`tick ${tick.value}`}
        onPointerDown={press}
        onPointerMove={move}
        onLostPointerCapture={() => (dragged.current = null)}
      />
      <ClientLanes lanes={clientLanes} view={view} width={labelWidth} />
    </div>
  );
}
