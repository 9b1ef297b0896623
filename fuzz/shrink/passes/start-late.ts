// Replaces the beginning of a long run by a new cluster in the same state. Most bugs need only the last few lines of a
// run. But those name the leader, the members and the indexes of that moment, so removing earlier lines breaks them.

import type { Action } from '../../../dsl/index.ts';
import { resized } from '../../scenario/cluster.ts';
import type { Language, Line } from '../../scenario/language.ts';
import { idsOf, renumbered } from '../../scenario/renumber.ts';
import { actionOf, actionsIn, verbOf, withLines } from '../../scenario/scenario.ts';
import { type ClusterState, clusterStateOf } from '../cluster-state.ts';
import type { Draft } from '../draft.ts';
import { logIndexIn, withLowerIndex } from '../log-indexes.ts';
import type { Pass, Search } from '../search.ts';
import { isWait } from '../waits.ts';
import { relativeLines } from './shorten-times.ts';

/** A shorter beginning is cheaper to remove line by line. */
const BEGINNING_MIN = 14;
/** Each try keeps so many times the lines of the one before, in percent. */
const GROWTH_PERCENT = 130;

/** Tries the latest start first, because it saves the most, and costs the least. */
export function* startLate(search: Search): Pass {
  const { current: draft, reproducer, language } = search;
  const { length } = draft.lines;
  if (length < 2 * BEGINNING_MIN || reproducer.isFailedCheck) return;
  const states: (ClusterState | undefined)[] = [];
  const { starts } = reproducer.run(draft, {
    onLine: (at, world) => (states[at] = clusterStateOf(world)),
  });
  const relative = relativeLines(draft.lines, starts, language);
  for (let kept = 1; length - kept >= BEGINNING_MIN; kept += 1) {
    const from = length - kept;
    const state = states[from];
    if (state === undefined) continue;
    const setup = draft.lines.slice(0, from).filter((line) => actionOf(line, 'set', 'setting'));
    for (const rest of endings(state, relative.slice(from).flat(), language)) {
      const started = startedIn(state, withLines(draft, setup), rest, search);
      if (started !== null && (yield started)) return;
    }
    kept = Math.floor((kept * GROWTH_PERCENT) / 100);
  }
}

/** The last lines, and the same with a write in the place of the requests that clients would have sent meanwhile. */
function endings(
  { hasRequests, leader }: ClusterState,
  rest: readonly Line[],
  language: Language,
): (readonly Line[])[] {
  const at = rest.findIndex(isWait);
  if (!hasRequests || at < 0 || rest.some((line) => verbOf(line) === 'client')) return [rest];
  const write = language.valid([`client 1 sends v00 to ${leader}`]);
  return [rest, [...rest.slice(0, at), ...write, ...rest.slice(at)]];
}

function startedIn(
  state: ClusterState,
  setup: Draft,
  rest: readonly Line[],
  { language, reproducer }: Search,
): Draft | null {
  const { voters, learners } = state;
  const sized = resized(setup.cluster.action, { voters: voters.length, learners: learners.length });
  const options = sized.options.filter(({ kind }) => kind !== 'logs');
  const cluster = language.printedCluster({ ...sized, options });
  if (cluster === null) return null;
  const order = [...new Set([...voters, ...learners, ...rest.flatMap(actionsIn).flatMap(addedBy)])];
  const newNumber = (node: number): number | null =>
    order.includes(node) ? order.indexOf(node) : null;
  const numbered = (lines: readonly Line[]): Draft =>
    withLines(
      { ...setup, cluster },
      language.valid(renumbered([...setup.lines, ...lines], newNumber)),
    );
  const opening = language.valid(openingOf(state, rest));
  let shift = 0;
  if (rest.some(logIndexIn)) {
    const lastIndex = reproducer.worldAfter(numbered(opening))?.leader()?.core.log.lastIndex;
    shift = state.lastIndex - (lastIndex ?? state.lastIndex);
  }
  return numbered([...opening, ...language.valid(rest.map((line) => withLowerIndex(line, shift)))]);
}

/** Elects the leader, gives a value to each key that is read later, and brings the faults back. */
function openingOf({ leader, compacted, faults }: ClusterState, rest: readonly Line[]): string[] {
  const reads = rest.flatMap(actionsIn).filter((action) => action.kind === 'clientReads');
  const keys = new Set(reads.flatMap(({ key }) => (key.kind === 'word' ? key.text : [])));
  const writes = [...keys].map((key, at) => `client ${at + 1} writes ${key} = v0 to ${leader}`);
  return [
    `elect ${leader}`,
    ...(writes.length > 0 ? writes : ['client v0']),
    'settle',
    'tick 5',
    ...compacted.map((id) => `compact ${id}`),
    'settle',
    ...faults,
  ];
}

/** The nodes that an action may make members. */
function addedBy(action: Action): number[] {
  if (action.kind === 'add') return idsOf(action.node);
  if (action.kind === 'replace') return idsOf(action.by);
  if (action.kind !== 'reconfigure') return [];
  return [action.members, action.learners ?? []].flat().flatMap(idsOf);
}
