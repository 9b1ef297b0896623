// An adapter may omit some data about its nodes ("reports"). It then produces different runs, in
// which fewer violations can be seen. So a list of known bugs records which reports its adapter
// provided.

import {
  type Implementation,
  isReported,
  type AdapterReport,
  ADAPTER_REPORTS,
  omitsSomeReport,
} from '../../../sim/index.ts';
import type { KnownBugListFile } from './format.ts';

/**
 * The field of a list of known bugs that says which optional data its adapter reports. It is left
 * out if the adapter reports everything.
 */
export function adapterReportsField(
  about: Implementation | undefined,
): Pick<KnownBugListFile, 'reports'> {
  if (about === undefined || !omitsSomeReport(about)) return {};
  return { reports: ADAPTER_REPORTS.filter((report) => isReported(about, report)) };
}

/**
 * The kinds of optional node data that the current adapter omits, but that the adapter which wrote
 * the list of known bugs may have reported.
 */
export function missingAdapterReports(
  file: KnownBugListFile,
  about: Implementation | undefined,
): AdapterReport[] {
  return about
    ? (file.reports ?? ADAPTER_REPORTS).filter((report) => !isReported(about, report))
    : [];
}
