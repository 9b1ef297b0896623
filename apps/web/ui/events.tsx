// The list of events. Only the visible rows exist, so its length does not matter.

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { endpointName, grouped } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { clamp, lastIndexOf, lastWhere, nodesAt, sentenceOf } from '../model/queries.ts';
import type { NodeState, Timeline } from '../model/timeline.ts';
import { filtered, filterText, logCount, showsLogs, showsRepeats } from '../state/filter.ts';
import { tab } from '../state/preferences.ts';
import { newsAfter, related, row, select, selected } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { IconButton, pressable, useSize } from './common.tsx';
import { classes } from '../common/classes.ts';
import { topsOf } from './row-heights.ts';

/** Rows that exist beyond each edge. */
const OVERSCAN = 4;

export function Events() {
  const { rows, repeats, folds } = filtered.value;
  return (
    <section class="events" aria-label="Events">
      <div class="filter">
        <input
          id="filter"
          type="search"
          aria-label="Filter events by node, kind or text"
          placeholder="Filter: n2, vote, commit…"
          autocapitalize="off"
          value={filterText.value}
          onInput={({ currentTarget }) => (filterText.value = currentTarget.value)}
        />
        <label title={`${grouped(repeats)} heartbeats and retries`}>
          <input
            type="checkbox"
            checked={showsRepeats.value}
            onChange={({ currentTarget }) => (showsRepeats.value = currentTarget.checked)}
          />{' '}
          repeats
        </label>
        {logCount.value > 0 && (
          <label title={`${counted(logCount.value, 'line')} from the library`}>
            <input
              type="checkbox"
              checked={showsLogs.value}
              onChange={({ currentTarget }) => (showsLogs.value = currentTarget.checked)}
            />{' '}
            logs
          </label>
        )}
      </div>
      {rows.length === 0 ? (
        <p class="empty">
          {filterText.value === ''
            ? run.value && 'This run has no events.'
            : 'No event matches this filter.'}
        </p>
      ) : (
        <List rows={rows} folds={folds} />
      )}
      <Selection />
    </section>
  );
}

function List({ rows, folds }: { rows: readonly number[]; folds: boolean }) {
  const list = useRef<HTMLDivElement>(null);
  const { width, height, zoom } = useSize(list);
  const [scrollTop, setScrollTop] = useState(0);
  const measured = useRef(0);
  const { tick, node, kind, text, times } = timeline.value.events;
  const digits = String(tick.at(-1)).length;
  const tops = useMemo(
    () => topsOf(timeline.value.events, rows, width / zoom - 7.7 * digits),
    [rows, width, zoom],
  );
  const topOf = (place: number): number => tops[Math.max(0, place)] * zoom;
  const placeAt = (pixel: number): number => lastWhere(tops, (top) => top * zoom <= pixel);
  const current = lastWhere(rows, (each) => each <= row.value);

  useLayoutEffect(() => {
    if (list.current === null) return;
    const isResized = measured.current !== height;
    measured.current = height;
    if (
      !(isResized && selected.value < 0) &&
      topOf(current) >= scrollTop &&
      topOf(current + 1) <= scrollTop + height &&
      list.current.scrollTop === scrollTop
    )
      return;
    list.current.scrollTop = topOf(Math.min(current, placeAt(topOf(current) - height / 2) + 1));
    setScrollTop(list.current.scrollTop);
  }, [current, tops, height]);

  const page = Math.max(1, placeAt(scrollTop + height) - placeAt(scrollTop));
  const first = clamp(0, placeAt(scrollTop) - OVERSCAN, rows.length - 1);
  const visible = rows.slice(first, first + page + 2 * OVERSCAN);
  const onKeyDown = (event: KeyboardEvent): void => {
    const move = { PageDown: page, PageUp: -page, Enter: 0 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    select(rows[clamp(0, current + move, rows.length - 1)]);
  };
  return (
    <div
      class="list"
      ref={list}
      role="listbox"
      tabindex={0}
      aria-label="Events"
      aria-activedescendant={
        visible.includes(selected.value) ? `event-${selected.value}` : undefined
      }
      onScroll={({ currentTarget }) => setScrollTop(currentTarget.scrollTop)}
      onKeyDown={onKeyDown}
    >
      <div style={{ height: `${topOf(rows.length)}px`, '--digits': digits }}>
        {visible.map((at, offset) => (
          <div
            key={at}
            id={`event-${at}`}
            role="option"
            aria-selected={at === selected.value}
            aria-posinset={first + offset + 1}
            aria-setsize={rows.length}
            title={text[at]}
            data-kind={at === run.value?.explanation?.row ? 'violation' : kind[at]}
            class={classes({
              faded: related.value === null ? at > row.value : related.value[at] === 0,
              related: related.value?.[at] === 1,
              new: at > newsAfter.value && at <= row.value,
            })}
            style={{
              top: `${topOf(first + offset)}px`,
              height: `${topOf(first + offset + 1) - topOf(first + offset)}px`,
            }}
            onClick={() => select(at)}
          >
            <small>{tick[at]}</small> <b>{node[at] < 0 ? '' : endpointName(node[at])}</b>{' '}
            <span>
              {text[at]}
              {folds && times[at] > 1 && <i> ×{grouped(times[at])}</i>}
            </span>
          </div>
        ))}
      </div>
    </div>
  );
}

/** The selected event in full, with its line, its cause, and what it changed. */
function Selection() {
  const at = selected.value;
  if (at < 0) return null;
  const {
    events: { line, cause, kind },
    skipped,
  } = timeline.value;
  return (
    <div class="selection">
      <IconButton icon="close" label="Clear the selection" onClick={() => (selected.value = -1)} />
      <p>
        {sentenceOf(timeline.value, at)}{' '}
        {changesOf(timeline.value, at).map((change) => (
          <>
            <mark>{change}</mark>{' '}
          </>
        ))}
      </p>
      <small>
        #{at + skipped} · {kind[at]}
        {line[at] > 0 && (
          <>
            {' '}
            · <a {...pressable(() => (tab.value = 'scenario'))}>line {line[at]}</a>
          </>
        )}
        {cause[at] >= 0 && (
          <>
            {' '}
            ·{' '}
            <a
              title={sentenceOf(timeline.value, cause[at])}
              {...pressable(() => select(cause[at]))}
            >
              caused by #{cause[at] + skipped}
            </a>
          </>
        )}
      </small>
    </div>
  );
}

/** What an event and the immediate reaction to it change at its node: `term 1 → 2`. */
function changesOf(whole: Timeline, at: number): string[] {
  const { node, cause } = whole.events;
  if (node[at] < 0 || node[at] >= whole.lanes.length) return [];
  let last = at;
  while (cause[last + 1] >= at && node[last + 1] === node[at]) last++;
  const factsOf = (state: NodeState) =>
    Object.entries({
      role: state.state,
      term: state.term,
      vote: state.vote < 0 ? 'none' : `n${state.vote}`,
      'last index': lastIndexOf(whole, state),
      commit: state.commit,
    });
  const [before, after] = [at - 1, last].map((each) => factsOf(nodesAt(whole, each)[node[at]]));
  return after.flatMap(([name, value], fact) =>
    value === before[fact][1] ? [] : `${name} ${before[fact][1]} → ${value}`,
  );
}
