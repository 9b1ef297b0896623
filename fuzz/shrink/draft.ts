// A draft is the shrinker's form of a test. This file defines drafts, and which of two is smaller.

import { traitsOf } from '../../dsl/index.ts';
import { type Scenario, scenarioText } from '../scenario/index.ts';

/** The seed of a file without a `seed` line. */
export const DEFAULT_SEED = '1';

/**
 * The test being shrunk, or a candidate for a smaller one. It must not be mutated, because its size is cached.
 */
export interface ShrinkDraft extends Scenario {
  /** The seed with which the draft is known to fail. The draft's text and size leave out the seed. */
  readonly seed: string;
  readonly convergence: boolean;
}

/** The text of a draft, without comments and its seed. */
export function draftText(draft: ShrinkDraft): string {
  return `${scenarioText(draft)}${draft.convergence ? '' : '\nno convergence'}`;
}

/** Drafts are ordered by `cost`, and then by `weight`. */
export interface DraftSize {
  /** Lines that are neither comments nor blank. */
  readonly statements: number;
  /** The main measure. A statement costs `STATEMENT_COST`, a random one `RANDOMNESS_COST` more, and a cluster option 1. */
  readonly cost: number;
  /** Breaks ties in cost: grows with the length of the text and with the numbers in it. */
  readonly weight: number;
}

export const STATEMENT_COST = 10;
/** The extra cost of a statement with a random effect, such as `lose 10%`. */
const RANDOMNESS_COST = 3 * STATEMENT_COST;
/**
 * What a header line or an option of the cluster weighs, because a reader has to think about it.
 */
const OPTION_WEIGHT = 100;
/** The weight of each character. A number also weighs its value, up to `NUMBER_WEIGHT_MAX`. */
const CHARACTER_WEIGHT = 4;
const NUMBER_WEIGHT_MAX = 1_000;

const sizeCache = new WeakMap<ShrinkDraft, DraftSize>();

export function sizeOf(draft: ShrinkDraft): DraftSize {
  let size = sizeCache.get(draft);
  if (size === undefined) {
    const { convergence, cluster, lines } = draft;
    const options = cluster.action.options.length;
    const headers = convergence ? 0 : 1;
    const all = [cluster, ...lines];
    const statements = headers + all.reduce((sum, { text }) => sum + text.split('\n').length, 0);
    const random = all.filter(({ action }) => traitsOf(action).isRandom).length;
    const texts = all.reduce((sum, { text }) => sum + weightOf(text), 0);
    size = {
      statements,
      cost: STATEMENT_COST * statements + RANDOMNESS_COST * random + options,
      weight: OPTION_WEIGHT * (headers + options) + texts,
    };
    sizeCache.set(draft, size);
  }
  return size;
}

export function isSmaller(a: ShrinkDraft, b: ShrinkDraft): boolean {
  const one = sizeOf(a);
  const other = sizeOf(b);
  return one.cost === other.cost ? one.weight < other.weight : one.cost < other.cost;
}

function weightOf(text: string): number {
  let weight = text.length * CHARACTER_WEIGHT;
  let number = 0;
  for (const character of `${text} `) {
    const digit = '0123456789'.indexOf(character);
    if (digit < 0) weight += Math.min(number, NUMBER_WEIGHT_MAX);
    number = digit < 0 ? 0 : 10 * number + digit;
  }
  return weight;
}
