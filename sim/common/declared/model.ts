// How much an adapter reports about its library, and which faults the library is designed to survive.

import { type Capability, type Implementation, Unsupported } from './implementation.ts';

/** What an adapter can report beyond a black box. `messages` and `writes` each need `status`. */
export const ADAPTER_REPORTS = ['status', 'messages', 'writes'] as const;

export type AdapterReport = (typeof ADAPTER_REPORTS)[number];

export function isReported(
  { reports }: Pick<Implementation, 'reports'>,
  report: AdapterReport,
): boolean {
  return reports?.has(report) ?? true;
}

/**
 * Placeholder term for a command whose log entry the adapter does not report. No leader has term 0. The index
 * of such a command is its position among the applied commands, not in the log.
 */
export const UNREPORTED_TERM = 0;

/** The reports that an adapter leaves out, in the order in which it can add them. */
export function missingReports(about: Implementation): readonly AdapterReport[] {
  return ADAPTER_REPORTS.filter((report) => !isReported(about, report));
}

/**
 * The value that server kits declare as `unseenSyncs`. For a server, the kit and not the adapter's author
 * decides on messages, files and the fault model.
 */
const SERVER_FILES = "the node's own files";

/** Whether the implementation is a whole server that runs under a server kit, as opposed to a library. */
export function isServer(about: Implementation): boolean {
  const { server, unseenSyncs, options, design, model } = about;
  if (server !== undefined || unseenSyncs === SERVER_FILES) return true;
  // A server kit of release 1.0 with power cuts on sets neither field above. It can be recognized only by its
  // timeouts, which are all fixed and have a minimum.
  const hasFixedTimeouts = options?.size === 1 && (design?.heartbeatsPerTimeout ?? 0) > 0;
  const hasMinimum =
    model?.electionTimeoutTicksMin !== undefined && about.stepsPerTick === undefined;
  return (
    !isReported(about, 'writes') && hasFixedTimeouts && (hasMinimum || about.hasChoices === true)
  );
}

/** Whether an adapter can add a report to `reports`. The protocol rules out `writes` together with `unseenSyncs`. */
export function canReport(about: Implementation, report: AdapterReport): boolean {
  if (report === 'status') return true;
  return !isServer(about) && (report === 'messages' || about.unseenSyncs === undefined);
}

/** The reports that an adapter can add next. */
export function addableReports(about: Implementation): readonly AdapterReport[] {
  if (!isReported(about, 'status')) return ['status'];
  return missingReports(about).filter((one) => canReport(about, one));
}

/** An implementation as it would be with one more report, and no other change of its adapter. */
export function withReport(about: Implementation, report: AdapterReport): Implementation {
  const can = new Set<Capability>(about.can);
  if (report === 'writes') can.add('given-logs');
  return { ...about, can, reports: new Set([...(about.reports ?? ADAPTER_REPORTS), report]) };
}

/** Whether an adapter leaves out any report. */
export function omitsSomeReport({ reports }: Implementation): boolean {
  return reports !== undefined && reports.size < ADAPTER_REPORTS.length;
}

/** Whether a read is proposed like a command, and answered when that is applied. */
export function readsThroughLog(about: Implementation): boolean {
  return !about.can.has('reads');
}

/** For each report, the phrase that completes "does not report …". */
export const REPORT_TEXTS: Readonly<Record<AdapterReport, string>> = {
  status: 'roles and terms',
  messages: 'what messages say',
  writes: 'logs and what is stored',
};

/** For each report, the capabilities that an adapter can only have if it provides that report. */
const CAPABILITIES_NEEDING_REPORT: Readonly<Record<AdapterReport, readonly Capability[]>> = {
  status: [
    'campaign',
    'timeouts',
    'transfer',
    'forced-campaigns',
    'step-down',
    'forget-leader',
    'exact-leader',
    'aborted-transfers',
    'steady-quorum-checks',
    'reported-configuration',
  ],
  messages: [],
  writes: [
    'changes',
    'joint-consensus',
    'learners',
    'explicit-joint',
    'snapshots',
    'exact-snapshots',
    'progress',
    'given-logs',
    'slow-apply',
    'durable-state-machine',
    'stalled-disks',
    'probing-heartbeats',
    'prompt-answers',
  ],
};

