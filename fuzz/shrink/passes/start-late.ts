// Replaces the beginning of a long run by a new cluster in the same state. Most bugs need only the last few lines of a
// run. But those name the leader, the members and the indexes of that moment, so removing earlier lines breaks them.

import type { Language, Line } from '../../scenario/language.ts';
import { type Draft, withLines } from '../draft.ts';
import { renumbered, withSizes } from '../../scenario/renumber.ts';
import type { Pass, Search } from '../search.ts';
import { type ClusterState, clusterStateOf } from '../cluster-state.ts';
import { isWait } from '../waits.ts';
import { relativeLines } from './shorten-times.ts';

/** A shorter beginning is cheaper to remove line by line. */
const BEGINNING_MIN = 14;
/** Each try keeps so many times the lines of the one before, in percent. */
const GROWTH_PERCENT = 130;
/** What the lines are called that set up a cluster for good. */
const SETS_UP = /^set(ting)? /;
/** An index of a log, and the words before it. */
const INDEX = /(\.\w+Index [<>]=? |^compact \d+ to |^corrupt \d+ entry )(\d+)/;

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
    const setup = draft.lines.slice(0, from).filter(({ text }) => SETS_UP.test(text));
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
  if (!hasRequests || at < 0 || rest.some(({ text }) => text.startsWith('client '))) return [rest];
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
  const sized = withSizes(setup, voters.length, learners.length, language);
  if (sized === null) return null;
  const order = [...new Set([...voters, ...learners, ...rest.flatMap(addedBy)])];
  const newNumber = (node: number): number | null =>
    order.includes(node) ? order.indexOf(node) : null;
  const numbered = (lines: readonly Line[]): Draft =>
    renumbered(withLines(sized, [...setup.lines, ...lines]), newNumber, language);
  const opening = language.valid(openingOf(state, rest));
  let shift = 0;
  if (rest.some(({ text }) => INDEX.test(text))) {
    const lastIndex = reproducer.worldAfter(numbered(opening))?.leader()?.core.log.lastIndex;
    shift = state.lastIndex - (lastIndex ?? state.lastIndex);
  }
  return numbered([...opening, ...withLowerIndexes(rest, shift, language)]);
}

/** Elects the leader, gives a value to each key that is read later, and brings the faults back. */
function openingOf({ leader, compacted, faults }: ClusterState, rest: readonly Line[]): string[] {
  const keys = new Set(rest.flatMap(({ text }) => / reads (\w+)/.exec(text)?.[1] ?? []));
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

/** The nodes that a line may make members. */
function addedBy({ text }: Line): number[] {
  const names = /\b(?:add|replace \d+ with|reconfigure to) (\d+|\{.*\})/.exec(text)?.[1] ?? '';
  return names.match(/\d+/g)?.map(Number) ?? [];
}

function withLowerIndexes(lines: readonly Line[], by: number, language: Language): readonly Line[] {
  const lower = (_: string, words: string, index: string): string =>
    `${words}${Math.max(1, Number(index) - by)}`;
  return language.valid(lines.map(({ text }) => text.replace(INDEX, lower)));
}
