// Notes on properties and events whose value Whitewater supplies, because the library under test reports
// another value or none.

import type { Options } from '../../../core/index.ts';
import {
  configurationText,
  designOf,
  type SimulatedHost,
  type StandIns,
  type World,
} from '../../../sim/index.ts';
import { OPTION_NAMES } from '../../words/properties.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';

/** Returns a note if Whitewater has supplied a node's value, and undefined if the value is the library's own. */
export type SubstitutedValueCheck = (host: SimulatedHost, world: World) => Remark | undefined;

const REPORT_OWN_VALUE_HINT = 'let the adapter report the library’s value in `own`';

function standInsAt({ core }: SimulatedHost, { raft }: World): StandIns | undefined {
  return core === null ? undefined : raft.library?.standIns?.(core);
}

export const correctedCommitNote: SubstitutedValueCheck = (host, world) => {
  const own = standInsAt(host, world)?.commitIndex;
  const { core, name } = host;
  if (own === undefined || core === null) return undefined;
  let because = 'the report takes effect only with a later call';
  if (own < core.commitIndex) because = 'its snapshot or its applied entries reach that far';
  else if (own > core.log.lastIndex) because = 'its log ends there';
  return substitutionRemark(
    `depends on a corrected commit index: in tick ${world.now}, the library reports ${own} on ${name}, and Whitewater counts ${core.commitIndex}, because ${because}`,
    REPORT_OWN_VALUE_HINT,
  );
};

/**
 * Returns a note if the result of `ask` depends on a commit index that Whitewater has corrected. To find out,
 * it temporarily puts back the library's own indexes, node by node, and names the node at which the result
 * flips.
 */
export function noteIfCommitCorrectionMatters(
  world: World,
  ask: () => boolean,
): Remark | undefined {
  const corrected = world.nodes.flatMap((host) => {
    const own = standInsAt(host, world)?.commitIndex;
    const { core } = host;
    return own === undefined || core === null
      ? []
      : { core, own, counted: core.commitIndex, remark: correctedCommitNote(host, world) };
  });
  if (corrected.length === 0) return undefined;
  const answer = ask();
  let first: Remark | undefined;
  try {
    for (const { core, own, remark } of corrected) {
      core.commitIndex = own;
      first = ask() === answer ? undefined : (first ?? remark);
    }
  } finally {
    for (const { core, counted } of corrected) core.commitIndex = counted;
  }
  return first;
}

const CONFIGURATION_SOURCE_TEXT = {
  disk: 'read it from the disk at the restart',
  snapshot: 'read it from the installed snapshot',
  truncation: 'rolled it back when the log was truncated',
};

const REPORT_CONFIGURATION_HINT = 'let the adapter report the configuration in `members`';
const WAIT_FOR_REPORT_HINT = 'the node’s own configuration is checked once its writes are durable';

const inferredConfigurationNote: SubstitutedValueCheck = (host, world) => {
  const { members: from, reportedMembers } = standInsAt(host, world) ?? {};
  if (from === undefined || host.core === null) return undefined;
  const own = reportedMembers && `, but the library reports ${configurationText(reportedMembers)}`;
  return substitutionRemark(
    `depends on an assumption: ${host.name} is assumed to use the configuration ${configurationText(host.core.configuration)}, because Whitewater ${CONFIGURATION_SOURCE_TEXT[from]}${own ?? ''}`,
    reportsConfiguration(world) ? WAIT_FOR_REPORT_HINT : REPORT_CONFIGURATION_HINT,
  );
};

export function reportsConfiguration({ raft }: World): boolean {
  return raft.about.can.has('reported-configuration');
}

const LOG_START_CAUSE_TEXT = {
  restart: 'was restarted without the entries that its snapshot covers',
  compaction: 'has dropped entries that no snapshot covers',
  'covered-write': 'has rewritten entries that its snapshot covers',
};

const differentLogStartNote: SubstitutedValueCheck = (host, world) => {
  const cause = standInsAt(host, world)?.logStart;
  if (cause === undefined) return undefined;
  return substitutionRemark(
    `depends on Whitewater’s copy of the log of ${host.name}, which begins at another entry: the library ${LOG_START_CAUSE_TEXT[cause]}`,
    REPORT_OWN_VALUE_HINT,
  );
};

