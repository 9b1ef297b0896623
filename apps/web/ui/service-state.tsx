// The state of each node's service at the current step, with its last change marked.

import { snapshotDifferences } from '../../../sim/index.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { sentenceOf } from '../model/queries.ts';
import { snapshotLines } from '../model/snapshot-lines.ts';
import type { ServiceState } from '../model/timeline.ts';
import { nodes, select } from '../state/time.ts';
import { timeline } from '../state/versions.ts';
import { pressable } from './common.tsx';

const CHANGES_MAX = 12;
const VALUE_MAX = 200;
const RUNS_NOT = ['down', 'wiped', 'absent'];

/** Nodes with the same state share one block. The newest change comes first. */
export function ServiceStates() {
  const states = nodes.value.flatMap(({ service, state }, id) =>
    service === undefined || RUNS_NOT.includes(state) ? [] : { ...service, id },
  );
  if (states.length === 0) return null;
  const newestFirst = states.toSorted((one, other) => other.row - one.row);
  const groups = [...new Set(newestFirst.map(({ text }) => text))].map((text) => ({
    ids: states.filter((state) => state.text === text).map(({ id }) => id),
    state: newestFirst.filter((state) => state.text === text)[0],
  }));
  return (
    <>
      <h2>Service</h2>
      {groups.map(({ ids, state }) => (
        <div class="service">
          <p>
            <b>n{ids.join(' n')}</b> <LastChange {...state} />
          </p>
          <Changes {...state} />
          <pre>
            {snapshotLines(state.text, state.before).map(({ text, isChanged }) =>
              isChanged ? <mark>{printable(text)}</mark> : <span>{printable(text)}</span>,
            )}
          </pre>
        </div>
      ))}
    </>
  );
}

function LastChange({ row, before }: ServiceState) {
  if (before === undefined || row < 0) return null;
  return (
    <a {...pressable(() => select(row))}>
      since tick {timeline.value.events.tick[row]}: {sentenceOf(timeline.value, row)}
    </a>
  );
}

function Changes({ text, before = text }: ServiceState) {
  const changes = snapshotDifferences(before, text);
  const shown = (value = 'absent'): string => printable(value.slice(0, VALUE_MAX));
  if (changes.length === 0) return null;
  return (
    <ul class="changes">
      {changes.slice(0, CHANGES_MAX).map(({ path, one, other }) => (
        <li>
          {path !== '' && `${printable(path)}: `}
          <del>{shown(one)}</del> → <ins>{shown(other)}</ins>
        </li>
      ))}
      {changes.length > CHANGES_MAX && (
        <li>and {counted(changes.length - CHANGES_MAX, 'more change')}</li>
      )}
    </ul>
  );
}
