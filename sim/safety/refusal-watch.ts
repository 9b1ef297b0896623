// Checks that changes of the members and transfers which no implementation may accept take no effect.
// The other requests that must be refused break another rule if they do: a second change during one,
// or a proposal at a follower.

import type { CoreEvent, LogIndex, TimeoutNow } from '../../core/index.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointName } from '../common/endpoint.ts';
import { isJoint, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Listener, Request, WorldView } from '../listener.ts';
import type { Server } from '../server/server.ts';

export class RefusalWatch implements Listener {
  private readonly world: WorldView;
  /** Whether any node was ever asked to leave a joint configuration. */
  private wasLeaveAsked = false;

  constructor(world: WorldView) {
    this.world = world;
  }

  requested(_server: Server, _core: NodeView, packet: Request): void {
    if (packet.kind !== 'client-request' || packet.ask.kind !== 'change') return;
    const { change } = packet.ask;
    this.wasLeaveAsked ||= change.kind === 'set' && change.joint === 'leave';
  }

  coreEvent(server: Server, event: CoreEvent): void {
    if (event.kind !== 'configuration-adopted' || this.world.generation > 0) return;
    const { index, configuration } = event;
    const before = server.configurations.findLast((known) => known.index < index)?.configuration;
    // A node that joins without members may know only a part of them at first.
    if (before === undefined || before.voters.length === 0) return;
    const step = `${server.name} goes from the members ${configurationText(before)} to ${configurationText(configuration)} at entry ${index}`;
    if (configuration.voters.length === 0 && server.state === 'leader')
      report(
        this.world,
        server,
        index,
        'no-voters-left',
        step,
        'a change that leaves no voter is refused',
        [before.voters.length === 1 ? 'last-voter' : 'several-voters'],
      );
    else if (before.staysJoint === true && !isJoint(configuration) && !this.wasLeaveAsked)
      report(
        this.world,
        server,
        index,
        'joint-left-unasked',
        step,
        'the members stay joint until `leave joint`',
      );
  }

  /**
   * A leader accepts no commands while it hands over, so it must not wait for a node that cannot be
   * elected (thesis 3.10). A former voter may have had its vote when the transfer began.
   */
  handedOver({ from, to, term }: TimeoutNow): void {
    const { core, name, configurations } = this.world.nodes[from];
    if (core?.role.kind !== 'leader' || core.currentTerm !== term) return;
    if ([core, ...configurations].some(({ configuration }) => mayVote(configuration, to))) return;
    this.world.reportViolation({
      property: 'only-voters-campaign',
      node: from,
      rule: 'orders-non-voter',
      about: { nodes: [to], term },
      message: `${name} hands over to ${endpointName(to)}, which is not a voter of ${configurationText(core.configuration)}`,
      expected: 'a transfer to a node without a vote is refused',
      observed: 'it tells that node to campaign',
    });
  }

  /** A leader has appended an entry at `index` to leave a joint configuration, so it must have had one. */
  leaveAppended(server: Server, { log }: NodeView, index: LogIndex): void {
    const before = server.configurations.at(-1);
    if (before === undefined || isJoint(before.configuration)) return;
    const unknown = log.entriesFrom(Math.max(before.index, log.baseIndex) + 1);
    if (unknown.some((entry) => entry.kind === 'configuration' && entry.index < index)) return;
    const step = `${server.name} appends entry ${index} to leave a joint configuration, but its members are ${configurationText(before.configuration)}`;
    report(
      this.world,
      server,
      index,
      'nothing-to-leave',
      step,
      '`leave joint` is refused unless the members are joint',
    );
  }

  copy(world: WorldView): RefusalWatch {
    return Object.assign(new RefusalWatch(world), this, { world });
  }
}

function report(
  world: WorldView,
  { id }: Server,
  index: LogIndex,
  rule: string,
  message: string,
  expected: string,
  facts: readonly string[] = [],
): void {
  const observed = `entry ${index} changes the members`;
  world.reportViolation({
    property: 'one-change-at-a-time',
    node: id,
    rule,
    facts,
    about: { index },
    message,
    expected,
    observed,
  });
}
