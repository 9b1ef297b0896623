// Makes the cluster simpler: no header lines, fewer options, shorter initial logs, fewer nodes.

import {
  type Change,
  nameOf,
  nodesIn,
  type Option,
  optionsOf,
  removeNode,
  spliced,
  withOptions,
  withParts,
} from '../../scenario/index.ts';
import type { Draft } from '../draft.ts';
import type { Pass, Search } from '../search.ts';

/** Waits that may replace an option, such as an option that speeds up an election. */
const LONG_WAITS = ['tick 20', 'tick 40', 'tick 60', 'tick 100'];
/** The name of an option that sets a time has one of these words. */
const TIMES = ['timeout', 'heartbeat'];

export function* shrinkCluster(search: Search): Pass {
  yield { ...search.current, convergence: true };
  yield* removeOptions(search);
  yield* shortenLogs(search);
  if (!search.reproducer.isFrugal) yield* exchangeOptionsForWait(search);
  yield* removeNodes(search);
}

/** Removes cluster options except timeouts and heartbeats, to which the draft's waits are fitted. */
export function* removeOtherOptions(search: Search): Pass {
  yield* removeOptions(search, (option) => TIMES.some((word) => nameOf(option).includes(word)));
}

function* removeOptions(search: Search, mustStay = (_: Option): boolean => false): Pass {
  const kept = optionsOf(search.current).filter(mustStay);
  yield withOptions(search.current, kept);
  for (let at = optionsOf(search.current).length - 1; at >= 0; at -= 1) {
    const { options } = search.current.cluster.action;
    if (mustStay(options[at])) continue;
    yield withOptions(search.current, options.toSpliced(at, 1));
  }
}

function* exchangeOptionsForWait({ current }: Search): Pass {
  if (optionsOf(current).length === 0) return;
  const plain = withOptions(current, []);
  for (const [at, { action }] of current.lines.entries()) {
    if (action.kind !== 'tick') continue;
    for (const wait of LONG_WAITS) if (yield spliced(plain, at, 1, wait)) return;
  }
}

function* shortenLogs(search: Search): Pass {
  for (let node = 0; node < nodesIn(search.current); node += 1)
    while (yield withShorterLog(search.current, node)) continue;
}

function withShorterLog(draft: Draft, node: number): Draft | null {
  const options = optionsOf(draft);
  const log = options.find((option) => option.kind === 'logs')?.logs.at(node);
  if (log?.kind !== 'list' || log.items.length === 0) return null;
  const shorten: Change = (part) =>
    part === log ? { ...log, items: log.items.slice(0, -1) } : undefined;
  return withOptions(draft, withParts(options, shorten));
}

/** Removes nodes one by one, then in pairs, because majorities differ for even and odd numbers. */
export function* removeNodes(search: Search): Pass {
  for (let node = nodesIn(search.current) - 1; node >= 0; node -= 1)
    yield removeNode(search.current, node);
  for (let node = nodesIn(search.current) - 1; node >= 0; node -= 1) {
    const smaller = removeNode(search.current, node);
    for (let other = node - 1; smaller !== null && other >= 0; other -= 1)
      if (yield removeNode(smaller, other)) break;
  }
}
