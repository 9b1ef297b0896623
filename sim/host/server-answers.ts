// Requests that a whole server answers itself. The host only carries them to its handlers, and its answers back.

import type { Answer } from '../../core/client/index.ts';
import type { Node } from '../../core/index.ts';
import { readCommand } from '../common/command.ts';
import type { ServerAnswer } from '../common/declared/whole-server.ts';
import { requestName } from '../common/endpoint.ts';
import { type ClientRequest, isSameRequest } from '../common/packet.ts';
import { UNPLACED } from '../common/raft.ts';
import { markErrorInferredByHost } from '../common/stand-ins.ts';
import { send } from './send.ts';
import { noteRefusal } from './last-refusal.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Gives a write or a read to the server. Returns false for any other request. */
export function forwardToWholeServer(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  packet: ClientRequest,
): boolean {
  const { ask, request } = packet;
  if (ask.kind !== 'command' && ask.kind !== 'read') return false;
  if (ask.kind === 'read' && core.options.leaseReads)
    for (const listener of world.on.leaseUsed) listener.leaseUsed(host);
  const ledTerm = core.role.kind === 'leader' ? core.currentTerm : 0;
  const command = ask.kind === 'read' ? readCommand(ask.query) : ask.command;
  const outcome = world.raft.propose(core, command, request, world.out);
  if (outcome.ok) {
    if (ask.kind === 'command') world.history.attempted(request);
    host.requests.noteAccepted(world.now);
    host.requests.addProposal({ packet, index: UNPLACED, term: ledTerm });
  } else respond(world, packet, outcome);
  return true;
}

/** Passes a whole server's answers on to the clients. The checks must first have seen what the call committed. */
export function takeServerAnswers(world: HostWorld, host: SimulatedHost, core: Node): void {
  if (world.raft.about.server === undefined) return;
  for (const served of world.raft.library?.takeAnswers?.(core) ?? [])
    takeAnswer(world, host, served);
}

function takeAnswer(world: HostWorld, host: SimulatedHost, served: ServerAnswer): void {
  const { request, error, value, index, term } = served;
  const { core } = host;
  if (core === null) return;
  const proposal = host.requests.takeUnplaced(request);
  if (proposal === undefined) return;
  const { packet, term: ledTerm } = proposal;
  const { ask } = packet;
  if (error !== undefined) return handleServerError(world, core, packet, error);
  if (ask.kind !== 'read') {
    const result = { outcome: 'done', value: '' } as const;
    return respond(world, packet, { ok: true, kind: 'applied', result, index, term });
  }
  // The rules for ReadIndex concern a leader. Any other node may have forwarded the read, so only its value counts.
  if (
    world.raft.about.can.has('reads') &&
    core.role.kind === 'leader' &&
    core.currentTerm === ledTerm
  ) {
    const manner = core.options.leaseReads ? 'lease' : 'index';
    for (const listener of world.on.readAllowed)
      listener.readAllowed(host, { packet, query: ask.query, manner, readIndex: index });
  }
  respond(world, packet, { ok: true, kind: 'read', value, index, staleTicks: -1 });
}

/**
 * Handles the error that a server returns for an accepted request. A write may still take effect after such
 * an error. A client that follows redirects gets the error and retries. Any other writer would take it for a
 * definite rejection, so it gets no answer, and times out with an unknown outcome.
 */
function handleServerError(
  world: HostWorld,
  { id, role, leaderId }: Node,
  packet: ClientRequest,
  why: string,
): void {
  const outstanding = world.clients.get(packet.request.client)?.outstanding;
  const refusal = { ok: false, reason: 'refused', why } as const;
  if (packet.ask.kind === 'read' || outstanding?.operation.redirects === true) {
    const redirect = { ok: false, reason: 'not-leader', leader: leaderId } as const;
    return respond(
      world,
      packet,
      role.kind === 'leader' ? refusal : markErrorInferredByHost(redirect, why),
    );
  }
  world.checks.firstTries.responded(id, packet.request, refusal);
  if (role.kind === 'leader') noteRefusal(world, id, packet.request, refusal);
  world.trace?.note(id, 'note', `does not confirm ${requestName(packet.request)}: ${why}`);
  if (outstanding && isSameRequest(outstanding.request, packet.request))
    outstanding.refused = { by: id, answer: refusal };
}

function respond(world: HostWorld, { from, to, id, request }: ClientRequest, answer: Answer): void {
  send(world, { kind: 'client-response', from: to, to: from, id, request, answer });
}
