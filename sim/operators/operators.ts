// Operators are the clients that request membership changes and leadership transfers. Each request has its
// own operator, so several can be in progress at once. Operators also work on the machines: they start new
// nodes, and give a wiped node a new identity.

import type { Ask, MemberChange } from '../../core/client/index.ts';
import type { AttachOutcome, Configuration, NodeId, Output } from '../../core/index.ts';
import { Unsupported } from '../common/declared/implementation.ts';
import { activeConfigurations, isFormerMember } from '../checks/facts/active-configurations.ts';
import { clientOf, submit } from '../clients/simulated-clients.ts';
import { endpointName, FIRST_OPERATOR_CLIENT, OPERATORS_MAX } from '../common/endpoint.ts';
import { isMember } from '../common/majority.ts';
import { callNode } from '../host/call.ts';
import { startNode, STOPPED_AT_REMOVAL } from '../host/lifecycle.ts';
import { dropInFlight } from '../faults/messages.ts';
import { restart } from '../faults/nodes.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { traceCuts } from '../faults/later-nodes.ts';
import type { Part } from '../state/part.ts';

/** A wiped node that is being added again: `change` is requested once its old identity is removed. */
interface Rejoin {
  readonly node: NodeId;
  readonly change: MemberChange;
  readonly through: NodeId | null;
}

/** How an operator reaches the cluster. `through`: only this node is asked; null finds the leader. */
export interface Route {
  readonly through: NodeId | null;
}

/**
 * Requests a membership change. Starts the nodes it names if they have never run. Returns the operator's
 * number.
 */
export function changeMembers(world: World, change: MemberChange, route: Route): number {
  prepareChange(world, change, world.checker.committedConfiguration.configuration);
  const operator = freeOperator(world);
  beginMembershipChange(world, operator, change, route);
  return operator;
}

/**
 * Starts the nodes that a change names if they have never run. `members` are those before the change.
 * Errors: throws `Unsupported` if the library cannot take a node back.
 */
export function prepareChange(world: World, change: MemberChange, members: Configuration): void {
  // `Host` refuses that by itself.
  const { can, isHost = false } = world.raft.about;
  if (!can.has('reused-ids') && !isHost && reusesId(world, change, members)) {
    throw Unsupported.of('reused-ids');
  }
  const newcomers = newcomersOf(change).map((id) => ensureNodeExists(world, id));
  for (const host of newcomers) if (host.life.condition === 'absent') startNew(world, host);
}

/** Sends a leadership transfer, or a membership change for which `prepareChange` was called. */
export function sendOrder(world: World, operator: number, ask: Ask, route: Route): void {
  if (ask.kind === 'change') beginMembershipChange(world, operator, ask.change, route);
  else submitAsOperator(world, operator, ask, route);
}

/**
 * Whether a change may bring back a node that has left. Requests are repeated and may overtake each other, so
 * the host checks again when a request arrives.
 */
function reusesId(world: World, change: MemberChange, members: Configuration): boolean {
  return newcomersOf(change).some(
    (id) => world.nodes.at(id)?.life.condition === 'wiped' || isFormerMember(world, members, id),
  );
}

/**
 * Requests a membership change. New members that had stopped at their removal are restarted first, and wiped
 * ones get a new identity, one at a time.
 */
function beginMembershipChange(
  world: World,
  operator: number,
  change: MemberChange,
  route: Route,
): void {
  const newcomers = newcomersOf(change).map((id) => world.node(id));
  for (const host of newcomers) {
    if (host.life.condition !== 'down' || host.life.reason !== STOPPED_AT_REMOVAL) continue;
    restart(world, host.id);
  }
  const wiped = newcomers.find(({ life }) => life.condition === 'wiped');
  if (wiped === undefined || world.raft.about.isHost === true)
    submitAsOperator(world, operator, { kind: 'change', change }, route);
  else rejoin(world, operator, wiped, change, route);
}

/** Requests a leadership transfer. Returns the operator's number. */
export function transferLeadership(world: World, target: NodeId, route: Route): number {
  return submitAsOperator(world, freeOperator(world), { kind: 'transfer', target }, route);
}

function submitAsOperator(world: World, operator: number, ask: Ask, { through }: Route): number {
  // After a recovery, the leader that the operator remembers may be an old member.
  const survivor = world.checker.survivor?.configuration.voters[0];
  const to = through ?? world.currentLeader()?.id ?? survivor ?? null;
  submit(world, operator, { ask, to, redirects: through === null });
  return operator;
}

/** The client number of the first idle operator, or of the first operator if all are busy. */
export function freeOperator(world: World): number {
  for (
    let number = FIRST_OPERATOR_CLIENT;
    number < FIRST_OPERATOR_CLIENT + OPERATORS_MAX;
    number++
  ) {
    const client = world.clients.get(number);
    const isFree =
      client === undefined || (client.outstanding === null && client.queue.length === 0);
    const isKept =
      rejoinsOf(world).has(number) || world.clients.supervisor?.reserves(number) === true;
    if (isFree && !isKept) return number;
  }
  return FIRST_OPERATOR_CLIENT;
}

function newcomersOf(change: MemberChange): readonly NodeId[] {
  switch (change.kind) {
    case 'add':
    case 'add-learner':
    case 'add-then-promote':
      return [change.node];
    case 'replace':
      return [change.by];
    case 'set':
      return [...change.voters, ...(change.learners ?? [])];
    default:
      return [];
  }
}

function ensureNodeExists(world: World, id: NodeId): SimulatedHost {
  world.makeRoom(id);
  return world.node(id);
}

/**
 * Starts a node for the first time, with an empty disk and no configuration. It waits for a leader to contact
 * it.
 */
