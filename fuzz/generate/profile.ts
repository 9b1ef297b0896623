// The profile of a random run, drawn from its seed: which kinds of faults occur, how time passes,
// and what clients do. Each run leaves out many kinds, so that the others get further. Each setting
// has its own stream of draws, so overriding one changes no other. Source: A. Groce and others,
// "Swarm testing", 2012.

import { RANDOM_PROFILES, type RandomFault } from '../../dsl/index.ts';
import { NEWEST_EDITION, type Implementation, type World } from '../../sim/index.ts';
import { meanExponentialGap, type RandomStreams, streamsOf } from './dice.ts';
import { FAULT_KINDS, type FaultKind, isDrawnFor, FAMILIES_BY_PROFILE } from './fault-kinds.ts';
import { TUNINGS } from './tuning.ts';

/**
 * How time passes between two faults. `steady`: time goes on, and faults strike every few ticks.
 * `stepwise`: after a few faults the cluster settles or some ticks pass, as in a scenario that a
 * person writes.
 */
export type Pace = 'steady' | 'stepwise';

/** The settings of one random run. Names that end in `Percent` say how often something is done. */
export interface Profile {
  readonly pace: Pace;
  /** At a steady pace: the scale of the ticks between two faults. Their mean is about 0.72 times this. */
  readonly gap: number;
  /** At a steady pace: the length of a period without faults, in ticks. One follows every `quietEvery` ticks. */
  readonly quiet: number;
  readonly quietEvery: number;
  /** At a stepwise pace: the chance that no time passes after a fault. */
  readonly noWaitPercent: number;
  /** At a stepwise pace: the chance that a wait is `settle` instead of some ticks. */
  readonly settlePercent: number;
  /** The chance of repairing an earlier fault instead of injecting a new one. */
  readonly repairPercent: number;
  /** The chance that another fault begins at a wait inside a fault sequence. */
  readonly overlapPercent?: number;
  /** The chance that a cluster which cannot commit is repaired before a fault sequence. */
  readonly freshStartPercent?: number;
  /**
   * The chance of an extra single fault before each choice. Sequences take so long that single faults would be
   * rare.
   */
  readonly extraFaultPercent?: number;
  readonly clients: number;
  /** How many keys the clients use: 1 to 3. */
  readonly keys: number;
  /** The chance that a request to a specific node does not follow redirects. */
  readonly noRedirectPercent: number;
  /** Statements name only nodes with lower ids than this. */
  readonly nodesMax: number;
  /** Kinds of faults that occur, with their weights. */
  readonly faults: readonly (readonly [FaultKind, number])[];
  /** Whether so much data may be lost that the cluster cannot recover. */
  readonly unrestricted: boolean;
  /** Whether no message may overtake another on its link. */
  readonly keepsOrder?: boolean;
  /** Whether requests that a library must reject are left out. */
  readonly avoidsInvalidRequests?: boolean;
}

/** Settings that are given instead of drawn. */
export interface ProfileOverrides {
  readonly pace?: Pace | undefined;
  readonly gap?: number | undefined;
  readonly clients?: number | undefined;
  readonly keys?: number | undefined;
  readonly unrestricted?: boolean | undefined;
}

/** The pace of the run with this seed. Steady runs take longer, so there are fewer of them. */
export function drawPace(seed: string): Pace {
  const dice = streamsOf(seed, 'profile');
  return dice('pace').pick(['steady', 'stepwise', 'stepwise', 'stepwise', 'stepwise']);
}

/**
 * Draws the profile of a random run. `words` are names of profiles and of kinds of faults; `size`
 * is how many nodes the cluster has.
 */
