// An operator's last resort after a majority is lost: survivors continue as a new generation of the
// cluster. See docs/decisions/0012-the-host-excludes-old-members.md.

import { type NodeId, recoveredState } from '../../core/index.ts';
import { endpointNames } from '../common/endpoint.ts';
import type { PropertyId } from '../common/properties.ts';
import { dropInFlight } from '../faults/messages.ts';
import { crash } from '../faults/nodes.ts';
import { fence, startNode } from '../server/server-lifecycle.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { LostWrites } from './lost-writes.ts';

/** Properties that can break when an operator decides what was committed. */
const VOIDED_BY_RECOVERY: readonly PropertyId[] = ['linearizability', 'exactly-once'];

/**
 * Restarts `voters` as a new generation, each with a copy of the most up-to-date disk among them.
 * What is not on that disk is lost, and the notes list it. The nodes in `fencing` stop for good; all
 * others continue as they were. Returns false, and does nothing, if every voter's disk is damaged.
 */
export function recover(
  world: World,
  voters: readonly NodeId[],
  fencing: readonly NodeId[] = [],
): boolean {
  const survivors = voters.map((id) => world.node(id));
  const intact = survivors.filter(({ disk }) => disk.damagedRecord === undefined);
  if (intact.length === 0) return false;
  for (const id of fencing) fence(world, world.node(id));
  for (const server of survivors) stop(world, server);
  // These messages belong to the old generation, although both ends are about to join the new one.
  if (voters.length > 1) dropInFlight(world, { from: voters, to: voters });
  const [source] = intact.sort(newestFirst);
  const role = voters.length === 1 ? 'the sole voter' : 'the only voters';
  const what = `an operator made ${endpointNames(voters)} ${role} in tick ${world.now}`;
  const copied = voters.length === 1 ? '' : `, with the data of ${source.name}`;
  const facts = [...logFacts(world, source), ...unfencedFacts(world, voters)];
  world.notes.push([`unsafe: ${what}${copied}`, ...facts].join('; '));
  beginGeneration(world, survivors, source);
  // Where old members stop only on contact, the line asks for two clusters until then.
  const split: PropertyId[] =
    world.edition.fencesOnContact && fencing.length === 0 ? ['no-split-brain'] : [];
  for (const property of [...VOIDED_BY_RECOVERY, ...split]) {
    if (world.checker.checks(property)) world.suspend(property, what, 'recovery');
  }
  for (const server of survivors) {
    world.noteFault(server.id, 'recover', 'is made a voter of a new generation');
    world.guarded(() => startNode(world, server));
  }
  return true;
}

function stop(world: World, { id, disk }: Server): void {
  crash(world, id, 'an operator recovers it');
  // No node counted on a torn tail, and nothing can follow it.
  const verdict = disk.inspect();
  if (verdict.ok) disk.format(verdict.state);
}

/** Orders disks as an election orders logs (paper section 5.4.1), within the newest generation. */
function newestFirst(one: Server, other: Server): number {
  const [a, b] = [one, other].map(({ disk: { snapshot, readableTerm, readableIndex } }) => ({
    term: Math.max(readableTerm, snapshot?.term ?? 0),
    index: Math.max(readableIndex, snapshot?.index ?? 0),
  }));
  if (a.index === 0 || b.index === 0) return b.index - a.index;
  return other.generation - one.generation || b.term - a.term || b.index - a.index;
}

function beginGeneration(world: World, survivors: readonly Server[], source: Server): void {
  // This listener joins only now, so that runs without a recovery do not pay for it.
  if (world.generation === 0) world.listen(new LostWrites(world));
  world.generation += 1;
  const voters = survivors.map(({ id }) => id);
  const term = Math.max(...survivors.map(({ disk }) => disk.term));
  const state = recoveredState(voters, { ...source.disk.read(), term });
  for (const { disk } of survivors) {
    disk.wiped = false;
    disk.format(state);
  }
  for (const listener of world.on.recovered) listener.recovered(source, voters);
  for (const { options } of world.nodes) options.memberAfterIndex = 0;
  for (const server of survivors) {
    server.generation = world.generation;
    server.condition = 'down';
  }
}

/** How the recovered log differs from the committed one. */
function logFacts({ checker }: World, source: Server): readonly string[] {
  const held = checker.heldBy(source);
  if (held === undefined) return [`${source.name} has the log of an earlier generation`];
  const { readableIndex, snapshot } = source.disk;
  const kept =
    source.generation === checker.generation ? Math.max(held, snapshot?.index ?? 0) : held;
  const upTo = (last: number): string =>
    last === kept + 1 ? `entry ${last} is` : `entries ${kept + 1} to ${last} are`;
  const facts: string[] = [];
  if (checker.committedIndex > kept) facts.push(`committed ${upTo(checker.committedIndex)} lost`);
  if (readableIndex > kept) facts.push(`uncommitted ${upTo(readableIndex)} kept`);
  return facts;
}

function unfencedFacts({ nodes }: World, voters: readonly NodeId[]): readonly string[] {
  const ids = nodes
    .filter(({ id, condition }) => !voters.includes(id) && ['up', 'down'].includes(condition))
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  return [`${endpointNames(ids)} ${ids.length === 1 ? 'is' : 'are'} not fenced`];
}
