// A draft is a scenario with what the shrinker needs to run the scenario, and to compare sizes.

import { traitsOf } from '../../dsl/index.ts';
import { type Scenario, scenarioText } from '../scenario/index.ts';

/** The seed of a file without a `seed` line. */
export const DEFAULT_SEED = '1';

/** A test, or a candidate for a smaller one. */
export interface Draft extends Scenario {
  /** The seed with which the draft is known to fail. The draft's text and size leave out the seed. */
  readonly seed: string;
  readonly convergence: boolean;
}

/** The text of a draft, without comments and its seed. */
export function draftText(draft: Draft): string {
  return `${scenarioText(draft)}${draft.convergence ? '' : '\nno convergence'}`;
}

/** The size of a draft. */
export interface Size {
  /** Lines that are neither comments nor blank. */
  readonly statements: number;
  /** The cost is compared first. A statement costs `STATEMENT`, an option 1, and randomness `RANDOMNESS`. */
  readonly cost: number;
  /** What counts between drafts of equal cost: characters, and the numbers in the text. */
  readonly weight: number;
}

/** What a statement costs. */
export const STATEMENT = 10;
/** What a random statement costs in addition. */
const RANDOMNESS = 3 * STATEMENT;
/**
 * What a header line or an option of the cluster weighs, because a reader has to think about it.
 */
const UNUSUAL_WEIGHT = 100;
/** What a character weighs. A number weighs its value, up to this maximum. */
const CHARACTER_WEIGHT = 4;
const NUMBER_WEIGHT_MAX = 1_000;

const sizes = new WeakMap<Draft, Size>();

export function sizeOf(draft: Draft): Size {
  let size = sizes.get(draft);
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
      cost: STATEMENT * statements + RANDOMNESS * random + options,
      weight: UNUSUAL_WEIGHT * (headers + options) + texts,
    };
    sizes.set(draft, size);
  }
  return size;
}

export function isSmaller(a: Draft, b: Draft): boolean {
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
