// A gap is something that a run did not check. A pass proves nothing about it, so every report counts the gaps.

import {
  CAPABILITIES,
  type Capability,
  type Implementation,
  firstMissingCapability,
  Unsupported,
} from '../declared/implementation.ts';
import { OutsideModel, reportRequiredFor } from '../declared/model.ts';
import { PROPERTIES, type Property, type PropertyId, propertyOf } from './properties.ts';
import {
  canReport,
  isReported,
  isServer,
  type AdapterReport,
  REPORT_TEXTS,
  ADAPTER_REPORTS,
} from '../declared/model.ts';
import { serverSkipReason } from '../declared/server-steps.ts';
import {
  isSkippedForStage,
  stageGap,
  stageSkipReason,
  topicOfCapability,
} from '../declared/stage.ts';

/** Something that a run did not test. */
export interface Gap {
  /**
   * `skipped`: the implementation lacks a capability. `excused`: an exemption applied, because no correct
   * implementation could have done better. `unchecked`: a check was off, or could not see enough.
   */
  readonly kind: 'skipped' | 'excused' | 'unchecked';
  /** A stable `subject/reason` code, such as `convergence/no-majority`. A run lists each code at most once. */
  readonly code: string;
  /** The description that reports print for the code. */
  readonly text: string;
  /** The circumstances of the first occurrence in this run. */
  readonly detail?: string;
}

/**
 * The exemptions under which a check demands nothing, by code. An exemption is valid only if no correct
 * implementation could have done better with the same design, faults and options.
 */
export const EXEMPTION_REASONS = {
  'no-majority': 'a majority of the committed configuration is gone',
  'no-known-majority':
    'a majority of the earlier configuration is gone, and no running node knows that a later one is committed',
  'open-change':
    'a majority of an uncommitted configuration is gone, and the voting rules let no other node win',
  'damaged-leader': 'an entry is damaged in the memory of the leader',
  'removed-disturber':
    'a voter that was removed, or whose addition was lost, campaigns without pre-vote',
  'slow-messages': 'messages and writes are too slow for the election timeout',
  'slow-disk': 'the disk is too slow for this Raft, whose writes were queued throughout a stall',
  'equal-timeouts':
    'election timeouts vary too little to decide an election, or keep every possible winner behind in terms',
  'short-terms': '`maxLeaderTicks` leaves a leader too little time',
  'withheld-ticks':
    'a wiped node still follows a former leader, because the host has stopped its clock to keep it from campaigning',
  'lost-data': 'one of the nodes has lost its data, or is not part of the cluster',
  'not-formed': 'the server needs all voters to form its cluster, and no majority has an entry yet',
  'no-intact-majority':
    'too few nodes are intact for a majority of every configuration that may count',
  'no-source': 'a read-only peer has no intact source, and knows no intact, running member',
  recovery: 'an operator restarted survivors as a new cluster',
  'broken-lease': 'the test broke the clock or timer assumptions of leases',
} as const;

/** The reasons why a check did not run or reached no verdict. Unlike an exemption, these can hide a real bug. */
export const NOT_CHECKED_REASONS = {
  'turned-off': 'the test turned it off',
  'leader-changed': 'the leader changed during the final reads',
  'no-leader': 'there was no leader when the time for that step was over',
  'unfit-source':
    'the source of a read-only peer cannot feed it, and the check does not demand that the peer finds another',
  'still-busy': 'the cluster was still committing or electing when the check ended',
  'long-command': 'the library rejects a command that is longer than any that has succeeded',
  'not-calm': 'a request failed, but the cluster did not become calm',
  'other-failure': 'the copy of the cluster failed in another way first',
  'no-model': 'the check has no model of these requests',
  'too-long': 'the search has given up',
  'unseen-wait': 'the node may have been waiting for a message that was lost or late',
  'not-promised': 'the implementation does not promise it',
  'unknown-leader':
    'a leader without a no-op may need a new write, and the adapter does not report which node leads',
  abandoned: '`explore` abandoned scenarios that never settled',
  'left-to-host': 'the library leaves that to its host',
} as const;

export type GapReason = keyof typeof EXEMPTION_REASONS | keyof typeof NOT_CHECKED_REASONS;

