// Keeps a random run within the library's fault model and stage.

import {
  causesFault,
  excludedFaultOf,
  whyGeneratedUnsupported,
  RANDOM_PROFILES,
  type Statement,
} from '../../dsl/index.ts';
import {
  asOfEdition,
  type Implementation,
  isTopicBeyondStage,
  isOutsideFaultModel,
  isSkippedForStage,
  type World,
} from '../../sim/index.ts';
import { isInFaultModel } from './fault-kinds.ts';
import type { Profile } from './profile.ts';
import { statementOf } from './statements.ts';

/** A profile without the kinds of faults that are outside the model, unless `words` name them. */
export function profileWithinFaultModel(
  given: Implementation,
  edition: World['edition'],
  profile: Profile,
  words: readonly string[],
): Profile {
  const about = asOfEdition(given, edition);
  const faults = profile.faults.filter(
    ([{ name }]) => words.includes(name) || isInFaultModel(about, name),
  );
  const isAsked = words.includes('reorderings') || words.includes('late-messages');
  return { ...profile, faults, keepsOrder: isOutsideFaultModel(about, 'reordering') && !isAsked };
}

/**
 * Whether a step of a fault sequence is outside the stage or the model. If `words`, the arguments
 * of `random`, name kinds of faults, only the stage counts.
 */
export function isOutsideModelOrStage(
  { action }: Statement,
  world: World,
  words: readonly string[],
): boolean {
  const about = asOfEdition(world.raft.about, world.edition);
  if (isBeyondStage(action, world)) return true;
  if (excludedFaultOf(action, about) === undefined) return false;
  return words.every((word) => RANDOM_PROFILES.some((profile) => profile === word));
}

/**
 * Whether a statement needs a later stage. That includes crashes if the stage has no restarts, as nodes would
 * stay down.
 */
function isBeyondStage(action: Statement['action'], { raft: { about } }: World): boolean {
  if (about.stage === undefined) return false;
  if (causesFault(action, 'crashes') && isTopicBeyondStage(about, 'restarts')) return true;
  if (action.kind === 'diskWorks' && isTopicBeyondStage(about, 'disks')) return true;
  return isSkippedForStage(whyGeneratedUnsupported(action, about));
}

/** Removes the message kind from a `hold` or `deliver`, because picking one kind would reorder a FIFO link. */
export function withoutReordering(statement: Statement): Statement {
  const { action, span } = statement;
  if (action.kind !== 'hold' && action.kind !== 'deliver') return statement;
  const { message } = action.filter;
  if (message === null || message.text.startsWith('client')) return statement;
  // Use `release`: without a kind, `deliver all` would also deliver the responses, and theirs, and so on.
  if (action.kind === 'deliver' && action.amount?.kind === 'all') return statementOf('release');
  return { action: { ...action, filter: { ...action.filter, message: null } }, span };
}
