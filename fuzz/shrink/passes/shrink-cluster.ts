// Makes the cluster simpler: no header lines, fewer options, shorter initial logs, fewer nodes.

import { nameOf, nodesIn, type Option, withOptions } from '../../scenario/cluster.ts';
import type { Language } from '../../scenario/language.ts';
import { removeNode } from '../../scenario/renumber.ts';
import { spliced } from '../../scenario/scenario.ts';
import type { Draft } from '../draft.ts';
import type { Pass, Search } from '../search.ts';

/** Waits that may replace an option, such as one that speeds up an election. */
const LONG_WAITS = ['tick 20', 'tick 40', 'tick 60', 'tick 100'];

export function* shrinkCluster(search: Search): Pass {
  yield { ...search.current, convergence: true };
  yield* removeOptions(search);
  yield* shortenLogs(search);
  if (!search.reproducer.isFrugal) yield* exchangeOptionsForWait(search);
  yield* removeNodes(search);
}

/** Keeps the options that set times, because the waits of a draft would fit other times only by luck. */
export function* removeOtherOptions(search: Search): Pass {
  yield* removeOptions(search, (option) => /timeout|heartbeat/.test(nameOf(option)));
}

function* removeOptions(search: Search, mustStay = (_: Option): boolean => false): Pass {
  const kept = search.current.cluster.action.options.filter(mustStay);
  yield withOptions(search.current, kept, search.language);
  for (let at = search.current.cluster.action.options.length - 1; at >= 0; at -= 1) {
    const { options } = search.current.cluster.action;
    if (mustStay(options[at])) continue;
    yield withOptions(search.current, options.toSpliced(at, 1), search.language);
  }
}

function* exchangeOptionsForWait(search: Search): Pass {
  const { current, language } = search;
  if (current.cluster.action.options.length === 0) return;
  const plain = withOptions(current, [], language);
  for (const [at, { statement }] of current.lines.entries()) {
    if (statement.action.kind !== 'tick') continue;
    for (const wait of language.valid(LONG_WAITS)) if (yield spliced(plain, at, 1, wait)) return;
  }
}

function* shortenLogs(search: Search): Pass {
  const logs = search.current.cluster.action.options.find(({ kind }) => kind === 'logs');
  if (logs?.kind !== 'logs') return;
  for (const node of logs.logs.keys()) {
    for (let isShorter = true; isShorter;) {
      const shorter = withShorterLog(search.current, node, search.language);
      isShorter = shorter !== null && (yield shorter);
    }
  }
}

function withShorterLog(draft: Draft, node: number, language: Language): Draft | null {
  let isShorter = false;
  const options = draft.cluster.action.options.map((option) => {
    if (option.kind !== 'logs') return option;
    const logs = option.logs.map((log, at) => {
      if (at !== node || log.kind !== 'list' || log.items.length === 0) return log;
      isShorter = true;
      return { ...log, items: log.items.slice(0, -1) };
    });
    return { ...option, logs };
  });
  return isShorter ? withOptions(draft, options, language) : null;
}

/** Removes nodes one by one, then in pairs, because majorities differ for even and odd numbers. */
export function* removeNodes(search: Search): Pass {
  const { language } = search;
  for (let node = nodesIn(search.current) - 1; node >= 0; node -= 1) {
    const smaller = removeNode(search.current, node, language);
    if (smaller !== null) yield smaller;
  }
  for (let node = nodesIn(search.current) - 1; node >= 0; node -= 1) {
    for (let other = node - 1; other >= 0; other -= 1) {
      const smaller = removeNode(search.current, node, language);
      const smallest = smaller === null ? null : removeNode(smaller, other, language);
      if (smallest !== null && (yield smallest)) break;
    }
  }
}