function startNew(world: World, host: SimulatedHost): void {
  traceCuts(world, host.id);
  world.noteFault(host.id, 'start', 'is started for the first time');
  host.identity.renew(world.generation);
  world.guarded(() => startNode(world, host));
}

/**
 * A wiped node may come back only when its old identity no longer counts: it is removed first, if
 * it is still a member, and started and added when that is done.
 */
function rejoin(
  world: World,
  operator: number,
  host: SimulatedHost,
  change: MemberChange,
  route: Route,
): void {
  world.part(Rejoins).begin(operator, { node: host.id, change, through: route.through });
  const { id: node } = host;
  if (isInActiveConfiguration(world, node)) {
    submitAsOperator(world, operator, { kind: 'change', change: { kind: 'remove', node } }, route);
  } else {
    finishRejoin(world, operator);
  }
}

/**
 * Whether a node's votes and acknowledgements may still count: it is a member by what is committed,
 * or by what is in some log. Operators know that even while the nodes with these logs are down.
 */
function isInActiveConfiguration(world: World, id: NodeId): boolean {
  const hosts = world.nodes.filter(({ identity }) => identity.generation === world.generation);
  return activeConfigurations(world, hosts).some(({ configuration }) =>
    isMember(configuration, id),
  );
}

/** The wiped nodes that operators will add again once they are removed. */
export class Rejoins implements Part<World> {
  readonly turn = 'rejoining';
  private readonly world: World;
  private readonly plans: Map<number, Rejoin>;

  constructor(world: World, plans = NO_REJOINS) {
    this.world = world;
    this.plans = new Map(plans);
  }

  get byOperator(): ReadonlyMap<number, Rejoin> {
    return this.plans;
  }

  begin(operator: number, plan: Rejoin): void {
    this.plans.set(operator, plan);
  }

  /** Forgets an operator's plan, and returns it. */
  end(operator: number): Rejoin | undefined {
    const plan = this.plans.get(operator);
    this.plans.delete(operator);
    return plan;
  }

  /** Adds again the nodes whose removal has completed. */
  act(): void {
    const { world, plans } = this;
    if (plans.size === 0) return;
    for (const operator of [...plans.keys()]) {
      const client = clientOf(world, operator);
      if (client.outstanding !== null || client.queue.length > 0) continue;
      if (client.ended.at(-1)?.outcome.status === 'ok') finishRejoin(world, operator);
      else this.end(operator);
    }
  }

  copy(world: World): Rejoins {
    return new Rejoins(world, this.plans);
  }
}

const NO_REJOINS: ReadonlyMap<number, Rejoin> = new Map();

/** By operator's number: the wiped node that the operator will add again. */
export function rejoinsOf(world: World): ReadonlyMap<number, Rejoin> {
  return world.findPart(Rejoins)?.byOperator ?? NO_REJOINS;
}

function finishRejoin(world: World, operator: number): void {
  const plan = world.part(Rejoins).end(operator);
  if (plan === undefined) return;
  const host = world.node(plan.node);
  // The removal may have happened in a generation that a disaster recovery has since replaced.
  if (host.life.condition === 'wiped' && isInActiveConfiguration(world, plan.node)) return;
  if (host.life.condition === 'wiped') restartWithNewIdentity(world, host);
  if (world.halted || host.life.condition === 'wiped') return;
  beginMembershipChange(world, operator, plan.change, plan);
}

/** Gives a wiped node a new identity, which is not bound by what the old one promised. */
function restartWithNewIdentity(world: World, host: SimulatedHost): void {
  world.noteFault(host.id, 'renew', 'comes back as a new node', { kind: 'renew' });
  host.disk.reuse();
  host.identity.renew(world.generation);
  // The entry that removed the old identity may not be committed yet.
  const { committedIndex, committedConfiguration } = world.checker;
  host.changeOptions({
    memberAfterIndex: Math.max(committedIndex, committedConfiguration.index),
  });
  forgetMessages(world, host.id);
  world.guarded(() => startNode(world, host));
}

/** Drops the messages from and to the old identity. */
function forgetMessages(world: World, id: NodeId): void {
  dropInFlight(world, { from: [id] });
  dropInFlight(world, { to: [id] });
  for (const host of world.nodes) {
    host.transport.filterBacklog(({ packet }) => packet.from !== id);
  }
}

/**
 * Makes a read-only node replicate from `source`, and starts it if it has never run. Fails with `down` if the
 * node is not live, and with `loop` if `source` replicates from it.
 */
export function attach(
  world: World,
  id: NodeId,
  source: NodeId,
): AttachOutcome | { readonly ok: false; readonly reason: 'down' | 'loop' } {
  const host = ensureNodeExists(world, id);
  if (host.life.condition === 'absent') startNew(world, host);
  else if (host.life.condition === 'wiped' && !isInActiveConfiguration(world, id)) {
    restartWithNewIdentity(world, host);
  }
  const { core } = host;
  if (core === null || !host.isLive) return { ok: false, reason: 'down' };
  if (source !== id && isUpstreamOf(world, id, source)) return { ok: false, reason: 'loop' };
  world.noteFault(id, `attach ${source}`, `is instructed to copy from ${endpointName(source)}`);
  const attach = (out: Output): AttachOutcome => world.raft.attach(core, source, out);
  return world.guarded(() => callNode(world, host, core, attach)) ?? { ok: true };
}

/** Whether `source` replicates from the node `id`, directly or through other read-only nodes. */
function isUpstreamOf(world: World, id: NodeId, source: NodeId): boolean {
  let at = source;
  for (let steps = 0; steps <= world.nodes.length; steps++) {
    if (at === id) return true;
    const role = world.nodes[at]?.core?.role;
    if (role?.kind !== 'read-only') return false;
    at = role.source;
  }
  return true;
}
