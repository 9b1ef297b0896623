// Keeps a random run within the faults that a library is made to bear.

import { departureOf, RANDOM_PROFILES, type Statement } from '../../dsl/index.ts';
import { type Implementation, isOutside } from '../../sim/index.ts';
import { isInModel } from './fault-kinds.ts';
import type { Profile } from './profile.ts';
import { statementOf } from './statements.ts';

/** A profile without the kinds of faults that are outside the model, unless `words` name them. */
export function profileWithin(
  about: Implementation,
  profile: Profile,
  words: readonly string[],
): Profile {
  const faults = profile.faults.filter(
    ([{ name }]) => words.includes(name) || isInModel(about, name),
  );
  const isAsked = words.includes('reorderings') || words.includes('late-messages');
  return { ...profile, faults, keepsOrder: isOutside(about, 'reordering') && !isAsked };
}

/** Whether a step of a fault sequence leaves the model. If `words` name faults, all steps are carried out. */
export function isLeftOut(
  { action }: Statement,
  about: Implementation,
  words: readonly string[],
): boolean {
  if (departureOf(action, about) === undefined) return false;
  return words.every((word) => RANDOM_PROFILES.some((profile) => profile === word));
}

/** A link that keeps its order holds and delivers its messages whatever their kind is. */
export function keepingOrder(statement: Statement): Statement {
  const { action, span } = statement;
  if (action.kind !== 'hold' && action.kind !== 'deliver') return statement;
  const { message } = action.filter;
  if (message === null || message.text.startsWith('client')) return statement;
  // Without its kind, this would also deliver the answers to what it delivers, and so on.
  if (action.kind === 'deliver' && action.amount?.kind === 'all') return statementOf('release');
  return { action: { ...action, filter: { ...action.filter, message: null } }, span };
}
