// Whether one node has a command: in its log or snapshot, and at a stage such as `committed`.

import type { Entry, LogIndex } from '../../core/index.ts';
import { commandText, type SimulatedHost, type World } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import { entriesOf } from '../words/properties.ts';
import type { Truth } from './truth.ts';

/** How far a command must have progressed on a node. With null, the node only needs to have the entry. */
type CommandStage = 'committed' | 'applied' | 'acknowledged' | null;

/**
 * Whether a node has the command `text` at the given stage.
 *
 * The commit and apply indexes are volatile, so the stage is unknown while the node is down, with three
 * exceptions:
 * - The node's snapshot covers the entry, so the node has committed and applied it.
 * - The node's disk lacks the entry, so the node has done neither.
 * - No node has committed the entry, so this node has not either.
 */
export function hasCommandAtStage(
  scope: Scope,
  host: SimulatedHost,
  text: string,
  stage: CommandStage,
): Truth {
  const { world } = scope;
  const { core, disk } = host;
  const { commands } = world.checks;
  const isWanted = commandMatcher(text);
  if (commands !== null) {
    // The implementation reports no log, so only the applied commands are known.
    const offset = commands.all.findIndex(({ entry }) => isWanted(entry.command));
    if (offset < 0) return false;
    return core === null ? undefined : offset < (core?.lastApplied ?? 0);
  }
  const covered = core?.log.baseIndex ?? disk.snapshot?.index ?? 0;
  const isCommand = (entry: Entry | undefined): boolean =>
    entry?.kind === 'command' && isWanted(entry.command);
  const entry = firstCommitted(world, host, isCommand, covered) ?? entriesOf(host).find(isCommand);
  if (entry === undefined) return hasLostHistory(world, host, covered) ? undefined : false;
  if (stage === null) return true;
  if (stage === 'acknowledged') {
    const leader = world.leader();
    if (leader === undefined) return undefined;
    return entry.index <= world.evidence.acknowledged(leader.core, host.id);
  }
  if (core !== null)
    return entry.index <= (stage === 'committed' ? core.commitIndex : core.lastApplied);
  if (entry.index <= covered) return true;
  const { committed, committedIndex } = world.checker;
  const isCommitted = entry.index <= committedIndex && committed.term[entry.index] === entry.term;
  return isCommitted ? undefined : false;
}

/**
 * Finds a command among the committed entries up to `upTo`, which the node may have compacted. Undefined for
 * a node that `recover` left behind in the old cluster.
 */
function firstCommitted(
  world: World,
  host: SimulatedHost,
  isCommand: (entry: Entry | undefined) => boolean,
  upTo: LogIndex,
): Entry | undefined {
  const { committed, seen, generation } = world.checker;
  if (host.identity.generation !== generation) return undefined;
  for (let index = 1; index <= Math.min(upTo, committed.length - 1); index += 1) {
    const entry = seen.at(index, committed.term[index])?.entry;
    if (isCommand(entry)) return entry;
  }
  return undefined;
}

/**
 * Whether the contents of a node's snapshot are unknown, because the checker discarded history at a
 * `recover`.
 */
function hasLostHistory({ checker }: World, host: SimulatedHost, covered: LogIndex): boolean {
  const { committed, seen, generation } = checker;
  if (covered === 0 || generation === 0) return false;
  if (host.identity.generation !== generation) return true;
  const terms = Array.from(
    { length: Math.min(covered, committed.length - 1) },
    (_, at) => committed.term[at + 1],
  );
  return terms.some((term, at) => seen.at(at + 1, term)?.entry === undefined);
}

/**
 * Tests whether an encoded command reads as `text`. A wait searches each log in each tick, so this decodes
 * only the commands that contain the text's last word, which is always part of a key or a value.
 */
export function commandMatcher(text: string): (command: string) => boolean {
  const lastWord = text.slice(text.lastIndexOf(' ') + 1);
  return (command) => command.includes(lastWord) && commandText(command) === text;
}
