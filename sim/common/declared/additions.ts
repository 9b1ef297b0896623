// What an adapter has gained after a release. Random runs of earlier editions leave it out, so that their replay ids keep
// their hashes. Written scenarios of every edition can use it.

import { type Edition, isNewer } from '../edition.ts';
import type { Capability, Implementation } from './implementation.ts';

/** The capabilities that change a run only if a line uses them, and that the generator asks for before it draws such a line. */
export const ADDABLE: readonly Capability[] = [
  'write-errors',
  'read-errors',
  'late-write-errors',
  'snapshot-errors',
  'start-errors',
  'shutdown',
];

/** An implementation without what it has gained after this edition. */
export function asOfEdition(about: Implementation, edition: Edition): Implementation {
  const later = about.added?.filter((one) => isNewer(one.edition, edition.name)) ?? [];
  if (later.length === 0) return about;
  const isKnown = (name: string): boolean => later.every((one) => one.name !== name);
  return {
    ...about,
    can: new Set([...about.can].filter(isKnown)),
    settings: about.settings?.filter(({ name }) => isKnown(name)) ?? [],
  };
}
