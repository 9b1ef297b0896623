// The kinds of faults for a random run that is to meet the same code as a scenario.

import { RANDOM_FAULTS, type RandomFault } from '../../dsl/index.ts';
import { EDITIONS, type Implementation, NEWEST_EDITION } from '../../sim/index.ts';
import type { Dice } from '../generate/dice.ts';
import { canDoFault, isInModel } from '../generate/fault-kinds.ts';

/** What a scenario may contain, and the kinds that do the like. */
const TOPICS: readonly (readonly [RegExp, readonly RandomFault[]])[] = [
  [
    /\b(add|remove|promote|demote|replace|reconfigure|learners)\b/,
    [
      'reconfigurations',
      'returning-members',
      'split-reconfigurations',
      'sole-voters',
      'unapplied-changes',
      'joint-stays',
      'interrupted-changes',
      'crossed-operations',
      'missed-changes',
      'bad-requests',
    ],
  ],
  [/\btransfer\b/, ['transfers', 'disturbed-transfers', 'crossed-operations', 'second-terms']],
  [
    /\b(snapshot|compact)\b/,
    [
      'snapshots',
      'compactions',
      'lagging-followers',
      'lost-acknowledgements',
      'overtaken-writes',
      'long-absences',
    ],
  ],
  [/\breads\b/, ['reads', 'steady-load']],
  [/\breads\b/, ['stale-leaders', 'paused-leaders', 'crossed-operations', 'retried-reads']],
  [/\bby lease\b/, ['lease-reads', 'strained-leases']],
  [/\bfails next\b/, ['storage-errors', 'errors-under-load', 'snapshot-errors']],
  [
    /\bdisk( \S+ (slow|full)|\.latency)/,
    ['slow-disks', 'full-disks', 'overtaken-writes', 'degraded-leaders'],
  ],
  [
    /\b(crash|shut down)\b/,
    [
      'crashes',
      'unsynced-crashes',
      'partial-writes',
      'repeated-crashes',
      'shutdowns',
      'lagging-followers',
    ],
  ],
  [
    /\b(hold|delay|clog|duplicate)\b/,
    ['late-messages', 'overdue-messages', 'near-timeouts', 'slow-links', 'duplicates'],
  ],
  [
    /\b(isolate|cut|partition|drop)\b/,
    ['isolations', 'one-way-cuts', 'drops', 'stale-leaders', 'silent-followers', 'long-absences'],
  ],
  [
    /\b(campaign|time out)\b|\belect\b[^]*\belect\b/,
    ['campaigns', 'early-timers', 'interrupted-elections', 'second-terms'],
  ],
  [/\b(clock|pause \d)/, ['pauses', 'paused-leaders', 'stopped-clocks', 'skewed-clocks']],
  [/\bapply\b/, ['lagging-apply', 'unapplied-changes']],
  [
    /\b(corrupt|wipe|loses|torn)\b/,
    ['corruptions', 'damaged-records', 'wipes', 'lost-entries', 'torn-crashes'],
  ],
  [/\bcall\b/, ['own-operations']],
  [/\battach\b/, ['read-only-peers']],
];

/**
 * Chooses kinds of faults for most topics of a scenario, and for some topics that it may lack. The
 * path that an incomplete fix leaves open can need either.
 */
export function relatedFaults(scenario: string, about: Implementation, dice: Dice): RandomFault[] {
  const possible = (kinds: readonly RandomFault[]): RandomFault[] =>
    kinds.filter(
      (kind) => canDoFault(about, kind, EDITIONS[NEWEST_EDITION]) && isInModel(about, kind),
    );
  const own = TOPICS.filter(([words]) => words.test(scenario) && dice.chance(80));
  const topics = [...own, ...dice.take(TOPICS, dice.between(0, 2))];
  const chosen = [
    ...topics.flatMap(([, kinds]) => dice.take(possible(kinds), dice.between(1, 2))),
    ...dice.take(possible(RANDOM_FAULTS), 1),
    ...(dice.chance(60) ? possible(['aimed-faults']) : []),
  ];
  return [...new Set(chosen)];
}
