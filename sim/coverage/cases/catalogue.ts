// All protocol cases that coverage counts, and which of them a given implementation can reach.

import { MESSAGE_KINDS } from '../../../core/index.ts';
import type { Implementation } from '../../common/declared/implementation.ts';
import { ADAPTER_REPORTS } from '../../common/declared/model.ts';
import { CLIENT_CASE_TABLES } from './clients.ts';
import { ELECTION_CASE_TABLES } from './elections.ts';
import { MEMBERSHIP_CASE_TABLES } from './members.ts';
import { PERSISTENCE_CASE_TABLES } from './persistence.ts';
import { REPLICATION_CASE_TABLES } from './replication.ts';
import { SNAPSHOT_CASE_TABLES } from './snapshots.ts';
import type { NodeStepKind } from './step.ts';
import { casesOfTable, type CaseRequirement, type ProtocolCase, type CaseTable } from './table.ts';

const CASE_TABLES = [
  ...ELECTION_CASE_TABLES,
  ...REPLICATION_CASE_TABLES,
  ...SNAPSHOT_CASE_TABLES,
  ...PERSISTENCE_CASE_TABLES,
  ...MEMBERSHIP_CASE_TABLES,
  ...CLIENT_CASE_TABLES,
];

const tablesByKind: Partial<Record<NodeStepKind, readonly CaseTable[]>> = {};

export function tablesForInput(kind: NodeStepKind): readonly CaseTable[] {
  return (tablesByKind[kind] ??= CASE_TABLES.filter(({ on }) => on.includes(kind)));
}

/** Every combination of every table, including the impossible ones. */
export function allCases(): ProtocolCase[] {
  return CASE_TABLES.flatMap((table) => {
    const seenBy = MESSAGE_KINDS.some((kind) => table.on.includes(kind)) ? 'messages' : 'status';
    return casesOfTable({ ...table, needs: [seenBy, ...(table.needs ?? [])] });
  });
}

/** The possible cases that an implementation has the features for, and that its adapter shows. */
export function reachableCasesOn({ can, reports }: Implementation): ProtocolCase[] {
  const has = new Set<CaseRequirement>([...can, ...(reports ?? ADAPTER_REPORTS)]);
  return allCases().filter(
    ({ impossible, needs }) => impossible === undefined && needs.every((need) => has.has(need)),
  );
}
