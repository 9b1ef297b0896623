// The request that the generator puts between waits that would add up to an idle stretch.

import type { RandomFault } from '../../dsl/index.ts';
import { drawWrite } from './client-requests.ts';
import type { GeneratorContext, GeneratorStep } from './context.ts';

/** The kinds of requests that are always possible. */
const PLAIN_REQUESTS: readonly RandomFault[] = ['commands', 'writes', 'reads', 'cas'];

/** One of the run's plain requests, or a write if it has none. */
export function fillerRequest(context: GeneratorContext): GeneratorStep {
  const kinds = context.profile.faults.filter(([{ name }]) => PLAIN_REQUESTS.includes(name));
  return kinds.length === 0 ? drawWrite(context) : context.dice.weighted(kinds).choose(context);
}
