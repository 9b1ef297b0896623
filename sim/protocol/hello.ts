// Validates an adapter's answer to `hello`, and turns it into the `Implementation` that the checks read.

import {
  ADDABLE_CAPABILITIES,
  type Capability,
  designFromContract,
  type FaultModel,
  sanitizedLine,
  HELLO_DEFAULTS,
  type Implementation,
  NEWEST_EDITION,
  ADAPTER_REPORTS,
  SETTING_MAX,
  waiverProblem,
} from '../index.ts';
import { AdapterFailure } from './connection.ts';
import type { Hello } from './messages.ts';
import { contradictionInReports } from './reports.ts';
import type { KitHello } from './schema/server.ts';
import { serverDeclarationsOf, wholeServerOf } from './server/hello.ts';
import { stepsPerTickOf, USUAL_ELECTION_TIMEOUT_TICKS } from './steps.ts';

/** Events of the built-in Raft that cannot be derived from a library's status, messages and writes. */
const UNREPORTED_EVENTS = [
  'attach-refused',
  'attached',
  'checksum-mismatch',
  'learner-caught-up',
  'snapshot-refused',
  'source-lost',
];

/** The design choices that an adapter declares in `contract`, with every default filled in. */
export type Contract = Required<NonNullable<Hello['contract']>>;

/** The adapter's `contract`, with defaults for the fields that it leaves out. */
export function contractOf({ contract = {} }: Hello): Contract {
  const stated = Object.entries(contract).filter(([, value]) => value !== undefined);
  const implied = contract.firstEntry === 'members' && { joiners: 'empty' as const };
  return { ...HELLO_DEFAULTS.contract, ...implied, ...Object.fromEntries(stated) };
}

/**
 * Describes a library by its answer to `hello`.
 * Errors: throws an `AdapterFailure` if the answer contradicts itself.
 */
export function implementationOf(hello: Hello): Implementation {
  const contradiction = contradictionIn(hello);
  if (contradiction !== undefined) {
    throw new AdapterFailure('unclear', `the adapter’s answer to \`hello\` ${contradiction}`);
  }
  const { name, version, options, operations = [], added = [] } = hello;
  const contract = contractOf(hello);
  const { configuration } = contract;
  const design = designFromContract(contract, hello.fixed?.noOp === true ? 'no-op' : 'command');
  const fixed = fixedOptions(hello);
  const server = serverDeclarationsOf(hello);
  return {
    name,
    version,
    can: capabilitiesOf(hello, contract, fixed),
    unreported: new Set([
      ...UNREPORTED_EVENTS,
      ...(configuration === 'append' ? [] : ['configuration-rolled-back']),
      ...(hello.can.includes('aborted-transfers') ? [] : ['transfer-aborted']),
    ]),
    options: new Set([
      'electionTimeoutTicksMin',
      ...(design.heartbeatsPerTimeout > 0 ? [] : ['heartbeatTicks']),
      ...options,
    ]),
    fixed,
    membersCountOn: configuration,
    appliesDuringWrite: contract.applies === 'during-write',
    removedLeaderStepsDown: design.removedLeader !== 'keeps-leading',
    isAlwaysCurrent: false,
    design,
    settings: hello.settings ?? [],
    writeOrder: hello.writeOrder ?? HELLO_DEFAULTS.writeOrder,
    reports: new Set(hello.reports ?? ADAPTER_REPORTS),
    failOn: hello.failOn ?? 'act',
    waivers: [
      ...(hello.waivers ?? []),
      ...(hello.bounds ?? []).map(({ rule, timeouts, reason }) => ({
        rule,
        reason: `It fails only after ${timeouts} election timeouts. ${reason}`,
        timeouts,
      })),
    ],
    model: modelOf(hello),
    ...(hello.wantsChoices === true && { hasChoices: true }),
    ...(stepsPerTickOf(hello) > 1 && { stepsPerTick: stepsPerTickOf(hello) }),
    ...(hello.unseenSyncs !== undefined && { unseenSyncs: sanitizedLine(hello.unseenSyncs) }),
    ...(server && { server: wholeServerOf(server, hello) }),
    ...((hello as KitHello).cannotCutPower === true && { cannotCutPower: true }),
    ...((hello as KitHello).syncKeepsName === true && { syncKeepsName: true }),
    ...((hello as KitHello).threads === true && { hasThreads: true }),
    ...(hello.places && { places: hello.places }),
    ...(operations.length > 0 && { operations }),
    ...(added.length > 0 && { added }),
    ...(hello.identicalSnapshots === true && { needsIdenticalSnapshots: true }),
  };
}

/**
 * The library's fault model. `unseenSyncs` excludes disk faults, because a sync that is not seen cannot be
 * delayed.
 */
