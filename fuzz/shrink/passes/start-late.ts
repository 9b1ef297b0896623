// Replaces the beginning of a long run by a new cluster in the same state. Most bugs need only the last few lines of a
// run. But those lines name the leader, the members and the indexes of that moment, so removing earlier lines breaks them.

import type { Action } from '../../../dsl/index.ts';
import {
  actionOf,
  actionsIn,
  idsOf,
  type ScenarioLine,
  parseValidLines,
  optionsOf,
  renumbered,
  resized,
  spliceLines,
  verbOf,
  withLines,
  withOptions,
} from '../../scenario/index.ts';
import { type ClusterState, clusterStateOf } from '../cluster-state.ts';
import type { ShrinkDraft } from '../draft.ts';
import { logIndexIn, withLowerIndex } from '../log-indexes.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { isWait } from '../waits.ts';
import { withRelativeTimes } from './shorten-times.ts';

/** The shortest prefix worth replacing. A shorter one is cheaper to remove line by line. */
const PREFIX_LINES_MIN = 14;
/** Each try keeps this percentage of the lines that the previous try kept. */
const GROWTH_PERCENT = 130;

/** Tries the latest start first, because that start saves the most, and costs the least. */
export function* replacePrefixWithState(search: ShrinkSearch): ShrinkPass {
  const { current: draft, reproducer } = search;
  const { length } = draft.lines;
  if (length < 2 * PREFIX_LINES_MIN || reproducer.isFailedCheck) return;
  const states: (ClusterState | undefined)[] = [];
  const { starts } = reproducer.run(draft, {
    onLine: (at, world) => (states[at] = clusterStateOf(world)),
  });
  for (let kept = 1; length - kept >= PREFIX_LINES_MIN; kept += 1) {
    const from = length - kept;
    const state = states[from];
    if (state === undefined) continue;
    const setup = draft.lines.slice(0, from).filter((line) => actionOf(line, 'set', 'setting'));
    const end = withRelativeTimes(spliceLines(draft, 0, from), starts.slice(from));
    for (const { lines: rest } of suffixCandidates(state, end)) {
      if (yield draftStartingFrom(state, withLines(draft, setup), rest, search)) return;
    }
    kept = Math.floor((kept * GROWTH_PERCENT) / 100);
  }
}

/**
 * The kept lines as they are and, if requests were pending at the cut, also with a write that stands for
 * those.
 */
function suffixCandidates({ hasRequests, leader }: ClusterState, end: ShrinkDraft): ShrinkDraft[] {
  const at = end.lines.findIndex(isWait);
  if (!hasRequests || at < 0 || end.lines.some((line) => verbOf(line) === 'client')) return [end];
  return [end, spliceLines(end, at, 0, `client 1 sends v00 to ${leader}`)];
}

function draftStartingFrom(
  state: ClusterState,
  setup: ShrinkDraft,
  rest: readonly ScenarioLine[],
  { reproducer }: ShrinkSearch,
): ShrinkDraft | null {
  const { voters, learners } = state;
  const options = optionsOf(setup).filter(({ kind }) => kind !== 'logs');
  const empty = withOptions(setup, options);
  const sized = resized(empty, { voters: voters.length, learners: learners.length });
  if (sized === empty) return null;
  const order = [...new Set([...voters, ...learners, ...rest.flatMap(actionsIn).flatMap(addedBy)])];
  const newNumber = (node: number): number | null =>
    order.includes(node) ? order.indexOf(node) : null;
  const numbered = (texts: readonly string[]): ShrinkDraft =>
    withLines(sized, renumbered(parseValidLines(setup, [...setup.lines, ...texts]), newNumber));
  const opening = linesToRecreateState(state, rest);
  let shift = 0;
  if (rest.some(logIndexIn)) {
    const lastIndex = reproducer.worldAfter(numbered(opening))?.leader()?.core.log.lastIndex;
    shift = state.lastIndex - (lastIndex ?? state.lastIndex);
  }
  return numbered([...opening, ...rest.map((line) => withLowerIndex(line, shift))]);
}

/** Elects the leader, gives a value to each key that is read later, and brings the faults back. */
function linesToRecreateState(
  { leader, compacted, faults }: ClusterState,
  rest: readonly ScenarioLine[],
): string[] {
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
