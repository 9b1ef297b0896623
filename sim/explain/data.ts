// Which entry wrote a value, and where a command is: in a log, or still with its client.

import type { Ask } from '../../core/client/index.ts';
import type { Entry, NodeId } from '../../core/index.ts';
import { commandText, decodeCommand, isReadCommand } from '../common/command.ts';
import { askText } from '../common/text/describe-requests.ts';
import { positionName } from '../common/endpoint.ts';
import { internalStateOf } from '../common/node-view.ts';
import { isRunning } from '../node/simulated-host.ts';
import { StateMachine } from '../node/state-machine.ts';
import { requestOutcomeClause } from './clients.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import { commitEventOf, type RunningHostView } from './seen.ts';
import { applyLagClause } from './unreported.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** Why a key has its value at a node; `key` null stands for the value of the last command. */
export function whyValue(world: CheckedWorld, id: NodeId, key: string | null): readonly Reason[] {
  const host = world.node(id);
  // Only the built-in state machine has keys.
  if (!isRunning(host) || world.setup.service !== undefined) return [];
  if (host.hasOpaqueDisk) return oneReasonPerClause(applyLagClause(world, host));
  const { lastApplied: applied } = host.machine;
  const { committedIndex: committed } = world.checker;
  const writes = effectiveWritesOf(world, host);
  const last = writes.findLast((entry) => isWriteOf(key, entry));
  const commit = last && commitEventOf(world, last);
  const written = last && clause('written', [id], { ...last, key, tick: commit?.tick }, commit);
  const missed = unappliedWriteClause(world, host, key);
  return oneReasonPerClause(
    missed ?? written ?? neverWrittenClause(host, writes, key),
    applied < committed
      ? clause('applied', [id], { applied, committed }, { kind: 'apply', node: id })
      : undefined,
  );
}

/** The commands that took effect at a node after its snapshot, found by applying them again. */
function effectiveWritesOf(world: CheckedWorld, host: RunningHostView): readonly Entry[] {
  const { log, snapshot } = host.core;
  const replayed =
    log.baseIndex > 0 && snapshot !== null
      ? StateMachine.ofText(snapshot.data)
      : new StateMachine(world.setup.sessionsMax);
  return entriesOf(host).filter((entry) => {
    if (entry.index <= replayed.lastApplied || entry.index > host.machine.lastApplied) return false;
    const { effects } = replayed;
    return replayed.apply(entry).outcome === 'done' && replayed.effects > effects;
  });
}

function keyOf(entry: Entry): string | null {
  const command = decodeCommand(entry.command);
  return command.kind === 'value' ? null : command.key;
}

function isWriteOf(key: string | null, entry: Entry): boolean {
  if (entry.kind !== 'command' || isReadCommand(entry.command)) return false;
  return key === null || keyOf(entry) === key;
}

/** The clause about the last committed write of `key` that the node has not applied, if there is one. */
function unappliedWriteClause(
  world: CheckedWorld,
  { id, core, machine }: RunningHostView,
  key: string | null,
): Clause | undefined {
  const isMissed = (entry: Entry): boolean =>
    entry.index > machine.lastApplied &&
    isWriteOf(key, entry) &&
    commitEventOf(world, entry) !== undefined;
  const entry = world.nodes
    .flatMap((host) => entriesOf(host).findLast(isMissed) ?? [])
    .sort((one, other) => other.index - one.index)
    .at(0);
  if (entry === undefined) return undefined;
  const isInLog = core.log.termAt(entry.index) === entry.term;
  return clause('unapplied', [id], { ...entry, isInLog }, commitEventOf(world, entry));
}

function neverWrittenClause(
  { id, core }: RunningHostView,
  writes: readonly Entry[],
  key: string | null,
): Clause {
  if (core.log.baseIndex > 0)
    return clause('compacted', [id], { key, index: core.snapshot?.index ?? 0 });
  if (key === null) return clause('no-effect', [id]);
  const keys = [...new Set(writes.flatMap((entry) => keyOf(entry) ?? []))];
  const similar = keys.find((each) => each.toLowerCase() === key.toLowerCase());
  return similar === undefined
    ? clause('unwritten', [id], { key, keys })
    : clause('other-case', [], { key, similar });
}

/** Explains which logs hold a command, or why no log does. `command` is in the form that reports print. */
export function whereIsCommand(world: CheckedWorld, command: string): readonly Reason[] {
  const places = new Map<string, { readonly entry: Entry; readonly holders: NodeId[] }>();
  for (const host of world.nodes) {
    const entry = entriesOf(host).find(
      (each) => each.kind === 'command' && commandText(each.command) === command,
    );
    if (entry === undefined) continue;
    const position = positionName(entry.index, entry.term);
    places.set(position, { entry, holders: [...(places.get(position)?.holders ?? []), host.id] });
  }
  if (places.size === 0) return oneReasonPerClause(...clausesForUnloggedCommand(world, command));
  const found = [...places.values()].map(({ entry: { index, term }, holders }) => {
    const commit = commitEventOf(world, { index, term });
    const event = commit ?? { kind: 'append', node: holders[0], index };
    return [
      clause('in-logs', holders, { command, index, term, holders, tick: commit?.tick }, event),
    ];
  });
  const first = Math.min(...[...places.values()].map(({ entry }) => entry.index));
  return [...found, ...world.nodes.flatMap((host) => whyPeerLacks(host, first))];
}

/** Names the source of a read-only peer that lacks the entry at `index`. */
function whyPeerLacks({ id, core }: HostView | RunningHostView, index: number): readonly Reason[] {
  const role = internalStateOf(core)?.role;
  if (role?.kind !== 'read-only' || (core?.commitIndex ?? 0) >= index) return [];
  return [[clause('copies-from', [id, role.source])]];
}

function entriesOf({ core, disk }: HostView | RunningHostView): readonly Entry[] {
  return core === null ? disk.read().entries : core.log.entriesFrom(core.log.baseIndex + 1);
}

/** What became of a command that is in no log. */
function clausesForUnloggedCommand(world: CheckedWorld, command: string): readonly Clause[] {
  const clients = [...world.clients.values()];
  const isIt = ({ operation }: { operation: { ask: Ask } }): boolean =>
    askText(operation.ask) === command;
  const facts = clients.flatMap(({ number: client, ended, queue }) => [
    ...ended.filter(isIt).map((one) => requestOutcomeClause(one, world)),
    ...queue
      .filter(isIt)
      .map(({ operation: { ask }, sequence }) =>
        clause('queued', [], { request: { client, sequence }, ask }),
      ),
  ]);
  const isWaiting = clients.some(({ outstanding }) => outstanding !== null && isIt(outstanding));
  return facts.length > 0 || isWaiting ? facts : [clause('unsent', [], { command })];
}