/** The parts of properties that can be reported as not checked on their own, with their names in reports. */
const PROPERTY_PARTS = {
  'recover-alone': 'recovery of a majority alone',
  'catch-up': 'catching up in an idle cluster',
  explore: 'a part of the scope of `explore`',
  'final-reads': 'reads after the recovery',
  'first-tries': 'the first tries of a calm cluster',
  'waiting-clients': 'requests that still waited after the recovery',
  'read-only-peers': 'recovery of read-only peers',
  'lease-reads': 'some lease reads',
  'slow-commits': 'some slow commits',
  'slow-answers': 'some unanswered requests',
  'full-disk': 'stepping down with a full disk',
  'removed-leader': 'stepping down after a removal',
} as const;

export type GapPart = keyof typeof PROPERTY_PARTS;

export type GapSubject = PropertyId | GapPart;

/** An exemption that applies to a run: its code, and a description of the circumstances. */
export interface AppliedExemption {
  readonly code: keyof typeof EXEMPTION_REASONS;
  readonly detail: string;
}

export function appliedExemption(
  code: AppliedExemption['code'],
  detail: string | undefined,
): AppliedExemption | undefined {
  return detail === undefined ? undefined : { code, detail };
}

export const GAP_REASONS = { ...EXEMPTION_REASONS, ...NOT_CHECKED_REASONS };

/** Builds the record that a property, or a part of one, was not checked. */
export function notCheckedGap(subject: GapSubject, reason: GapReason, detail?: string): Gap {
  const name = isPropertyPart(subject) ? PROPERTY_PARTS[subject] : propertyOf(subject).name;
  return {
    kind: reason in EXEMPTION_REASONS ? 'excused' : 'unchecked',
    code: `${subject}/${reason}`,
    text: `${name}: ${GAP_REASONS[reason]}`,
    ...(detail === undefined ? {} : { detail }),
  };
}

function isPropertyPart(subject: GapSubject): subject is GapPart {
  return subject in PROPERTY_PARTS;
}

/** The reason for a skip: something that the implementation cannot do, as a stable code and a sentence. */
export interface Lack {
  readonly code: string;
  readonly reason: string;
  /** A wording that fits every skip with this code. Set if `reason` has details of one test. */
  readonly general?: string;
}

/** Something that an implementation must be able to do, or that its adapter must report. */
export type Requirement = Capability | AdapterReport;

/** The first of `needs` that an implementation cannot do, or that its adapter does not report. */
export function firstUnmetRequirement(
  needs: readonly Requirement[],
  about: Implementation,
): Lack | undefined {
  if (about.stage !== undefined) {
    const later = needs
      .map((need) => stageSkipReason(about, topicOfCapability(need)))
      .find(Boolean);
    if (later !== undefined) return later;
  }
  const missing = needs.find(
    (need) => !(isReport(need) ? isReported(about, need) : about.can.has(need)),
  );
  if (missing === undefined) return undefined;
  if (isReport(missing)) return missingReportReason(missing, about);
  // The library may well have the capability, but its adapter cannot declare it without this report.
  const report = reportRequiredFor(missing);
  if (report !== undefined && !isReported(about, report)) return missingReportReason(report, about);
  return withServerWording(about, {
    code: `needs-${missing}`,
    reason: `it cannot ${CAPABILITIES[missing]}`,
  });
}

/**
 * For a whole server, rewords the reason for a skip in terms of a server's adapter. Libraries keep the reason.
 */
export function withServerWording<One extends Lack>(about: Implementation, lack: One): One {
  const reason = isServer(about) ? serverSkipReason(lack.code, about) : undefined;
  return reason === undefined ? lack : { ...lack, reason };
}

function missingReportReason(report: AdapterReport, about: Implementation): Lack {
  const first = report === 'status' || isReported(about, 'status') ? '' : '`status` and ';
  const advice = `: add ${first}\`${report}\` to \`reports\` in \`hello\``;
  return withServerWording(about, {
    code: `needs-${report}`,
    reason: `its adapter does not report ${REPORT_TEXTS[report]}${canReport(about, report) ? advice : ''}`,
  });
}

