// The operator of a written test. Like a careful person, it watches the cluster: it sends an order
// once the earlier ones have taken effect, tries again while the leader is busy with another change,
// and repeats nothing that has taken effect. Without the last rule, this could happen:
//
// 1. `remove 4` is committed, but the leader crashes before it answers.
// 2. The test sees the new configuration, and `add 4` is committed.
// 3. The first request is repeated, and removes n4 again.
//
// Each order still travels through a client of its own (operators.ts).

import { type Answer, type Ask, type Client, membersAfter } from '../../core/client/index.ts';
import {
  type Configuration,
  configurationOf,
  type NodeId,
  type RequestId,
} from '../../core/index.ts';
import { askText } from '../common/text/describe-requests.ts';
import type { World } from '../world/world.ts';
import { freeOperator, prepareChange, type Route, sendOrder, rejoinsOf } from './operators.ts';
import { effectSince, type RequestBaseline, requestBaselineOf } from './order-effects.ts';
import { clientOf } from '../clients/simulated-clients.ts';
import type { Supervisor } from '../state/clients.ts';
import type { Part } from '../state/part.ts';

/** A membership change or a leadership transfer that one statement of a test asks for. */
export interface OperatorOrder extends Route {
  readonly ask: Extract<Ask, { kind: 'change' | 'transfer' }>;
  /**
   * Whether the order may overlap earlier ones: it waits only until they are sent, and takes a rejection as
   * final.
   */
  readonly overlaps: boolean;
  /** Whether the test requires the rejection `change-in-progress`. */
  readonly expectsOtherChange: boolean;
  /**
   * For an order that names a role: what it asks for now, or undefined if no node has the role.
   * It must not change the world.
   */
  readonly lookUp?: (world: World) => OrderTarget | undefined;
}

export type OrderTarget = Pick<OperatorOrder, 'ask' | 'through'>;

interface OpenOrder extends OperatorOrder {
  ask: OperatorOrder['ask'];
  through: NodeId | null;
  /** The tick since which only a role that no node has keeps the order from being sent. */
  lacksRoleSince?: number;
  /** The order's first request. An order that adds a wiped node has two, because it removes the node first. */
  readonly request: RequestId;
  /** The cluster as it was when the current request was first sent; null while the order waits. */
  sent: RequestBaseline | null;
  /**
   * The success answer, set once the current request has taken effect. It stays if a later change undoes the
   * effect.
   */
  effect: Answer | undefined;
  /** Whether a leader has rejected the current request as busy, and no leader has accepted it since. */
  isPutOff: boolean;
}

/**
 * Something that went wrong with an order.
 * - `given-up`: the leader was busy until the order timed out.
 * - `abandoned`: the order was never sent, because an earlier one timed out.
 * - `no-node`: the order was never sent, because no node had its role when its turn came.
 */
export interface OrderIncident {
  readonly kind: 'given-up' | 'abandoned' | 'no-node';
  readonly request: RequestId;
  /** The earlier order that is the reason, if there is one. */
  readonly earlier?: Ask;
}

/**
 * How many election timeouts the operator waits for a transfer's target to take over, or a learner to catch
 * up.
 */
const GRACE_TIMEOUTS = 2;

export class CarefulOperator implements Part<World>, Supervisor {
  readonly turn = 'orders';
  /** What has gone wrong with orders so far. Replaced, never changed. */
  incidents: readonly OrderIncident[] = [];
  private readonly world: World;
  /** The open orders, in the order of the test's statements. Those that were sent come first. */
  private orders: OpenOrder[] = [];
  /** Requests that are over, and that the next order will make obsolete. */
  private finished: RequestId[] = [];
  /** By client: the sequence numbers of requests whose late copies could undo a later order. */
  private obsolete = new Map<number, readonly number[]>();

  constructor(world: World) {
    this.world = world;
    world.clients.setSupervisor(this);
  }

  copy(world: World): CarefulOperator {
    const copy = new CarefulOperator(world);
    copy.incidents = this.incidents;
    copy.orders = this.orders.map((order) => ({ ...order }));
    copy.finished = [...this.finished];
    copy.obsolete = new Map(this.obsolete);
    return copy;
  }

