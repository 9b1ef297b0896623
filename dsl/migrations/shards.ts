// Shards of earlier releases. A shard has a checksum of what its adapter declared, as its release computed it.

import {
  ADAPTER_REPORTS,
  type Capability,
  type Implementation,
  isNewerVersion,
} from '../../sim/index.ts';

/** The first release that inferred each capability that an adapter need not declare. */
const CAPABILITY_INFERRED_SINCE: Readonly<Partial<Record<Capability, string>>> = {
  'first-election': '0.9.0',
  'any-values': '1.2.0',
  'own-deadlines': '2.0.0',
  'running-removed': '2.0.0',
};

/**
 * The declarations that `release` puts into the checksum. Newer fields that add no information are left out,
 * so that the checksum still matches the shards of earlier releases.
 */
export function declarationsForChecksum(
  { reports, failOn, waivers, model, ...older }: Implementation,
  release: string,
): object {
  return {
    ...older,
    can: new Set(
      [...older.can].filter(
        (one) => !isNewerVersion(CAPABILITY_INFERRED_SINCE[one] ?? release, release),
      ),
    ),
    // Leave these fields out, because they follow from other declarations.
    ...(older.server && {
      server: { ...older.server, takesOnlyWriteErrors: undefined, hasUnnamedSnapshots: undefined },
    }),
    ...(reports !== undefined && reports.size < ADAPTER_REPORTS.length && { reports }),
    ...(failOn !== 'convention' && { failOn }),
    ...(waivers !== undefined && waivers.length > 0 && { waivers }),
    ...(Object.keys(model ?? {}).length > 0 && { model }),
  };
}

/**
 * What an adapter may have declared to `release`. Up to 2.0.0, one that named protocol 1 or 2 got `convention`
 * by default. A shard records its own `failOn`, so its runs do not depend on that.
 */
export function possibleDeclarations(about: Implementation, release: string): Implementation[] {
  const hadOtherDefault = about.failOn === 'act' && !isNewerVersion(release, '2.0.0');
  return hadOtherDefault ? [about, { ...about, failOn: 'convention' }] : [about];
}
