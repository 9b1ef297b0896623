// All protocol cases that coverage counts, and which of them a given implementation can reach.

import { MESSAGE_KINDS } from '../../../core/index.ts';
import type { Implementation } from '../../common/declared/implementation.ts';
import { REPORTS } from '../../common/declared/model.ts';
import { CLIENTS } from './clients.ts';
import { ELECTIONS } from './elections.ts';
import { MEMBERS } from './members.ts';
import { PERSISTENCE } from './persistence.ts';
import { REPLICATION } from './replication.ts';
import { SNAPSHOTS } from './snapshots.ts';
import type { StepKind } from './step.ts';
import { casesOf, type Need, type ProtocolCase, type Table } from './table.ts';

const TABLES = [...ELECTIONS, ...REPLICATION, ...SNAPSHOTS, ...PERSISTENCE, ...MEMBERS, ...CLIENTS];

const tablesByKind: Partial<Record<StepKind, readonly Table[]>> = {};

export function tablesOn(kind: StepKind): readonly Table[] {
  return (tablesByKind[kind] ??= TABLES.filter(({ on }) => on.includes(kind)));
}

/** Every combination of every table, including the impossible ones. */
export function allCases(): ProtocolCase[] {
  return TABLES.flatMap((table) => {
    const seenBy = MESSAGE_KINDS.some((kind) => table.on.includes(kind)) ? 'messages' : 'status';
    return casesOf({ ...table, needs: [seenBy, ...(table.needs ?? [])] });
  });
}

/** The possible cases that an implementation has the features for, and that its adapter shows. */
export function casesOn({ can, reports }: Implementation): ProtocolCase[] {
  const has = new Set<Need>([...can, ...(reports ?? REPORTS)]);
  return allCases().filter(
    ({ impossible, needs }) => impossible === undefined && needs.every((need) => has.has(need)),
  );
}