  /** Sends an order, or keeps it for later. Returns the number of the client that gets the answer. */
  take(given: OperatorOrder): number {
    const { world } = this;
    this.act();
    this.prepare(given);
    const client = freeOperator(world);
    const sequence = (world.clients.get(client)?.newestSequence ?? 0) + 1;
    const order = {
      ...given,
      request: { client, sequence },
      sent: null,
      effect: undefined,
      isPutOff: false,
    };
    this.orders.push(order);
    const earlier = this.blockerOf(order);
    if (earlier !== undefined) {
      // Create the client now. Clients act in the order of their creation, which must not depend on who looks
      // them up first.
      clientOf(world, client);
      world.remark('note', `${this.textOf(order)} waits for ${this.textOf(earlier)}`);
    } else if (order.lookUp === undefined || order.lookUp(world) !== undefined) this.send(order);
    else clientOf(world, client);
    return client;
  }

  /** Starts the new nodes of an order, so that the lines below it can name them. */
  private prepare({ ask }: OperatorOrder): void {
    if (ask.kind !== 'change') return;
    const { configuration } = this.world.checker.committedConfiguration;
    prepareChange(this.world, ask.change, this.afterOrders(configuration));
  }

  /** Whether it is still open which nodes an order is about. */
  private awaitsLookUp({ lookUp, sent }: OpenOrder): boolean {
    return lookUp !== undefined && sent === null;
  }

  private textOf(order: OpenOrder): string {
    return this.awaitsLookUp(order) ? 'a request that names a role' : `\`${askText(order.ask)}\``;
  }

  /** Sends the first order that waits, if it can be sent now. Returns whether it was. */
  private sendIfDue(order: OpenOrder): boolean {
    const { world } = this;
    const isOpen = this.awaitsLookUp(order);
    const found = order.lookUp?.(world);
    // `blockerOf` needs the nodes, since an order may cancel an earlier one.
    if (isOpen && found !== undefined) Object.assign(order, found);
    if (this.blockerOf(order) !== undefined) return false;
    if (isOpen && found === undefined) {
      order.lacksRoleSince ??= world.now;
      if (world.now - order.lacksRoleSince >= world.settings.clientTimeout) this.giveUpRole(order);
      return false;
    }
    if (isOpen) this.prepare(order);
    this.send(order);
    return true;
  }

  private giveUpRole(order: OpenOrder): void {
    this.record('no-node', order.request);
    this.orders = this.orders.filter((one) => one !== order);
  }

  /** Closes the orders that are over, and sends those whose turn has come. */
  act(): void {
    for (const order of this.orders) {
      if (this.world.halted || !this.orders.includes(order)) return;
      if (order.sent !== null) this.closeIfOver(order);
      else if (!this.sendIfDue(order)) return;
    }
  }

  /** The orders that are not sent yet, each with the earlier order that it waits for. */
  get waiting(): readonly Omit<OrderIncident, 'kind'>[] {
    return this.orders
      .filter(({ sent }) => sent === null)
      .map((order) => {
        const earlier = this.blockerOf(order) ?? order;
        return {
          request: order.request,
          ...(!this.awaitsLookUp(earlier) && { earlier: earlier.ask }),
        };
      });
  }

  /** Whether an earlier order would keep a new one waiting. */
  isBusy(overlaps: boolean): boolean {
    return this.orders.some((one) => one.sent === null || (!overlaps && this.isInProgress(one)));
  }

  /** What the open orders ask for. Null stands for one whose role has not been looked up yet. */
  get unfinished(): readonly (Ask | null)[] {
    return this.orders.map((order) => (this.awaitsLookUp(order) ? null : order.ask));
  }

  /** Whether a client is kept for an order that is not sent yet. */
  reserves(client: number): boolean {
    return this.orders.some(({ request, sent }) => sent === null && request.client === client);
  }

  /**
   * Whether a client is reserved for a membership change other than a removal. If that client sends a
   * removal, it is the first step of adding a wiped node again.
   */
  mayRejoin(client: number): boolean {
    const ask = this.orders.findLast(({ request }) => request.client === client)?.ask;
    return this.reserves(client) && ask?.kind === 'change' && ask.change.kind !== 'remove';
  }

  /** Whether an order has yet to be sent, or to be sent again because the leader was busy. */
  get hasBacklog(): boolean {
    const isDue = ({ sent, isPutOff, effect }: OpenOrder): boolean =>
      sent === null || (isPutOff && effect === undefined);
    return this.orders.some(isDue);
  }

