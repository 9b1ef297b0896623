// The vocabulary of all pictures: colour is a term, and shape is a role.

import { useComputed } from '@preact/signals';
import { positionName } from '../../../sim/index.ts';
import { logOf } from '../model/queries.ts';
import { isRunning } from '../model/status.ts';
import type { Flight, NodeState } from '../model/timeline.ts';
import { hasFailedYet, newsAfter, nodes, select } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { classes } from '../common/classes.ts';

const LETTERS = new Map([
  ['leader', 'L'],
  ['candidate', 'C'],
  ['pre-candidate', 'P'],
  ['follower', 'F'],
  ['learner', 'N'],
  ['read-only', 'R'],
]);

/** The name of a term's colour, as a class and as a CSS variable. Five colours repeat. */
export function hueOf(term: number): string {
  return `t${term <= 0 ? 0 : ((term - 1) % 5) + 1}`;
}

/** A leader has six corners, a candidate four, and a follower none. A learner is a rounded square, and a node that does not run is a dashed outline. */
export function Shape({ state, radius }: { state: string; radius: number }) {
  const names = classes({
    shape: true,
    solid: state === 'leader',
    dashed: state === 'pre-candidate',
    off: !isRunning({ state }),
  });
  if (state === 'learner') {
    const half = radius * 0.88;
    return (
      <rect class={names} x={-half} y={-half} width={2 * half} height={2 * half} rx={half / 4} />
    );
  }
  if (state !== 'leader' && !state.endsWith('candidate'))
    return <circle class={names} r={radius} />;
  const [corners, reach] = state === 'leader' ? [6, radius * 1.16] : [4, radius * 1.26];
  const angles = Array.from({ length: corners }, (_, corner) => (2 * Math.PI * corner) / corners);
  return (
    <polygon
      class={names}
      points={angles
        .map((angle) => `${reach * Math.sin(angle)},${reach * Math.cos(angle)}`)
        .join(' ')}
    />
  );
}

/** A small shape with the letter of the role. */
export function Badge({ state, term }: Pick<NodeState, 'state' | 'term'>) {
  return (
    <g class={`badge ${hueOf(term)}`}>
      <Shape state={state} radius={8} />
      <text y="3.5">{LETTERS.get(state) ?? (state === 'absent' ? '' : '×')}</text>
    </g>
  );
}

/** A log entry around the origin, with the number and colour of its term. A configuration is round. */
export function Cell({
  term,
  size,
  look,
  isConfiguration = false,
}: {
  term: number;
  size: number;
  look: 'committed' | 'uncommitted' | 'lost';
  isConfiguration?: boolean;
}) {
  const half = size / 2;
  const font = Math.min(11, size * 0.75, (size * 1.4) / String(term).length);
  return (
    <g class={`cell ${look} ${hueOf(term)}`}>
      <rect x={-half} y={-half} width={size} height={size} rx={isConfiguration ? half : 2.5} />
      <text y={font * 0.36} font-size={font}>
        {term || '?'}
      </text>
      {look === 'lost' && <path d={`M${-half - 1} ${half + 1}L${half + 1} ${-half - 1}`} />}
    </g>
  );
}

/** Marks what is pending: an entry that is not durable, a node with such writes, or a client without an answer. */
export function PendingDot({ x = 0, y = 0, radius = 4 }) {
  return <circle class="pending" cx={x} cy={y} r={radius} />;
}

/** The shade of a group of a partition, as a class and as a CSS variable. */
export function shadeOf(group: number): string {
  return `g${group % 3}`;
}

