// How reports name the Raft under test.

import { type Implementation, nameOf, withStageName, type Stage } from '../../index.ts';

interface NamedTarget {
  /** The folder of a planted bug. */
  readonly bug?: string | undefined;
  /** The name of the service that the nodes run. */
  readonly service?: string | undefined;
  readonly stage?: Stage | undefined;
}

/**
 * The name of the library, service or planted bug under test; null for the built-in Raft. `about` describes an adapter's
 * library.
 */
export function testedName(
  { bug, service }: NamedTarget = {},
  about?: Implementation,
): string | null {
  if (service !== undefined) return `service ${service}`;
  if (about !== undefined) return nameOf(about);
  return bug === undefined ? null : `planted bug ${bug.match(/[^\\/]+/g)?.at(-1) ?? bug}`;
}

/** The Raft that ran, for a summary: `etcd raft 3.7.0`, `the built-in Raft` or `the planted bug NAME`, with its stage. */
export function raftName(tested: NamedTarget, about: Implementation | undefined): string {
  const name = about === undefined ? `the ${testedName(tested) ?? 'built-in Raft'}` : nameOf(about);
  return withStageName(name, tested.stage);
}
