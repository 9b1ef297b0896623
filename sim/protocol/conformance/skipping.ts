// Decides which conformance checks to skip for an adapter.

import type { AdapterReport, Stage } from '../../index.ts';
import type { Capability, Hello } from '../messages.ts';
import { serverDeclarationsOf } from '../server/hello.ts';
import type { ConformanceCheck } from './check.ts';
import { isCheckBeyondStage } from './stages.ts';

/** Why a conformance check is skipped. At most one field is set. */
export interface ConformanceSkipReason {
  /** The capability that the check needs, and that the adapter lacks. */
  readonly lacks?: Capability;
  /** The report that the check needs, and that the adapter does not give. */
  readonly unreported?: AdapterReport;
  /** What `model` rules out: a fault, or a number of voters. */
  readonly excluded?: string;
  /** The tested stage, if the check needs a feature of a later one. */
  readonly beyond?: Stage;
  /** The rule that the check tests, and that the adapter waives. */
  readonly waived?: string;
  /** The setup step that the check needs, and at which an earlier check has failed. */
  readonly waitsFor?: string;
}

export function skipOf(
  check: ConformanceCheck,
  hello: Hello,
  stage?: Stage,
): ConformanceSkipReason | undefined {
  if (stage !== undefined && isCheckBeyondStage(check, stage)) return { beyond: stage };
  const { needs = [], reports = [], faults = [], rules = [] } = check;
  const unreported = reports.find((report) => hello.reports?.includes(report) === false);
  if (unreported !== undefined) return { unreported };
  const lacks = needs.find((capability) => !hello.can.includes(capability));
  if (lacks !== undefined) return { lacks };
  const fault = faults.find((one) => hello.model?.excludes?.includes(one));
  if (fault !== undefined) return { excluded: fault };
  const isOfDisk = rules.some((code) => code.endsWith('-not-durable'));
  if (isOfDisk && serverDeclarationsOf(hello)?.inMemory === true) return { excluded: 'crashes' };
  if (check.delaysWrites && hello.unseenSyncs !== undefined) return { excluded: 'disk-faults' };
  const voters = votersFor(check, hello);
  if (hello.model?.clusterSizes?.includes(voters) === false)
    return { excluded: `${voters} voters` };
  const waived = rules.find((code) => hello.waivers?.some(({ rule }) => rule === code));
  return waived === undefined ? undefined : { waived };
}

/** How many voters the cluster of a conformance check begins with. */
export function votersFor(
  { voters = 3 }: Pick<ConformanceCheck, 'voters'>,
  { model }: Hello,
): number {
  if (voters !== 'any') return voters;
  return model?.clusterSizes?.toSorted((a, b) => a - b).find((size) => size >= 3) ?? 3;
}
