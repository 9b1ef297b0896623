// The logs of all nodes, aligned by index. It follows their ends, and can be paged through.

import { useLayoutEffect, useState } from 'preact/hooks';
import { clamp, lastIndexOf } from '../../model/queries.ts';
import { hasFailedYet, nodes, row } from '../../state/time.ts';
import { run, timeline } from '../../state/versions.ts';
import { pressable } from '../common.tsx';
import { CELL_GAP, LogStrip } from '../symbols.tsx';
import { laneY, type Rows } from './viewport.ts';

/** The room at both sides of the cells. */
const SIDE = 22;

function cellSize(lane: number): number {
  return clamp(15, lane * 0.6, 21);
}

export function logTableWidth(cells: number, lane: number): number {
  return cells * (cellSize(lane) + CELL_GAP) + 2 * SIDE - CELL_GAP;
}

export function LogTable({ cells, zoom, ...rows }: Rows & { cells: number; zoom: number }) {
  const [paged, setPaged] = useState<number | null>(null);
  useLayoutEffect(() => setPaged(null), [row.value, timeline.value]);
  const ends = nodes.value.map((node) => lastIndexOf(timeline.value, node));
  const highest = Math.max(1, Math.max(...ends) - cells + 1);
  const accused = hasFailedYet.value ? run.value?.explanation?.accused.indexes.at(0) : undefined;
  const first = clamp(1, paged ?? (accused ?? Infinity) - (cells >> 1), highest);
  const [size, width] = [cellSize(rows.lane), logTableWidth(cells, rows.lane)];
  const labelEvery = Math.ceil(String(first + cells).length / 2.5);
  const pager = (label: string, x: number, to: number, arrow: string) => (
    <g
      class="pager"
      transform={`translate(${x} ${rows.top + 9})`}
      aria-label={label}
      aria-disabled={clamp(1, to, highest) === first}
      {...pressable(() => setPaged(to))}
    >
      <rect class="reach" x="-11" y="-9" width="22" height="32" />
      <path class="strokes" d={arrow} />
    </g>
  );
  return (
    <svg
      class="logs"
      role="group"
      aria-label="Logs"
      width={width * zoom}
      viewBox={`0 0 ${width} ${rows.height}`}
    >
      {highest > 1 ? (
        <>
          {pager('Earlier entries', 10, first - cells, 'M2 -4l-4 4 4 4')}
          {pager('Later entries', width - 11, first + cells, 'M-2 -4l4 4-4 4')}
        </>
      ) : (
        <text class="head" x="10" y={rows.top + 12}>
          log
        </text>
      )}
      <g aria-hidden="true" transform={`translate(${SIDE} 0)`}>
        {Array.from(
          { length: cells },
          (_, at) =>
            at % labelEvery === 0 && (
              <text class="head" x={at * (size + CELL_GAP) + size / 2} y={rows.top + 12}>
                {first + at}
              </text>
            ),
        )}
        {ends.map((end, id) => (
          <g transform={`translate(0 ${laneY(rows, id)})`}>
            {end > 0 && end < first && (
              <text class="head" x="34" y="4">
                ends at {end}
              </text>
            )}
            <LogStrip id={id} first={first} count={cells} size={size} drop={size / 2} />
          </g>
        ))}
      </g>
    </svg>
  );
}
