// Checks, as a part of "convergence", that a learner which waits for its promotion gets it once it
// keeps up. Under load it never has the whole log, so that must not be required (thesis 4.2.1).

import type { Configuration, Leader, LogIndex, Node, NodeId } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { isJoint } from '../common/majority.ts';
import { insideOf } from '../common/node-view.ts';
import type { Listener, WorldView } from '../listener.ts';

/** An unbroken series of ticks in which a leader could have promoted a learner. */
interface Chance {
  readonly configuration: Configuration;
  readonly term: number;
  /** The end of the leader's log in each of these ticks. */
  readonly lastIndexes: readonly LogIndex[];
}

/** Watches the first learner that waits for its promotion. */
export class PromotionWatch implements Listener {
  private readonly world: WorldView;
  private chance: Chance | null;

  constructor(world: WorldView, chance: Chance | null = null) {
    this.world = world;
    this.chance = chance;
  }

  faulted(): void {
    this.chance = null;
  }

  tickEnded(): void {
    const { world, chance } = this;
    this.chance = null;
    const core = insideOf(world.leader()?.core ?? null);
    if (core?.role.kind !== 'leader' || core.configuration.staged.length === 0) return;
    const { configuration, currentTerm: term, log, options, role } = core;
    const [learner] = configuration.staged;
    if (!this.couldPromote(core, role, learner)) return;
    const isSame = chance?.configuration === configuration && chance.term === term;
    const lastIndexes = [...(isSame ? chance.lastIndexes : []), log.lastIndex];
    const timeout = options.electionTimeoutTicksMin;
    const lag = timeout >> 1;
    if ((role.matchIndex[learner] ?? 0) < (lastIndexes.at(-1 - lag) ?? 0)) return;
    this.chance = { configuration, term, lastIndexes };
    // The round that is under way may be a slow one, but the next is not.
    if (lastIndexes.length <= 2 * timeout) return;
    this.chance = null;
    const name = endpointName(learner);
    world.reportViolation({
      property: 'convergence',
      rule: 'no-promotion',
      facts: ['learner-keeps-up'],
      node: core.id,
      message: `${endpointName(core.id)} does not promote ${name}, although ${name} has kept up for ${2 * timeout} ticks`,
      expected: `a configuration in which ${name} votes`,
      observed: `${name} confirmed every entry within ${lag} ticks, and is still a learner`,
    });
  }

  /** Whether the leader may change the members, and regularly hears from the learner. */
  private couldPromote(core: Node, role: Leader, learner: NodeId): boolean {
    const { network, nodes, now } = this.world;
    const { configuration, commitIndex, options } = core;
    return (
      role.transfer === null &&
      !isJoint(configuration) &&
      core.configurationIndex <= commitIndex &&
      core.log.termAt(commitIndex) === core.currentTerm &&
      network.isReliable &&
      options.heartbeatTicks + 2 * network.latencyMax < options.electionTimeoutTicksMin &&
      nodes[learner].core?.leaderId === core.id &&
      nodes[learner].generation === nodes[core.id].generation &&
      [core.id, learner].every((id) => nodes[id].isHealthySince(now))
    );
  }

  copy(world: WorldView): PromotionWatch {
    return new PromotionWatch(world, this.chance);
  }
}
