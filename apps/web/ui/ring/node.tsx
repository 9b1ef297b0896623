// One node of the ring, with its election timer and the end of its log.

import { lastIndexOf, nodesAt } from '../../model/queries.ts';
import { canCampaign, statusOf } from '../../model/status.ts';
import type { NodeState } from '../../model/timeline.ts';
import { hasFailedYet, newsAfter, nodes, selected, tick } from '../../state/time.ts';
import { run, timeline } from '../../state/versions.ts';
import { pressable } from '../common.tsx';
import { classes } from '../../common/classes.ts';
import { openNodeMenu } from '../menu.tsx';
import { CELL_GAP, hueOf, LogStrip, PendingDot, Shape } from '../symbols.tsx';
import type { RingLayout } from './geometry.ts';
import { type Label, LINE, type Wish } from './labels.ts';

const CELL = 16;
const CELLS_MAX = 5;
/** The room for the dots before a longer log. */
const DOTS = 14;

/** What there is to show next to a node. */
export function wishOf(node: NodeState, id: number, { detail }: RingLayout): Wish {
  const { state, term, vote, isPaused } = node;
  const status = statusOf(node, id);
  const isElecting =
    state === 'follower' &&
    vote >= 0 &&
    nodes.value[vote]?.state === 'candidate' &&
    nodes.value[vote].term === term;
  if (isElecting && !isPaused) status[0] = `voted for n${vote}`;
  if (detail !== 'log') return { status, log: { width: 0, height: 0 } };
  const last = lastIndexOf(timeline.value, node);
  const width =
    Math.min(last, CELLS_MAX) * (CELL + CELL_GAP) - CELL_GAP + (last > CELLS_MAX ? DOTS : 0);
  // Overwritten entries get a second row.
  const { lost } = timeline.value.lanes[id];
  const shown = Array.from({ length: CELLS_MAX }, (_, at) => lost.get(last - at) ?? []);
  const rows = shown.flat().some(({ row }) => row <= node.row) ? 2 : 1;
  return { status, log: { width, height: rows * (CELL + 3) + 3 } };
}

export function RingNode({
  id,
  node,
  wish,
  label,
  layout: { spots, radius, detail },
}: {
  id: number;
  node: NodeState;
  wish: Wish;
  label: Label | undefined;
  layout: RingLayout;
}) {
  const { state, term, vote } = node;
  const before = nodesAt(timeline.value, newsAfter.value).at(id) ?? node;
  const isNew = statusOf(before, id).join() !== statusOf(node, id).join() || before.vote !== vote;
  const hasTimer = canCampaign(node) && timeline.value.timers.size > 0;
  const waited = timeline.value.timers.get(tick.value)?.[id] ?? 0;
  const hasStatus = node.unreported?.includes('status') !== true;
  const hasTerm = radius >= 18 && state !== 'absent' && hasStatus;
  const last = lastIndexOf(timeline.value, node);
  const cells = Math.min(last, CELLS_MAX);
  const [x = 0, y = 0] = spots.get(id) ?? [];
  // Beside a node, text and log keep to the edge that faces it.
  const share = label?.side === 'right' ? 0 : label?.side === 'left' ? 1 : 0.5;
  const [anchor, top] = label ? [label.x + share * label.width - x, label.y - y] : [0, 0];
  return (
    <g transform={`translate(${x} ${y})`} class={classes({ absent: state === 'absent' })}>
      <g
        class={`node ${hueOf(term)}`}
        aria-label={`n${id} ${hasStatus ? `term ${term} ` : ''}${wish.status.join(', ')}`}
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
        {node.pending > 0 && <PendingDot x={radius * 0.8} y={radius * -0.8} radius={6} />}
        {label && (
          <text
            class={classes({ status: true, new: isNew, [label.side]: true })}
            y={top + LINE - 3}
          >
            {label.lines.map((line, at) => (
              <tspan x={anchor} dy={at === 0 ? 0 : LINE}>
                {line}{' '}
              </tspan>
            ))}
          </text>
        )}
      </g>
      {label && detail === 'log' && (
        <g
          aria-hidden="true"
          transform={`translate(${anchor - share * wish.log.width + (last > cells ? DOTS : 0)} ${top + label.lines.length * LINE + 4 + CELL / 2})`}
        >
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
            drop={CELL + 3}
          />
        </g>
      )}
    </g>
  );
}