  /** The configuration once all open orders have taken effect. */
  afterOrders(from: Configuration): Configuration {
    return this.orders.reduce((configuration, order) => {
      const { ask } = order;
      if (ask.kind !== 'change' || this.awaitsLookUp(order)) return configuration;
      const { voters, learners, staged } = membersAfter(configuration, ask.change);
      return configurationOf(voters, learners, staged);
    }, from);
  }

  /**
   * Called before each attempt of a client. If the request has already taken effect, returns a success
   * answer, which the client gets instead of repeating the request.
   */
  beforeAttempt(client: Client): Answer | undefined {
    const order = this.orderOf(client);
    if (order === undefined || client.outstanding === null) return undefined;
    if (client.outstanding.attempts > 1) return this.confirmation(order);
    order.sent = requestBaselineOf(this.world, client.outstanding.operation.ask);
    order.effect = undefined;
    return undefined;
  }

  /**
   * Filters a node's answer to an order. Returns the answer that the client should see, or `retry` to ask
   * that node again.
   */
  interpret(client: Client, from: NodeId, answer: Answer): Answer | 'retry' {
    const order = this.orderOf(client);
    if (order === undefined || order.overlaps || order.through !== null) return answer;
    if (answer.ok) {
      order.isPutOff = false;
      return answer;
    }
    // A rejected order may have taken effect: a transfer's target was elected while this attempt was in
    // flight, or the rejection comes from a deposed leader.
    const isFinal = answer.reason !== 'no-change' && endsRequest(client, from, answer);
    const confirmation = isFinal ? this.confirmation(order) : undefined;
    if (confirmation !== undefined) return confirmation;
    if (answer.reason !== 'change-in-progress' && answer.reason !== 'not-caught-up') return answer;
    if (answer.reason === 'not-caught-up' && !this.mayCatchUp(order, from, answer.learner))
      return answer;
    order.isPutOff = client.outstanding?.accepted === false;
    return isFinal ? 'retry' : answer;
  }

  expectsOtherChange(client: Client): boolean {
    return this.orderOf(client)?.expectsOtherChange === true;
  }

  /** Whether a copy of a request, which the network has delayed or duplicated, must not reach the Raft. */
  withdraws(request: RequestId): boolean {
    return this.obsolete.get(request.client)?.includes(request.sequence) === true;
  }

  private record(kind: OrderIncident['kind'], request: RequestId, earlier?: Ask): void {
    this.incidents = [...this.incidents, { kind, request, ...(earlier && { earlier }) }];
  }

  /** The order whose request a client is sending. Random runs use the same clients for their requests. */
  private orderOf({ number, outstanding }: Client): OpenOrder | undefined {
    const order = this.orders.findLast(({ request }) => request.client === number);
    if (order === undefined || outstanding === null) return undefined;
    const { ask } = outstanding.operation;
    if (order.ask.kind === 'transfer') return ask === order.ask ? order : undefined;
    const change = rejoinsOf(this.world).get(number)?.change ?? ('change' in ask && ask.change);
    return change === order.ask.change ? order : undefined;
  }

  private send(order: OpenOrder): void {
    const cancelled = this.orders.filter((one) => one.sent !== null && this.cancels(order, one));
    this.orders = this.orders.filter((one) => !cancelled.includes(one));
    this.finished.push(...cancelled.map(({ request }) => request));
    const unanswered = this.orders.filter(({ effect }) => effect).map((one) => one.request);
    for (const { client, sequence } of [...this.finished, ...unanswered])
      this.obsolete.set(client, [...(this.obsolete.get(client) ?? []), sequence]);
    this.finished = [];
    order.sent = requestBaselineOf(this.world, order.ask);
    sendOrder(this.world, order.request.client, order.ask, order);
  }

  /** The nearest earlier order that keeps this one from being sent. */
  private blockerOf(order: OpenOrder): OpenOrder | undefined {
    return this.orders
      .slice(0, this.orders.indexOf(order))
      .findLast(
        (one) =>
          one.sent === null ||
          (!order.overlaps && this.isInProgress(one) && !this.cancels(order, one)),
      );
  }

  private isInProgress({ request, through, effect, sent }: OpenOrder): boolean {
    const { world } = this;
    if (rejoinsOf(world).has(request.client)) return true;
    const { outstanding } = clientOf(world, request.client);
    if (effect !== undefined) return false;
    if (through === null || outstanding === null) return true;
    // A request through one node is never repeated, so it is over if it is lost, or that node is deposed.
    const isRecent = world.now - (sent?.tick ?? 0) < world.settings.clientRetry;
    return outstanding.accepted ? this.stillLeads(through, sent) : isRecent;
  }

