// Chooses the faults for a random run that should exercise the same code as a given scenario.

import { RANDOM_FAULTS, type RandomFault } from '../../dsl/index.ts';
import { type Implementation, NEWEST_EDITION } from '../../sim/index.ts';
import type { Dice } from '../generate/dice.ts';
import { canDoFault, isInFaultModel } from '../generate/fault-kinds.ts';
import type { Scenario } from '../scenario/index.ts';

/** For each topic: the keywords that indicate it in a scenario (see `keywordsIn`), and its kinds of faults. */
const FAULTS_BY_TOPIC: readonly (readonly [readonly string[], readonly RandomFault[]])[] = [
  [
    ['add', 'remove', 'promote', 'demote', 'replace', 'reconfigure', 'learners'],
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
      'lost-promotions',
      'bad-requests',
    ],
  ],
  [['transfer'], ['transfers', 'disturbed-transfers', 'crossed-operations', 'second-terms']],
  [
    ['snapshot', 'compact', 'diskErrsOnSnapshot'],
    [
      'snapshots',
      'compactions',
      'lagging-followers',
      'lost-acknowledgements',
      'overtaken-writes',
      'long-absences',
    ],
  ],
  [
    ['clientReads', 'retryReads'],
    ['reads', 'steady-load'],
  ],
  [
    ['clientReads', 'retryReads'],
    ['stale-leaders', 'paused-leaders', 'crossed-operations', 'retried-reads'],
  ],
  [['failNext'], ['failing-calls']],
  [['lease'], ['lease-reads', 'strained-leases']],
  [
    ['diskFails', 'diskErrs', 'diskErrsOnWrites', 'diskErrsOnSnapshot'],
    ['storage-errors', 'errors-under-load', 'snapshot-errors'],
  ],
  [
    ['diskSlow', 'diskFull', 'disk'],
    ['slow-disks', 'full-disks', 'overtaken-writes', 'degraded-leaders'],
  ],
  [
    ['crash', 'shutDown'],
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
    ['hold', 'delay', 'delayKind', 'delayNext', 'clog', 'duplicate', 'duplicateNext'],
    [
      'late-messages',
      'overdue-messages',
      'near-timeouts',
      'slow-links',
      'thin-links',
      'duplicates',
      'client-links',
    ],
  ],
  [
    ['isolate', 'cut', 'partition', 'drop', 'dropIt', 'dropPending'],
    ['isolations', 'one-way-cuts', 'drops', 'stale-leaders', 'silent-followers', 'long-absences'],
  ],
  [
    ['campaign', 'timeOut', 'reelection'],
    ['campaigns', 'early-timers', 'interrupted-elections', 'second-terms'],
  ],
  [
    ['clockRuns', 'clockStops', 'pause'],
    ['pauses', 'paused-leaders', 'stopped-clocks', 'skewed-clocks'],
  ],
  [
    ['apply', 'applyLags', 'applyNext', 'pauseApply', 'resumeApply'],
    ['lagging-apply', 'unapplied-changes'],
  ],
  [
    ['corruptEntry', 'corruptRecord', 'wipe', 'diskLoses', 'torn'],
    ['corruptions', 'damaged-records', 'wipes', 'lost-entries', 'torn-crashes'],
  ],
  [['pauseGoroutines'], ['crashes-in-pauses']],
  [['callOperation'], ['own-operations']],
  [['attach'], ['read-only-peers', 'weak-sources']],
];

/**
 * Chooses kinds of faults for most topics of a scenario, and for some topics that the scenario may lack. The
 * path that an incomplete fix leaves open can need either.
 */
export function relatedFaults(
  scenario: Scenario,
  about: Implementation,
  dice: Dice,
): RandomFault[] {
  const possible = (kinds: readonly RandomFault[]): RandomFault[] =>
    kinds.filter((kind) => canDoFault(about, kind, NEWEST_EDITION) && isInFaultModel(about, kind));
  const terms = keywordsIn([scenario.cluster, ...scenario.lines].map(({ action }) => action));
  if (terms.filter((term) => term === 'elect').length > 1) terms.push('reelection');
  const own = FAULTS_BY_TOPIC.filter(
    ([signs]) => signs.some((sign) => terms.includes(sign)) && dice.chance(80),
  );
  const topics = [...own, ...dice.take(FAULTS_BY_TOPIC, dice.between(0, 2))];
  const chosen = [
    ...topics.flatMap(([, kinds]) => dice.take(possible(kinds), dice.between(1, 2))),
    ...dice.take(possible(RANDOM_FAULTS), 1),
    ...(dice.chance(60) ? possible(['aimed-faults']) : []),
  ];
  return [...new Set(chosen)];
}

/** The kinds of all statements and options in a tree, and each word of their names and values. */
function keywordsIn(tree: unknown): string[] {
  if (typeof tree === 'string') return tree.replaceAll('-', ' ').split(' ');
  return typeof tree === 'object' && tree !== null ? Object.values(tree).flatMap(keywordsIn) : [];
}
