// Makes the cluster simpler: no header lines, fewer options, shorter initial logs, fewer nodes.

import {
  type PartRewriter,
  nameOf,
  initialNodeCount,
  type ScenarioClusterOption,
  optionsOf,
  removeNode,
  spliceLines,
  withOptions,
  rewriteParts,
} from '../../scenario/index.ts';
import type { ShrinkDraft } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/** Waits that may replace an option, such as an option that speeds up an election. */
const LONG_WAITS = ['tick 20', 'tick 40', 'tick 60', 'tick 100'];
/** The name of an option that sets a time has one of these words. */
const TIMING_OPTION_WORDS = ['timeout', 'heartbeat'];

export function* shrinkCluster(search: ShrinkSearch): ShrinkPass {
  yield { ...search.current, convergence: true };
  yield* removeOptions(search);
  yield* shortenLogs(search);
  if (!search.reproducer.isFrugal) yield* exchangeOptionsForWait(search);
  yield* removeNodes(search);
}

/** Removes cluster options except timeouts and heartbeats, to which the draft's waits are fitted. */
export function* removeNonTimingOptions(search: ShrinkSearch): ShrinkPass {
  yield* removeOptions(search, (option) =>
    TIMING_OPTION_WORDS.some((word) => nameOf(option).includes(word)),
  );
}

function* removeOptions(
  search: ShrinkSearch,
  mustStay = (_: ScenarioClusterOption): boolean => false,
): ShrinkPass {
  const kept = optionsOf(search.current).filter(mustStay);
  yield withOptions(search.current, kept);
  for (let at = optionsOf(search.current).length - 1; at >= 0; at -= 1) {
    const { options } = search.current.cluster.action;
    if (mustStay(options[at])) continue;
    yield withOptions(search.current, options.toSpliced(at, 1));
  }
}

function* exchangeOptionsForWait({ current }: ShrinkSearch): ShrinkPass {
  if (optionsOf(current).length === 0) return;
  const plain = withOptions(current, []);
  for (const [at, { action }] of current.lines.entries()) {
    if (action.kind !== 'tick') continue;
    for (const wait of LONG_WAITS) if (yield spliceLines(plain, at, 1, wait)) return;
  }
}

function* shortenLogs(search: ShrinkSearch): ShrinkPass {
  for (let node = 0; node < initialNodeCount(search.current); node += 1)
    while (yield withShorterLog(search.current, node)) continue;
}

function withShorterLog(draft: ShrinkDraft, node: number): ShrinkDraft | null {
  const options = optionsOf(draft);
  const log = options.find((option) => option.kind === 'logs')?.logs.at(node);
  if (log?.kind !== 'list' || log.items.length === 0) return null;
  const shorten: PartRewriter = (part) =>
    part === log ? { ...log, items: log.items.slice(0, -1) } : undefined;
  return withOptions(draft, rewriteParts(options, shorten));
}

/** Removes nodes one by one, then in pairs, because majorities differ for even and odd numbers. */
export function* removeNodes(search: ShrinkSearch): ShrinkPass {
  for (let node = initialNodeCount(search.current) - 1; node >= 0; node -= 1)
    yield removeNode(search.current, node);
  for (let node = initialNodeCount(search.current) - 1; node >= 0; node -= 1) {
    const smaller = removeNode(search.current, node);
    for (let other = node - 1; smaller !== null && other >= 0; other -= 1)
      if (yield removeNode(smaller, other)) break;
  }
}
