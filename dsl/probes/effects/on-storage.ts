// Probes that check whether an injected storage error was raised, and whether a snapshot or compaction
// happened.

import type { NodeId } from '../../../core/index.ts';
import { faults, type StorageAccess, type World, type HostView } from '../../../sim/index.ts';
import { includesAllSelector, type Scope } from '../../scope/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import type { Remark } from '../../results/result.ts';
import { partialStrikeProbes, counterIncreaseProbe, faultedNodesFinder } from './on-nodes.ts';
import { neverTookEffect, type Probe } from '../probe.ts';

const NO_ERROR_RAISED_TEXT = {
  write: 'no write failed',
  read: 'no read failed',
  save: 'no snapshot failed to save',
  load: 'no snapshot failed to load',
};

const UNCONFIRMED_ERROR_REMARK: Remark = {
  kind: 'unknown-outcome',
  message:
    'may never have taken effect: the adapter did not report whether the library got the error',
  hint: 'let the adapter offer `start-errors` and report `raised`, or add `# keep: REASON`',
};

/** Probes for a failing fsync. The host gets this error, so the adapter need not report it. */
export function syncErrorProbes(nodes: Operand, scope: Scope): readonly Probe[] {
  const isDue = ({ disk }: HostView): boolean => disk.failsNextSync;
  return [
    errorRaisedProbe(nodes, 'write', scope, isDue),
    ...partialStrikeProbes([nodes], scope, ({ disk }) => disk.errors.raised.write),
  ];
}

export function failingDiskProbes(nodes: Operand, scope: Scope): readonly Probe[] {
  const isDue = ({ disk }: HostView): boolean => disk.failingSince >= 0;
  return [errorRaisedProbe(nodes, 'write', scope, isDue)];
}

export function storageErrorProbes(
  nodes: Operand,
  access: StorageAccess,
  scope: Scope,
): readonly Probe[] {
  const hosts = faultedNodesFinder([nodes], scope);
  const isDue = (host: HostView): boolean => faults.isErrorDue(host, access);
  const { raft } = scope.world;
  const isReported = raft.about.can.has('start-errors');
  const stops = (world: World): number =>
    hosts(world).reduce((sum, { disk }) => sum + disk.errors.unclearStops, 0);
  const before = stops(scope.world);
  const effect = {
    ...errorRaisedProbe(nodes, access, scope, isDue),
    otherwise: (world: World) =>
      isReported && stops(world) === before
        ? neverTookEffect(NO_ERROR_RAISED_TEXT[access])
        : UNCONFIRMED_ERROR_REMARK,
  };
  if (isReported)
    return [
      effect,
      ...partialStrikeProbes([nodes], scope, ({ disk }) => disk.errors.raised[access]),
    ];
  return includesAllSelector(nodes, scope) ? [effect, JOINER_MISSES_ERROR_PROBE] : [effect];
}

export function failedCallProbe(nodes: readonly Operand[], call: string, scope: Scope): Probe {
  const count = ({ disk }: HostView): number => disk.errors.raised.write;
  return counterIncreaseProbe(nodes, scope, count, neverTookEffect(`no ${call} failed`));
}

const JOINER_MISSES_ERROR_PROBE: Probe = {
  on: {
    started: (_, { name, life }) =>
      life.incarnation === 1 && {
        kind: 'no-effect',
        message: `does not cover nodes that join later, because the adapter lacks \`start-errors\``,
        hint: `repeat it for ${name} after that node has started`,
      },
  },
};

function errorRaisedProbe(
  nodes: Operand,
  access: StorageAccess,
  scope: Scope,
  isDue: (host: HostView) => boolean,
): Probe & Required<Pick<Probe, 'lasts'>> {
  const hosts = faultedNodesFinder([nodes], scope);
  const count = ({ disk }: HostView): number => disk.errors.raised[access];
  return {
    ...counterIncreaseProbe([nodes], scope, count, neverTookEffect(NO_ERROR_RAISED_TEXT[access])),
    lasts: (world) => hosts(world).some(isDue),
  };
}

/**
 * Counts injected save and write errors. A snapshot that hits one gets no note, because the test asked for
 * it.
 */
const raisedWriteErrors = ({ disk: { errors } }: HostView): number =>
  errors.raised.save + errors.raised.write;
const compactedIndexOf = ({ core, disk }: HostView): number =>
  core?.log.baseIndex ?? disk.base.index;

const snapshotIndexOf = ({ core, disk }: HostView): number => (core ?? disk).snapshot?.index ?? 0;

function notObeyedRemark(instead: string): Remark {
  return {
    kind: 'no-effect',
    message: `was not obeyed: ${instead}`,
    hint: 'check the effect that the test needs, such as `event snapshot-installed`, and add `# keep: REASON`',
  };
}

/**
 * Checks that a node takes the snapshot that it was told to. A library may decline, or wait for further
 * entries.
 */
export function snapshotProbe(id: NodeId, { world }: Scope): Probe {
  const host = world.node(id);
  const { name } = host;
  const failed = raisedWriteErrors(host);
  const applied = host.core?.lastApplied ?? 0;
  const state = (later: World): boolean | Remark => {
    const index = snapshotIndexOf(later.node(id));
    if (index <= applied) return index === applied || raisedWriteErrors(later.node(id)) > failed;
    return notObeyedRemark(
      `the next snapshot of ${name} ended at entry ${index} instead of ${applied}`,
    );
  };
  return {
    on: { state },
    otherwise: () => notObeyedRemark(`${name} stored no snapshot of entry ${applied}`),
  };
}

/** Checks that a node compacts its log exactly up to entry `upTo`. A library may drop fewer or more entries. */
export function compactionProbe(id: NodeId, upTo: number, { world }: Scope): Probe {
  const host = world.node(id);
  const { name } = host;
  const before = compactedIndexOf(host);
  const failed = raisedWriteErrors(host);
  const applied = host.core?.lastApplied ?? 0;
  const inexact = (base: number): Remark =>
    notObeyedRemark(`${name} dropped its log up to entry ${base} instead of ${upTo}`);
  if (upTo <= before) {
    const reason = `${name} had no entry to drop, with \`snapshot.keep\` at ${world.settings.snapshotKeep}`;
    return { on: {}, lasts: () => false, otherwise: () => neverTookEffect(reason) };
  }
  const state = (later: World): boolean | Remark => {
    const node = later.node(id);
    const base = compactedIndexOf(node);
    if (base < upTo) return raisedWriteErrors(node) > failed;
    if (snapshotIndexOf(node) > applied)
      return notObeyedRemark(
        `${name} kept entry ${upTo} until a later snapshot, at tick ${later.now}`,
      );
    return base === upTo || node.compaction.toldToDrop > upTo || inexact(base);
  };
  const otherwise = (later: World): Remark => {
    const base = compactedIndexOf(later.node(id));
    return base > before ? inexact(base) : notObeyedRemark(`${name} dropped no entry`);
  };
  return { on: { state }, otherwise };
}
