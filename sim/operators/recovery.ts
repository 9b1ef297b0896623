// An operator's last resort after a majority is lost: survivors continue as a new generation of the
// cluster. See "Disaster recovery" in docs/internals/deviations.md.

import { type DurableState, type NodeId, recoveredState } from '../../core/index.ts';
import { checkClientHistory } from '../checks/facts/clients/client-history.ts';
import { endpointNames } from '../common/endpoint.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import { dropInFlight } from '../faults/messages.ts';
import { crash } from '../faults/nodes.ts';
import { fence, startNode } from '../host/lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { LostWrites } from './lost-writes.ts';

/** The properties that a disaster recovery can break, because it may lose committed entries. */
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
  stopAll(world, voters, fencing);
  const [source] = intact.sort(newestFirst);
  const state = recoveredState(voters, { ...source.disk.read(), term: newestTerm(survivors) });
  const how = voters.length === 1 ? '' : `, with the data of ${source.name}`;
  const facts = describeLogLoss(world, source);
  restartAll(world, { survivors, source, stateOf: () => state, how, facts, fencing });
  return true;
}

/**
 * Like `recover`, but in the manner of a peers file: each voter keeps its own log, which must be intact, and
 * appends the new configuration. An election then decides which log counts.
 */
export function recoverEach(
  world: World,
  voters: readonly NodeId[],
  fencing: readonly NodeId[],
): void {
  stopAll(world, voters, fencing);
  const survivors = voters.map((id) => world.node(id));
  const behind = (host: SimulatedHost): number =>
    survivors.filter((other) => newestFirst(host, other) < 0).length;
  // Give the configuration entry a higher term on a more up-to-date log. With the same term on logs that
  // differ, it would break Log Matching.
  const first = newestTerm(survivors);
  const term = first + 1 + Math.max(...survivors.map(behind));
  const states = new Map(
    survivors.map((host) => {
      const own = { ...host.disk.read(), term: first + behind(host) };
      return [host, { ...recoveredState(voters, own), term }];
    }),
  );
  const stateOf = (host: SimulatedHost): DurableState => states.get(host) ?? host.disk.read();
  const source = survivorWithGuaranteedLog(world, survivors);
  const how = ', each with its own disk';
  restartAll(world, { survivors, source, stateOf, how, fencing });
}

/**
 * The survivor whose committed entries the new cluster is sure to keep: among those that can win an election,
 * the one with the fewest. It must also have all that any survivor's snapshot holds, because that
 * cannot be undone.
 */
function survivorWithGuaranteedLog(
  { checker }: World,
  survivors: readonly SimulatedHost[],
): SimulatedHost {
  const held = (host: SimulatedHost): number => checker.heldBy(host) ?? 0;
  const canWin = (host: SimulatedHost): boolean =>
    2 * survivors.filter((other) => newestFirst(host, other) <= 0).length > survivors.length;
  const applied = survivors.map(({ disk }) => disk.snapshot?.index ?? 0);
  const winners = survivors.filter(canWin).sort(newestFirst);
  const enough = winners.filter((host) => held(host) >= Math.max(...applied));
  return enough.sort((one, other) => held(one) - held(other)).at(0) ?? winners[0];
}

function newestTerm(survivors: readonly SimulatedHost[]): number {
  return Math.max(...survivors.map(({ disk }) => disk.term));
}

function stopAll(world: World, voters: readonly NodeId[], fencing: readonly NodeId[]): void {
  for (const id of fencing) fence(world, world.node(id));
  for (const id of voters) stopForRecovery(world, world.node(id));
  // These messages belong to the old generation, although both ends are about to join the new one.
  if (voters.length > 1) dropInFlight(world, { from: voters, to: voters });
}

interface Recovery {
  readonly survivors: readonly SimulatedHost[];
  /** The survivor whose committed entries stay committed. */
  readonly source: SimulatedHost;
  readonly stateOf: (survivor: SimulatedHost) => DurableState;
  /** The end of the report's sentence, such as ", each with its own disk". */
  readonly how: string;
  /** Clauses for the report about lost and kept entries, if they are known already. */
  readonly facts?: readonly string[];
  readonly fencing: readonly NodeId[];
}