function modelOf(hello: Hello): FaultModel {
  const { unseenSyncs } = hello;
  const inTicks = stepsPerTickOf(hello) > 1 && {
    electionTimeoutTicksMin: USUAL_ELECTION_TIMEOUT_TICKS,
  };
  const model = { ...hello.model, ...inTicks };
  if (unseenSyncs === undefined) return model;
  return { ...model, excludes: [...(model.excludes ?? []), 'disk-faults'] };
}

function fixedOptions(hello: Hello): Implementation['fixed'] {
  const { options, fixed } = hello;
  const { noOp, jointConsensus, ...defaults } = HELLO_DEFAULTS.fixed;
  const all = {
    noOp,
    leaseReads: serverDeclarationsOf(hello)?.reads === 'lease',
    ...defaults,
    jointConsensus,
    ...fixed,
  };
  const adjustable = new Set<string>(options);
  return Object.fromEntries(Object.entries(all).filter(([name]) => !adjustable.has(name)));
}

function capabilitiesOf(
  hello: Hello,
  contract: Contract,
  fixed: Implementation['fixed'],
): ReadonlySet<Capability> {
  const { can, options, reports } = hello;
  const all = new Set<Capability>(can.filter((capability) => capability !== 'lost-messages'));
  if (fixed.preVote !== false) all.add('pre-vote');
  if (fixed.checkQuorum !== false) all.add('check-quorum');
  // A library that cannot choose for each read uses its lease for all of them.
  if (all.has('lease-reads')) all.add('reads-beside-leases');
  if (fixed.leaseReads !== false && all.has('reads')) all.add('lease-reads');
  const isLimited = !all.has('joint-consensus') || options.includes('jointConsensus');
  if (isLimited && all.has('changes')) all.add('single-changes');
  if (fixed.noOp !== false) all.add('no-op');
  if (contract.configuration === 'append') all.add('members-on-append');
  if (contract.terms !== 'mapped') all.add('plain-terms');
  const takesLogs =
    serverDeclarationsOf(hello)?.functions.includes('save') ?? reports?.includes('writes');
  if (contract.firstEntry !== 'members' && takesLogs !== false) all.add('given-logs');
  // Only a server with a view was promised tidy values. Any other adapter gets commands as they are.
  const server = serverDeclarationsOf(hello);
  if (server === undefined || server.anyValues === true) all.add('any-values');
  // A library's transport, with its timeouts, is part of the adapter.
  if (server !== undefined) all.add('own-deadlines');
  if (contract.firstLeader !== 'founder') all.add('first-election');
  if (contract.ids !== 'never-reused') all.add('reused-ids');
  if (contract.demotions !== 'impossible' && all.has('learners')) all.add('demotions');
  if (contract.removedNodes === 'told') all.add('telling-removed');
  if (contract.removedNodes !== 'stopped-by-host') all.add('running-removed');
  if (contract.snapshots !== 'library' && all.has('snapshots')) all.add('exact-snapshots');
  return all;
}

/** Contract values that require a capability, as [field, value, capability]. */
const CAPABILITIES_REQUIRED_BY_CONTRACT = [
  ['snapshots', 'library', 'snapshots'],
  ['removedNodes', 'told', 'changes'],
  ['removedLeader', 'steps-down-later', 'changes'],
] as const;

function contradictionIn(hello: Hello): string | undefined {
  const { can, options, fixed = {}, contract = {} } = hello;
  const both = options.find((option) => option in fixed);
  if (both !== undefined) {
    return `has \`${both}\` in both \`options\` and \`fixed\`: keep it in \`options\` if a test can choose it, and otherwise in \`fixed\``;
  }
  if (contract.firstEntry === 'members' && contract.joiners === 'first-members') {
    return 'says that the initial configuration is in the first entry, but also that a node with an empty log knows it: leave out `contract.joiners`';
  }
  if (fixed.jointConsensus === true && !can.includes('joint-consensus')) {
    return 'has `fixed.jointConsensus`, but `can` lacks `joint-consensus`: add the second, or remove the first';
  }
  if (can.includes('joint-consensus') && !can.includes('changes')) {
    return 'has `joint-consensus` in `can`, but not `changes`: add the second, or remove the first';
  }
  if (can.includes('explicit-joint') && !can.includes('joint-consensus')) {
    return 'has `explicit-joint` in `can`, but not `joint-consensus`: add the second, or remove the first';
  }
  if (can.includes('late-write-errors') && !can.includes('write-errors')) {
    return 'has `late-write-errors` in `can`, but not `write-errors`: add the second, or remove the first';
  }
  for (const [field, value, capability] of CAPABILITIES_REQUIRED_BY_CONTRACT) {
    if (contract[field] !== value || can.includes(capability)) continue;
    return `says that \`contract.${field}\` is \`${value}\`, but \`can\` lacks \`${capability}\`: add it there, or leave out \`contract.${field}\``;
  }
  return (
    contradictionInSettings(hello) ??
    contradictionInReports(hello) ??
    contradictionInWaivers(hello) ??
    contradictionInBounds(hello) ??
    contradictionInUnseenSyncs(hello) ??
    contradictionInOperations(hello) ??
    contradictionInAdditions(hello)
  );
}

