// Capabilities and settings that an adapter gained after a release. Random runs of earlier editions do not use
// them, so that old replay ids keep their hashes. Written scenarios of every edition can use them.

import { type EditionName, isNewerEdition, isNewerVersion } from '../edition.ts';
import type { Capability, Implementation } from './implementation.ts';

/**
 * The capabilities that an adapter may declare as added in a later edition. Hiding one of them is safe: it
 * affects a run only if a statement uses it, and the generator checks for it before drawing such a statement.
 */
export const ADDABLE_CAPABILITIES: readonly Capability[] = [
  'write-errors',
  'read-errors',
  'late-write-errors',
  'snapshot-errors',
  'start-errors',
  'shutdown',
];

/** The implementation without the capabilities and settings that its adapter added after `edition`. */
export function asOfEdition(given: Implementation, edition: EditionName): Implementation {
  const about = isNewerEdition('1.2', edition) ? withoutLoneWriteErrors(given) : given;
  const later = about.added?.filter((one) => isNewerVersion(one.edition, edition)) ?? [];
  if (later.length === 0) return about;
  const isKnown = (name: string): boolean => later.every((one) => one.name !== name);
  return {
    ...about,
    can: new Set([...about.can].filter(isKnown)),
    settings: about.settings?.filter(({ name }) => isKnown(name)) ?? [],
  };
}

/** Before edition 1.2, a server without power cuts got no write errors either. */
function withoutLoneWriteErrors(about: Implementation): Implementation {
  if (about.server?.takesOnlyWriteErrors !== true) return about;
  return { ...about, server: { ...about.server, takesOnlyWriteErrors: false } };
}