/** A message around the origin. It looks like what it carries: a question, an answer, or entries. */
export function Parcel({
  kind,
  carries,
  isRefusal,
}: Pick<Flight, 'kind' | 'carries' | 'isRefusal'>) {
  if (carries !== undefined) {
    return (
      <>
        {carries.map((term, at) => (
          <g transform={`translate(${at * 5} ${at * 3})`}>
            <Cell term={term} size={16} look="uncommitted" />
          </g>
        ))}
      </>
    );
  }
  if (kind.startsWith('client')) return <rect class="bead" x="-5" y="-5" width="10" height="10" />;
  const bead = <circle class={classes({ bead: true, dashed: kind.startsWith('pre-') })} r="8" />;
  if (kind.endsWith('vote-request') || kind === 'snapshot-request')
    return (
      <>
        {bead}
        <text y="4" font-size="11" font-weight="600">
          {kind === 'snapshot-request' ? 'S' : '?'}
        </text>
      </>
    );
  if (kind.endsWith('vote-response') || isRefusal)
    return (
      <>
        {bead}
        <path class="answer" d={isRefusal ? 'M-3 -3L3 3M3 -3L-3 3' : 'M-3.5 0L-1 3L4 -3'} />
      </>
    );
  return <circle class={classes({ bead: true, solid: !kind.endsWith('response') })} r="3.5" />;
}

/** The gap between two cells of a log. */
export const CELL_GAP = 4;

/** `count` entries of a node's log from index `first`, to the right of the origin. What they overwrote is `drop` below them. */
export function LogStrip({
  id,
  first,
  count,
  size,
  drop,
}: {
  id: number;
  first: number;
  count: number;
  size: number;
  drop: number;
}) {
  // Both change only with this node, so most steps do not draw its log again.
  const node = useComputed(() => nodes.value.at(id)).value;
  const oldUpTo = useComputed(() => Math.min(newsAfter.value, nodes.value.at(id)?.row ?? -1)).value;
  if (node === undefined) return null;
  const entries = logOf(timeline.value, node, first, first + count - 1);
  const accused = hasFailedYet.value ? run.value?.explanation?.accused : undefined;
  const overlaps = Math.abs(drop) < size;
  const pitch = size + CELL_GAP;
  const snapshot = Math.min(count, node.base - first + 1) * pitch - CELL_GAP;
  const cells = Array.from({ length: count }, (_, at) => {
    const index = first + at;
    if (index <= node.base) return null;
    const entry = entries.find((each) => each.index === index);
    const lost = timeline.value.lanes[id].lost
      .get(index)
      ?.findLast((each) => each.row <= node.row && each.term !== entry?.term);
    const look = index <= node.commit ? 'committed' : 'uncommitted';
    const isAccused =
      accused !== undefined && accused.nodes.includes(id) && accused.indexes.includes(index);
    const isPending = index >= node.pendingFrom;
    const isNew = entry !== undefined && entry.row > oldUpTo;
    return (
      <g transform={`translate(${at * pitch + size / 2} 0)`}>
        {(isAccused || isNew) && (
          <rect
            class={isAccused ? 'accused' : 'fresh'}
            x={-size / 2 - 3}
            y={-size / 2 - 3}
            width={size + 6}
            height={size + 6}
            rx="4"
          />
        )}
        {entry && (
          <g class="entry" onClick={() => select(entry.row)}>
            <title>{`${positionName(index, entry.term)} ${entry.text} (${look}${isPending ? ', not durable' : ''})`}</title>
            <Cell
              term={entry.term}
              size={size}
              look={look}
              isConfiguration={entry.isConfiguration}
            />
            {isPending && <PendingDot x={size / 2 - 1} y={1 - size / 2} />}
          </g>
        )}
        {lost && (
          <g
            class="entry"
            transform={entry ? `translate(${overlaps ? size / 2 - 2 : 0} ${drop})` : ''}
            onClick={() => select(lost.row)}
          >
            <title>{`${positionName(index, lost.term)} was removed`}</title>
            <Cell
              term={lost.term}
              size={entry ? size * (overlaps ? 0.6 : 0.85) : size}
              look="lost"
              isConfiguration={lost.isConfiguration}
            />
          </g>
        )}
      </g>
    );
  });
  return (
    <g opacity={isRunning(node) ? 1 : 0.6}>
      {snapshot > 0 && (
        <g class="snapshot">
          <title>{`A snapshot replaces the entries up to ${node.base}`}</title>
          <rect y={-size / 2} width={snapshot} height={size} rx="2.5" />
          <text x={snapshot / 2} y="3.5">
            {snapshot > 52 ? 'snapshot' : 'S'}
          </text>
        </g>
      )}
      {cells}
    </g>
  );
}