function contradictionInUnseenSyncs(hello: Hello): string | undefined {
  const { unseenSyncs, reports } = hello;
  if (unseenSyncs === undefined) return undefined;
  if ((reports?.includes('writes') ?? true) && serverDeclarationsOf(hello) === undefined)
    return 'has `unseenSyncs`, but its `reports` include `writes`: leave out one of them';
  if (unseenSyncs.trim() !== '') return undefined;
  return 'has an empty `unseenSyncs`: name what makes those syncs, such as "RocksDB", or leave it out';
}

/** The rules whose time limit an adapter can raise, each with its default limit in minimum election timeouts. */
const DEFAULT_TIMEOUTS_BY_RULE = new Map([
  ['leads-without-quorum', 2],
  ['shutdown-hangs', 3],
]);

function contradictionInBounds({ bounds = [], waivers = [] }: Hello): string | undefined {
  for (const { rule, timeouts, reason } of bounds) {
    const usual = DEFAULT_TIMEOUTS_BY_RULE.get(rule);
    if (usual === undefined)
      return `has a bound for \`${rule}\`, but only \`${[...DEFAULT_TIMEOUTS_BY_RULE.keys()].join('`, `')}\` can have one: remove it from \`bounds\``;
    if (timeouts <= usual)
      return `gives \`${rule}\` ${timeouts} of the ${usual} timeouts that it allows anyway: remove it from \`bounds\``;
    if ([...waivers, ...bounds].filter((other) => other.rule === rule).length > 1)
      return `has \`${rule}\` twice in \`waivers\` and \`bounds\`: keep one`;
    if (reason.trim() === '')
      return `has a bound for \`${rule}\` without a reason: say in \`reason\` why the library needs that time`;
  }
  return undefined;
}

function contradictionInWaivers({ waivers = [] }: Hello): string | undefined {
  for (const { rule, reason } of waivers) {
    const problem = waiverProblem(rule);
    if (problem !== undefined) return `has a waiver, but ${problem}: remove it from \`waivers\``;
    if (reason.trim() === '')
      return `waives \`${rule}\` without a reason: say in \`reason\` why the library is safe all the same`;
  }
  return undefined;
}

function contradictionInOperations({ operations = [] }: Hello): string | undefined {
  const names = operations.map(({ name }) => name.toLowerCase());
  for (const [offset, { name, min = 0, max }] of operations.entries()) {
    if (!/^[a-z][a-z0-9]{0,59}$/i.test(name))
      return `has an operation ${JSON.stringify(name.slice(0, 70))}: use up to 60 letters and digits, and begin with a letter`;
    if (names.indexOf(name.toLowerCase()) < offset)
      return `has the operation \`${name}\` twice: remove one`;
    if (max === undefined && min > 0)
      return `gives the operation \`${name}\` a \`min\`, but no \`max\`: add that, or leave out both if it takes no number`;
    if (max !== undefined && (min > max || max > SETTING_MAX))
      return `says that the number of \`${name}\` goes from ${min} to ${max}: choose min ≤ max ≤ ${SETTING_MAX}`;
  }
  return undefined;
}

function contradictionInAdditions(hello: Hello): string | undefined {
  const { can, settings = [], added = [] } = hello;
  const declared = new Set<string>(can);
  const names = [
    ...ADDABLE_CAPABILITIES.filter((one) => declared.has(one)),
    ...settings.map(({ name }) => name),
  ];
  for (const { name, edition } of added) {
    if (!names.includes(name))
      return `has ${JSON.stringify(name)} in \`added\`: name one of its \`settings\`, or one of these in its \`can\`: ${ADDABLE_CAPABILITIES.join(', ')}`;
    if (!/^\d+\.\d+$/.test(edition))
      return `says that \`${name}\` was added in edition ${JSON.stringify(edition)}: name one such as "${NEWEST_EDITION}"`;
  }
  return undefined;
}

function contradictionInSettings({ settings = [] }: Hello): string | undefined {
  const names = settings.map(({ name }) => name.toLowerCase());
  for (const [offset, { name, min, max, usual }] of settings.entries()) {
    if (!/^[a-z][a-z0-9]*$/i.test(name))
      return `has a setting ${JSON.stringify(name)}: use only letters and digits, and begin with a letter`;
    if (names.indexOf(name.toLowerCase()) < offset)
      return `has the setting \`${name}\` twice: remove one`;
    if (usual < min || usual > max || max > SETTING_MAX)
      return `says that \`${name}\` is usually ${usual}, and goes from ${min} to ${max}: choose min ≤ usual ≤ max ≤ ${SETTING_MAX}`;
  }
  return undefined;
}
