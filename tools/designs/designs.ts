// The legal designs of Raft, as switches of the implementation in raft/. See README.md.

import { type Answerer, createAdapter, isSwitch, type Switch } from './raft/index.ts';

/** The variants of each design, by its number. `paper` has no switch on. */
export const VARIANTS: Readonly<Record<number, readonly (Switch | 'paper')[]>> = {
  1: ['paper'],
  2: ['always-pre-vote', 'always-check-quorum', 'never-joint', 'always-joint'],
  3: ['no-no-op'],
  4: ['separate-vote', 'stored-state', 'snapshot-extra'],
  5: ['vote-for-winner', 'vote-cleared'],
  6: ['old-leader-hint'],
  7: ['blocking', 'status-after-write'],
  8: ['separate-truncation', 'separate-purge'],
  9: ['own-snapshots', 'chunks'],
  10: ['keeps-log'],
  11: ['rpc', 'lost-messages'],
  12: ['resumes'],
  13: ['mapped-terms'],
  14: ['half-commits'],
  15: ['steps-down-later', 'keeps-leading', 'tells-removed', 'fresh-ids', 'no-demotions'],
  16: ['empty-joiners', 'first-entry'],
  17: ['log-end', 'silent-refusals'],
  18: ['sole-voter', 'founder'],
  19: ['late-refusals', 'other-messages'],
  20: ['no-timers', 'derived-heartbeat', 'pre-vote-at-start', 'required-calls'],
};

/** The designs of three libraries. They have none of their code, and none of their defects. */
const COMBINATIONS = new Map<string, readonly Switch[]>([
  [
    'like-hashicorp',
    [
      'always-check-quorum',
      'never-joint',
      'separate-vote',
      'stored-state',
      'snapshot-extra',
      'old-leader-hint',
      'separate-truncation',
      'separate-purge',
      'keeps-log',
      'lost-messages',
      'first-entry',
      'late-refusals',
      'other-messages',
      'no-timers',
      'derived-heartbeat',
    ],
  ],
  [
    'like-openraft',
    [
      'never-pre-vote',
      'never-check-quorum',
      'always-joint',
      'snapshot-extra',
      'vote-for-winner',
      'separate-truncation',
      'separate-purge',
      'chunks',
      'rpc',
      'resumes',
      'mapped-terms',
      'steps-down-later',
      'first-entry',
      'late-refusals',
      'no-timers',
    ],
  ],
  [
    'like-microraft',
    [
      'always-check-quorum',
      'never-joint',
      'stored-state',
      'status-after-write',
      'chunks',
      'half-commits',
      'fresh-ids',
      'no-demotions',
      'late-refusals',
      'other-messages',
      'no-timers',
      'pre-vote-at-start',
    ],
  ],
]);

/** Designs with the variety of real small Rafts. On each, the suite must reach the cases of the protocol. */
export const SMALL_RAFTS = new Map<string, readonly Switch[]>([
  [
    'textbook',
    [
      'no-hints',
      'resends',
      'blocking',
      'never-pre-vote',
      'never-check-quorum',
      'never-joint',
      'no-no-op',
      'no-timers',
    ],
  ],
  [
    'hobby',
    [
      'batch-8',
      'resends',
      'blocking',
      'never-pre-vote',
      'never-check-quorum',
      'never-joint',
      'no-timers',
    ],
  ],
  [
    'course',
    ['batch-64', 'term-hints', 'resends', 'blocking', 'never-pre-vote', 'never-check-quorum'],
  ],
  ['one-by-one', ['batch-1', 'no-hints', 'resends', 'never-pre-vote']],
  [
    'lockstep',
    ['batch-1', 'term-hints', 'rpc', 'blocking', 'always-pre-vote', 'always-check-quorum'],
  ],
  ['stepwise', ['batch-8', 'no-hints', 'resends', 'always-pre-vote', 'never-check-quorum']],
  ['pipelined', ['batch-64', 'term-hints', 'always-pre-vote', 'always-check-quorum', 'no-timers']],
  ['paper', []],
]);

/** The names of all variants and combinations. */
export const DESIGNS: readonly string[] = [
  ...new Set([...Object.values(VARIANTS).flat(), ...COMBINATIONS.keys(), ...SMALL_RAFTS.keys()]),
];

/** Reads a name such as `rpc`, `like-openraft` or `rpc+chunks`. Errors: throws for an unknown one. */
export function switchesIn(design: string): readonly Switch[] {
  return design.split('+').flatMap((word) => {
    if (isSwitch(word)) return [word];
    const switches = SMALL_RAFTS.get(word) ?? COMBINATIONS.get(word);
    if (switches !== undefined) return switches;
    throw new RangeError(`there is no design "${word}"; choose from ${DESIGNS.join(', ')}`);
  });
}

/** Makes an adapter with this design, for `connectionTo`. */
export function createDesign(design: string): Answerer {
  return createAdapter(switchesIn(design), design);
}