  private stillLeads(node: NodeId, since: RequestBaseline | null): boolean {
    const leader = this.world.currentLeader();
    return leader?.id === node && leader.core.currentTerm === since?.term;
  }

  /** Whether an order removes a learner whose promotion an earlier order waits for, perhaps for ever. */
  private cancels({ ask }: OperatorOrder, { ask: earlier }: OperatorOrder): boolean {
    if (ask.kind !== 'change' || ask.change.kind !== 'remove') return false;
    if (earlier.kind !== 'change' || earlier.change.kind !== 'add-then-promote') return false;
    const { learners } = this.world.checker.committedConfiguration.configuration;
    return ask.change.node === earlier.change.node && learners.includes(ask.change.node);
  }

  /** Closes a sent order if nothing more will come of it. */
  private closeIfOver(order: OpenOrder): void {
    const { world } = this;
    const client = clientOf(world, order.request.client);
    this.lookForEffect(order);
    const hasEffect = order.effect !== undefined;
    if (this.orderOf(client) === order) return;
    if (order.ask.kind === 'change' && rejoinsOf(world).has(client.number)) return;
    const ended = client.ended.findLast(({ operation }) => operation.ask === order.sent?.ask);
    const status = ended?.outcome.status;
    const isHandingOver = order.ask.kind === 'transfer' && status === 'ok' && !hasEffect;
    if (isHandingOver && this.isInGrace(ended?.endedAt) && !this.isAborted(order)) return;
    this.orders = this.orders.filter((one) => one !== order);
    this.finished.push(order.request, ended?.request ?? order.request);
    if (status !== 'unknown' || hasEffect) return;
    if (order.isPutOff) this.record('given-up', ended?.request ?? order.request);
    if (order.through === null) this.abandonAfter(order);
  }

  /** Drops all unsent orders, because they relied on this order, which timed out without effect. */
  private abandonAfter({ ask }: OpenOrder): void {
    for (const { request } of this.waiting) this.record('abandoned', request, ask);
    this.orders = this.orders.filter(({ sent }) => sent !== null);
  }

  private lookForEffect(order: OpenOrder): void {
    const { sent, request } = order;
    const isAccepted = clientOf(this.world, request.client).outstanding?.accepted === true;
    if (sent !== null && (!sent.wasSo || isAccepted))
      order.effect ??= effectSince(this.world, sent);
  }

  /** The success answer for an order that has taken effect; undefined otherwise. */
  private confirmation(order: OpenOrder): Answer | undefined {
    this.lookForEffect(order);
    if (order.effect === undefined) return undefined;
    const { ask } = order.sent ?? order;
    this.world.remark('note', `\`${askText(ask)}\` has taken effect, so it is not repeated`);
    return order.effect;
  }

  private isAborted({ sent }: OpenOrder): boolean {
    const aborted = this.world.currentLeader()?.diagnostics.transferAborted;
    return (aborted?.tick ?? -1) > (sent?.tick ?? 0);
  }

  private mayCatchUp({ sent }: OpenOrder, leader: NodeId, learner: NodeId): boolean {
    const { network, nodes } = this.world;
    const isCutOff = network.isCut(leader, learner) || network.isCut(learner, leader);
    return nodes.at(learner)?.isLive === true && !isCutOff && this.isInGrace(sent?.tick);
  }

  private isInGrace(since = 0): boolean {
    const { nodes, now } = this.world;
    const timeout = Math.max(...nodes.map(({ options }) => options.electionTimeoutTicksMax));
    return now - since < GRACE_TIMEOUTS * timeout;
  }
}

/**
 * Whether this answer would end the client's request, as tried on a copy of the client. The client library
 * retries by itself if the change in progress may be its own.
 */
function endsRequest(client: Client, from: NodeId, answer: Answer): boolean {
  if (client.outstanding === null) return false;
  const out = { requests: [], ended: [] };
  const patience = { timeout: 1, retry: 1, pause: 1, reportsRejections: true };
  client.copy().receive(from, client.outstanding.request, answer, 0, [from], patience, out);
  return out.ended.length > 0;
}
