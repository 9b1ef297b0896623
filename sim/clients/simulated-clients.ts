// Runs the client library on the simulated network and clock.

import {
  type Answer,
  Client,
  isRejected,
  type Operation,
  type Outbox,
  type Patience,
  SessionClient,
} from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import {
  clientEndpoint,
  clientNumber,
  isProbe,
  FIRST_OPERATOR_CLIENT,
  PROBE_CLIENT,
} from '../common/endpoint.ts';
import { saltOf } from '../common/determinism/random.ts';
import { NEVER } from '../common/latency.ts';
import type { ClientResponse } from '../common/packet.ts';
import { send } from '../host/send.ts';
import { clientSettingOf } from '../state/host-settings.ts';
import { noteRefusal } from '../host/last-refusal.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { clientOfFormerCluster } from './former-cluster.ts';
import { HostClient, type Library, type SimulatedRequest } from './host-client.ts';
import type { HostWorld } from '../host/host-world.ts';

/** Ticks that a client waits before it retries after a temporary rejection. */
const RETRY_PAUSE_TICKS = 2;

/** The fewest ticks before one of the checks' own clients retries. It waits longer on a slow network or disk. */
const PROBE_RETRY_TICKS = 20;
const HOPS_PER_REQUEST = 4;

/** A cache of the lists of node ids from 0 to n - 1, indexed by n. */
const NODE_IDS_BY_COUNT: (readonly NodeId[] | undefined)[] = [];

/** Returns the client with this number, and creates it on first use. */
export function clientOf(world: HostWorld, number: number): Client {
  let client = world.clients.get(number);
  if (client === undefined) {
    client = usesLibrary(world, number)
      ? hostClientOf(world, number)
      : new Client(number, Infinity);
    world.clients.add(client);
  }
  return client;
}

/** Operators and the checks' own clients choose their numbers, also on a `Host`. */
function usesLibrary({ setup }: HostWorld, number: number): boolean {
  return setup.usesHost === true && number < PROBE_CLIENT;
}

function hostClientOf({ setup, seed, now }: HostWorld, number: number): HostClient {
  const { ownSettings } = setup;
  let library: Library = new SessionClient();
  if (clientSettingOf('plainClients', ownSettings) === 1) library = new Client(number);
  else if (number > 0 && number <= clientSettingOf('formerClients', ownSettings))
    library = clientOfFormerCluster(saltOf(seed, `former cluster/${number}`), now);
  return new HostClient(number, library, clientSettingOf('clientRestarts', ownSettings));
}

/** Adds an operation to a client's queue. Returns the sequence number. */
export function submit(world: HostWorld, number: number, operation: Operation): number {
  const client = clientOf(world, number);
  const sequence = client.submit(operation, world.now);
  startNext(world, client);
  return sequence;
}

/**
 * Makes a client repeat its last request that has ended, under the same sequence number. Returns that number; 0
 * when there is none.
 *
 * A server's client never goes back to an earlier request, so it repeats the one in progress once that has
 * ended. Sessions as in the paper keep only a client's highest number, and confirm any lower one:
 *   1. Request 61 is rejected, and request 62 takes effect.
 *   2. A repetition of 61 is confirmed as a duplicate, although it never took effect.
 */
export function retryLast(world: HostWorld, number: number): number {
  // Do not create a client that has nothing to repeat: the world must stay as it is.
  const client = world.clients.get(number);
  if (client === undefined) return 0;
  const sequence =
    world.raft.about.server === undefined ? client.retry(world.now) : client.retryNewest(world.now);
  startNext(world, client);
  return sequence;
}

/** Sends the request that a client is waiting for, if any, to one more node. */
export function repeatRequest(world: HostWorld, number: number, to: NodeId): void {
  const client = world.clients.get(number);
  if (client === undefined || client.outstanding === null) return;
  const { request, operation } = client.outstanding;
  const sent = client instanceof HostClient ? client.sent : null;
  sendRequest(world, { to, request, ask: operation.ask, sent });
}

function sendRequest(world: HostWorld, { to, request, ask, sent }: SimulatedRequest): void {
  const from = clientEndpoint(request.client);
  if (!sent) return send(world, { kind: 'client-request', from, to, id: 0, request, ask });
  world.history.noteName(sent, request);
  send(world, { kind: 'client-request', from, to, id: 0, request, ask, sent });
}

/** Starts a client's next queued operation, unless one is outstanding. */
function startNext(world: HostWorld, client: Client): void {
  if (client.outstanding === null) advance(world, client);
}

/** Runs each tick, and lets the clients whose wait has expired retry or give up. */
export function tickClients(world: HostWorld): void {
  world.setCause(-1);
  for (const client of world.clients.values()) {
    if (client.isDue(world.now, world.settings.clientTimeout)) advance(world, client);
  }
}

