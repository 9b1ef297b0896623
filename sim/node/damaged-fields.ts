// Corrupt variants of a stored record. Each function returns one variant for each field, with only that field
// wrong.

import type { Configuration, Entry, Snapshot } from '../../core/index.ts';

export function damagedSnapshots(snapshot: Snapshot): readonly Snapshot[] {
  const numbers = [
    'index',
    'term',
    'checksum',
    'configurationIndex',
    'dataChecksum',
    'headerChecksum',
  ] as const;
  return [
    ...numbers.map((field) => ({ ...snapshot, [field]: (snapshot[field] ?? 0) ^ 1 })),
    ...damagedMembers(snapshot.configuration).map((configuration) => ({
      ...snapshot,
      configuration,
    })),
    { ...snapshot, data: `${snapshot.data}\u0000` },
  ];
}

export function damagedEntries(entry: Entry): readonly Entry[] {
  const { kind, command, request } = entry;
  const members = entry.configuration === null ? [] : damagedMembers(entry.configuration);
  return [
    ...(['index', 'term', 'checksum'] as const).map((field) => ({
      ...entry,
      [field]: entry[field] ^ 1,
    })),
    { ...entry, kind: kind === 'no-op' ? 'command' : 'no-op' },
    { ...entry, command: `${command}\u0000` },
    { ...entry, request: { ...request, client: request.client ^ 1 } },
    { ...entry, request: { ...request, sequence: request.sequence ^ 1 } },
    ...members.map((configuration) => ({ ...entry, configuration })),
  ];
}

function damagedMembers(configuration: Configuration): readonly Configuration[] {
  const { staysJoint, ...lists } = configuration;
  return [
    ...(['voters', 'outgoing', 'learners', 'staged'] as const).map((list) => ({
      ...configuration,
      [list]: lists[list].length === 0 ? [0] : lists[list].slice(1),
    })),
    staysJoint === true ? lists : { ...lists, staysJoint: true },
  ];
}