export function drawProfile(
  seed: string,
  words: readonly string[],
  size: number,
  overrides: ProfileOverrides = {},
  edition = NEWEST_EDITION,
  about?: Implementation,
): Profile {
  const dice = streamsOf(seed, 'profile');
  const { overlapPercents, extraFaultPercents, freshStartPercents } = TUNINGS[edition];
  const isQuiet = dice('quiet').chance(30);
  const pace = overrides.pace ?? drawPace(seed);
  // A backlog makes the log long, which would slow down every later snapshot and copy of a long
  // run. A transfer of a large state outlasts a stepwise run.
  const tooCostly = pace === 'stepwise' ? 'large-states' : 'long-backlogs';
  const isAffordable = (name: RandomFault): boolean => name !== tooCostly || words.includes(name);
  const faults = drawFaults(dice, words, edition, about).filter(([{ name }]) => isAffordable(name));
  const hasFaults = faults.some(([{ family }]) => family !== 'clients');
  return {
    pace,
    gap: overrides.gap ?? dice('gap').pick([3, 5, 8, 12, 20, 35]),
    quiet: isQuiet ? dice('quiet length').pick([20, 50, 100]) : 0,
    quietEvery: dice('quiet distance').pick([100, 200, 400]),
    settlePercent: dice('settle').pick([20, 50, 70, 90]),
    noWaitPercent: dice('no wait').pick([5, 20, 35, 50]),
    // A run that injects no faults repairs none either, so faults set by the scenario stay in
    // place.
    repairPercent: hasFaults ? dice('repair').pick([5, 10, 20, 30]) : 0,
    overlapPercent: dice('overlap').pick(overlapPercents),
    extraFaultPercent: dice('extra faults').pick(extraFaultPercents),
    ...(freshStartPercents && { freshStartPercent: dice('fresh start').pick(freshStartPercents) }),
    clients: overrides.clients ?? dice('clients').between(1, 4),
    keys: overrides.keys ?? dice('keys').between(1, 3),
    noRedirectPercent: dice('no redirect').pick([0, 20, 60]),
    nodesMax: Math.max(size, Math.min(7, size + dice('more nodes').between(1, 3))),
    faults,
    unrestricted: overrides.unrestricted ?? false,
  };
}

/**
 * Draws the run's kinds of faults and their weights: all that `words` name, and a random subset of its
 * profiles.
 */
function drawFaults(
  dice: RandomStreams,
  words: readonly string[],
  edition: World['edition'],
  about: Implementation | undefined,
): Profile['faults'] {
  const profiles = RANDOM_PROFILES.filter((profile) => words.includes(profile));
  if (words.length === 0) profiles.push('everything');
  if (profiles.length === 0) profiles.push('clients');
  const families = new Set(profiles.flatMap((profile) => FAMILIES_BY_PROFILE[profile]));
  // Scales the likelihood of all kinds, so that some runs have almost every kind, and others almost none.
  const width = dice('width').pick([30, 60, 100, 100, 160]);
  const kinds = dice('faults');
  const { sequenceFactors, likelihoodFactors } = TUNINGS[edition];
  // Boosts the weight of sequences. The hardest bugs need one, and single faults mostly just disrupt it.
  const emphasis = dice('emphasis').pick(sequenceFactors);
  return FAULT_KINDS.flatMap((kind, place) => {
    const scale = width * (likelihoodFactors[kind.name] ?? 1);
    const likelihood = Math.min(95, Math.trunc((kind.likelihood * scale) / 100));
    const isDrawn =
      kinds.at(place).chance(likelihood) &&
      families.has(kind.family) &&
      isDrawnFor(about, kind.name, edition);
    const factor = kinds.pick([1, 1, 2, 4]) * (kind.isSequence === true ? emphasis : 1);
    return isDrawn || words.includes(kind.name) ? [[kind, kind.weight * factor] as const] : [];
  });
}

/** The profile in words, for the head of a recorded run. */
export function profileLines(profile: Profile): readonly string[] {
  const { faults, pace, gap, quiet, quietEvery } = profile;
  const rhythm =
    pace === 'stepwise'
      ? 'stepwise: faults and waits, as in a scenario written by hand'
      : `steady: a fault every ${meanExponentialGap(gap)} ticks on average`;
  const pauses = quiet > 0 ? `, but none for ${quiet} ticks after every ${quietEvery}` : '';
  const names = faults.map(([{ name }]) => name);
  return [`${rhythm}${pauses}`, `faults: ${names.length === 0 ? 'none' : names.join(', ')}`];
}