/** What an adapter must report before it can have a capability, if anything. */
export function reportRequiredFor(capability: string): AdapterReport | undefined {
  return ADAPTER_REPORTS.find((report) =>
    CAPABILITIES_NEEDING_REPORT[report].includes(capability as Capability),
  );
}

/** Faults that a library may declare to be outside its model. */
export const EXCLUDABLE_FAULTS = {
  reordering: 'a link delivers messages out of order',
  duplication: 'a link delivers a message twice',
  'mixed-options': 'nodes of one cluster have different options',
  'disk-faults': 'a disk or a state machine is slow, fails or loses data',
  'timing-faults': 'a node pauses, a clock drifts, or the usual latency is changed',
  crashes: 'a node crashes',
  clients: 'a client sends a request',
} as const;

export type ExcludableFault = keyof typeof EXCLUDABLE_FAULTS;

/**
 * The faults and clusters that a library is designed for. Limits random runs and the suite, but turns off no
 * rule.
 */
export interface FaultModel {
  readonly excludes?: readonly ExcludableFault[];
  /** The numbers of voters with which a cluster may start. Default: all. */
  readonly clusterSizes?: readonly number[];
  /** The shortest election timeout with which the library works if a message takes one tick. */
  readonly electionTimeoutTicksMin?: number;
}

/** A way in which a test can go outside a library's fault model. */
export type FaultModelDeparture = ExcludableFault | 'cluster-size' | 'short-timeout';

/**
 * Whether the library's fault model excludes `departure`. `voters` is the cluster's initial number of voters.
 */
export function isOutsideFaultModel(
  { model }: Implementation,
  departure: FaultModelDeparture,
  voters = 0,
): boolean {
  if (departure === 'cluster-size') return model?.clusterSizes?.includes(voters) === false;
  if (departure === 'short-timeout') return model?.electionTimeoutTicksMin !== undefined;
  return model?.excludes?.includes(departure) === true;
}

/** Describes a departure from the fault model, such as `a link delivers a message twice`. */
export function departureText({ model }: Implementation, departure: FaultModelDeparture): string {
  if (departure === 'short-timeout')
    return `an election timeout is shorter than ${model?.electionTimeoutTicksMin ?? 0} ticks`;
  if (departure !== 'cluster-size') return EXCLUDABLE_FAULTS[departure];
  return `the number of voters at the start is not ${(model?.clusterSizes ?? []).join(' or ')}`;
}

/**
 * The subject of "… rules out that …" in the reason for a skip. A kit can exclude a fault that the adapter's
 * author never listed, so the text names the declaration behind the exclusion.
 */
function exclusionSourceText(about: Implementation, departure: FaultModelDeparture): string {
  const { unseenSyncs, server } = about;
  if (server?.inMemory === true && (departure === 'disk-faults' || departure === 'crashes'))
    return 'its adapter declares `inMemory`, which';
  if (departure === 'disk-faults' && server !== undefined && unseenSyncs !== undefined)
    return about.cannotCutPower === true
      ? 'its kit cannot cut the power on this system, which'
      : 'its adapter has power cuts off, which';
  if (departure === 'disk-faults' && unseenSyncs !== undefined)
    return `its adapter does not see the syncs of ${unseenSyncs}, which`;
  const isOfTimes = departure === 'mixed-options' || departure === 'short-timeout';
  return isOfTimes && isServer(about) ? 'the server has fixed timeouts, which' : 'its model';
}

/**
 * Thrown when a test that must stay within the library's fault model is about to leave it. The test is skipped.
 */
export class OutsideModel extends Unsupported {
  readonly departure: FaultModelDeparture;

  constructor(about: Implementation, departure: FaultModelDeparture) {
    super(
      `${exclusionSourceText(about, departure)} rules out that ${departureText(about, departure)}`,
    );
    this.departure = departure;
  }
}