function advance(world: HostWorld, client: Client): void {
  const out: Outbox = { requests: [], ended: [] };
  client.advance(world.now, nodesToAsk(world, client), clientTimeoutsOf(world, client), out);
  emptyOutbox(world, client, out);
}

/** Gives a response to its client. The operator of a written test first filters the answers to its orders. */
export function deliverToClient(world: HostWorld, response: ClientResponse): void {
  const { from, to, request, answer, sent } = response;
  const client = clientOf(world, clientNumber(to));
  const { outstanding } = client;
  const { supervisor } = world.clients;
  if (!answer.ok) noteRefusal(world, from, request, answer);
  if (client instanceof HostClient)
    return client.hears(request) && sent
      ? receive(world, client, from, sent.request, answer)
      : undefined;
  if (supervisor === null || outstanding?.request.sequence !== request.sequence)
    return receive(world, client, from, request, answer);
  const meant = supervisor.interpret(client, from, answer);
  if (meant !== 'retry') receive(world, client, from, request, meant);
  else if (!answer.ok) {
    // Make the client retry at the same node: after `refused`, it pauses and then asks the node after
    // `chosen`.
    receive(world, client, from, request, { ok: false, reason: 'refused', why: answer.reason });
    outstanding.refused = { by: from, answer };
    outstanding.chosen = from - 1;
  }
  // No tick passes during `settle`, so the next order must be sent from here too.
  supervisor.act();
}

function receive(
  world: HostWorld,
  client: Client,
  from: NodeId,
  request: RequestId,
  answer: Answer,
): void {
  const out: Outbox = { requests: [], ended: [] };
  let patience = clientTimeoutsOf(world, client);
  if (!answer.ok && !world.clients.wasCopied(client)) patience = { ...patience, isUncopied: true };
  if (!answer.ok && answer.reason === 'no-change' && !trustsRefusals(world))
    patience = { ...patience, doubtsRefusals: true };
  if (!answer.ok && trustsRefusals(world) && world.clients.supervisor?.expectsOtherChange(client))
    patience = { ...patience, expectsOtherChange: true };
  client.receive(from, request, answer, world.now, nodesToAsk(world, client), patience, out);
  emptyOutbox(world, client, out);
}

/**
 * Whether a rejection proves that an attempt had no effect. A library may reject a change that it has
 * forwarded.
 */
function trustsRefusals({ raft }: HostWorld): boolean {
  return raft.library === undefined;
}

/** Sends what a client wants to send, and reports which of its requests ended. */
function emptyOutbox(world: HostWorld, client: Client, out: Outbox): void {
  for (const ended of out.ended) {
    world.hash.add(ended.request.sequence);
    // The hash has what happened, and not what the client concludes from a rejection.
    world.hash.addText(isRejected(ended.outcome) ? 'error' : ended.outcome.status);
    for (const listener of world.on.requestEnded) listener.requestEnded(ended);
  }
  for (const attempt of out.requests) {
    const { to, request } = attempt;
    const seen = world.clients.supervisor?.beforeAttempt(client);
    if (seen !== undefined) return receive(world, client, to, request, seen);
    if (client.outstanding?.attempts === 1) {
      for (const listener of world.on.requestSent) listener.requestSent(client.number);
    }
    sendRequest(world, attempt);
  }
}

/**
 * The nodes that a client may ask: all that were ever started. Operators skip those that a recovery left out.
 * The checks' own clients also skip stopped nodes, because waiting for each would use up the check's time.
 */
function nodesToAsk({ nodes, generation }: HostWorld, { number }: Client): readonly NodeId[] {
  if (generation === 0 && !isProbe(number) && nodes.every(isPresent)) {
    return (NODE_IDS_BY_COUNT[nodes.length] ??= nodes.map(({ id }) => id));
  }
  const mayAsk = (host: SimulatedHost): boolean => {
    const isCurrent = host.identity.generation === generation;
    if (isProbe(number)) return isCurrent && host.isLive;
    return isPresent(host) && (isCurrent || number < FIRST_OPERATOR_CLIENT);
  };
  return nodes.filter(mayAsk).map(({ id }) => id);
}

function isPresent({ life }: SimulatedHost): boolean {
  return life.condition !== 'absent';
}

/** A client's timeouts. The checks' own clients never give up, because each check has its own deadline. */
function clientTimeoutsOf({ settings, network, setup }: HostWorld, client: Client): Patience {
  const { number } = client;
  const { clientTimeout, clientRetry, diskLatency } = settings;
  if (!isProbe(number))
    return {
      timeout: clientTimeout,
      retry: clientRetry,
      pause: RETRY_PAUSE_TICKS,
      reportsRejections: !(client instanceof HostClient),
      excludesQueue: setup.hasHastyClients !== true,
    };
  const retry = Math.max(
    PROBE_RETRY_TICKS,
    HOPS_PER_REQUEST * (network.latency.max + diskLatency.max),
  );
  return { timeout: NEVER, retry, pause: RETRY_PAUSE_TICKS, reportsRejections: true };
}
