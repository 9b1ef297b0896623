// Replaces a test's first lines by `cluster of … with logs`, with the logs that those lines produce.

import { traitsOf } from '../../../dsl/index.ts';
import type { SimulatedHost, World } from '../../../sim/index.ts';
import {
  actionOf,
  parseClusterOptions,
  withAddedOptions,
  withLines,
} from '../../scenario/index.ts';
import type { ShrinkDraft } from '../draft.ts';
import { withLowerIndex } from '../log-indexes.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/** The most lines at which to try cutting off the beginning. */
const CUT_POINTS_MAX = 40;
/** Longer logs would be harder to read than the lines they replace. */
const INITIAL_LOG_LENGTH_MAX = 16;
/** In longer drafts, it is worth trying to keep the faults set before the new start. */
const SHORT_LINES_MAX = 8;

/** Tries the latest start first, because that start saves the most lines. */
export function* startFromLogs(search: ShrinkSearch): ShrinkPass {
  const { current: draft, reproducer } = search;
  const { length } = draft.lines;
  const stride = Math.max(1, Math.ceil(length / CUT_POINTS_MAX));
  for (let count = length - 1; count > 0; count -= stride) {
    const world = reproducer.worldAfter(withLines(draft, draft.lines.slice(0, count)));
    yield null;
    if (world === null) continue;
    for (const start of initialLogCandidates(world)) {
      for (const started of draftsFrom(draft, start, world.leader()?.id ?? null, count)) {
        if (yield started) return;
      }
    }
  }
}

/**
 * Candidates that start from the given logs and skip `count` lines: with and without re-electing `leader`, and
 * with and without the lasting faults of the skipped lines.
 */
function draftsFrom(
  draft: ShrinkDraft,
  { logs, removed }: InitialLogsCandidate,
  leader: number | null,
  count: number,
): readonly ShrinkDraft[] {
  const text = logs.map((log) => `[${log.join(' ')}]`).join(' ');
  const started = withAddedOptions(draft, parseClusterOptions(`logs ${text}`));
  const rest = draft.lines
    .slice(count)
    .map((line) => (actionOf(line, 'compact') ? withLowerIndex(line, removed) : line));
  const lasting = draft.lines.slice(0, count).filter(({ action }) => traitsOf(action).isLasting);
  const hasFaults = draft.lines.length > SHORT_LINES_MAX && lasting.length > 0;
  const election = leader === null || count < 3 ? [] : [`campaign ${leader}`, 'settle'];
  return (hasFaults ? [[], lasting] : [[]]).flatMap((faults) =>
    (election.length > 0 ? [[], election] : [[]]).map((first) =>
      withLines(started, [...first, ...faults, ...rest]),
    ),
  );
}

interface InitialLogsCandidate {
  readonly logs: Logs;
  /** How many entries that all logs share were removed. */
  readonly removed: number;
}

/** Terms of the entries, by node. */
type Logs = readonly (readonly number[])[];

/**
 * Candidate initial logs from the world: whole, with their common prefix cut to one entry, and without that
 * prefix.
 */
function initialLogCandidates(world: World): readonly InitialLogsCandidate[] {
  const { voters, learners } = world.initialConfiguration;
  const complete = world.nodes.slice(0, voters.length + learners.length).map(termsOf);
  let shared = 0;
  const [first = []] = complete;
  while (shared < first.length && complete.every((log) => log[shared] === first[shared]))
    shared += 1;
  return [...new Set([0, Math.max(0, shared - 1), shared])]
    .map((removed) => ({ removed, logs: complete.map((log) => log.slice(removed)) }))
    .filter(({ logs }) => logs.every((log) => log.length <= INITIAL_LOG_LENGTH_MAX))
    .filter(({ logs }) => logs.some((log) => log.length > 0))
    .map(({ removed, logs }) => ({ removed, logs: withLowTerms(logs) }));
}

function termsOf({ core, disk }: SimulatedHost): number[] {
  const log = core?.log ?? disk;
  // Entries covered by a snapshot are gone. All of those entries get the snapshot's term.
  const base = core === null ? disk.base.term : core.log.baseTerm;
  return Array.from({ length: log.lastIndex }, (_, place) => log.entryAt(place + 1)?.term ?? base);
}

/** The same logs with terms counted from 1. */
function withLowTerms(logs: Logs): Logs {
  const terms = [...new Set(logs.flat())].sort((a, b) => a - b);
  return logs.map((log) => log.map((term) => terms.indexOf(term) + 1));
}
