// Starts a node in an adapter with the call `start`, and builds its mirror.

import {
  type Configuration,
  type DurableState,
  type NodeId,
  type Options,
  restoreNode,
} from '../../core/index.ts';
import { type Boot, designOf, Unsupported, valueOfSetting } from '../index.ts';
import type { Adapter } from './adapter.ts';
import { type Call, type Hello, OPTIONS_SENT_IF_LISTED } from './messages.ts';
import type { ClusterExtent } from './mirror/extent.ts';
import { adoptMembers } from './mirror/members.ts';
import { Mirror, type MirroredNode } from './mirror/mirror.ts';
import { WrittenLog } from './mirror/written-log.ts';
import { type CallHistory, EMPTY_CALL_HISTORY } from './call-history.ts';
import { RemoteNode } from './remote-node.ts';
import { optionsInSteps, stepsPerTickOf } from './steps.ts';
import {
  configurationFrom,
  toAdapterEntry,
  toAdapterMembers,
  toAdapterSnapshot,
} from './translate.ts';

/**
 * Starts a library's node from its disk, and returns its mirror. `initial` is empty for a node that joins.
 * Errors: throws `Unsupported` if the adapter refuses.
 */
export function startMirroredNode(
  adapter: Adapter,
  root: CallHistory,
  extent: ClusterExtent,
  id: NodeId,
  options: Options,
  initial: Configuration,
  durable: DurableState,
  boot: Boot,
): MirroredNode {
  const { members, commitIndex, seed, incarnation, state, isVerbose, appliedMembers } = boot;
  const remote = new RemoteNode(adapter, `${id}.${incarnation}`, root);
  remote.isVerbose = isVerbose === true;
  const { snapshot, term, votedFor: vote, base, entries, applied = 0 } = durable;
  const { snapshots, joiners } = designOf(adapter.about);
  // A run with cached answers is part of a search, so it needs no stacks, even if it keeps a trace.
  const wantsStacks = remote.isVerbose && root === EMPTY_CALL_HISTORY;
  const pauses = [...(boot.pauses ?? [])].map(([place, goroutines]) => ({ place, goroutines }));
  const failing = [...(boot.failing ?? [])];
  const covered = snapshot?.index ?? 0;
  const written = boot.isWrittenApart === true ? WrittenLog.apartFromSnapshot(durable) : undefined;
  const isWhole =
    snapshots === 'library' || written !== undefined || adapter.about.server !== undefined;
  const kept = isWhole ? entries : entries.filter(({ index }) => index > covered);
  extent.addNodes(members);
  extent.addNodes({ voters: [id] });
  extent.addIndex(Math.max(covered, (entries.at(-1) ?? base).index));
  const {
    refused,
    committed = [],
    status,
  } = remote.ask({
    call: 'start',
    id,
    seed,
    options: adapterOptionsOf(options, adapter.hello),
    members: toAdapterMembers(snapshot?.configuration ?? members),
    term,
    vote,
    commit: Math.max(commitIndex, covered),
    ...(snapshot === null ? {} : { snapshot: toAdapterSnapshot(snapshot) }),
    entries: kept.map(toAdapterEntry),
    ...(state === undefined ? {} : { state }),
    ...(appliedMembers && {
      applied: { index: applied, members: toAdapterMembers(appliedMembers.configuration) },
    }),
    ...ownSettingsOf(adapter.hello, boot.settings),
    ...(initial.voters.length === 0 ? { joins: true } : {}),
    ...(isVerbose === true ? { verbose: true } : {}),
    ...(pauses.length > 0 ? { pauses } : {}),
    ...(failing.length > 0 ? { failing } : {}),
    ...(wantsStacks ? { stacks: true } : {}),
    ...(adapter.hello.wantsClock === true || boot.choices
      ? { clock: (boot.clock ?? 0) * stepsPerTickOf(adapter.hello) }
      : {}),
    ...(boot.choices && { choices: boot.choices }),
  });
  if (refused !== undefined) throw new Unsupported(refused);
  // The mirror ignores a log that lacks the snapshot's last entry, although the library has yet to remove
  // that log.
  const usable = written && snapshot ? { ...durable, base: snapshot, entries: [] } : durable;
  // If the term is written separately, an entry may be durable before its term, which `restoreNode` would
  // reject.
  const enough = { ...usable, term: Math.max(term, (usable.entries.at(-1) ?? usable.base).term) };
  // The built-in Raft refuses leases without CheckQuorum, but a library may protect them otherwise.
  const accepted = { ...options, checkQuorum: true };
  const node = Object.assign(
    restoreNode(id, accepted, joiners === 'empty' ? initial : members, enough),
    {
      options,
      currentTerm: term,
      stableTerm: term,
      isMirror: true,
      waitingCommit: 0,
      remote,
      mirror: new Mirror(adapter, extent, incarnation, {
        currentTerm: term,
        votedFor: vote,
        state,
      }),
    },
  );
  // Only the library can read its term from an opaque disk.
  if (!node.mirror.hasLog) node.currentTerm = status?.term ?? 0;
  node.mirror.appliedAtStart = applied;
  node.mirror.mayStop = failing.length > 0;
  node.mirror.written = written;
  // A test that begins with learners is skipped if the library has none, but only after its nodes have started.
  if (members.learners.length === 0 || adapter.about.can.has('learners'))
    node.mirror.uncheckedStep = incarnation > 1 ? 'restart' : 'start';
  if (!isWhole) node.mirror.logStart = { cause: 'restart', agreesAt: covered };
  if (incarnation > 1 && node.configurationIndex > 0) node.mirror.assumedMembers = 'disk';
  if (appliedMembers !== undefined && appliedMembers.index > node.configurationIndex)
    adoptMembers(node, appliedMembers.index, appliedMembers.configuration, 'disk');
  // The committed entries are applied later, but their configurations are in effect from the start.
  for (const { index, members: changed } of committed) {
    if (changed !== undefined && index > node.configurationIndex)
      adoptMembers(node, index, configurationFrom(changed));
  }
  return node;
}

export function adapterOptionsOf(options: Options, hello: Hello): Call<'start'>['options'] {
  const listed = OPTIONS_SENT_IF_LISTED.filter((name) => hello.options.includes(name));
  return optionsInSteps(hello, {
    electionTimeoutTicksMin: options.electionTimeoutTicksMin,
    electionTimeoutTicksMax: options.electionTimeoutTicksMax,
    heartbeatTicks: options.heartbeatTicks,
    preVote: options.preVote,
    checkQuorum: options.checkQuorum,
    batchSizeMax: options.batchSizeMax,
    inflightMax: options.inflightMax,
    ...Object.fromEntries(listed.map((name) => [name, options[name]])),
  });
}

/** The field `settings` of `start`, for an adapter that has declared library-specific settings. */
export function ownSettingsOf(
  { settings = [] }: Hello,
  chosen?: Boot['settings'],
): Pick<Call<'start'>, 'settings'> {
  if (settings.length === 0) return {};
  return {
    settings: settings.map((one) => ({ name: one.name, value: valueOfSetting(one, chosen) })),
  };
}