function isReport(need: string): need is AdapterReport {
  return ADAPTER_REPORTS.includes(need as AdapterReport);
}

/**
 * Thrown when an unsupported feature aborts a call or a tick halfway. The world is then inconsistent, so the
 * run must end. Any other `Unsupported` only means that one statement cannot run.
 */
export class CannotContinue extends Unsupported {
  readonly lack: Lack;

  constructor(lack: Lack) {
    super(lack.reason);
    this.lack = lack;
  }
}

/** Converts an `Unsupported` that was thrown during a run into the reason for a skip. */
export function skipReasonOfError(error: Unsupported): Lack {
  if (error instanceof CannotContinue) return error.lack;
  const { message: reason, capability, report, setting } = error;
  if (report !== undefined) return { code: `needs-${report}`, reason };
  if (error instanceof OutsideModel) return { code: `model-${error.departure}`, reason };
  if (capability !== undefined) return { code: `needs-${capability}`, reason };
  if (setting !== undefined)
    return { code: `setting-${setting}`, reason, general: `its \`${setting}\` cannot be chosen` };
  return { code: 'refused', reason, general: 'it refused to do what was asked' };
}

/** Throws `Unsupported` unless the adapter provides `report`. For needs that show only while a test runs. */
export function requireReport(about: Implementation, report: AdapterReport): void {
  const lack = firstUnmetRequirement([report], about);
  if (lack !== undefined) throw Object.assign(new Unsupported(lack.reason), { report });
}

/** Builds the record that a whole test, some of its statements or some of its options were skipped. */
export function skipGap(subject: 'test' | 'statements' | 'options', lack: Lack): Gap {
  const { code, reason, general = reason } = lack;
  const gap = {
    kind: 'skipped',
    code: `${subject}/${code}`,
    text: `${subject}: ${general}`,
  } as const;
  return general === reason ? gap : { ...gap, detail: reason };
}

/**
 * The record of the faults that random runs omit because of the library's fault model. Undefined if there are
 * none.
 */
export function faultModelGap({ model = {} }: Implementation): Gap | undefined {
  const { excludes = [], clusterSizes, electionTimeoutTicksMin: least } = model;
  const sizes = clusterSizes ? [`cluster sizes other than ${clusterSizes.join(' or ')}`] : [];
  const timeouts = least === undefined ? [] : [`election timeouts below ${least} message delays`];
  const left = [...new Set(excludes), ...sizes, ...timeouts];
  if (left.length === 0) return undefined;
  const text = `faults outside the library’s model: ${left.join(', ')}`;
  return { kind: 'skipped', code: 'faults/outside-model', text };
}

/** The properties that cannot be checked on an implementation. */
export function uncheckableProperties(about: Implementation): readonly Property[] {
  return PROPERTIES.filter(({ needs }) => firstMissingCapability(needs, about) !== undefined);
}

/** All that a run did not check: what no run on this implementation can check, then what this run `met`. */
export function gapsOf(about: Implementation, met: readonly Gap[]): readonly Gap[] {
  const always = PROPERTIES.flatMap(({ id, name, needs }): Gap[] => {
    const lack = firstUnmetRequirement(needs, about);
    // Properties that need a missing report or a later stage are summarized in one entry each, so skip them
    // here.
    if (lack === undefined || isSkippedForStage(lack) || isReport(lack.code.slice('needs-'.length)))
      return [];
    return [{ kind: 'unchecked', code: `${id}/${lack.code}`, text: `${name}: ${lack.reason}` }];
  });
  const ofStage = about.stage === undefined ? [] : [stageGap(about.stage)];
  const ofSyncs = about.unseenSyncs === undefined ? [] : [durabilityGap(about.unseenSyncs)];
  const all = [...ofStage, ...ofSyncs, ...always, ...met];
  return all.filter(({ code }, offset) => all.findIndex((gap) => gap.code === code) === offset);
}

function durabilityGap(unseenSyncs: string): Gap {
  const text = `durability: the adapter cannot see the syncs of ${unseenSyncs}`;
  return { kind: 'unchecked', code: 'durability/unseen-syncs', text };
}