function restartAll(world: World, recovery: Recovery): void {
  const { survivors, how } = recovery;
  const voters = survivors.map(({ id }) => id);
  const role = voters.length === 1 ? 'the sole voter' : 'the only voters';
  const what = `an operator made ${endpointNames(voters)} ${role} in tick ${world.now}`;
  const facts = [...(recovery.facts ?? []), ...describeUnfencedNodes(world, voters)];
  world.notes.add([`unsafe: ${what}${how}`, ...facts].join('; '));
  if (world.setup.hasDurableMachines === true) world.notes.add(describeResetMachines(voters));
  suspendChecksForRecovery(world, what);
  beginGeneration(world, recovery);
  for (const host of survivors) {
    world.noteFault(host.id, 'recover', 'is made a voter of a new generation');
    world.guarded(() => startNode(world, host));
  }
}

/**
 * Checks the clients' answers so far, and turns off the properties that the statement `recover` can
 * break.
 */
function suspendChecksForRecovery(world: World, why: string): void {
  const { rules } = world.checks;
  const voided = VOIDED_BY_RECOVERY.filter((property) => world.checker.checks(property));
  checkClientHistory(world);
  for (const rule of [
    'stale-read',
    'unexplained-answer',
    'request-applied-twice',
    'change-not-committed',
  ] as const)
    rules.exempt(`${rule}/recovery`);
  for (const property of voided) world.suspend(property, why, 'recovery');
}

function stopForRecovery(world: World, { id, disk }: SimulatedHost): void {
  crash(world, id, 'an operator recovers it');
  // Cut off a torn tail. No node relied on it, and the new configuration cannot be appended after it.
  const verdict = disk.inspect();
  if (verdict.ok) disk.format(verdict.state);
}

/** Orders disks as an election orders logs (paper section 5.4.1), within the newest generation. */
function newestFirst(one: SimulatedHost, other: SimulatedHost): number {
  const [a, b] = [one, other].map(({ disk: { snapshot, readableTerm, readableIndex } }) => ({
    term: Math.max(readableTerm, snapshot?.term ?? 0),
    index: Math.max(readableIndex, snapshot?.index ?? 0),
  }));
  if (a.index === 0 || b.index === 0) return b.index - a.index;
  return (
    other.identity.generation - one.identity.generation || b.term - a.term || b.index - a.index
  );
}

function beginGeneration(world: World, { survivors, source, stateOf }: Recovery): void {
  // This listener joins only now, so that runs without a recovery do not pay for it.
  if (world.generation === 0) world.listen(new LostWrites(world));
  world.recoveries.beginGeneration();
  const voters = survivors.map(({ id }) => id);
  for (const host of survivors) {
    host.disk.reuse();
    host.disk.format(stateOf(host));
    host.life.noteChangedSetup();
  }
  for (const listener of world.on.recovered) listener.recovered(source, voters);
  for (const host of world.nodes) host.changeOptions({ memberAfterIndex: 0 });
  for (const host of survivors) {
    host.identity.enterGeneration(world.generation);
    host.life.enter('down');
  }
}

/** How the recovered log differs from the committed one. */
function describeLogLoss({ checker }: World, source: SimulatedHost): readonly string[] {
  const held = checker.heldBy(source);
  if (held === undefined) return [`${source.name} has the log of an earlier generation`];
  const { readableIndex, snapshot } = source.disk;
  const kept =
    source.identity.generation === checker.generation ? Math.max(held, snapshot?.index ?? 0) : held;
  const upTo = (last: number): string =>
    last === kept + 1 ? `entry ${last} is` : `entries ${kept + 1} to ${last} are`;
  const facts: string[] = [];
  if (checker.committedIndex > kept) facts.push(`committed ${upTo(checker.committedIndex)} lost`);
  if (readableIndex > kept) facts.push(`uncommitted ${upTo(readableIndex)} kept`);
  return facts;
}

function describeUnfencedNodes({ nodes }: World, voters: readonly NodeId[]): readonly string[] {
  const ids = nodes
    .filter(({ id, life }) => !voters.includes(id) && ['up', 'down'].includes(life.condition))
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  return [`${endpointNames(ids)} ${ids.length === 1 ? 'is' : 'are'} not fenced`];
}

/** The new log may lack entries that a state machine has applied, so none is kept. */
function describeResetMachines(voters: readonly NodeId[]): string {
  const machines = voters.length === 1 ? 'machine' : 'machines';
  return `\`recover\` empties the durable state ${machines} of ${endpointNames(voters)}; a node starts from its snapshot, if it has one, and applies the rest once the new cluster has committed it`;
}
