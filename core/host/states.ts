// Whether two snapshots of one log index show different states. Different texts alone prove nothing: one may have
// another format, or a timestamp.

import type { Applier } from './applier.ts';
import type { Position } from './settings.ts';
import { stateDigestOf } from './state-digest.ts';

export interface State {
  /** The digest of the snapshot of a new machine, as the code that wrote `text` makes it. */
  readonly origin: number;
  readonly text: string;
}

/**
 * True only if both machines begin with the same snapshot, and this one writes both texts again after it has
 * restored them. It would convert an earlier format, and replace a timestamp or a host's name with its own.
 * The machine ends in the state that it had. Errors: throws if it cannot return to that.
 */
export function areDifferent(applier: Applier, own: State, other: State, at: Position): boolean {
  const { versions, position } = applier;
  if (own.origin !== other.origin) return false;
  const [ownDigest, otherDigest] = [own, other].map(({ text }) => stateDigestOf(text));
  if (ownDigest === otherDigest) return false;
  const digestAfter = ({ text }: State): number => {
    versions.restore(text, at);
    return stateDigestOf(versions.snapshot());
  };
  const current = versions.snapshot();
  try {
    // In this order, a clock would have to run backwards to give each text its own timestamp.
    return digestAfter(other) === otherDigest && digestAfter(own) === ownDigest;
  } catch {
    // Earlier code need not read a later format.
    return false;
  } finally {
    versions.restore(current, position);
  }
}
