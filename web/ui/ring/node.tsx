// One node of the ring, with its election timer and the end of its log.

import { clamp, lastIndexOf, nodesAt } from '../../model/queries.ts';
import type { NodeState } from '../../model/timeline.ts';
import { hasFailedYet, newsAfter, nodes, selected, tick } from '../../state/time.ts';
import { run, timeline } from '../../state/versions.ts';
import { classes, pressable } from '../common.tsx';
import { openNodeMenu } from '../menu.tsx';
import { CELL_GAP, hueOf, isRunning, LogStrip, Shape, statusOf } from '../symbols.tsx';
import type { RingLayout } from './geometry.ts';

const HALF_LETTER = 3.3;
const CELL = 16;
const CELLS_MAX = 5;

export function RingNode({
  id,
  node,
  layout: { spots, width, radius, detail, sides },
}: {
  id: number;
  node: NodeState;
  layout: RingLayout;
}) {
  const { state, term, vote } = node;
  const before = nodesAt(timeline.value, newsAfter.value).at(id) ?? node;
  const isElecting =
    state === 'follower' &&
    vote >= 0 &&
    nodes.value[vote]?.state === 'candidate' &&
    nodes.value[vote].term === term;
  const status = isElecting && !node.isPaused ? `voted for n${vote}` : statusOf(node, id);
  const isNew = statusOf(before, id) !== statusOf(node, id) || before.vote !== vote;
  const hasTimer = isRunning(node) && state !== 'leader' && timeline.value.timers.size > 0;
  const waited = timeline.value.timers.get(tick.value)?.[id] ?? 0;
  const hasTerm = radius >= 18 && state !== 'absent';
  const last = lastIndexOf(timeline.value, node);
  const cells = Math.min(last, CELLS_MAX);
  const centred = (CELL_GAP - cells * (CELL + CELL_GAP)) / 2;
  // A long status stays inside the picture. Beside the top node, it has room for two lines.
  const [x = 0, y = 0] = spots.get(id) ?? [];
  const shift = clamp(status.length * HALF_LETTER, x, width - status.length * HALF_LETTER) - x;
  const lines = sides[id] === 'beside' && detail !== 'log' ? status.split(/(?<=, )/) : [status];
  const place = {
    above: { status: [shift, -radius - 15], log: [centred, -radius - 39], drop: -CELL - 3 },
    below: { status: [shift, radius + 23], log: [centred, radius + 39], drop: CELL + 3 },
    beside: {
      status: [radius + 15, detail === 'log' ? -radius - 4 : -14],
      log: [radius + (last > cells ? 30 : 16), -radius + 12],
      drop: CELL + 3,
    },
  }[sides[id]];
  return (
    <g transform={`translate(${x} ${y})`} class={classes({ absent: state === 'absent' })}>
      <g
        class={`node ${hueOf(term)}`}
        aria-label={`n${id} term ${term} ${status}`}
        aria-haspopup="dialog"
        {...pressable((element) => openNodeMenu(id, element.getBoundingClientRect()))}
      >
        <circle
          class={classes({
            halo: true,
            accused: hasFailedYet.value && run.value?.explanation?.accused.culprit === id,
            fresh: timeline.value.events.node[selected.value] === id,
          })}
          r={radius + 11}
        />
        {hasTimer && (
          <g transform="rotate(-90)">
            <circle class="timer" r={radius + 6} />
            <circle
              class="timer waited"
              r={radius + 6}
              pathLength={100}
              stroke-dasharray={`${waited} 100`}
            />
          </g>
        )}
        <g>
          <Shape state={state} radius={radius} />
          <text y={hasTerm ? -1 : 4} font-size={Math.max(10, radius * 0.52)} font-weight="600">
            n{id}{' '}
          </text>
          {hasTerm && (
            <text
              y={radius * 0.44}
              font-size={Math.max(9, radius * 0.37)}
              font-weight={before.term === term ? 400 : 700}
            >
              term {term}{' '}
            </text>
          )}
        </g>
        {detail !== 'none' && (
          <text
            class={classes({ status: true, new: isNew, beside: sides[id] === 'beside' })}
            x={place.status[0]}
            y={place.status[1]}
          >
            {lines.map((line, at) => (
              <tspan x={place.status[0]} dy={at * 13}>
                {line}
              </tspan>
            ))}
          </text>
        )}
      </g>
      {detail === 'log' && (
        <g aria-hidden="true" transform={`translate(${place.log.join()})`}>
          {last > cells && (
            <text class="status" x="-9" y="2">
              …
            </text>
          )}
          <LogStrip
            id={id}
            first={last - cells + 1}
            count={CELLS_MAX}
            size={CELL}
            drop={place.drop}
          />
        </g>
      )}
    </g>
  );
}
