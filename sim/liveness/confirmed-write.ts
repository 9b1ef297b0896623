// Detects a confirmed write that is lost. The simulated clients do not see a whole server's own response, so
// they retry a write that the server has confirmed, and the retry would hide the loss. So before a node gets
// the retry, a copy of the cluster runs on without it.

import { submit } from '../clients/simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { clientEndpoint, FIRST_EXTRA_PROBE } from '../common/endpoint.ts';
import type { ClientRequest, Travelling } from '../common/packet.ts';
import { clearFaults } from '../faults/clear-faults.ts';
import { electionRound } from '../faults/election.ts';
import type { World } from '../world/world.ts';
import { copyWithoutProgressRules, runUntil, unlessCrashed } from './trials.ts';
import { noteFailedCopy } from './failed-copy.ts';
import type { Part } from '../state/part.ts';

const ELECTION_ROUNDS = 10;

/** The interpreter adds this part to each world whose Raft is behind an adapter. */
export class TrialsWithoutRetry implements Part<World> {
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  /** If the trial fails the run, the retry must not reach the node, or the report would show the write. */
  stopsRequest(request: ClientRequest): boolean {
    const { world } = this;
    if (world.checks.confirmations.open.length === 0) return false;
    tryWithoutRetry(world, request);
    return world.halted;
  }

  copy(world: World): TrialsWithoutRetry {
    return new TrialsWithoutRetry(world);
  }
}

/** If the request repeats a confirmed write, checks in a copy that the write takes effect without it. */
function tryWithoutRetry(world: World, { request, ask, to }: ClientRequest): void {
  const { confirmations } = world.checks;
  if (ask.kind !== 'command' || request.client === FIRST_EXTRA_PROBE) return;
  const write = { request, command: ask.command };
  if (!confirmations.isOpen(write)) return;
  const copy = copyWithoutProgressRules(world);
  confirmations.close(write);
  unlessCrashed(undefined, () => {
    endRequestsAndFaults(copy);
    submit(copy, FIRST_EXTRA_PROBE, {
      ask: commandAsk({ kind: 'value', value: 'later' }),
      to,
      redirects: true,
    });
    const end = copy.now + ELECTION_ROUNDS * electionRound(copy);
    runUntil(copy, end, () => !copy.checks.confirmations.isOpen(write));
  });
  const { violation } = copy;
  if (violation?.rule !== 'uncommitted-write-confirmed') return;
  world.reportViolation({
    ...violation,
    message: `${violation.message}, unless the client retries`,
  });
  if (world.halted) noteFailedCopy(world, copy);
}

function endRequestsAndFaults(world: World): void {
  const { network, nodes, clients, now } = world;
  const isKept = ({ packet }: Travelling): boolean => packet.kind !== 'client-request';
  network.held = network.held.filter(isKept);
  for (const host of nodes) host.transport.filterBacklog(isKept);
  clearFaults(world);
  const from = [...clients.keys()]
    .filter((client) => client !== FIRST_EXTRA_PROBE)
    .map(clientEndpoint);
  network.rules = [
    { action: 'drop', filter: { from }, remaining: Infinity, since: now, caught: 0 },
  ];
}
