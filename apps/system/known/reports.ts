// An adapter that reports less than the one that wrote a list makes other runs, and sees fewer rules break in them.

import {
  findRule,
  type Implementation,
  isReported,
  type AdapterReport,
  ADAPTER_REPORTS,
  omitsSomeReport,
  reportsNeededBy,
} from '../../../sim/index.ts';
import { casesOf } from './cases.ts';
import type { KnownFile } from './format.ts';

/** What a list says about the reports of its adapter: nothing if it has all. */
export function reportsField(about: Implementation | undefined): Pick<KnownFile, 'reports'> {
  if (about === undefined || !omitsSomeReport(about)) return {};
  return { reports: ADAPTER_REPORTS.filter((report) => isReported(about, report)) };
}

/** The reports that the list may rely on, and the adapter lacks. */
export function lostReports(file: KnownFile, about: Implementation | undefined): AdapterReport[] {
  return about
    ? (file.reports ?? ADAPTER_REPORTS).filter((report) => !isReported(about, report))
    : [];
}

/** Whether the list is known to rely on some reports. Before version 3, only the rules of its cases show that. */
export function reliesOn(file: KnownFile, reports: readonly AdapterReport[]): boolean {
  if (file.version >= 3) return reports.length > 0;
  return casesOf(file).some(({ one }) => {
    const rule = findRule(one.rule);
    return rule !== undefined && reportsNeededBy(rule).some((report) => reports.includes(report));
  });
}