const lastReportedTermNote: SubstitutedValueCheck = ({ id, name, hasOpaqueDisk, life }) => {
  if (life.condition !== 'down' || !hasOpaqueDisk) return undefined;
  return substitutionRemark(
    `depends on the last term that ${name} reported, because Whitewater cannot read its disk`,
    `write \`restart ${id}\` first to get the stored term`,
  );
};

const campaignBlockedByHostNote: SubstitutedValueCheck = (host, world) => {
  if (standInsAt(host, world)?.isHeldBack !== true) return undefined;
  return substitutionRemark(
    `depends on the simulated host, which keeps the wiped ${host.name} from campaigning until it knows that it was added again`,
    'add the node under a new number',
  );
};

const stoppedByHostNote: SubstitutedValueCheck = ({ name, core, identity }) => {
  const removal = identity.removalStops.at(-1);
  if (removal === undefined || (core?.configurationIndex ?? 0) > removal) return undefined;
  return substitutionRemark(
    `depends on the simulated host, which stopped ${name}, because the library kept leading after its removal`,
    'write `no host help` above the removal',
  );
};

function assumedOptionNote(option: keyof Options): SubstitutedValueCheck {
  return (_, { raft: { about } }) => {
    const isDerived = option === 'heartbeatTicks' && designOf(about).heartbeatsPerTimeout > 0;
    if (about.options?.has(option) !== false || option in about.fixed || isDerived)
      return undefined;
    return substitutionRemark(
      `depends on Whitewater’s value of \`${option}\`, which the library neither takes nor declares`,
      REPORT_OWN_VALUE_HINT,
    );
  };
}

/** How often an event has happened on a node. */
function countOf({ events }: SimulatedHost, event: string): number {
  const counts: ReadonlyMap<string, number> = events.counts;
  return counts.get(event) ?? 0;
}

const inferredRollbackNote: SubstitutedValueCheck = (host, world) => {
  if (reportsConfiguration(world) || countOf(host, 'configuration-rolled-back') === 0)
    return undefined;
  return substitutionRemark(
    `depends on an assumption: ${host.name} is assumed to roll its configuration back, because it truncated a configuration entry`,
    REPORT_CONFIGURATION_HINT,
  );
};

/** Whether a check finds an assumption that a reported configuration would replace. */
export function isOfConfiguration(check: SubstitutedValueCheck): boolean {
  return check === inferredConfigurationNote || check === inferredRollbackNote;
}

const inferredTransferNote: SubstitutedValueCheck = (host) => {
  const proven = countOf(host, 'timeout-now-sent') + countOf(host, 'transfer-aborted');
  if (countOf(host, 'transfer-started') <= proven) return undefined;
  return substitutionRemark(
    `depends on an event that the library does not report: ${host.name} did not reject the transfer, but may have ignored it`,
    'wait for `event timeout-now-sent`',
  );
};

/** The substitutions that can affect each property or event. `noteIfCommitCorrectionMatters` handles the commit index. */
export const SUBSTITUTED_VALUE_CHECKS: Readonly<
  Partial<Record<string, readonly SubstitutedValueCheck[]>>
> = {
  state: [stoppedByHostNote, campaignBlockedByHostNote],
  term: [lastReportedTermNote, campaignBlockedByHostNote],
  config: [inferredConfigurationNote],
  oldConfig: [inferredConfigurationNote],
  learners: [inferredConfigurationNote],
  committedConfig: [inferredConfigurationNote],
  settledConfig: [inferredConfigurationNote],
  firstIndex: [differentLogStartNote],
  logLength: [differentLogStartNote],
  log: [differentLogStartNote],
  electionTimeout: [assumedOptionNote('electionTimeoutTicksMax')],
  ...Object.fromEntries(OPTION_NAMES.map((option) => [option, [assumedOptionNote(option)]])),
  'campaign-started': [campaignBlockedByHostNote],
  'vote-requested': [campaignBlockedByHostNote],
  'stepped-down': [stoppedByHostNote],
  'configuration-rolled-back': [inferredRollbackNote],
  'transfer-started': [inferredTransferNote],
};

/** If the adapter does not report its log, `has not committed` can only check that a command is not applied. */
export const unreportedCommitNote: SubstitutedValueCheck = ({ hasOpaqueDisk }) => {
  if (!hasOpaqueDisk) return undefined;
  return substitutionRemark(
    'counts a command as committed only once it is applied, because the adapter does not report its log',
    'let the adapter report `writes`',
  );
};
