// The write of the final check, and when it must be repeated.

import type { NodeId } from '../../core/index.ts';
import { clientOf, repeatRequest, submit } from '../clients/simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { PROBE_CLIENT, LAST_EXTRA_PROBE } from '../common/endpoint.ts';
import type { NodeView } from '../common/node-view.ts';
import { presumedLeader } from '../host/presumed-leader.ts';
import type { RunningHost, SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';

export class FinalCheckWrite {
  /** What all members must apply: the committed index when the write succeeded. 0 before. */
  index = 0;
  /**
   * The final check's own client, which sends the write. `sequence` numbers its request, and is 0 before the
   * first.
   */
  private probe = PROBE_CLIENT;
  private sequence = 0;
  private readonly world: World;
  private readonly startedAt: number;
  private readonly longestTimeout: number;

  constructor(world: World, longestTimeout: number) {
    this.world = world;
    this.startedAt = world.now;
    this.longestTimeout = longestTimeout;
  }

  /** Called in each tick: sends the write to the leader, repeats it if necessary, and records its success. */
  sendTo({ id, core, diagnostics }: RunningHost): void {
    const { world } = this;
    const leadersTakeTurns = world.nodes.some(({ options }) => options.maxLeaderTicks > 0);
    if (this.needsOtherWrite(core) && this.hasEnded) {
      // With `maxLeaderTicks`, keep the target index: members might never reach one that moves with each
      // leader.
      if (!leadersTakeTurns) this.index = 0;
      this.submit(id);
    }
    // Send to a new leader directly. By following redirects, the client might reach every leader too late.
    if (leadersTakeTurns && diagnostics.roleSince === world.now)
      repeatRequest(world, this.probe, id);
    if (this.index === 0) this.pursue(id);
  }

  /**
   * Replaces `sendTo` if the log is not reported. The client itself looks for a node that accepts the write.
   */
  sendToAny(live: readonly SimulatedHost[], isApplied: () => boolean): void {
    const { world } = this;
    const { id } = live.find((host) => host === presumedLeader(world)) ?? live[0];
    if (this.index === 0) this.pursue(id);
    if (this.index === 0 || isApplied()) return;
    // Without a no-op, a new leader may need a write of its own. That cannot be seen here, so write
    // periodically.
    const isDue = (world.now - this.startedAt) % (2 * this.longestTimeout) === 0;
    if (isDue && live.some(({ options }) => !options.noOp) && this.hasEnded) this.submit(id);
  }

  private get hasEnded(): boolean {
    return clientOf(this.world, this.probe).outstanding === null;
  }

  /**
   * Whether a leader elected after the new write needs a write of its own. Without a no-op, it
   * commits no older entries and changes no members until then (thesis 4.1, paper section 8).
   */
  private needsOtherWrite(leader: NodeView): boolean {
    const { commitIndex, log, currentTerm, options, configuration } = leader;
    if (options.noOp || this.index === 0) return false;
    const hasWork = commitIndex < log.lastIndex || configuration.staged.length > 0;
    return commitIndex < this.index || (hasWork && log.lastTerm < currentTerm);
  }

  /**
   * Sends the write, or records its success. If the write has failed, as after a session expires, a new
   * client tries.
   */
  private pursue(to: NodeId): void {
    const { world } = this;
    if (this.sequence === 0) return this.submit(to);
    const status = clientOf(world, this.probe).outcomeOf(this.sequence)?.outcome.status;
    if (status === 'ok')
      this.index = world.checks.commands?.all.length ?? world.checker.committedIndex;
    else if (status !== undefined) {
      this.probe = this.probe === PROBE_CLIENT ? LAST_EXTRA_PROBE : this.probe - 1;
      this.submit(to);
    }
  }

  private submit(to: NodeId): void {
    const ask = commandAsk({ kind: 'value', value: 'converged' });
    this.sequence = submit(this.world, this.probe, { ask, to, redirects: true });
  }
}
